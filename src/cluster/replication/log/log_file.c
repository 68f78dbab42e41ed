// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/log_db_private.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/file.h"
#include "cluster/replication/log/wal_check.h"
#include "cluster/vfs/vfs.h"

#define APPLICATION_ID 0x57464c47 // "WFLG"

enum { CACHE_KIB = 1024, WAL_KEPT = 4 * 1024 * 1024, PATH_SIZE = 4096 };

static const char schema[] =
    "CREATE TABLE log (idx INTEGER PRIMARY KEY, term INTEGER NOT NULL, type INTEGER NOT NULL,"
    " previous BLOB NOT NULL, hash BLOB NOT NULL, data BLOB NOT NULL) STRICT;"
    "CREATE TABLE meta (key TEXT PRIMARY KEY, value BLOB NOT NULL, hash BLOB NOT NULL)"
    " STRICT, WITHOUT ROWID;";

static int on_wal(void *arg, sqlite3 *sql, const char *name, int frames)
{
    (void)sql;
    (void)name;
    ((struct wf_log_db *)arg)->wal_frames = frames;
    return SQLITE_OK;
}

// Sets the connection's options. The log thread decides when to checkpoint. secure_delete is off:
// it would write each record twice, and wf_log_db_vacuum() removes redacted text.
static int configure(struct wf_log_db *db, struct wf_err *err)
{
    char sql[400];
    snprintf(sql, sizeof sql,
             "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL;"
             "PRAGMA synchronous = FULL; PRAGMA wal_autocheckpoint = 0;"
             "PRAGMA secure_delete = OFF; PRAGMA cell_size_check = ON;"
             "PRAGMA trusted_schema = OFF; PRAGMA temp_store = MEMORY;"
             "PRAGMA journal_size_limit = %d; PRAGMA cache_size = -%d",
             WAL_KEPT, CACHE_KIB);
    int rc = wf_log_db_exec(db, sql, "cannot open", err);
    sqlite3_wal_hook(db->sql, on_wal, db);
    return rc;
}

static int open_sql(struct wf_log_db *db, const char *path, bool create, struct wf_err *err)
{
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE;
    const char *vfs = wf_plain_vfs();
    int rc = vfs ? sqlite3_open_v2(path, &db->sql, flags | (create ? SQLITE_OPEN_CREATE : 0), vfs)
                 : SQLITE_NOMEM;
    if (!db->sql)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    return rc == SQLITE_OK ? WF_OK : wf_log_db_fail(db, err, "cannot open");
}

static int read_number(struct wf_log_db *db, const char *sql, int *out, struct wf_err *err)
{
    sqlite3_stmt *s = NULL;
    int rc = sqlite3_prepare_v2(db->sql, sql, -1, &s, NULL);
    if (rc == SQLITE_OK && sqlite3_step(s) == SQLITE_ROW)
        *out = sqlite3_column_int(s, 0);
    else
        rc = wf_log_db_fail(db, err, "cannot read");
    sqlite3_finalize(s);
    return rc;
}

static int check_format(struct wf_log_db *db, struct wf_err *err)
{
    int app = 0, format = 0;
    int rc = read_number(db, "PRAGMA application_id", &app, err);
    if (rc == WF_OK)
        rc = read_number(db, "PRAGMA user_version", &format, err);
    if (rc == WF_OK && (app != APPLICATION_ID || format < 1))
        rc = wf_fail(err, WF_DATA_LOSS, "%s/log.db is not a Watchfire log", db->dir);
    if (rc == WF_OK && format > WF_LOG_FORMAT)
        rc = wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NEWER_FORMAT,
                            "%s/log.db has format %d, and this program reads up to %d: "
                            "run the newer version that wrote it",
                            db->dir, format, WF_LOG_FORMAT);
    return rc;
}

static void close_sql(struct wf_log_db *db)
{
    for (int i = 0; i < WF_SQL_COUNT_; i++) {
        sqlite3_finalize(db->stmt[i]);
        db->stmt[i] = NULL;
    }
    // Keep a lost log as it was found, with its write-ahead log, and never repeat a failed write.
    if (db->lost || db->broken)
        sqlite3_db_config(db->sql, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    int rc = sqlite3_close(db->sql);
    WF_ASSERT(rc == SQLITE_OK);
    db->sql = NULL;
    db->wal_frames = 0;
}

static int open_file(struct wf_log_db *db, struct wf_err *err)
{
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/log.db", db->dir);
    int rc = open_sql(db, path, false, err);
    if (rc == WF_OK)
        rc = configure(db, err);
    if (rc == WF_OK) {
        wf_keep_wal(db->sql);
        rc = check_format(db, err);
    }
    if (rc == WF_OK)
        rc = wf_log_db_prepare(db, err);
    return rc;
}

// Checks the write-ahead log and the mark before SQLite opens the file.
static int look_first(struct wf_log_db *db, bool *have_mark, struct wf_err *err)
{
    char path[PATH_SIZE];
    struct wf_err why;
    snprintf(path, sizeof path, "%s/log.db-wal", db->dir);
    int rc = wf_wal_check(path, NULL, &why);
    if (rc == WF_DATA_LOSS)
        wf_log_db_lose(db, why.msg);
    else if (rc != WF_OK)
        return wf_fail(err, why.code, "%s", why.msg);
    snprintf(path, sizeof path, "%s/log.mark", db->dir);
    rc = wf_mark_open(&db->mark, path, err);
    if (rc == WF_OK)
        rc = wf_mark_read(&db->mark, &db->marked, have_mark, err);
    return rc;
}

int wf_log_db_open(struct wf_log_db *db, const char *dir, struct wf_err *err)
{
    memset(db, 0, sizeof *db);
    db->mark.fd = -1;
    wf_buf_init(&db->manifest_bytes, WF_MANIFEST_MAX);
    if (strlen(dir) >= sizeof db->dir)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the data directory's path is too long");
    strcpy(db->dir, dir);
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/log.db", dir);
    if (access(path, F_OK) != 0 && errno == ENOENT)
        return wf_fail(err, WF_NOT_FOUND, "there is no %s", path);
    bool have_mark = false;
    int rc = look_first(db, &have_mark, err);
    if (rc == WF_OK)
        rc = open_file(db, err);
    if (rc == WF_OK)
        rc = wf_log_db_read_meta(db, have_mark, err);
    db->broken = rc != WF_OK;
    if (rc != WF_OK)
        wf_log_db_close(db);
    return rc;
}

void wf_log_db_close(struct wf_log_db *db)
{
    if (db->sql)
        close_sql(db);
    wf_mark_close(&db->mark);
    wf_buf_free(&db->manifest_bytes);
}

// --- creating ------------------------------------------------------------------------------------

// Stores the membership that a joining node received: u64 index, then its configuration.
static int set_told(struct wf_log_db *db, const struct wf_membership *told, struct wf_err *err)
{
    WF_SCOPED_BUF(b, WF_MANIFEST_MAX);
    wf_buf_put_u64(&b, told->index);
    wf_buf_append(&b, told->configuration.data, told->configuration.len);
    return b.failed ? wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory")
                    : wf_log_db_set(db, "told", (struct wf_bytes){b.data, b.len}, err);
}

// Writes the first content. told may be NULL.
static int fill(struct wf_log_db *db, const struct wf_node_identity *id,
                const struct wf_membership *told, struct wf_err *err)
{
    static const struct wf_manifest none;
    char sql[sizeof schema + 100];
    snprintf(sql, sizeof sql, "PRAGMA application_id = %d; PRAGMA user_version = %d; %s",
             APPLICATION_ID, WF_LOG_FORMAT, schema);
    int rc = wf_log_db_exec(db, sql, "cannot write", err);
    if (rc == WF_OK)
        rc = wf_log_db_prepare(db, err);
    if (rc == WF_OK)
        rc = wf_log_db_begin(db, err);
    if (rc == WF_OK)
        rc = wf_log_db_set_identity(db, id, err);
    if (rc == WF_OK)
        rc = wf_log_db_set_vote(db, 0, 0, err);
    if (rc == WF_OK)
        rc = wf_log_db_set_base(db, &(struct wf_log_base){0}, err);
    if (rc == WF_OK)
        rc = wf_log_db_set_manifest(db, &none, err);
    if (rc == WF_OK && told)
        rc = set_told(db, told, err);
    if (rc == WF_OK)
        rc = wf_log_db_run(db, wf_log_db_use(db, WF_SQL_COMMIT), "cannot write", err);
    return rc;
}

// Writes the file completely, then syncs and closes it.
static int write_new(const char *dir, const char *path, const struct wf_node_identity *id,
                     const struct wf_membership *told, struct wf_err *err)
{
    struct wf_log_db db = {.mark = {-1}};
    char wal[PATH_SIZE + 8];
    snprintf(db.dir, sizeof db.dir, "%s", dir);
    snprintf(wal, sizeof wal, "%s-wal", path);
    unlink(path); // left by a crash
    unlink(wal);
    int rc = open_sql(&db, path, true, err);
    if (rc == WF_OK)
        rc = configure(&db, err);
    if (rc == WF_OK)
        rc = fill(&db, id, told, err);
    if (rc == WF_OK)
        rc = wf_log_db_checkpoint(&db, err);
    if (db.sql)
        close_sql(&db);
    if (rc == WF_OK && chmod(path, 0600) != 0)
        rc = wf_fail_errno(err, errno, "cannot protect %s", path);
    return rc == WF_OK ? wf_file_sync(path, err) : rc;
}

int wf_log_db_create(const char *dir, const struct wf_node_identity *id,
                     const struct wf_membership *told, struct wf_err *err)
{
    char path[PATH_SIZE], draft[PATH_SIZE];
    snprintf(draft, sizeof draft, "%s/log.db.new", dir);
    snprintf(path, sizeof path, "%s/log.db", dir);
    if (access(path, F_OK) == 0)
        return wf_fail(err, WF_ALREADY_EXISTS, "%s exists: this node has been set up before", path);
    int rc = write_new(dir, draft, id, told, err);
    if (rc == WF_OK && rename(draft, path) != 0)
        rc = wf_fail_errno(err, errno, "cannot rename %s to %s", draft, path);
    return rc == WF_OK ? wf_file_sync(dir, err) : rc;
}
