// SPDX-License-Identifier: Apache-2.0
#include "query/preview/change_plan.h"

#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "state/apply.h"
#include "state/change_sets/changes.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/core/db/schema.h"
#include "state/services/memo.h"
#include "state/degraded/cargo.h"

// Returns the file of a state without data; its length is 0 after a failure. Running the migrations
// takes longer than the rest of a small dry run, so each version's result is kept.
static struct wf_bytes empty_database(struct wf_db *fresh, int schema)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct wf_bytes files[WF_SCHEMA_VERSION + 1];
    sqlite3_int64 len = 0;

    pthread_mutex_lock(&lock);
    if (files[schema].len == 0) {
        wf_schema_raise(fresh, schema);
        const uint8_t *data =
            fresh->broken ? NULL : sqlite3_serialize(fresh->conn, "main", &len, 0);
        files[schema] = (struct wf_bytes){data, data ? (size_t)len : 0};
    }
    struct wf_bytes file = files[schema];
    pthread_mutex_unlock(&lock);
    return file;
}

// Replaces the database of a new in-memory state by an unlinked file, which bounds its memory.
static int use_scratch_file(struct wf_state *s, const char *dir, int schema, struct wf_err *err)
{
    struct wf_bytes empty = empty_database(&s->db, schema);
    char *path = wf_arena_printf(&s->arena, "%s/plan-XXXXXX", dir);

    if (empty.len == 0)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    int fd = mkstemp(path);
    if (fd < 0)
        return wf_fail_errno(err, errno, "cannot create a scratch file in %s", dir);
    ssize_t written = write(fd, empty.data, empty.len);
    int cause = written < 0 ? errno : ENOSPC;
    close(fd);
    if (written != (ssize_t)empty.len) {
        unlink(path);
        return wf_fail_errno(err, cause, "cannot write a scratch file in %s", dir);
    }
    wf_db_close(&s->db);
    int rc = wf_db_open(&s->db, path, SQLITE_OPEN_READWRITE, err);
    unlink(path);
    if (rc != WF_OK)
        return rc;
    wf_memo_watch(&s->db);
    wf_events_hold_back(s);
    wf_db_exec(&s->db, "PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF;"
                       " PRAGMA temp_store = MEMORY; PRAGMA cache_size = -8192");
    return wf_db_fault(&s->db, err);
}

// Leaves the copy in a transaction, which is never committed.
static int copy_state(struct wf_state *s, struct wf_state_reader *r, struct wf_err *err)
{
    int schema = wf_schema_version(r->db);

    if (schema < WF_SCHEMA_3)
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING,
            "dry runs and applying changes in batches are new: finish the upgrade first");
    int rc = r->dir ? use_scratch_file(s, r->dir, schema, err) : WF_OK;
    if (rc != WF_OK)
        return rc;
    if (schema > wf_schema_version(&s->db))
        wf_schema_raise(&s->db, schema);
    wf_db_run(&s->db, "BEGIN", "");
    rc = wf_cargo_copy(&s->db, r->db, WF_CARGO_FOR_PLANS, &r->arena, err);
    wf_state_load(s);
    return rc;
}

static int simulate(struct wf_state *s, struct wf_bytes command, struct wf_change_plan *out,
                    struct wf_err *err)
{
    struct wf_arena *a = s->planning->arena;
    int rc = wf_apply_command(s, command, 0, err);

    if (rc != WF_OK || (rc = wf_db_fault(&s->db, err)) != WF_OK)
        return wf_wrap(err, rc, "cannot validate the changes on a copy of the state");
    Wf__Result *result =
        wf_arena_unpack(a, &wf__result__descriptor, s->results.len, s->results.data);
    if (result->code != WF_OK) {
        out->refusal = result;
        return WF_OK;
    }
    out->response = WF_NEW(a, Wf__PlanChangesResponse, wf__plan_changes_response__init);
    out->response->order = s->planning->order;
    out->response->n_order = s->planning->n;
    out->response->outcome = wf_arena_unpack(a, &wf__apply_changes_response__descriptor,
                                             result->response.len, result->response.data);
    return WF_OK;
}

int wf_state_scratch_copy(struct wf_state **out, struct wf_state_reader *r,
                          struct wf_change_order *planning, wf_unix_ms now, struct wf_err *err)
{
    struct wf_state *s;
    int rc = wf_state_open(&s, NULL, err);

    if (rc != WF_OK)
        return rc;
    bool begun = wf_reader_begin(r);
    if ((rc = wf_reader_end(r, begun, copy_state(s, r, err), err)) != WF_OK) {
        wf_state_close(s);
        return rc;
    }
    s->planning = planning;
    s->meta.time = now > s->meta.time ? now : s->meta.time;
    *out = s;
    return WF_OK;
}

int wf_state_plan_changes(struct wf_state_reader *r, struct wf_bytes command, wf_unix_ms now,
                          const struct wf_state_limit *limit, struct wf_change_plan *out,
                          struct wf_err *err)
{
    struct wf_change_order planning = {.arena = &r->arena, .limit = limit};
    struct wf_state *s;
    int rc = wf_state_scratch_copy(&s, r, &planning, now, err);

    *out = (struct wf_change_plan){0};
    if (rc != WF_OK)
        return rc;
    rc = simulate(s, command, out, err);
    wf_state_close(s);
    return rc;
}
