// SPDX-License-Identifier: Apache-2.0
// The format is in https://sqlite.org/fileformat2.html#the_write_ahead_log.
#include "cluster/vfs/wal_buffer.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"

enum {
    FILE_HEADER = 32,
    FRAME_HEADER = 24,
    COMMIT_AT = 4, // in a frame's header: the size of the database, or 0 if it does not commit
    PAGE_MIN = 512,
    HELD_MAX = 128 * 1024 - 1, // SQLite's unix VFS writes no more at a time
    RUN = 64 * 1024,           // of pages, and aligned, which the kernel keeps as one piece
};

int wf_vfs_write(sqlite3_file *f, const void *from, int n, sqlite3_int64 at)
{
    int rc = f->pMethods->xWrite(f, from, n, at);

    return rc == SQLITE_IOERR_WRITE && errno == EDQUOT ? SQLITE_FULL : rc;
}

int wf_wal_buffer_flush(struct wf_wal_buffer *f)
{
    // After a failure the frames stay: SQLite believes that they are written, and may go on.
    int rc = f->n > 0 ? wf_vfs_write(f->file, f->held, f->n, f->at) : SQLITE_OK;

    if (rc == SQLITE_OK)
        wf_wal_buffer_forget(f);
    return rc;
}

void wf_wal_buffer_forget(struct wf_wal_buffer *f)
{
    f->n = 0;
    f->wants_page = false;
}

// True for the header of a new frame. A header that was just read gets another checksum, and no
// page follows it.
static bool begins_frame(const struct wf_wal_buffer *f, int n, sqlite3_int64 at)
{
    return n == FRAME_HEADER && f->page != 0 && at != f->read_at &&
           (at - FILE_HEADER) % (FRAME_HEADER + f->page) == 0;
}

int wf_wal_buffer_write(struct wf_wal_buffer *f, const void *from, int n, sqlite3_int64 at)
{
    bool header = begins_frame(f, n, at);
    int rc = at != f->at + f->n || n > HELD_MAX - f->n ? wf_wal_buffer_flush(f) : SQLITE_OK;

    if (rc != SQLITE_OK)
        return rc;
    f->read_at = 0;
    if (n >= PAGE_MIN && n > f->page)
        f->page = n;
    if (header && !f->held)
        f->held = malloc(HELD_MAX);
    if (!f->held || (f->n == 0 && !header))
        return wf_vfs_write(f->file, from, n, at);
    bool waits = header || (f->wants_page && n == f->page);

    if (f->n == 0)
        f->at = at;
    memcpy(f->held + f->n, from, (size_t)n);
    f->n += n;
    f->wants_page = header && memcmp((const uint8_t *)from + COMMIT_AT, "\0\0\0", 4) == 0;
    if (!waits && (rc = wf_wal_buffer_flush(f)) != SQLITE_OK)
        f->n -= n;
    return rc;
}

int wf_wal_buffer_write_page(struct wf_wal_buffer *f, const void *from, int n, sqlite3_int64 at)
{
    int rc = at != f->at + f->n || at % RUN == 0 ? wf_wal_buffer_flush(f) : SQLITE_OK;

    if (rc != SQLITE_OK)
        return rc;
    if (!f->held && !(f->held = malloc(HELD_MAX)))
        return wf_vfs_write(f->file, from, n, at);
    if (f->n == 0)
        f->at = at;
    WF_ASSERT(n <= HELD_MAX - f->n);
    memcpy(f->held + f->n, from, (size_t)n);
    f->n += n;
    return SQLITE_OK;
}

int wf_wal_buffer_read(struct wf_wal_buffer *f, void *to, int n, sqlite3_int64 at)
{
    int rc = at + n > f->at && at < f->at + f->n ? wf_wal_buffer_flush(f) : SQLITE_OK;

    f->read_at = at;
    return rc == SQLITE_OK ? f->file->pMethods->xRead(f->file, to, n, at) : rc;
}

void wf_wal_buffer_free(struct wf_wal_buffer *f)
{
    free(f->held);
    *f = (struct wf_wal_buffer){0};
}
