// SPDX-License-Identifier: Apache-2.0
#include "state/due.h"

#include "base/limits.h"
#include "state/roles.h"
#include "state/schedule.h"
#include "state/shifts.h"

static void (*const settle[])(struct wf_op *op, const char *id) = {
    [WF_DUE_ROLES] = wf_roles_fall_due,
    [WF_DUE_ACCESS] = wf_roles_without_access,
    [WF_DUE_SHIFTS] = wf_schedule_fall_due,
    [WF_DUE_ROSTER] = wf_shifts_refresh,
};

void wf_due_set(struct wf_op *op, enum wf_due kind, const char *id, wf_unix_ms at)
{
    struct wf_db *db = &op->s->db;

    op->s->due_changed = true;
    if (at == 0)
        wf_db_run(db, "DELETE FROM due WHERE kind = ? AND id = ?", "is", (int64_t)kind, id);
    else
        wf_db_run(db,
                  "INSERT INTO due VALUES(?, ?, ?) ON CONFLICT DO UPDATE SET at = excluded.at"
                  " WHERE at <> excluded.at",
                  "isi", (int64_t)kind, id, at);
}

// The first row that is due, taken off the table. False: there is none.
static bool take(struct wf_op *op, int64_t *kind, const char **id)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT kind, id FROM due WHERE at <= ? ORDER BY at, kind, id LIMIT 1", "i", op->time);

    if (!wf_db_next(db, q))
        return false;
    *kind = sqlite3_column_int64(q, 0);
    *id = wf_arena_text(op->arena, wf_db_text(q, 1));
    wf_db_done(q);
    wf_due_set(op, (enum wf_due) * kind, *id, 0);
    return true;
}

void wf_due_settle(struct wf_op *op)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;
    const char *id;
    int64_t kind;

    for (int left = WF_DUE_STEP; left > 0 && take(op, &kind, &id); left--) {
        if (kind < WF_DUE_ROLES || kind > WF_DUE_ROSTER) {
            db->broken = true;
            wf_fail(&db->fault, WF_DATA_LOSS, "%s is due, and is of no kind there is", id);
            return;
        }
        settle[kind](op, id);
        if (kind == WF_DUE_ROSTER) // much work: a tick does WF_SHIFTS_STEP of these
            left -= WF_DUE_STEP / WF_SHIFTS_STEP - 1;
        wf_arena_back(op->arena, mark);
    }
}

void wf_due_set_back(struct wf_op *op, wf_unix_ms before)
{
    wf_db_run(&op->s->db, "UPDATE due SET at = max(at - ?, ?) WHERE at > ?", "iii",
              before - op->time, op->time, op->time);
    op->s->due_changed = true;
}

void wf_due_look(struct wf_state *s)
{
    if (!s->due_changed)
        return;
    s->due = wf_db_int(&s->db, INT64_MAX, "SELECT min(at) FROM due HAVING min(at) IS NOT NULL", "");
    s->contested =
        wf_db_int(&s->db, 0, "SELECT id FROM incidents WHERE contested <> 0 LIMIT 1", "") != 0;
    s->due_changed = false;
}
