// SPDX-License-Identifier: Apache-2.0
#include "state/paging/delivery/held_review.h"

#include "base/limits/state.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/paging/delivery/overrun.h"
#include "state/paging/delivery/slices.h"

enum {
    SLICE_ALERTS = 100,
    // With more waiting rows, a pass after each new alert would make a storm's cost quadratic.
    STORM_ROWS = 50,
    STORM_PAUSE_MS = 5000,
};

// False if nothing is held, or if a pass is scheduled or under way.
static bool is_needed(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    return wf_has_schema(op, WF_SCHEMA_8) && !op->dry &&
           wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_HELD) &&
           wf_due_at(db, WF_DUE_HELD, "") == 0;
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

// Returns the last alert of the slice that follows that one, or 0 if it was the last slice.
static int64_t renew_slice(struct wf_op *op, int64_t after)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    int64_t alerts[SLICE_ALERTS];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT DISTINCT alert FROM waiting INDEXED BY waiting_alert"
                    " WHERE alert > ? AND kind = 1" WF_UNCLAIMED " ORDER BY alert LIMIT ?",
                    "ii", after, (int64_t)SLICE_ALERTS),
        alerts, SLICE_ALERTS);

    for (size_t i = 0; i < n; i++) {
        wf_overrun_renew(op, alerts[i]);
        wf_arena_back(op->arena, mark);
        if (op->work >= WF_DUE_STEP)
            return alerts[i];
    }
    return n == SLICE_ALERTS ? alerts[n - 1] : 0;
}

void wf_held_review_fall_due(struct wf_op *op, const char *unused)
{
    struct wf_db *db = &op->s->db;
    int64_t after = wf_mark(db, WF_MARK_REVIEWED, "", "alert"), seq = (int64_t)op->s->meta.last_seq;
    int64_t first_seq = after != 0 ? wf_mark(db, WF_MARK_REVIEWED, "", "seq") : seq;
    int64_t last = renew_slice(op, after);

    (void)unused;
    wf_mark_set(db, WF_MARK_REVIEWED, "", "alert", last);
    wf_mark_set(db, WF_MARK_REVIEWED, "", "seq", last != 0 ? first_seq : 0);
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
