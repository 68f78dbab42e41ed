// SPDX-License-Identifier: Apache-2.0
// SQLite writes to a database when it recovers the write-ahead log of a killed process. The
// converter therefore opens only copies, which it keeps in a scratch directory beside the result.
#include "daemon/convert/convert.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "daemon/convert/messages.h"
#include "daemon/convert/tables.h"
#include "cluster/replication/log/log_mark.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/log/wal_check.h"
#include "state/state.h"

struct job {
    const char *from, *to;
    char *scratch;
    bool force, is_directory;
    struct wf_convert_report *report;
    struct wf_arena arena;
};

static const char *join(struct job *j, const char *directory, const char *name)
{
    return wf_arena_printf(&j->arena, "%s/%s", directory, name);
}

// --- copying the old files -----------------------------------------------------------------------

static bool is_missing(const char *path)
{
    return access(path, F_OK) != 0 && errno == ENOENT;
}

static int check_paths(struct job *j, struct wf_err *err)
{
    char from[PATH_MAX], parent[PATH_MAX];
    struct stat st;

    if (is_missing(j->from))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_DATA, "no such file or directory");
    if (!realpath(j->from, from) || stat(from, &st) != 0)
        return wf_fail_errno(err, errno, "cannot open it");
    j->is_directory = S_ISDIR(st.st_mode);
    if (!realpath(dirname(wf_arena_text(&j->arena, j->to)), parent))
        return wf_fail_errno(err, errno, "cannot create %s", j->to);
    if (lstat(j->to, &st) == 0)
        return wf_fail_reason(err, WF_ALREADY_EXISTS, WF_WHY_NOT_EMPTY,
                              "%s already exists. Remove it, or choose another name", j->to);
    if (strcmp(strrchr(from, '/'), "/state.db") == 0 &&
        !is_missing(join(j, dirname(wf_arena_text(&j->arena, from)), "../log.db")))
        return wf_fail_reason(
            err, WF_NOT_FOUND, WF_WHY_NO_DATA,
            "state.db alone can lack recent writes. Name the whole data directory");
    size_t n = strlen(from);
    if (strncmp(parent, from, n) == 0 && (parent[n] == '/' || parent[n] == '\0'))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_NOT_EMPTY,
                              "--to must name a file outside the old data directory");
    return WF_OK;
}

static int copy_file(const char *from, const char *to, struct wf_err *err)
{
    int in = open(from, O_RDONLY | O_CLOEXEC);
    if (in < 0)
        return wf_fail_errno(err, errno, "cannot read %s", from);
    int out = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    ssize_t n = out < 0 ? -1 : 1;
    while (n > 0)
        n = sendfile(out, in, NULL, INT_MAX);
    int rc = n < 0 ? wf_fail_errno(err, errno, "cannot copy %s to %s", from, to) : WF_OK;
    if (out >= 0 && close(out) != 0 && rc == WF_OK)
        rc = wf_fail_errno(err, errno, "cannot write %s", to);
    close(in);
    return rc;
}

// Copies a database, and its write-ahead log if it has one.
static int copy_database(struct job *j, const char *from, const char *name, struct wf_err *err)
{
    const char *to = join(j, j->scratch, name), *wal = wf_arena_printf(&j->arena, "%s-wal", from);

    if (is_missing(from))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_DATA,
                              "%s is missing. Name a node's data directory or a backup file", from);
    int rc = copy_file(from, to, err);
    if (rc != WF_OK || is_missing(wal))
        return rc;
    return copy_file(wal, wf_arena_printf(&j->arena, "%s-wal", to), err);
}

static int copy_directory(struct job *j, struct wf_err *err)
{
    int lock = open(join(j, j->from, "lock"), O_RDONLY | O_CLOEXEC), rc = WF_OK;

    if (lock >= 0 && flock(lock, LOCK_SH | LOCK_NB) != 0)
        rc = wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_IN_USE,
                            "a node is using the directory. Stop the node first");
    if (rc == WF_OK)
        rc = copy_database(j, join(j, j->from, "state/state.db"), "old.db", err);
    if (rc == WF_OK)
        rc = copy_database(j, join(j, j->from, "log.db"), "log.db", err);
    if (rc == WF_OK)
        rc = wf_wal_check(join(j, j->from, "log.db-wal"), NULL, err);
    if (lock >= 0)
        close(lock);
    return rc;
}

static void remove_scratch(const char *path)
{
    DIR *dir = opendir(path);

    if (!dir)
        return;
    for (const struct dirent *e = readdir(dir); e; e = readdir(dir))
        (void)unlinkat(dirfd(dir), e->d_name, 0);
    closedir(dir);
    (void)rmdir(path);
}

// --- checking them -------------------------------------------------------------------------------

static int attach_old_state(struct job *j, struct wf_db *db, struct wf_err *err)
{
    wf_db_run(db, "ATTACH ? AS old", "s", join(j, j->scratch, "old.db"));
    // Later releases have the same version number, but neither this index nor so few tables.
    bool known = wf_db_int(db, 0,
                           "SELECT sum(type = 'table') = 14 AND sum(name = 'incidents_due')"
                           " FROM old.sqlite_schema",
                           "");
    if (!known && !db->broken)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_OTHER_TABLES,
                              "this data is not from before Watchfire 0.1.0. Data of 0.1.0 and "
                              "later needs no conversion");
    return wf_db_fault(db, err);
}

// Counts the entries after the index applied that may hold writes.
static uint64_t count_unapplied(struct wf_db *log, int64_t applied)
{
    int64_t snapshot = 0;
    sqlite3_stmt *q = wf_db_query(log, "SELECT value FROM meta WHERE key = 'manifest'", "");

    while (wf_db_next(log, q)) {
        const void *manifest = sqlite3_column_blob(q, 0);
        struct wf_reader r = wf_reader_of(manifest, (size_t)sqlite3_column_bytes(q, 0));
        snapshot = (int64_t)wf_get_u64(&r);
    }
    // The node may have received a snapshot and not yet installed it.
    uint64_t n = snapshot > applied ? (uint64_t)(snapshot - applied) : 0;
    q = wf_db_query(log, "SELECT data FROM log WHERE idx > max(?, ?) AND type = ?", "iii", applied,
                    snapshot, (int64_t)WF_RECORD_COMMAND);
    while (wf_db_next(log, q)) {
        const uint8_t *entry = sqlite3_column_blob(q, 0);
        n += wf_convert_entry_has_writes(
            (struct wf_bytes){entry, (size_t)sqlite3_column_bytes(q, 0)});
    }
    return n;
}

// Counts the entries that log.mark says were durable, and that neither the log nor the state has.
static uint64_t count_missing(struct job *j, struct wf_db *log, int64_t applied)
{
    struct wf_mark_file file = {open(join(j, j->from, "log.mark"), O_RDONLY | O_CLOEXEC)};
    struct wf_mark mark = {0};
    bool found = false;
    uint64_t last =
        (uint64_t)wf_db_int(log, applied, "SELECT max(max(idx), ?) FROM log", "i", applied);

    if (file.fd >= 0)
        (void)wf_mark_read(&file, &mark, &found, NULL);
    wf_mark_close(&file);
    return found && mark.index > last ? mark.index - last : 0;
}

// Only the old cluster can decide whether unapplied entries are committed, and what they result in.
static int check_log(struct job *j, int64_t applied, struct wf_err *err)
{
    struct wf_db log;
    int rc = wf_db_open(&log, join(j, j->scratch, "log.db"), SQLITE_OPEN_READWRITE, err);

    if (rc != WF_OK)
        return rc;
    uint64_t missing = count_missing(j, &log, applied);
    j->report->dropped = missing + count_unapplied(&log, applied);
    rc = wf_db_fault(&log, err);
    wf_db_close(&log);
    if (rc != WF_OK || j->report->dropped == 0 || j->force)
        return rc;
    if (missing > 0)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_BACKUP_OTHER_VERSION,
                              "the directory lacks %" PRIu64
                              " of its Raft log entries. Copy it again with all its -wal files, or "
                              "convert another node's directory. --force drops these writes",
                              missing);
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_BACKUP_OTHER_VERSION,
                          "the node has not applied %" PRIu64 " of its Raft log entries. Convert "
                          "the last leader's directory, or run the old version until the cluster "
                          "is ready and stop it again. --force drops these writes",
                          j->report->dropped);
}

// --- writing the result --------------------------------------------------------------------------

static int build_state(struct job *j, struct wf_err *err)
{
    struct wf_state *empty = NULL;
    struct wf_db db;
    int rc = wf_state_open(&empty, j->scratch, err);

    wf_state_close(empty);
    if (rc == WF_OK)
        rc = wf_db_open_state(&db, join(j, j->scratch, "state.db"), SQLITE_OPEN_READWRITE, err);
    if (rc != WF_OK)
        return rc;
    rc = attach_old_state(j, &db, err);
    int64_t applied = rc == WF_OK ? wf_db_int(&db, 0, "SELECT applied FROM old.meta", "") : 0;
    if (rc == WF_OK && j->is_directory && !db.broken)
        rc = check_log(j, applied, err);
    if (rc == WF_OK)
        rc = wf_convert_tables(&db, j->report, err);
    wf_db_close(&db);
    if (rc == WF_OK && j->report->events == 0)
        rc = wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_DATA,
                            "the node has no events. Convert the last leader's directory");
    return rc;
}

static int write_backup(struct job *j, struct wf_err *err)
{
    const char *path = join(j, j->scratch, "backup.db");
    struct wf_state *state = NULL;
    struct wf_state_image *image = NULL;
    uint8_t hash[WF_HASH_SIZE];
    uint64_t size;
    int rc = wf_state_open(&state, j->scratch, err);

    if (rc == WF_OK)
        rc = wf_state_image_begin(state, &image, err);
    if (rc == WF_OK) {
        rc = wf_state_image_write(image, path, &size, hash, err);
        wf_state_image_end(image);
    }
    wf_state_close(state);
    if (rc == WF_OK)
        rc = wf_state_image_check(path, err);
    if (rc == WF_OK && (chmod(path, 0600) != 0 || rename(path, j->to) != 0))
        rc = wf_fail_errno(err, errno, "cannot create %s", j->to);
    return rc == WF_OK ? wf_file_sync_parent(j->to, err) : rc;
}

static int run(struct job *j, struct wf_err *err)
{
    j->scratch = wf_arena_printf(&j->arena, "%s.tmp-XXXXXX", j->to);
    if (!mkdtemp(j->scratch))
        return wf_fail_errno(err, errno, "cannot create a directory beside %s", j->to);
    int rc = j->is_directory ? copy_directory(j, err) : copy_database(j, j->from, "old.db", err);
    if (rc == WF_OK)
        rc = build_state(j, err);
    if (rc == WF_DATA_LOSS && !wf_reason_is(err->reason, WF_WHY_DISK_FAILED))
        wf_wrap(err, rc, "the data is unreadable; use another node's directory or a backup");
    if (rc == WF_OK)
        rc = write_backup(j, err);
    remove_scratch(j->scratch);
    return rc;
}

int wf_convert(const char *from, const char *to, bool force, struct wf_convert_report *report,
               struct wf_err *err)
{
    struct job j = {.from = from, .to = to, .force = force, .report = report};

    *report = (struct wf_convert_report){0};
    wf_arena_init_sure(&j.arena);
    int rc = check_paths(&j, err);
    if (rc == WF_OK)
        rc = run(&j, err);
    wf_arena_free(&j.arena);
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "cannot convert %s", from);
}
