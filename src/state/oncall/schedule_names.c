// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/schedule_names.h"

#include <inttypes.h>

#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/resources/former_names.h"
#include "state/oncall/calendars.h"
#include "state/oncall/override_rules.h"

static const struct wf_renamable schedules = {&wf_kind_schedule, "schedule",
                                              WF_MARK_FORMER_SCHEDULE};

const char *wf_schedule_current_name(struct wf_db *db, struct wf_arena *a, const char *name)
{
    return wf_current_name(db, a, schedules.mark, name);
}

static bool need_free(struct wf_op *op, const char *field, const char *name, const char *owner)
{
    return wf_need_user_name(op, field, name) &&
           wf_need_free_name(op, &schedules, field, name, owner);
}

void wf_schedule_names_check(struct wf_op *op, const Wf__Schedule *s)
{
    if (s->revision == 0)
        wf_need_unreserved_name(op, &schedules, "name", s->name, "");
    if (wf_need_names(op, "former_names", s->former_names, s->n_former_names))
        for (size_t i = 0; i < s->n_former_names; i++)
            need_free(op, "former_names", s->former_names[i], s->name);
}

void wf_schedule_names_changed(struct wf_op *op, const Wf__Schedule *before,
                               const Wf__Schedule *after)
{
    if (before)
        wf_former_names_release(op, &schedules, WF_FORMER_NAMES(before));
    if (after)
        wf_former_names_reserve(op, &schedules, WF_FORMER_NAMES(after), after->name);
}

Wf__Schedule *wf_need_renamed_schedule(struct wf_op *op, const Wf__Schedule *old, const char *name)
{
    struct wf_former_names former =
        wf_former_names_after(op->arena, WF_FORMER_NAMES(old), old->name, name);

    if (!need_free(op, "new_name", name, old->name) ||
        !wf_need_names(op, "former_names", former.names, former.n))
        return NULL;
    Wf__Schedule *s = wf_arena_clone(op->arena, &old->base);
    s->name = name;
    s->former_names = former.names;
    s->n_former_names = former.n;
    return s;
}

// --- the rows -----------------------------------------------------------------------------------

static void move_past(struct wf_db *db, const char *from, const char *to)
{
    wf_db_run(db, "UPDATE OR REPLACE past_shifts SET schedule = ? WHERE schedule = ?", "ss", to,
              from);
    wf_db_run(db, "UPDATE OR REPLACE past_settings SET name = ? WHERE kind = ? AND name = ?", "sis",
              to, (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, from);
}

// A deleted schedule may have had the new name. Its shifts ran beside this schedule's, and reports must count both.
static void set_deleted_past_aside(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (wf_db_int(db, 0, "SELECT 1 FROM past_settings WHERE kind = ? AND name = ?", "is",
                  (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, name))
        move_past(db, name,
                  wf_arena_printf(op->arena, "%.34s.deleted-%" PRIu64, name, op->s->meta.last_seq));
}

// The column ends_at stays: it also marks a cancelled half of a swap.
static void move_overrides(struct wf_op *op, const char *from, const char *to)
{
    struct wf_db *db = &op->s->db;
    Wf__Override *o;

    while ((o = wf_rows_doc(
                db, op->arena, &wf__override__descriptor,
                wf_db_query(db, "SELECT doc FROM overrides WHERE schedule = ?", "s", from))) &&
           !db->broken) {
        o->schedule = to;
        wf_override_amend(op, o);
    }
}

static void move_timers(struct wf_op *op, const char *from, const char *to)
{
    static const enum wf_due timers[] = {
        WF_DUE_SHIFTS,         WF_DUE_ROSTER,       WF_DUE_COVER,          WF_DUE_ON_CALL,
        WF_DUE_SHIFT_REMINDER, WF_DUE_SHIFT_ENDING, WF_DUE_COVER_REMINDER, WF_DUE_UNREACHABLE};

    for (size_t i = 0; i < sizeof timers / sizeof *timers; i++) {
        wf_due_set(op, timers[i], to, wf_due_at(&op->s->db, timers[i], from));
        wf_due_set(op, timers[i], from, 0);
    }
}

void wf_schedule_move_rows(struct wf_op *op, const char *from, const char *to)
{
    static const char *const statements[] = {
        "UPDATE plans SET schedule = ? WHERE schedule = ?",
        "UPDATE shifts SET schedule = ? WHERE schedule = ?",
        "UPDATE OR REPLACE noticed SET schedule = ? WHERE schedule = ?",
        "UPDATE OR REPLACE handoff_notes SET schedule = ? WHERE schedule = ?"};
    static const enum wf_pager_mark marks[] = {
        WF_MARK_COMMANDERS,     WF_MARK_SHIFTS,      WF_MARK_STALE,       WF_MARK_COVER,
        WF_MARK_COVER_REMINDED, WF_MARK_UNREACHABLE, WF_MARK_HANDOFF_TOLD};
    struct wf_db *db = &op->s->db;

    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++)
        wf_db_run(db, statements[i], "ss", to, from);
    for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        wf_marks_drop(db, marks[i], to);
        wf_db_run(db, "UPDATE marks SET name = ? WHERE kind = ? AND name = ?", "sis", to,
                  (int64_t)marks[i], from);
    }
    set_deleted_past_aside(op, to);
    move_past(db, from, to);
    move_overrides(op, from, to);
    move_timers(op, from, to);
    wf_calendars_move(op, from, to);
}
