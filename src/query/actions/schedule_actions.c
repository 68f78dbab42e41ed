// SPDX-License-Identifier: Apache-2.0
// The ways in which the caller can change a schedule's shifts, and the people whom each can name.
#include <glib.h>

#include "base/limits/schedules.h"
#include "proto/time.h"
#include "query/actions/trial.h"
#include "state/auth/access.h"
#include "state/core/resources/things.h"
#include "state/oncall/override_checks.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/restricted_shifts.h"
#include "state/oncall/shifts.h"

// An override of all the hours that are planned, which stands for any period that the caller may choose.
static Wf__Override any_period(struct wf_op *op, const char *schedule)
{
    Wf__Override o = WF__OVERRIDE__INIT;

    o.schedule = schedule;
    o.starts_at = wf_arena_time(op->arena, op->time);
    o.ends_at = wf_arena_time(op->arena, wf_db_int(&op->s->db, op->time,
                                                   "SELECT ends_at FROM plans WHERE schedule = ?",
                                                   "s", schedule));
    return o;
}

static size_t list_users(struct wf_trial *t, const char ***out)
{
    struct wf_db *db = &t->op.s->db;
    size_t n = 0;

    *out = NULL;
    if (!t->with_targets)
        return 0;
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM users WHERE name > '' ORDER BY name", "");
    while (wf_db_next(db, q))
        *out = wf_arena_grow(t->op.arena, *out, n++, wf_arena_text(t->op.arena, wf_db_text(q, 0)));
    return n;
}

static bool check_user(struct wf_op *op, Wf__Override *o, const char *user)
{
    o->user = user;
    return wf_need_override_people(op, o) && wf_need_roster_room(op, o->schedule, user, "");
}

static bool check_override(struct wf_op *op, const char *schedule, bool own)
{
    return wf_need_shift_say(op, schedule, own) && wf_need_open_schedule(op, schedule) &&
           wf_need_override_room(op, schedule, 1);
}

static void try_overrides(struct wf_trial *t, const char *schedule, const char **users, size_t n)
{
    struct wf_op *op = &t->op;
    Wf__Override o = any_period(op, schedule);
    struct wf_op aside = *op; // its refusal belongs to no action
    bool others = t->with_targets && wf_need_shift_say(&aside, schedule, false);

    WF_TRY_ACTION(t, "override_others", CREATE_OVERRIDE, check_override(op, schedule, false));
    WF_TRY_ACTION(t, "override", CREATE_OVERRIDE,
                  check_override(op, schedule, wf_is(op, op->actor->name)));
    for (size_t i = 0; i < n; i++)
        if (others || wf_is(op, users[i]))
            WF_TRY_TARGET(t, users[i], check_user(op, &o, users[i]));
}

static bool check_request(struct wf_op *op, Wf__Override *o)
{
    o->user = "";
    return wf_need_override_people(op, o) && wf_need_own_hours(op, o) &&
           wf_need_override_room(op, o->schedule, 1);
}

// Spares a search of the shifts for each user who has none. The names are in the arena.
static GHashTable *people_with_shifts(struct wf_op *op, const Wf__Override *o)
{
    const struct wf_shifts_asked q = {
        .from = op->time, .until = wf_timestamp_ms(o->ends_at), .max = WF_HANDOVERS_MAX};
    GHashTable *people = g_hash_table_new(g_str_hash, g_str_equal);
    Wf__Shift **list;

    for (size_t i = 0, n = wf_shifts_find(&op->s->db, op->arena, o->schedule, &q, &list); i < n;
         i++)
        for (size_t k = 0; k < list[i]->n_users; k++)
            g_hash_table_add(people, (void *)(uintptr_t)list[i]->users[k]);
    return people;
}

static void try_requests(struct wf_trial *t, const char *schedule, const char **users, size_t n)
{
    struct wf_op *op = &t->op;
    Wf__Override o = any_period(op, schedule);
    Wf__TimeSpan in_return = WF__TIME_SPAN__INIT;

    o.instead_of = op->actor->name;
    WF_TRY_ACTION(t, "request_cover", OFFER_SHIFT, check_request(op, &o));
    for (size_t i = 0; i < n; i++)
        WF_TRY_TARGET(t, users[i], check_user(op, &o, users[i]));

    in_return.starts_at = o.starts_at;
    in_return.ends_at = o.ends_at;
    o.in_return = &in_return;
    WF_TRY_ACTION(t, "swap", OFFER_SHIFT, check_request(op, &o));
    if (!wf_trial_wants_targets(t))
        return;
    g_autoptr(GHashTable) working = people_with_shifts(op, &o);
    for (size_t i = 0; i < n; i++)
        if (g_hash_table_contains(working, users[i]))
            WF_TRY_TARGET(t, users[i],
                          check_user(op, &o, users[i]) && wf_need_return_shift(op, &o));
}

bool wf_try_schedule(struct wf_trial *t, const char *name)
{
    const char **users;

    if (wf_thing_revision(&t->op.s->db, &wf_kind_schedule, name) == 0)
        return false;
    size_t n = list_users(t, &users);
    try_overrides(t, name, users, n);
    try_requests(t, name, users, n);
    return true;
}
