// SPDX-License-Identifier: Apache-2.0
#include "state/core/due.h"

#include "base/limits/delivery.h"
#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "proto/names.h"
#include "state/core/db/batch.h"
#include "state/core/hooks.h"
#include "state/core/skips.h"

void wf_due_set(struct wf_op *op, enum wf_due kind, const char *id, wf_unix_ms at)
{
    static const struct wf_insert timer =
        WF_INSERT(WF_TABLE_DUE, "isi", "INSERT OR FAIL INTO due(kind, id, at) VALUES", "(?, ?, ?)",
                  " ON CONFLICT DO UPDATE SET at = excluded.at, turn = 0 WHERE at <> excluded.at");
    struct wf_db *db = &op->s->db;

    op->s->due_changed = true;
    if (at == 0)
        wf_db_run(db, "DELETE FROM due WHERE kind = ? AND id = ?", "is", (int64_t)kind, id);
    else
        wf_db_insert(db, &timer, (int64_t)kind, id, at);
}

void wf_due_by(struct wf_op *op, enum wf_due kind, const char *id, wf_unix_ms at)
{
    op->s->due_changed = true;
    wf_db_run(&op->s->db, WF_DUE_INSERT "VALUES(?, ?, ?)" WF_DUE_SOONER, "isi", (int64_t)kind, id,
              at);
}

wf_unix_ms wf_due_at(struct wf_db *db, enum wf_due kind, const char *id)
{
    return wf_db_int(db, 0, "SELECT at FROM due WHERE kind = ? AND id = ?", "is", (int64_t)kind,
                     id);
}

bool wf_due_is_late(const struct wf_op *op, int64_t waited_ms)
{
    return op->time - op->due_at > (waited_ms / 2 < WF_LATE_MS ? waited_ms / 2 : WF_LATE_MS);
}

const char *wf_due_id(struct wf_op *op, int64_t number)
{
    char id[WF_ID_SIZE];

    return wf_arena_text(op->arena, wf_id_text("", (uint64_t)number, id));
}

int64_t wf_due_number(const char *id)
{
    return (int64_t)wf_id_number("", id);
}

int64_t wf_due_count_rows(struct wf_op *op)
{
    enum { ROWS = 50 }; // take about as long as one thing that is due
    int64_t n = sqlite3_changes(op->s->db.conn);

    op->work += (unsigned)(n / ROWS);
    op->s->due_changed = true;
    return n;
}

// Takes the query's first row off the table, and settles it. False: there is none.
// With pages_last, a contact's row gives way to any other row of the same time.
// NOLINTNEXTLINE(misc-no-recursion): one level
static bool settle_first(struct wf_op *op, sqlite3_stmt *q, bool pages_last)
{
    static const char others[] =
        "SELECT kind, id, at FROM due WHERE turn = 0 AND at = ? AND kind > ? ORDER BY kind, id";
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;

    if (!wf_db_next(db, q))
        return false;
    int64_t kind = sqlite3_column_int64(q, 0);
    const char *id = wf_arena_text(op->arena, wf_db_text(q, 1));
    op->due_at = sqlite3_column_int64(q, 2);
    wf_db_done(q);
    if (pages_last && kind == WF_DUE_CONTACT &&
        settle_first(op, wf_db_query(db, others, "ii", op->due_at, kind), false))
        return true;
    if (kind < WF_DUE_ROLES || kind >= op->s->hooks->n_timers || !op->s->hooks->timers[kind]) {
        db->broken = true;
        wf_fail(&db->fault, WF_DATA_LOSS, "%s is due, but its kind is unknown", id);
        return false;
    }
    wf_unix_ms postponed = op->s->hooks->updates_wait(op, (int)kind, id);
    wf_due_set(op, (enum wf_due)kind, id, postponed);
    if (postponed == 0 && (!op->s->alone || op->s->hooks->alone_settles((int)kind)) &&
        wf_skips_enter_timer(op, (int)kind, id)) {
        op->s->hooks->timers[kind](op, id);
        op->s->hooks->shift_news_send(op);
        wf_skips_leave(op);
    }
    if (kind == WF_DUE_ROSTER) // much work: a tick does WF_SHIFTS_STEP of these
        op->work += WF_DUE_STEP / WF_SHIFTS_STEP - 1;
    wf_arena_back(op->arena, mark);
    return true;
}

// Moves overdue rows into the backlog. The alerts of an owner are numbered there, and the rows of each other kind.
// The calls of all incidents count as one owner's: anybody can declare thousands.
static void put_behind(struct wf_op *op)
{
    wf_db_run(
        &op->s->db,
        "UPDATE due SET turn = t.n FROM (SELECT kind, d.id, row_number() OVER (PARTITION BY kind,"
        " iif(owner GLOB '@INC-*', '@', owner) ORDER BY at, d.id) AS n FROM"
        " (SELECT kind, id, at FROM due WHERE turn = 0 AND at <= ? ORDER BY at, kind, id LIMIT ?) d"
        " LEFT JOIN open_alerts o ON kind = ? AND o.id = CAST(d.id AS INTEGER)) t"
        " WHERE due.kind = t.kind AND due.id = t.id",
        "iii", op->time, (int64_t)WF_BACKLOG_STEP, (int64_t)WF_DUE_ALERT);
}

void wf_due_settle(struct wf_op *op)
{
    static const char first[] =
        "SELECT kind, id, at FROM due WHERE turn = 0 AND at <= ? ORDER BY at, kind, id";
    static const char behind[] =
        "SELECT kind, id, at FROM due WHERE turn > 0 ORDER BY turn, at, kind, id";
    struct wf_db *db = &op->s->db;
    int64_t settled = 0;

    while (op->work++ < WF_DUE_STEP &&
           settle_first(op, wf_db_query(db, first, "i", op->time), wf_has_schema(op, WF_SCHEMA_5)))
        settled++;
    if (op->work > WF_DUE_STEP &&
        wf_db_int(db, 0, "SELECT 1 FROM due WHERE turn = 0 AND at <= ? LIMIT 1 OFFSET ?", "ii",
                  op->time - WF_BACKLOG_MS, settled * WF_BACKLOG_TICKS))
        put_behind(op);
    for (op->work = 0;
         op->work++ < WF_DUE_STEP && settle_first(op, wf_db_query(db, behind, ""), false);)
        continue;
    op->pages = false; // they have their place among the other rows
}

void wf_due_settle_pages(struct wf_op *op)
{
    static const char first[] =
        "SELECT kind, id, at FROM due WHERE turn = 0 AND at = ? AND kind = ? ORDER BY id";

    for (op->work = 0; op->pages && op->work < WF_DUE_STEP; op->work++)
        op->pages = settle_first(
            op, wf_db_query(&op->s->db, first, "ii", op->time, (int64_t)WF_DUE_CONTACT), false);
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
    s->due = wf_db_int(&s->db, INT64_MAX, "SELECT at FROM " WF_DUE_FIRST, "");
    s->contested =
        wf_db_int(&s->db, 0, "SELECT id FROM incidents WHERE contested <> 0 LIMIT 1", "") != 0;
    s->due_changed = false;
}
