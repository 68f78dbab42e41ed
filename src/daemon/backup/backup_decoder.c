// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_decoder.h"

#include <string.h>
#include <zstd.h>
#include <zstd_errors.h>

enum { WINDOW_LOG_MAX = 24, OUTPUT_PIECE = 32 * 1024 }; // a frame may ask for 16 MiB of memory

struct decoder {
    const struct wf_backup_stream *stream;
    ZSTD_DCtx *zstd; // NULL: the body is not compressed
    uint64_t left;   // of the content
    bool in_frame;
};

static int no_memory(struct wf_err *err)
{
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory while decompressing it");
}

static int mismatch(struct wf_err *err)
{
    return wf_fail(err, WF_DATA_LOSS, "its content does not match its label");
}

static int emit(struct decoder *d, const uint8_t *data, size_t n, struct wf_err *err)
{
    if (n > d->left)
        return mismatch(err);
    d->left -= n;
    return n == 0 ? WF_OK : d->stream->write(d->stream->ctx, data, n, err);
}

static int decompress(struct decoder *d, struct wf_bytes piece, struct wf_err *err)
{
    uint8_t content[OUTPUT_PIECE];
    ZSTD_inBuffer in = {piece.data, piece.len, 0};
    bool more = piece.len > 0;
    int rc = WF_OK;
    while (rc == WF_OK && more) {
        ZSTD_outBuffer out = {content, sizeof content, 0};
        size_t result = ZSTD_decompressStream(d->zstd, &out, &in);
        if (ZSTD_getErrorCode(result) == ZSTD_error_memory_allocation)
            return no_memory(err);
        if (ZSTD_isError(result))
            return wf_fail(err, WF_DATA_LOSS, "its compressed data is damaged: %s",
                           ZSTD_getErrorName(result));
        d->in_frame = result != 0;
        more = in.pos < in.size || (d->in_frame && out.pos == out.size);
        rc = emit(d, content, out.pos, err);
    }
    return rc;
}

int wf_backup_decode(const struct wf_backup_label *label, const struct wf_backup_stream *stream,
                     struct wf_err *err)
{
    struct decoder d = {.stream = stream, .left = label->size};
    uint8_t sum[WF_HASH_SIZE];
    struct wf_hash hash;
    int rc = WF_OK;
    if (label->compressed) {
        d.zstd = ZSTD_createDCtx();
        if (!d.zstd)
            return no_memory(err);
        (void)ZSTD_DCtx_setParameter(d.zstd, ZSTD_d_windowLogMax, WINDOW_LOG_MAX);
    }
    wf_hash_init(&hash);
    for (bool last = false; rc == WF_OK && !last;) {
        struct wf_bytes piece;
        rc = stream->read(stream->ctx, &piece, &last, err);
        if (rc != WF_OK)
            break;
        wf_hash_update(&hash, piece.data, piece.len);
        rc = d.zstd ? decompress(&d, piece, err) : emit(&d, piece.data, piece.len, err);
    }
    wf_hash_final(&hash, sum);
    ZSTD_freeDCtx(d.zstd);
    if (rc != WF_OK)
        return rc;
    if (d.in_frame)
        return wf_fail(err, WF_DATA_LOSS, "its compressed data is truncated");
    return d.left == 0 && memcmp(sum, label->hash, sizeof sum) == 0 ? WF_OK : mismatch(err);
}
