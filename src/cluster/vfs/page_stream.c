// SPDX-License-Identifier: Apache-2.0
// Debian's SQLite lacks the sqlite_dbpage table, so the pages come from an SQLite backup into a
// write-only VFS. The target's cache evicts them in order, and holds the first until the commit.
#include "cluster/vfs/page_stream.h"

#include <pthread.h>
#include <string.h>

#include "cluster/vfs/vfs.h"

enum { PAGE_MAX = 65536, VERSIONS_AT = 18, LOCK_PAGE_AT = 1 << 30 };

struct sink {
    sqlite3_file base;
    wf_page_fn *each;
    void *ctx;
    struct wf_err *err;
    int rc;
    size_t page_size;
    uint64_t end; // of the last page that was passed on
    uint8_t first[PAGE_MAX], page[PAGE_MAX];
};

static int pass_on(struct sink *s, uint8_t *page, uint64_t offset)
{
    wf_page_set_sum(page, s->page_size, offset);
    s->end = offset + s->page_size;
    return s->each(s->ctx, page, s->page_size, offset, s->err);
}

static int take_page(struct sink *s, const void *page, uint64_t offset)
{
    if (offset == 0) {
        memcpy(s->first, page, s->page_size);
        return WF_OK;
    }
    if (s->end == LOCK_PAGE_AT) { // SQLite never writes this page
        memset(s->page, 0, s->page_size);
        int rc = pass_on(s, s->page, s->end);
        if (rc != WF_OK)
            return rc;
    }
    if (offset != (s->end > 0 ? s->end : s->page_size))
        return wf_fail(s->err, WF_INTERNAL,
                       "SQLite %s copies pages out of order: set backup.compression to none",
                       sqlite3_libversion());
    memcpy(s->page, page, s->page_size);
    return pass_on(s, s->page, offset);
}

static int sink_write(sqlite3_file *f, const void *page, int size, sqlite3_int64 offset)
{
    struct sink *s = (struct sink *)f;

    s->page_size = (size_t)size;
    if (s->rc == WF_OK)
        s->rc = take_page(s, page, (uint64_t)offset);
    return s->rc == WF_OK ? SQLITE_OK : SQLITE_IOERR_WRITE;
}

// To SQLite, the file is always empty.
static int sink_read(sqlite3_file *f, void *out, int size, sqlite3_int64 offset)
{
    (void)f, (void)offset;
    memset(out, 0, (size_t)size);
    return SQLITE_IOERR_SHORT_READ;
}

static int sink_size(sqlite3_file *f, sqlite3_int64 *size)
{
    (void)f;
    *size = 0;
    return SQLITE_OK;
}

static int sink_truncate(sqlite3_file *f, sqlite3_int64 size)
{
    (void)f, (void)size;
    return SQLITE_IOERR_TRUNCATE;
}

static int sink_control(sqlite3_file *f, int op, void *arg)
{
    (void)f, (void)op, (void)arg;
    return SQLITE_NOTFOUND;
}

static int return_zero(sqlite3_file *f)
{
    (void)f;
    return 0;
}

static int ignore(sqlite3_file *f, int flags)
{
    (void)f, (void)flags;
    return SQLITE_OK;
}

static int sink_open(sqlite3_vfs *v, const char *name, sqlite3_file *f, int flags, int *out_flags)
{
    static const sqlite3_io_methods methods = {
        .iVersion = 1,
        .xClose = return_zero,
        .xRead = sink_read,
        .xWrite = sink_write,
        .xTruncate = sink_truncate,
        .xSync = ignore,
        .xFileSize = sink_size,
        .xLock = ignore,
        .xUnlock = ignore,
        .xFileControl = sink_control,
        .xSectorSize = return_zero,
        .xDeviceCharacteristics = return_zero,
    };

    (void)v, (void)name;
    memset(f, 0, sizeof(struct sink));
    if (!(flags & SQLITE_OPEN_MAIN_DB))
        return SQLITE_CANTOPEN;
    f->pMethods = &methods;
    if (out_flags)
        *out_flags = flags;
    return SQLITE_OK;
}

// There is no journal, so SQLite never calls xCheckReservedLock.
static int sink_access(sqlite3_vfs *v, const char *name, int flags, int *exists)
{
    (void)v, (void)name, (void)flags;
    *exists = 0;
    return SQLITE_OK;
}

static sqlite3_vfs vfs;

static void register_vfs(void)
{
    vfs = *sqlite3_vfs_find(wf_plain_vfs());
    vfs.zName = "watchfire-stream";
    vfs.szOsFile = sizeof(struct sink);
    vfs.xOpen = sink_open;
    vfs.xAccess = sink_access;
    (void)sqlite3_vfs_register(&vfs, 0); // opening reports a failure
}

static int fail(int code, struct wf_err *err)
{
    if (code == SQLITE_IOERR_DATA || (code & 0xff) == SQLITE_CORRUPT)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED, "reading the state: %s (%d)",
                              sqlite3_errstr(code), code);
    return wf_fail(err, WF_INTERNAL, "reading the state: %s (%d)", sqlite3_errstr(code), code);
}

static int copy(sqlite3 *to, sqlite3 *from, struct sink *s)
{
    sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");
    int code = backup ? sqlite3_backup_step(backup, -1) : sqlite3_errcode(to);

    (void)sqlite3_backup_finish(backup); // repeats the step's error
    if (s->rc != WF_OK)
        return s->rc;
    if (code != SQLITE_DONE)
        return fail(code, s->err);
    memset(s->first + VERSIONS_AT, 1, 2); // no WAL
    return pass_on(s, s->first, 0);
}

int wf_page_stream(sqlite3 *from, wf_page_fn *each, void *ctx, struct wf_err *err)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    struct sink *s = NULL;
    sqlite3 *to = NULL;

    pthread_once(&once, register_vfs);
    int code = sqlite3_open_v2("/watchfire-stream", &to, SQLITE_OPEN_READWRITE, vfs.zName);
    if (code == SQLITE_OK)
        code = sqlite3_exec(
            to, "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = 32", NULL,
            NULL, NULL);
    if (code == SQLITE_OK)
        code = sqlite3_file_control(to, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&s);
    if (s) {
        s->each = each;
        s->ctx = ctx;
        s->err = err;
    }
    int rc = s ? copy(to, from, s) : fail(code, err);
    sqlite3_close(to);
    return rc;
}
