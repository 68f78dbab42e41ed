// SPDX-License-Identifier: Apache-2.0
// The compressed body of a backup. Input: the piece size (u8), the content size in the label (u16,
// times 16), and the body. An accepted body must give what libzstd gives in a single call.
// links: wf_daemon
#include <string.h>
#include <sys/param.h>
#include <zstd.h>

#include "base/assert.h"
#include "daemon/backup/backup_decoder.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static uint8_t output[16 << 16], expected[sizeof output];

struct run {
    struct wf_bytes rest;
    size_t piece, produced, limit;
};

static int read_piece(void *ctx, struct wf_bytes *piece, bool *last, struct wf_err *err)
{
    struct run *r = ctx;
    (void)err;
    *piece = (struct wf_bytes){r->rest.data, MIN(r->piece, r->rest.len)};
    r->rest.data += piece->len;
    r->rest.len -= piece->len;
    *last = r->rest.len == 0;
    return WF_OK;
}

static int write_piece(void *ctx, const uint8_t *data, size_t n, struct wf_err *err)
{
    struct run *r = ctx;
    (void)err;
    WF_ASSERT(r->produced + n <= r->limit);
    memcpy(output + r->produced, data, n);
    r->produced += n;
    return WF_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_err err;
    if (size < 3)
        return 0;
    const struct wf_bytes body = {data + 3, size - 3};
    struct run r = {body, data[0] + 1U, 0, 16 * (size_t)(data[1] | data[2] << 8)};
    struct wf_backup_label label = {.size = r.limit, .compressed = true};
    wf_hash_pair(body.data, body.len, NULL, 0, label.hash);
    if (wf_backup_decode(&label, &(struct wf_backup_stream){read_piece, write_piece, &r}, &err) !=
        WF_OK)
        return 0;
    WF_ASSERT(r.produced == r.limit);
    size_t n = ZSTD_decompress(expected, sizeof expected, body.data, body.len);
    WF_ASSERT(ZSTD_isError(n) || (n == r.produced && memcmp(output, expected, n) == 0));
    return 0;
}
