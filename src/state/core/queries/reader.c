// SPDX-License-Identifier: Apache-2.0
#include "state/core/queries/reader.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "state/core/events/event_store.h"
#include "state/core/db/rows.h"
#include "state/core/incident_ids.h"

int wf_reader_finish(struct wf_state_reader *r, int rc, struct wf_err *err)
{
    if (r->db->broken) {
        rc = wf_db_fault(r->db, err);
        if (rc == WF_DATA_LOSS)
            atomic_store(&r->state->damaged, true);
        if (r->db == &r->own)
            wf_db_clear(r->db);
    }
    return rc;
}

int wf_reader_need_incident(struct wf_state_reader *r, const char *id, uint64_t *number,
                            struct wf_err *err)
{
    *number = wf_incident_resolve(r->db, wf_incident_number(id));
    if (*number != 0 &&
        wf_db_int(r->db, 0, "SELECT id FROM incidents WHERE id = ?", "i", (int64_t)*number) != 0)
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT, "there is no incident \"%s\"",
                          wf_arena_cut(&r->arena, id, 40));
}

int wf_state_check_incident(struct wf_state_reader *r, const char *id, uint64_t *number,
                            struct wf_err *err)
{
    wf_arena_reset(&r->arena);
    return wf_reader_finish(r, wf_reader_need_incident(r, id, number, err), err);
}

bool wf_reader_begin(struct wf_state_reader *r)
{
    bool begun = sqlite3_get_autocommit(r->db->conn) != 0;

    wf_arena_reset(&r->arena);
    if (begun)
        wf_db_run(r->db, "BEGIN", "");
    return begun;
}

int wf_reader_end(struct wf_state_reader *r, bool begun, int rc, struct wf_err *err)
{
    if (begun)
        wf_db_run(r->db, "COMMIT", "");
    if (r->db->broken && !sqlite3_get_autocommit(r->db->conn))
        sqlite3_exec(r->db->conn, "ROLLBACK", NULL, NULL, NULL);
    return wf_reader_finish(r, rc, err);
}

void *wf_reader_rows(struct wf_state_reader *r, size_t n)
{
    return wf_arena_alloc(&r->arena, n * sizeof(void *));
}

int wf_state_reader_applied(struct wf_state_reader *r, uint64_t *index, struct wf_err *err)
{
    *index = (uint64_t)wf_db_int(r->db, 0, "SELECT applied FROM meta", "");
    return wf_reader_finish(r, WF_OK, err);
}

int wf_state_reader_size(struct wf_state_reader *r, uint64_t *bytes, struct wf_err *err)
{
    *bytes = (uint64_t)wf_db_int(r->db, 0, "PRAGMA page_count", "") *
             (uint64_t)wf_db_int(r->db, 0, "PRAGMA page_size", "");
    return wf_reader_finish(r, WF_OK, err);
}

int wf_state_reader_view(struct wf_state_reader *r, struct wf_state_view *out, struct wf_err *err)
{
    *out = (struct wf_state_view){0};
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT applied, digest, last_seq, head, time FROM meta", "");
    if (wf_db_next(r->db, q)) {
        out->index = (uint64_t)sqlite3_column_int64(q, 0);
        wf_db_blob(q, 1, out->digest, WF_HASH_SIZE);
        out->seq = (uint64_t)sqlite3_column_int64(q, 2);
        wf_db_blob(q, 3, out->head, WF_HASH_SIZE);
        out->time = sqlite3_column_int64(q, 4);
    }
    wf_db_done(q);
    return wf_reader_finish(r, WF_OK, err);
}

int wf_state_reader_pin(struct wf_state_reader *r, struct wf_state_view *out, struct wf_err *err)
{
    WF_ASSERT(sqlite3_get_autocommit(r->db->conn) != 0);
    wf_db_run(r->db, "BEGIN", "");
    int rc = wf_state_reader_view(r, out, err);
    if (rc != WF_OK)
        wf_state_reader_unpin(r);
    return rc;
}

bool wf_state_reader_pinned(const struct wf_state_reader *r)
{
    return sqlite3_get_autocommit(r->db->conn) == 0;
}

void wf_state_reader_unpin(struct wf_state_reader *r)
{
    struct wf_err ignored; // a failure is reported by the next query

    if (wf_state_reader_pinned(r))
        wf_db_run(r->db, "COMMIT", "");
    (void)wf_reader_finish(r, WF_OK, &ignored);
}

int wf_state_check_place(struct wf_state_reader *r, uint64_t seq, const uint8_t *hash,
                         struct wf_err *err)
{
    uint8_t stored[WF_HASH_SIZE];

    if (seq == 0)
        return WF_OK;
    bool found = wf_event_hash(r->db, seq, stored);
    bool same = found && (!hash || memcmp(stored, hash, WF_HASH_SIZE) == 0);
    int rc = wf_reader_finish(r, WF_OK, err);
    if (rc != WF_OK || same)
        return rc;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_OTHER_RECORD,
                          "%s event %" PRIu64
                          ": if you have seen it, the cluster was restored from a backup since; "
                          "resume from an event that it still has",
                          found ? "the event log has a different" : "the event log has no", seq);
}

struct event_callback {
    bool (*each)(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                 const uint8_t hash[WF_HASH_SIZE]);
    void *ctx;
};

static bool pass_event(void *ctx, const struct wf_stored_event *e)
{
    const struct event_callback *callback = ctx;

    return callback->each(callback->ctx, e->seq, e->canonical.data, e->canonical.len, e->hash);
}

int wf_state_events(struct wf_state_reader *r, const char *incident_id, uint64_t after_seq,
                    unsigned max,
                    bool (*each)(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                                 const uint8_t hash[WF_HASH_SIZE]),
                    void *ctx, struct wf_err *err)
{
    if (after_seq > INT64_MAX)
        return WF_OK;
    if (incident_id[0] == '\0') {
        wf_events_scan(r->db, after_seq, max, pass_event, &(struct event_callback){each, ctx});
        return wf_reader_finish(r, WF_OK, err);
    }
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT seq, canonical, hash FROM events WHERE incident = ? AND seq > ?"
        " ORDER BY seq LIMIT ?",
        "iii", (int64_t)wf_incident_number(incident_id), (int64_t)after_seq, (int64_t)max);
    while (wf_db_next(r->db, q)) {
        if (sqlite3_column_bytes(q, 2) != WF_HASH_SIZE) {
            wf_db_done(q);
            return wf_fail(err, WF_DATA_LOSS, "event %lld has no hash",
                           (long long)sqlite3_column_int64(q, 0));
        }
        if (!each(ctx, (uint64_t)sqlite3_column_int64(q, 0), sqlite3_column_blob(q, 1),
                  (size_t)sqlite3_column_bytes(q, 1), sqlite3_column_blob(q, 2))) {
            wf_db_done(q);
            break;
        }
    }
    return wf_reader_finish(r, WF_OK, err);
}
