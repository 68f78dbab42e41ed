// SPDX-License-Identifier: Apache-2.0
#include "query/storage/compaction.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "state/core/compaction_marks.h"
#include "state/core/queries/reader.h"
#include "query/search/search.h"
#include "cluster/vfs/slack.h"
#include "cluster/vfs/vfs.h"

enum { READER_WAIT_MS = 20 }; // no entry is applied meanwhile

struct wf_state_compaction {
    struct wf_state *state;
    struct wf_db db;
};

uint64_t wf_state_compaction_requested(struct wf_state *s)
{
    return wf_compaction_requested(&s->db);
}

uint64_t wf_state_compaction_finished(struct wf_state *s, const char *node)
{
    return wf_compaction_finished(&s->db, node);
}

bool wf_state_compaction_pending(struct wf_state_reader *r, const char *node)
{
    struct wf_err err;
    bool pending = wf_compaction_finished(r->db, node) != wf_compaction_requested(r->db);

    return wf_reader_finish(r, WF_OK, &err) != WF_OK || pending;
}

static int pin_with_empty_wal(struct wf_db *db, struct wf_err *err)
{
    struct stat wal;

    sqlite3_busy_timeout(db->conn, READER_WAIT_MS);
    wf_db_exec(db, "PRAGMA schema_version"); // a connection opens the WAL at its first read
    int rc = sqlite3_wal_checkpoint_v2(db->conn, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
    if (rc != SQLITE_OK)
        return wf_fail(err, WF_UNAVAILABLE, "cannot empty state.db-wal: %s", sqlite3_errstr(rc));
    wf_db_exec(db, "BEGIN");
    (void)wf_db_int(db, 0, "SELECT applied FROM meta", "");
    const char *path = sqlite3_filename_wal(sqlite3_db_filename(db->conn, "main"));
    if (stat(path, &wal) != 0 || wal.st_size != 0)
        return wf_fail(err, WF_UNAVAILABLE, "a snapshot is being loaded");
    return wf_db_fault(db, err);
}

int wf_state_compaction_begin(struct wf_state *s, struct wf_state_compaction **out,
                              struct wf_err *err)
{
    struct wf_state_compaction *c = calloc(1, sizeof *c);
    char path[PATH_MAX];

    if (!c)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    c->state = s;
    snprintf(path, sizeof path, "%s/state.db", s->dir);
    int rc = wf_db_open_state(&c->db, path, SQLITE_OPEN_READWRITE, err);
    if (rc == WF_OK)
        rc = pin_with_empty_wal(&c->db, err);
    if (rc != WF_OK) {
        wf_state_compaction_end(c);
        return rc;
    }
    // Otherwise the writer would copy old slack into the new WAL.
    wf_vfs_zero_reads(s->db.conn, true);
    *out = c;
    return WF_OK;
}

int wf_state_compaction_run(struct wf_state_compaction *c, const atomic_bool *stop,
                            struct wf_err *err)
{
    sqlite3_file *wal = NULL;

    // After a power cut, the old WAL must not come back.
    (void)sqlite3_file_control(c->db.conn, "main", SQLITE_FCNTL_JOURNAL_POINTER, (void *)&wal);
    int rc = wal->pMethods->xSync(wal, SQLITE_SYNC_NORMAL);
    if (rc == SQLITE_OK)
        rc = wf_slack_zero_file(c->db.conn, stop);
    wf_db_exec(&c->db, "COMMIT");
    if (rc == SQLITE_IOERR_DATA || rc == SQLITE_CORRUPT)
        c->state->damaged = true;
    if (rc != SQLITE_OK)
        return wf_fail(err, WF_INTERNAL, "cannot compact state.db: %s", sqlite3_errstr(rc));
    return wf_search_compact(c->state->dir, &c->db, err);
}

void wf_state_compaction_end(struct wf_state_compaction *c)
{
    if (!c)
        return;
    wf_vfs_zero_reads(c->state->db.conn, false);
    wf_db_close(&c->db);
    free(c);
}
