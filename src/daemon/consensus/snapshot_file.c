// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/snapshot_file.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <string.h>
#include <unistd.h>
#include <zstd.h>

#include "base/assert.h"
#include "base/disk.h"
#include "base/file.h"
#include "base/version.h"
#include "base/work/work.h"
#include "cluster/replication/log/manifest.h"
#include "daemon/backup/backup_body.h"
#include "daemon/backup/backup_decoder.h"
#include "daemon/backup/backup_io.h"

enum { FRAME_HEADER = 8, HEADER = FRAME_HEADER + 8, PIECE = 64 * 1024 };
static_assert(HEADER <= (int)WF_BACKUP_BODY_HOLE_MIN);

// Until schema 10, a member may run a release that cannot load a compressed snapshot. A small snapshot is cheaper
// to write over its predecessor.
bool wf_snapshot_compresses(int schema, uint64_t size)
{
    return schema >= WF_SCHEMA_10 && size > WF_IMAGE_SPARE_MAX;
}

uint64_t wf_snapshot_unpacked_size(const char *path)
{
    uint8_t header[HEADER];
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return 0;
    bool whole = wf_read_fully(fd, header, sizeof header) == sizeof header;
    close(fd);
    struct wf_reader r = wf_reader_of(header, whole ? sizeof header : 0);
    if (wf_get_u32(&r) != ZSTD_MAGIC_SKIPPABLE_START)
        return 0;
    (void)wf_get_u32(&r); // the frame's length
    return wf_get_u64(&r);
}

// --- decompressing ---

struct unpacking {
    int fd;
    struct wf_paced_file to; // its fd is -1 if the content is only checked
    uint8_t piece[PIECE];
};

static int read_piece(void *ctx, struct wf_bytes *piece, bool *last, struct wf_err *err)
{
    struct unpacking *u = ctx;
    ssize_t n = wf_read_fully(u->fd, u->piece, sizeof u->piece);
    if (n < 0)
        return wf_fail_errno(err, errno, "cannot read it");
    *piece = (struct wf_bytes){u->piece, (size_t)n};
    *last = n < PIECE;
    return WF_OK;
}

static int write_piece(void *ctx, const uint8_t *data, size_t n, struct wf_err *err)
{
    struct unpacking *u = ctx;
    wf_work_progress();
    return u->to.fd < 0 ? WF_OK : wf_paced_write(&u->to, data, n, err);
}

// Checks the file against its hash, its size after decompression and the frames' checksums.
static int unpack(const char *path, const uint8_t hash[WF_HASH_SIZE], uint64_t size, int to,
                  struct wf_err *err)
{
    struct wf_backup_label label = {.size = size, .compressed = true};
    struct unpacking u = {.fd = open(path, O_RDONLY | O_CLOEXEC), .to.fd = to};
    if (u.fd < 0)
        return wf_fail_errno(err, errno, "cannot open it");
    memcpy(label.hash, hash, sizeof label.hash);
    int rc = wf_backup_decode(&label, &(struct wf_backup_stream){read_piece, write_piece, &u}, err);
    close(u.fd);
    return rc;
}

static int unpack_to(const char *path, const struct wf_image_info *info, uint64_t size,
                     const char *copy, struct wf_err *err)
{
    int rc = wf_disk_need(path, size, WF_DISK_START_MIN, "a decompressed snapshot", err);
    if (rc != WF_OK)
        return rc;
    int fd = open(copy, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd < 0)
        return wf_fail_errno(err, errno, "cannot create %s", copy);
    rc = unpack(path, info->hash, size, fd, err);
    close(fd); // no sync: the pages' checksums show a lost write
    if (rc == WF_DATA_LOSS && !*err->reason)
        g_strlcpy(err->reason, wf_reason_name(WF_WHY_IMAGE_DAMAGED), sizeof err->reason);
    return rc;
}

int wf_snapshot_take(struct wf_state *state, const char *path, const struct wf_image_info *info,
                     struct wf_err *err)
{
    uint64_t size = wf_snapshot_unpacked_size(path);
    if (size == 0)
        return wf_state_take(state, path, err);
    g_autofree char *dir = g_path_get_dirname(path);
    // A node removes leftover files with this prefix when it starts.
    g_autofree char *copy = g_build_filename(dir, "backup-snapshot.tmp", nullptr);
    int rc = unpack_to(path, info, size, copy, err);
    rc = rc == WF_OK ? wf_state_take(state, copy, err) : wf_wrap(err, rc, "decompress %s", path);
    (void)unlink(copy);
    return rc;
}

// --- writing ---

static int hash_file(int fd, struct wf_image_info *info, struct wf_err *err)
{
    uint8_t piece[PIECE];
    struct wf_hash hash;
    ssize_t n;
    wf_hash_init(&hash);
    for (info->size = 0; (n = wf_read_fully(fd, piece, sizeof piece)) > 0;) {
        wf_work_progress();
        wf_hash_update(&hash, piece, (size_t)n);
        info->size += (uint64_t)n;
    }
    int rc = n == 0 ? WF_OK : wf_fail_errno(err, errno, "cannot read it back");
    wf_hash_final(&hash, info->hash);
    return rc;
}

// Turns the hole before the body into the skippable frame.
static int finish(const struct wf_backup_body *body, uint64_t size, struct wf_image_info *info,
                  struct wf_err *err)
{
    uint8_t header[HEADER];
    WF_ASSERT(body->offset >= HEADER);
    wf_put_le(header, ZSTD_MAGIC_SKIPPABLE_START, 4);
    wf_put_le(header + 4, body->offset - FRAME_HEADER, 4);
    wf_put_le(header + FRAME_HEADER, size, 8);
    int fd = open(body->path, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0)
        return wf_fail_errno(err, errno, "cannot open it");
    int rc = pwrite(fd, header, sizeof header, 0) == sizeof header && fsync(fd) == 0
                 ? hash_file(fd, info, err)
                 : wf_fail_errno(err, errno, "cannot write it");
    close(fd);
    return rc;
}

static void describe(const struct wf_state_image *pin, struct wf_image_info *info)
{
    info->index = wf_state_image_index(pin);
    wf_state_image_digest(pin, info->digest);
}

int wf_snapshot_write_compressed(struct wf_state_image *pin, const char *path,
                                 struct wf_image_info *info, struct wf_err *err)
{
    struct wf_backup_label label = {.compressed = true};
    struct wf_backup_body body;
    g_autofree char *dir = g_path_get_dirname(path);
    describe(pin, info);
    (void)unlink(path); // an older snapshot
    int rc = wf_disk_need(dir, wf_backup_body_room(wf_state_image_size(pin)), WF_DISK_START_MIN,
                          "a snapshot", err);
    if (rc == WF_OK)
        rc = wf_backup_body_of_pages(pin, path, &label, &body, err);
    if (rc == WF_OK)
        rc = finish(&body, label.size, info, err);
    if (rc == WF_OK)
        rc = unpack(path, info->hash, wf_snapshot_unpacked_size(path), -1, err);
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "write a snapshot to %s", path);
}

int wf_snapshot_write(struct wf_state_image *pin, int schema, const char *path,
                      struct wf_image_info *info, struct wf_err *err)
{
    if (wf_snapshot_compresses(schema, wf_state_image_size(pin)))
        return wf_snapshot_write_compressed(pin, path, info, err);
    describe(pin, info);
    return wf_state_image_write(pin, path, &info->size, info->hash, err);
}
