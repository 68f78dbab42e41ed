// SPDX-License-Identifier: Apache-2.0
// State images. An image is made from a pinned read transaction on its own connection. It is
// installed by SQLite's backup into the open file as one transaction, so that readers see the new
// state and a failure changes nothing.
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/disk.h"
#include "base/file.h"
#include "base/limits.h"
#include "base/work/work.h"
#include "state/core/machine.h"
#include "state/core/db/schema.h"
#include "state/storage/image_stream.h"
#include "cluster/vfs/vfs.h"

struct wf_state_image {
    struct wf_db db;        // in a read transaction, or a copy in memory
    struct wf_state *state; // only its field damaged is used
    uint64_t index;
    uint8_t digest[WF_HASH_SIZE];
    uint64_t tally; // wf_rewrite_tally() of the file that was last written
};

// Sizes of one piece of work, for which a commit may have to wait.
enum { PAGES_PER_STEP = 256, HASH_PIECE = 1024 * 1024 };

// A copy sees each page once. And the heap of each pool thread keeps what a cache has taken.
static const char small_cache[] = "PRAGMA cache_size = -256";

// Copies a whole database to another connection. fd is the file written to, or -1. It is written to
// disk step by step; otherwise, on a journaling file system, the next fsync of the raft log would
// wait for the whole file.
static int copy(struct wf_db *to, struct wf_db *from, int fd, struct wf_err *err)
{
    sqlite3_backup *b = sqlite3_backup_init(to->conn, "main", from->conn, "main");
    int rc = b ? SQLITE_OK : sqlite3_errcode(to->conn), lost = 0;

    while (rc == SQLITE_OK && lost == 0) {
        wf_mono_ns begin = wf_clock_mono_ns();
        rc = sqlite3_backup_step(b, PAGES_PER_STEP);
        wf_work_progress();
        if (fd >= 0)
            lost = wf_disk_push(fd);
        if (fd >= 0 && rc == SQLITE_OK)
            wf_disk_rest(begin);
    }
    if (b) {
        int finish = sqlite3_backup_finish(b);
        rc = rc == SQLITE_DONE ? finish : rc;
    }
    if (lost != 0)
        return wf_fail_errno(err, lost, "cannot write the copy to disk");
    if (rc == SQLITE_OK)
        return WF_OK;
    if (rc == SQLITE_IOERR_DATA || (rc & 0xff) == SQLITE_CORRUPT ||
        (fd < 0 && (rc & 0xff) == SQLITE_READONLY)) // into a state: its header is damaged (db.c)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED, "copying the state: %s (%d)",
                              sqlite3_errstr(rc), rc);
    if ((rc & 0xff) == SQLITE_FULL)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_DISK_FULL, "copying the state: %s",
                              sqlite3_errstr(rc));
    return wf_fail(err, WF_INTERNAL, "copying the state: %s (%d)", sqlite3_errstr(rc), rc);
}

// --- making -------------------------------------------------------------------------------------

static int pin(struct wf_state *s, struct wf_state_image *image, struct wf_err *err)
{
    char path[4096];
    struct wf_meta m;

    snprintf(path, sizeof path, "%s/state.db", s->dir ? s->dir : "");
    int rc = wf_db_open_state(
        &image->db, s->dir ? path : ":memory:",
        s->dir ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, err);
    if (rc == WF_OK && !s->dir)
        rc = copy(&image->db, &s->db, -1, err);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(&image->db, small_cache);
    wf_vfs_zero_reads(image->db.conn, true); // keeps deleted text out of snapshots and backups
    wf_db_run(&image->db, "BEGIN", "");
    wf_meta_load(&image->db, &m); // the first read pins the snapshot
    image->index = m.applied;
    memcpy(image->digest, m.digest, WF_HASH_SIZE);
    return wf_db_fault(&image->db, err);
}

int wf_state_image_begin(struct wf_state *s, struct wf_state_image **out, struct wf_err *err)
{
    struct wf_state_image *image = calloc(1, sizeof *image);

    if (!image)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory taking a snapshot");
    image->state = s;
    int rc = pin(s, image, err);
    if (rc != WF_OK) {
        wf_state_image_end(image);
        return wf_wrap(err, rc, "begin a state image");
    }
    if (image->index != s->meta.applied || memcmp(image->digest, s->meta.digest, WF_HASH_SIZE)) {
        wf_state_image_end(image);
        return wf_fail(err, WF_UNAVAILABLE,
                       "the state is being replaced by another node's: try again in a moment");
    }
    *out = image;
    return WF_OK;
}

// Hashes the file, and checks that it has the pages that were written. After a lost write it would
// have one of the older image, which fits its own checksum.
static int read_back(struct wf_state_image *image, int fd, uint64_t *size,
                     uint8_t hash[WF_HASH_SIZE], struct wf_err *err)
{
    uint8_t chunk[65536];
    size_t page = (size_t)wf_db_int(&image->db, sizeof chunk, "PRAGMA page_size", "");
    bool summed = wf_sums_has(image->db.conn);
    uint64_t tally = 0;
    struct wf_hash h;
    ssize_t n;

    *size = 0;
    wf_hash_init(&h);
    wf_mono_ns begin = wf_clock_mono_ns();
    while ((n = wf_read_fully(fd, chunk, sizeof chunk)) > 0) {
        wf_work_progress();
        wf_hash_update(&h, chunk, (size_t)n);
        for (size_t at = 0; at + page <= (size_t)n; at += page)
            if (!summed || wf_page_fits(chunk + at, page, *size + at)) // a torn one is missing
                tally += wf_page_end(chunk + at, page);
        *size += (uint64_t)n;
        if (*size % HASH_PIECE == 0) {
            wf_disk_rest(begin);
            begin = wf_clock_mono_ns();
        }
    }
    int rc = n == 0 ? WF_OK : wf_fail_errno(err, errno, "cannot read it back");
    wf_hash_final(&h, hash);
    if (rc == WF_OK && tally != image->tally)
        rc = wf_fail_errno(err, EIO, "the disk has lost a write");
    return rc;
}

static int reserved(struct wf_db *db)
{
    int n = -1; // reads the value without changing it

    (void)sqlite3_file_control(db->conn, "main", SQLITE_FCNTL_RESERVE_BYTES, &n);
    return n;
}

// Prepares the target file. SQLite writes the first page last, but may write others earlier if its
// cache is full, so the file must state from the start whether its pages have checksums.
static int begin_like(struct wf_db *to, struct wf_db *from, struct wf_err *err)
{
    int n = reserved(from);

    if (wf_db_int(to, 0, "PRAGMA page_count", "") == 0) {
        (void)sqlite3_file_control(to->conn, "main", SQLITE_FCNTL_RESERVE_BYTES, &n);
        wf_db_exec(to, "PRAGMA user_version = 1");
    } else if (!to->broken && reserved(to) != n) {
        return wf_fail(err, WF_FAILED_PRECONDITION, "the older image has other pages");
    }
    // Whatever is wrong with the target, the state is not damaged.
    if (to->broken && to->fault.code == WF_DATA_LOSS)
        return wf_fail(err, WF_INTERNAL, "%s", to->fault.msg);
    return wf_db_fault(to, err);
}

int wf_state_image_copy(struct wf_db *to, struct wf_db *from, int fd, struct wf_err *err)
{
    wf_db_exec(to, "PRAGMA journal_mode = OFF");
    wf_db_exec(to, "PRAGMA synchronous = OFF"); // the whole file is fsynced afterwards
    wf_db_exec(to, small_cache);
    int rc = begin_like(to, from, err);
    return rc == WF_OK ? copy(to, from, fd, err) : rc;
}

static int fill(struct wf_state_image *image, const char *path, int fd, struct wf_err *err)
{
    struct wf_db to;
    int rc = wf_db_open_vfs(&to, path, SQLITE_OPEN_READWRITE, wf_rewrite_vfs(), err);

    if (rc != WF_OK)
        return rc;
    rc = wf_state_image_copy(&to, &image->db, fd, err);
    image->tally = wf_rewrite_tally(to.conn);
    wf_db_close(&to);
    // Set the read and write version in the file's header to "no WAL", so that any sqlite3 can open
    // the file alone.
    if (rc == WF_OK && pwrite(fd, "\1\1", 2, 18) != 2)
        rc = wf_fail(err, wf_code_from_errno(errno), "%s: %s", path, strerror(errno));
    return rc;
}

uint64_t wf_state_image_size(struct wf_state_image *image)
{
    return (uint64_t)wf_db_int(&image->db, 0, "PRAGMA page_count", "") *
           (uint64_t)wf_db_int(&image->db, 0, "PRAGMA page_size", "");
}

// Checks for free space down to the minimum with which a node starts. Backups leave more, but an
// image lets the node shorten its log and so free space.
static int need_room(struct wf_state_image *image, const char *path, const struct stat *before,
                     struct wf_err *err)
{
    uint64_t size = wf_state_image_size(image);
    uint64_t has = (uint64_t)before->st_blocks * 512; // stat counts in units of 512 bytes

    return wf_disk_need(path, size > has ? size - has : 0, WF_DISK_START_MIN, "a state image", err);
}

int wf_state_image_write(struct wf_state_image *image, const char *path, uint64_t *size,
                         uint8_t hash[WF_HASH_SIZE], struct wf_err *err)
{
    // Open the file before SQLite does and close it afterwards, because closing it would release
    // SQLite's locks.
    int fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    struct stat before;
    struct wf_err own;

    err = err ? err : &own;
    if (fd < 0 || fstat(fd, &before) != 0) {
        int rc = wf_fail(err, wf_code_from_errno(errno), "%s: %s", path, strerror(errno));
        if (fd >= 0)
            close(fd);
        return rc;
    }
    int rc = need_room(image, path, &before, err);
    if (rc == WF_OK && (rc = fill(image, path, fd, err)) != WF_OK && before.st_size > 0 &&
        ftruncate(fd, 0) == 0)
        rc = fill(image, path, fd, err); // the old file was damaged or no image
    if (rc == WF_OK && fsync(fd) != 0)
        rc = wf_fail_errno(err, errno, "%s", path);
    if (rc == WF_OK)
        rc = read_back(image, fd, size, hash, err);
    close(fd);
    // Set only if the state is damaged, not if the image could not be written.
    if (rc == WF_DATA_LOSS && wf_reason_is(err->reason, WF_WHY_STATE_DAMAGED))
        atomic_store(&image->state->damaged, true);
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "write a state image to %s", path);
}

uint64_t wf_state_image_index(const struct wf_state_image *image)
{
    return image->index;
}

void wf_state_image_digest(const struct wf_state_image *image, uint8_t out[WF_HASH_SIZE])
{
    memcpy(out, image->digest, WF_HASH_SIZE);
}

void wf_state_image_end(struct wf_state_image *image)
{
    if (!image)
        return;
    wf_db_close(&image->db);
    free(image);
}

// --- installing ---------------------------------------------------------------------------------

static int check_pages(struct wf_db *db, struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(db, "PRAGMA quick_check(1)", "");
    int rc = WF_OK;

    if (wf_db_next(db, q) && strcmp(wf_db_text(q, 0), "ok") != 0)
        rc = wf_fail(err, WF_DATA_LOSS, "%s", wf_db_text(q, 0));
    wf_db_done(q);
    return rc == WF_OK ? wf_db_fault(db, err) : rc;
}

int wf_state_check_pages(struct wf_state *s, struct wf_err *err)
{
    return check_pages(&s->db, err);
}

// Checks that the image is an undamaged state. It may be older than the present state: a state that
// differs from the others' is replaced by an image and the log after it.
static int check(struct wf_db *db, struct wf_err *err)
{
    struct wf_meta m;
    uint8_t head[WF_HASH_SIZE] = {0};
    uint64_t last = 0;

    wf_db_exec(db, "PRAGMA cell_size_check = ON");
    wf_db_exec(db, "PRAGMA trusted_schema = OFF");
    sqlite3_db_config(db->conn, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
    int rc = wf_schema_check(db, err);
    if (rc == WF_OK)
        rc = wf_db_check_sums(db, err);
    if (rc == WF_OK)
        rc = check_pages(db, err);
    if (rc != WF_OK)
        return rc;
    wf_meta_load(db, &m);
    sqlite3_stmt *q = wf_db_query(db, "SELECT seq, hash FROM events ORDER BY seq DESC LIMIT 1", "");
    if (wf_db_next(db, q)) {
        last = (uint64_t)sqlite3_column_int64(q, 0);
        wf_db_blob(q, 1, head, WF_HASH_SIZE);
        wf_db_done(q);
    }
    if (db->broken)
        return wf_db_fault(db, err);
    if (last != m.last_seq || memcmp(head, m.head, WF_HASH_SIZE) != 0)
        return wf_fail(err, WF_DATA_LOSS, "its newest event does not match its metadata");
    return WF_OK;
}

// Opens the state's file as the target of an image, on a separate connection, because the writer's
// belongs to another thread. A state in memory has only one connection.
static int open_target(struct wf_state *s, struct wf_db *own, struct wf_err *err)
{
    char path[4096];

    snprintf(path, sizeof path, "%s/state.db", s->dir);
    int rc = wf_db_open_state(own, path, SQLITE_OPEN_READWRITE, err);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(own, "PRAGMA synchronous = NORMAL");
    wf_db_exec(own, "PRAGMA schema_version"); // the connection learns of the WAL only by a read
    rc = wf_db_fault(own, err);
    if (rc != WF_OK)
        wf_db_close(own);
    return rc;
}

static int copy_in(struct wf_state *s, struct wf_db *from, struct wf_err *err)
{
    struct wf_db own;

    if (!s->dir)
        return copy(&s->db, from, -1, err);
    int rc = open_target(s, &own, err);
    if (rc != WF_OK)
        return rc;
    rc = copy(&own, from, -1, err);
    // The whole state is now in the WAL. Write it back here, or the writer must do so at its next
    // commit. A reader of the old state may prevent this, which only costs time.
    if (rc == WF_OK)
        sqlite3_wal_checkpoint_v2(own.conn, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
    wf_db_close(&own);
    return rc;
}

// Returns the path as a URI for SQLite. "immutable" means that the file has no journal and nobody
// writes it. NULL if out of memory.
static char *uri_of(const char *path)
{
    sqlite3_str *uri = sqlite3_str_new(NULL);

    sqlite3_str_appendall(uri, "file:");
    for (; *path != '\0'; path++)
        sqlite3_str_appendf(uri, strchr("?#%", *path) ? "%%%02x" : "%c", *path);
    sqlite3_str_appendall(uri, "?immutable=1");
    return sqlite3_str_finish(uri);
}

// Returns the index that state.db has without its WAL; 0: not known, as in the middle of a checkpoint.
static uint64_t written_back(const char *dir)
{
    char path[4096];
    sqlite3 *db = NULL;
    sqlite3_stmt *q = NULL;
    uint64_t index = 0;

    snprintf(path, sizeof path, "%s/state.db", dir);
    char *uri = uri_of(path);
    if (uri &&
        sqlite3_open_v2(uri, &db, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, NULL) == SQLITE_OK &&
        sqlite3_prepare_v2(db, "SELECT applied FROM meta", -1, &q, NULL) == SQLITE_OK &&
        sqlite3_step(q) == SQLITE_ROW)
        index = (uint64_t)sqlite3_column_int64(q, 0);
    sqlite3_finalize(q);
    sqlite3_close(db);
    sqlite3_free(uri);
    return index;
}

int wf_state_reopen(struct wf_state **out, const char *dir, struct wf_err *err)
{
    uint64_t least = written_back(dir);
    int rc = wf_state_open(out, dir, err);

    if (rc != WF_OK || wf_state_applied(*out) >= least)
        return rc;
    // A checkpoint would mix the two for good, and hide that.
    sqlite3_db_config((*out)->db.conn, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    wf_state_close(*out);
    *out = NULL;
    return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                          "%s/state.db-wal has lost its end, and hides newer pages of state.db",
                          dir);
}

uint64_t wf_state_take_room(const struct wf_state *s, uint64_t size)
{
    char path[4096];
    struct stat now = {.st_size = 0};

    if (!s->dir)
        return 0;
    snprintf(path, sizeof path, "%s/state.db", s->dir);
    (void)stat(path, &now); // a missing file has size 0
    uint64_t has = (uint64_t)now.st_size;
    return size + (size > has ? size - has : 0); // first in the WAL, then in the file
}

// Opens the image at path and checks it.
static int open_image(struct wf_db *image, const char *path, struct wf_err *err)
{
    char *uri = uri_of(path);

    if (!uri)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    int rc = wf_db_open_state(image, uri, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, err);
    sqlite3_free(uri);
    if (rc != WF_OK || (rc = check(image, err)) == WF_OK)
        return rc;
    // Report damage to the image, not to the state, which would otherwise be rebuilt from this
    // image.
    if (rc == WF_DATA_LOSS && err)
        snprintf(err->reason, sizeof err->reason, "%s", wf_reason_name(WF_WHY_IMAGE_DAMAGED));
    wf_db_close(image);
    return rc;
}

int wf_state_image_check(const char *path, struct wf_err *err)
{
    struct wf_db image;
    int rc = open_image(&image, path, err);

    if (rc == WF_OK)
        wf_db_close(&image);
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "state image %s", path);
}

int wf_state_image_pages(struct wf_state_image *image, wf_page_fn *each, void *ctx,
                         struct wf_err *err)
{
    int rc = wf_page_stream(image->db.conn, each, ctx, err);

    if (rc == WF_DATA_LOSS && wf_reason_is(err->reason, WF_WHY_STATE_DAMAGED))
        atomic_store(&image->state->damaged, true);
    return rc;
}

int wf_state_image_stream(struct wf_state_image *image, wf_page_fn *each, void *ctx,
                          struct wf_err *err)
{
    int rc = wf_state_image_pages(image, each, ctx, err);

    return rc == WF_OK ? check(&image->db, err) : rc;
}

int wf_state_take(struct wf_state *s, const char *path, struct wf_err *err)
{
    struct wf_db from;
    int rc = open_image(&from, path, err);

    if (rc == WF_OK) {
        rc = copy_in(s, &from, err);
        wf_db_close(&from);
    }
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "install state image %s", path);
}

int wf_state_adopt(struct wf_state *s, struct wf_err *err)
{
    wf_state_load(s);
    return wf_db_fault(&s->db, err);
}

int wf_state_install(struct wf_state *s, const char *path, struct wf_err *err)
{
    int rc = wf_state_take(s, path, err);

    return rc == WF_OK ? wf_state_adopt(s, err) : rc;
}
