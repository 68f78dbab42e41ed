// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/held_review.h"

#include <string.h>

#include "base/limits/state.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/outbox/overrun.h"
#include "state/outbox/slices.h"
#include "state/services/memo.h"

#define ASKED "*" // the id of a timer

enum {
    SLICE_ALERTS = 100,
    // With more waiting rows, a pass after each new alert would make a storm's cost quadratic.
    STORM_ROWS = 50,
    STORM_PAUSE_MS = 5000,
    EVENTS_READ = 100,
};

static bool is_any_held(struct wf_op *op)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i",
                     (int64_t)WF_MARK_HELD);
}

// False if nothing is held, or if a pass is scheduled or under way.
static bool is_needed(struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_8) && !op->dry && is_any_held(op) &&
           wf_due_at(&op->s->db, WF_DUE_HELD, "") == 0;
}

static bool is_storm(struct wf_op *op)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM waiting WHERE contact > 0" WF_UNCLAIMED " LIMIT 1 OFFSET ?",
                     "i", (int64_t)STORM_ROWS);
}

void wf_held_review_soon(struct wf_op *op)
{
    if (is_needed(op))
        wf_due_set(op, WF_DUE_HELD, "", op->time + (is_storm(op) ? STORM_PAUSE_MS : 0));
}

void wf_held_review_now(struct wf_op *op)
{
    if (!is_needed(op))
        return;
    if (is_storm(op))
        wf_due_set(op, WF_DUE_HELD, "", op->time + STORM_PAUSE_MS);
    else
        wf_held_review_fall_due(op, "");
}

// --- what has changed ---

static bool is_selective(const struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_9) && !op->s->alone;
}

void wf_held_review_alert(struct wf_op *op, const struct wf_alert *a)
{
    if (is_selective(op) && wf_overrun_is_outdated(op, a))
        wf_due_by(op, WF_DUE_HELD, wf_due_id(op, a->number), op->time + STORM_PAUSE_MS);
}

void wf_held_review_asked(struct wf_op *op)
{
    if (is_selective(op) && is_any_held(op))
        wf_due_by(op, WF_DUE_HELD, ASKED, op->time + STORM_PAUSE_MS);
}

// Returns the time of the newest event about the cluster after that event, or 0. With too many events to read,
// an older one counts as such.
static wf_unix_ms cluster_changed_at(struct wf_db *db, int64_t after)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT at, kind FROM events WHERE incident = 0 AND seq > ? ORDER BY seq DESC", "i",
        after);
    wf_unix_ms at = 0;

    for (int n = 1; at == 0 && wf_db_next(db, q); n++)
        if (sqlite3_column_int(q, 1) == WF__EVENT__WHAT_CLUSTER || n == EVENTS_READ)
            at = sqlite3_column_int64(q, 0);
    wf_db_done(q);
    return at;
}

// Sets the timers of the contact ?1's waiting alerts that meet a condition with the value ?2.
#define LIST(index, condition)                                                                     \
    WF_DUE_INSERT "SELECT ?3, alert, ?4 FROM waiting" index " WHERE contact = ?1 AND kind = 1"     \
                  " AND " condition WF_UNCLAIMED WF_DUE_SOONER

static void list(struct wf_op *op, const char *sql, int64_t contact, int64_t value)
{
    wf_db_run(&op->s->db, sql, "iiii", contact, value, (int64_t)WF_DUE_HELD,
              op->time + STORM_PAUSE_MS);
    wf_due_count_rows(op);
}

// Lists the alerts that may have changed since that event, although they were not stored.
static void list_in_doubt(struct wf_op *op, int64_t seq)
{
    struct wf_db *db = &op->s->db;
    bool configured =
        wf_db_int(db, 0, "SELECT 1 FROM events WHERE incident = 0 AND seq > ?", "i", seq);

    if (!configured && wf_due_at(db, WF_DUE_HELD, ASKED) == 0)
        return;
    wf_due_set(op, WF_DUE_HELD, ASKED, 0);
    wf_unix_ms all_until = cluster_changed_at(db, seq);
    for (int64_t contact = 0;
         (contact = wf_db_int(db, 0, "SELECT min(contact) FROM waiting WHERE contact > ?", "i",
                              contact)) != 0;) {
        list(op, LIST(" INDEXED BY waiting_ends", "ends_at <> 0 AND ends_at = ?2"), contact, 1);
        list(op, LIST(" INDEXED BY waiting_ends", "ends_at <> 0 AND ends_at >= ?2"), contact,
             WF_OVERRUN_LEAST_ASKED);
        const Wf__Contact *c = configured ? wf_memo_contact(op, wf_due_id(op, contact)) : NULL;
        if (c)
            list(op, LIST("", "may_pass = 0 AND since < ?2"), contact,
                 wf_overrun_contacts_changed_at(op, c->user));
        if (all_until != 0)
            list(op, LIST("", "since <= ?2"), contact, all_until);
    }
}

// --- the pass ---

static sqlite3_stmt *alerts_after(struct wf_op *op, int64_t after)
{
    if (is_selective(op)) // in the order of texts, where "0" follows ASKED
        return wf_db_query(&op->s->db,
                           "SELECT id FROM due WHERE kind = ? AND id > printf('%d', ?)"
                           " ORDER BY id LIMIT ?",
                           "iii", (int64_t)WF_DUE_HELD, after, (int64_t)SLICE_ALERTS);
    return wf_db_query(&op->s->db,
                       "SELECT DISTINCT alert FROM waiting INDEXED BY waiting_alert"
                       " WHERE alert > ? AND kind = 1" WF_UNCLAIMED " ORDER BY alert LIMIT ?",
                       "ii", after, (int64_t)SLICE_ALERTS);
}

// Returns the last alert of the slice that follows that one, or 0 if it was the last slice.
static int64_t renew_slice(struct wf_op *op, int64_t after)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    int64_t alerts[SLICE_ALERTS];
    size_t n = wf_rows_numbers(&op->s->db, alerts_after(op, after), alerts, SLICE_ALERTS);

    for (size_t i = 0; i < n; i++) {
        if (is_selective(op))
            wf_due_set(op, WF_DUE_HELD, wf_due_id(op, alerts[i]), 0);
        wf_overrun_renew(op, alerts[i]);
        wf_arena_back(op->arena, mark);
        if (op->work >= WF_DUE_STEP)
            return alerts[i];
    }
    return n == SLICE_ALERTS ? alerts[n - 1] : 0;
}

// A selective pass keeps its mark "seq" for the next pass.
static void continue_pass(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    int64_t after = wf_mark(db, WF_MARK_REVIEWED, "", "alert"), seq = (int64_t)op->s->meta.last_seq;
    int64_t marked_seq = wf_mark(db, WF_MARK_REVIEWED, "", "seq");
    int64_t first_seq = after != 0 ? marked_seq : seq;

    if (after == 0 && is_selective(op))
        list_in_doubt(op, marked_seq);
    int64_t last = renew_slice(op, after);
    wf_mark_set(db, WF_MARK_REVIEWED, "", "alert", last);
    wf_mark_set(db, WF_MARK_REVIEWED, "", "seq", last != 0 || is_selective(op) ? first_seq : 0);
    if (last != 0) {
        wf_due_set(op, WF_DUE_HELD, "", op->time);
        return;
    }
    wf_db_run(db, WF_DUE_INSERT "SELECT ?, name, ? FROM marks WHERE kind = ?" WF_DUE_SOONER, "iii",
              (int64_t)WF_DUE_CONTACT, op->time, (int64_t)WF_MARK_HELD);
    op->pages |= wf_due_count_rows(op) > 0;
    if (first_seq != seq) // an event between the slices may concern an earlier slice
        wf_held_review_soon(op);
}

void wf_held_review_fall_due(struct wf_op *op, const char *id)
{
    if (id[0] == '\0') {
        continue_pass(op);
        return;
    }
    // No pass has come for it.
    if (strcmp(id, ASKED) == 0)
        wf_held_review_asked(op);
    else
        wf_overrun_renew(op, wf_due_number(id));
    if (is_needed(op))
        wf_due_set(op, WF_DUE_HELD, "", op->time);
}
