// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster/record.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/api.h"

static const uint8_t MAGIC[8] = {'W', 'F', 'L', 'O', 'G', 0, 0, 1};

static int write_all(FILE *f, const void *data, size_t len, struct wf_err *err)
{
    if (fwrite(data, 1, len, f) == len)
        return WF_OK;
    return wf_fail(err, wf_code_from_errno(errno), "cannot write the export: %s", strerror(errno));
}

int wf_record_write_head(FILE *f, struct wf_err *err)
{
    return write_all(f, MAGIC, sizeof MAGIC, err);
}

int wf_record_write(FILE *f, const uint8_t *canonical, size_t len, const uint8_t hash[WF_HASH_SIZE],
                    struct wf_err *err)
{
    uint8_t size[4] = {(uint8_t)len, (uint8_t)(len >> 8), (uint8_t)(len >> 16),
                       (uint8_t)(len >> 24)};
    int rc = write_all(f, size, sizeof size, err);
    if (rc == WF_OK)
        rc = write_all(f, canonical, len, err);
    return rc == WF_OK ? write_all(f, hash, WF_HASH_SIZE, err) : rc;
}

// Returns 1 if n bytes were read, 0 at the end of the file, and -1 if the file ends in the middle
// or cannot be read.
static int read_exactly(FILE *f, void *out, size_t n)
{
    size_t got = fread(out, 1, n, f);
    return got == n ? 1 : got == 0 && !ferror(f) ? 0 : -1;
}

static int cut_short(const struct wf_event_chain *chain, struct wf_err *err)
{
    return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_BROKEN_CHAIN,
                          "the export is cut off after event %" PRIu64, chain->seq);
}

// Check one record. At the end of the file, checks the redactions and sets *end.
static int verify_one(FILE *f, uint8_t *buffer, struct wf_event_chain *chain, uint64_t *bytes,
                      bool *end, struct wf_err *err)
{
    uint8_t size[4];
    int there = read_exactly(f, size, sizeof size);
    *end = there == 0;
    if (there <= 0)
        return *end ? wf_event_chain_finish(chain, err) : cut_short(chain, err);
    size_t len = size[0] | (size_t)size[1] << 8 | (size_t)size[2] << 16 | (size_t)size[3] << 24;
    if (len > WF_MESSAGE_MAX)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_BROKEN_CHAIN,
                              "the record after event %" PRIu64 " claims %zu bytes", chain->seq,
                              len);
    if (read_exactly(f, buffer, len + WF_HASH_SIZE) != 1)
        return cut_short(chain, err);
    *bytes += sizeof size + len + WF_HASH_SIZE;
    return wf_event_chain_next(chain, (struct wf_bytes){buffer, len},
                               (struct wf_bytes){buffer + len, WF_HASH_SIZE}, err);
}

int wf_record_verify_file(FILE *f, struct wf_event_chain *chain,
                          void (*progress)(void *ctx, uint64_t bytes), void *ctx,
                          struct wf_err *err)
{
    uint8_t magic[sizeof MAGIC];
    *chain = (struct wf_event_chain){0};
    if (read_exactly(f, magic, sizeof magic) != 1 || memcmp(magic, MAGIC, sizeof MAGIC) != 0)
        return wf_fail(err, WF_DATA_LOSS, "this is not a file from `watchfire log export`");
    uint8_t *buffer = malloc(WF_MESSAGE_MAX + WF_HASH_SIZE);
    if (!buffer)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    uint64_t bytes = sizeof MAGIC;
    bool end = false;
    int rc = WF_OK;
    while (rc == WF_OK && !end) {
        rc = verify_one(f, buffer, chain, &bytes, &end, err);
        if (progress && chain->seq % 256 == 0)
            progress(ctx, bytes);
    }
    free(buffer);
    return rc;
}
