// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/awaited.h"

#include "base/limits/delivery.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/outbox/slices.h"
#include "state/degraded/spooled.h"

enum { LONGEST_MS = 10 * 60000 };

static void hold(struct wf_op *op, int64_t alert)
{
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO marks VALUES(?, ?, '', ?)", "isi",
              (int64_t)WF_MARK_AWAITED, wf_due_id(op, alert), op->time);
}

static bool is_held(struct wf_op *op, int64_t alert)
{
    return wf_has_schema(op, WF_SCHEMA_10) &&
           wf_mark(&op->s->db, WF_MARK_AWAITED, wf_due_id(op, alert), "") > op->time - LONGEST_MS;
}

bool wf_awaited_any(struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_10) && !op->s->alone &&
           wf_due_at(&op->s->db, WF_DUE_AWAITED, "") != 0;
}

void wf_awaited_before_part(struct wf_op *op, const Wf__SpoolCommand *part)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || (part->n_answered_alerts == 0 && !wf_awaited_any(op)))
        return;
    for (size_t i = 0; i < part->n_answered_alerts && i < WF_AWAITED_PER_PART; i++)
        if (part->answered_alerts[i] < 10 * WF_PROVISIONAL)
            hold(op, wf_spooled_alert(&op->s->db, (int64_t)part->answered_alerts[i]));
    wf_due_set(op, WF_DUE_AWAITED, "", op->time + WF_AWAITED_MS);
}

void wf_awaited_follow_item(struct wf_op *op, int64_t alert)
{
    if (!op->s->alone && is_held(op, (int64_t)op->spooled->id))
        hold(op, alert);
}

void wf_awaited_release(struct wf_op *op, int64_t alert)
{
    if (op->s->alone || !is_held(op, alert))
        return;
    wf_marks_drop(&op->s->db, WF_MARK_AWAITED, wf_due_id(op, alert));
    if (wf_due_at(&op->s->db, WF_DUE_ALERT, wf_due_id(op, alert)) != 0)
        wf_due_by(op, WF_DUE_ALERT, wf_due_id(op, alert), op->time);
}

// The alert keeps a timer, so that it escalates in a private copy if the quorum is lost again.
bool wf_awaited_postpone(struct wf_op *op, int64_t alert)
{
    if (!is_held(op, alert))
        return false;
    wf_due_set(op, WF_DUE_ALERT, wf_due_id(op, alert), op->time + WF_AWAITED_MS);
    return true;
}

bool wf_awaited_leaves_page(struct wf_op *op, int64_t contact, wf_unix_ms since)
{
    return wf_db_int(
        &op->s->db, 0,
        "SELECT 1 FROM waiting w WHERE contact = ? AND w.kind = 1 AND since >= ?" WF_UNCLAIMED
        " AND NOT EXISTS(SELECT 1 FROM marks m WHERE m.kind = ?"
        " AND name = CAST(w.alert AS TEXT) AND n > ?)",
        "iiii", contact, since, (int64_t)WF_MARK_AWAITED, op->time - LONGEST_MS);
}

void wf_awaited_fall_due(struct wf_op *op, const char *unused)
{
    struct wf_db *db = &op->s->db;

    (void)unused;
    if (wf_due_is_late(op, WF_AWAITED_MS)) { // no part could arrive while the cluster stood still
        wf_due_set(op, WF_DUE_AWAITED, "", op->time + WF_AWAITED_MS);
        return;
    }
    wf_db_run(db,
              "UPDATE due SET at = ?1 WHERE kind = ?2 AND +at > ?1"
              " AND id IN (SELECT name FROM marks WHERE kind = ?3)",
              "iii", op->time, (int64_t)WF_DUE_ALERT, (int64_t)WF_MARK_AWAITED);
    wf_due_count_rows(op);
    wf_db_run(db, "DELETE FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_AWAITED);
}

bool wf_state_awaits_answers(struct wf_state_reader *r)
{
    bool awaits = wf_schema_version(r->db) >= WF_SCHEMA_10;

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && awaits;
}

size_t wf_state_page_alerts(struct wf_state_reader *r, struct wf_arena *a, uint64_t page,
                            uint64_t **out)
{
    int64_t number = wf_spooled_page(r->db, (int64_t)page);

    *out = wf_arena_calloc(a, WF_BUNDLE_MAX, sizeof **out);
    size_t n = wf_rows_numbers(
        r->db, wf_db_query(r->db, "SELECT alert FROM told WHERE page = ?", "i", number),
        (int64_t *)*out, WF_BUNDLE_MAX);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? n : 0;
}
