// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_body.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zstd.h>

#include "base/disk.h"
#include "base/seal.h"
#include "base/work/work.h"
#include "daemon/backup/backup_io.h"
#include "state/storage/image_stream.h"

// SQLite delivers a database's first page last. That page becomes a frame of its own, which is put
// into a hole before the frame with all other pages.
enum { LEVEL = 3, FIRST_FRAME_MAX = WF_BACKUP_BODY_HOLE_MIN + ZSTD_COMPRESSBOUND(65536) };
enum { ROOM_CHECK_BYTES = 4 * 1024 * 1024 };

typedef int page_source(struct wf_state_image *, wf_page_fn *, void *ctx, struct wf_err *);

struct encoder {
    ZSTD_CCtx *zstd;
    const char *path;
    struct wf_paced_file file;
    uint64_t content_size;
    uint64_t start; // of the first frame in the file
    uint8_t buffer[FIRST_FRAME_MAX];
};

static int no_memory(struct wf_err *err)
{
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory while compressing a backup");
}

static int check(size_t result, struct wf_err *err)
{
    return ZSTD_isError(result) ? wf_fail(err, WF_INTERNAL, "cannot compress a backup: %s",
                                          ZSTD_getErrorName(result))
                                : WF_OK;
}

// The label's hash covers the compressed bytes. The frames' checksums cover the content.
static ZSTD_CCtx *new_context(void)
{
    ZSTD_CCtx *zstd = ZSTD_createCCtx();
    if (zstd) {
        (void)ZSTD_CCtx_setParameter(zstd, ZSTD_c_compressionLevel, LEVEL);
        (void)ZSTD_CCtx_setParameter(zstd, ZSTD_c_checksumFlag, 1);
    }
    return zstd;
}

static int append(struct encoder *e, const uint8_t *data, size_t n, ZSTD_EndDirective mode,
                  struct wf_err *err)
{
    ZSTD_inBuffer in = {data, n, 0};
    size_t pending;
    int rc;
    do {
        ZSTD_outBuffer out = {e->buffer, sizeof e->buffer, 0};
        pending = ZSTD_compressStream2(e->zstd, &out, &in, mode);
        rc = check(pending, err);
        if (rc == WF_OK)
            rc = wf_paced_write(&e->file, e->buffer, out.pos, err);
    } while (rc == WF_OK && (mode == ZSTD_e_end ? pending > 0 : in.pos < in.size));
    return rc;
}

static int seek(struct encoder *e, uint64_t offset, struct wf_err *err)
{
    return lseek(e->file.fd, (off_t)offset, SEEK_SET) < 0 ? wf_fail_errno(err, errno, "cannot seek")
                                                          : WF_OK;
}

static int prepend(struct encoder *e, const uint8_t *page, size_t n, struct wf_err *err)
{
    size_t size = ZSTD_compress2(e->zstd, e->buffer, sizeof e->buffer, page, n);
    int rc = check(size, err);
    if (rc != WF_OK)
        return rc;
    e->start = FIRST_FRAME_MAX - size;
    rc = seek(e, e->start, err);
    return rc == WF_OK ? wf_paced_write(&e->file, e->buffer, size, err) : rc;
}

static int add_page(void *ctx, const uint8_t *page, size_t n, uint64_t offset, struct wf_err *err)
{
    struct encoder *e = ctx;
    int rc = WF_OK;
    wf_work_progress();
    e->content_size += n;
    if (e->content_size % ROOM_CHECK_BYTES == 0)
        rc = wf_disk_need(e->path, ROOM_CHECK_BYTES, WF_DISK_START_MIN, "a copy of the state", err);
    if (rc != WF_OK)
        return rc;
    if (offset > 0)
        return append(e, page, n, ZSTD_e_continue, err);
    rc = append(e, page, 0, ZSTD_e_end, err);
    return rc == WF_OK ? prepend(e, page, n, err) : rc;
}

// Extends a small body beyond the first encrypted chunk with a skippable frame. That chunk holds the
// label, which then survives damage to the file's end. Restore needs the label to know that a newer
// incarnation exists.
static int pad(struct encoder *e, struct wf_err *err)
{
    enum { HEADER = 8 };
    _Static_assert(HEADER + WF_SEAL_CHUNK <= FIRST_FRAME_MAX, "the padding fits the buffer");
    off_t end = lseek(e->file.fd, 0, SEEK_END);
    if (end < 0)
        return wf_fail_errno(err, errno, "cannot seek");
    uint64_t size = (uint64_t)end - e->start;
    if (size >= WF_SEAL_CHUNK)
        return WF_OK;
    size_t missing = WF_SEAL_CHUNK - size;
    wf_put_le(e->buffer, ZSTD_MAGIC_SKIPPABLE_START, 4);
    wf_put_le(e->buffer + 4, missing, 4);
    memset(e->buffer + HEADER, 0, missing);
    return wf_paced_write(&e->file, e->buffer, HEADER + missing, err);
}

static int describe(struct encoder *e, struct wf_backup_label *label, struct wf_backup_body *out,
                    struct wf_err *err)
{
    struct wf_hash hash;
    ssize_t n;
    label->size = e->content_size;
    out->offset = e->start;
    wf_hash_init(&hash);
    while ((n = pread(e->file.fd, e->buffer, sizeof e->buffer, (off_t)(e->start + out->size))) >
           0) {
        wf_work_progress();
        wf_hash_update(&hash, e->buffer, (size_t)n);
        out->size += (uint64_t)n;
    }
    int rc = n == 0 ? WF_OK : wf_fail_errno(err, errno, "cannot read it back");
    wf_hash_final(&hash, label->hash);
    return rc;
}

static int encode(struct encoder *e, page_source *source, struct wf_state_image *pin,
                  struct wf_backup_label *label, struct wf_backup_body *out, struct wf_err *err)
{
    e->file.fd = open(out->path, O_RDWR | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (e->file.fd < 0)
        return wf_fail_errno(err, errno, "cannot create %s", out->path);
    int rc = seek(e, FIRST_FRAME_MAX, err);
    if (rc == WF_OK)
        rc = source(pin, add_page, e, err);
    if (rc == WF_OK)
        rc = pad(e, err);
    if (rc == WF_OK)
        rc = describe(e, label, out, err);
    close(e->file.fd); // no sync: a lost write shows when the backup is read back
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "compress the state to %s", out->path);
}

static int compress_state(page_source *source, struct wf_state_image *pin, const char *path,
                          struct wf_backup_label *label, struct wf_backup_body *out,
                          struct wf_err *err)
{
    *out = (struct wf_backup_body){.path = path};
    struct encoder *e = calloc(1, sizeof *e);
    if (!e)
        return no_memory(err);
    e->path = path;
    e->zstd = new_context();
    int rc = e->zstd ? encode(e, source, pin, label, out, err) : no_memory(err);
    ZSTD_freeCCtx(e->zstd);
    free(e);
    return rc;
}

int wf_backup_body_of_state(struct wf_state_image *pin, const char *path,
                            struct wf_backup_label *label, struct wf_backup_body *out,
                            struct wf_err *err)
{
    if (label->compressed)
        return compress_state(wf_state_image_stream, pin, path, label, out, err);
    *out = (struct wf_backup_body){.path = path};
    int rc = wf_state_image_write(pin, path, &out->size, label->hash, err);
    label->size = out->size;
    return rc == WF_OK ? wf_state_image_check(path, err) : rc;
}

int wf_backup_body_of_pages(struct wf_state_image *pin, const char *path,
                            struct wf_backup_label *label, struct wf_backup_body *out,
                            struct wf_err *err)
{
    return compress_state(wf_state_image_pages, pin, path, label, out, err);
}

int wf_backup_body_of_log(struct wf_bytes records, struct wf_buf *buffer,
                          struct wf_backup_label *label, struct wf_backup_body *out,
                          struct wf_err *err)
{
    *out = (struct wf_backup_body){.data = records.data, .size = records.len};
    if (label->compressed) {
        size_t bound = ZSTD_compressBound(records.len);
        uint8_t *room = wf_buf_reserve(buffer, bound);
        ZSTD_CCtx *zstd = room ? new_context() : NULL;
        if (!zstd)
            return no_memory(err);
        size_t size = ZSTD_compress2(zstd, room, bound, records.data, records.len);
        ZSTD_freeCCtx(zstd);
        if (ZSTD_isError(size))
            return check(size, err);
        wf_buf_commit(buffer, size);
        *out = (struct wf_backup_body){.data = room, .size = size};
    }
    label->size = records.len;
    wf_hash_pair(out->data, out->size, NULL, 0, label->hash);
    return WF_OK;
}
