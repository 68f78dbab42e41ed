// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/followers.h"

#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/time/follow.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "state/core/refuse.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/schedule.h"
#include "state/oncall/shifts.h"

// One edit computes the shifts of them all.
enum { FOLLOWERS_MAX = 8 };
enum { TURNS_AHEAD_MAX = WF_LIST_MAX - 1 };

const char *wf_follower_after(struct wf_op *op, const char *primary, const char *after)
{
    return wf_thing_named_by(op, &wf_kind_schedule, primary, &wf_kind_schedule, after);
}

static bool need_valid_fields(struct wf_op *op, const Wf__Schedule *s)
{
    if (s->turns_ahead < -TURNS_AHEAD_MAX || s->turns_ahead > TURNS_AHEAD_MAX)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "turns_ahead", TURNS_AHEAD_MAX,
                        "turns_ahead must be from %d to %d", -TURNS_AHEAD_MAX, TURNS_AHEAD_MAX);
    if (!wf_need_line(op, "follows", s->follows, 1, WF_USER_NAME_MAX))
        return false;
    if (s->n_layers > 0 || s->temporary)
        wf_refuse_field(op, WF_WHY_BAD_RULE, s->n_layers > 0 ? "layers" : "temporary", 0,
                        "a schedule that follows %s has no layers of its own: change them in %s, "
                        "or stop following it",
                        s->follows, s->follows);
    if (strcmp(s->follows, s->name) == 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "follows", 0,
                        "a schedule cannot follow itself: name the primary schedule");
    return wf_fits(op);
}

static bool need_place(struct wf_op *op, const Wf__Schedule *s, const Wf__Schedule *primary)
{
    const char *own_follower = wf_follower_after(op, s->name, "");
    int others = 0;

    if (own_follower)
        return wf_refuse_field(op, WF_WHY_BAD_RULE, "follows", 0,
                               "%s cannot follow a schedule while %s follows it: change %s first",
                               s->name, own_follower, own_follower);
    if (*primary->follows)
        return wf_refuse_field(op, WF_WHY_BAD_RULE, "follows", 0,
                               "%s follows %s itself: follow %s, with another number of turns",
                               primary->name, primary->follows, primary->follows);
    for (const char *name = ""; (name = wf_follower_after(op, primary->name, name));)
        others += strcmp(name, s->name) != 0;
    return others < FOLLOWERS_MAX ||
           wf_refuse_field(op, WF_WHY_TOO_MANY, "follows", FOLLOWERS_MAX,
                           "%s has the maximum of %d followers: use one of those", primary->name,
                           FOLLOWERS_MAX);
}

void wf_follower_check(struct wf_op *op, Wf__Schedule *s)
{
    s->followed = NULL;
    if (!*s->follows && s->turns_ahead != 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "turns_ahead", 0,
                        "turns_ahead needs follows: name the primary schedule, or remove it");
    if (!*s->follows || !need_valid_fields(op, s))
        return;
    const Wf__Schedule *primary =
        (const Wf__Schedule *)wf_need_thing(op, &wf_kind_schedule, "follows", s->follows);
    if (primary && need_place(op, s, primary))
        s->followed = wf_follow_rules(op->arena, primary, s);
}

static Wf__Schedule *find_schedule(struct wf_op *op, const char *name)
{
    return (Wf__Schedule *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, name);
}

void wf_followers_update(struct wf_op *op, const Wf__Schedule *primary,
                         const Wf__SchedulePlan *plan, enum wf_plan_cause cause)
{
    for (const char *name = ""; (name = wf_follower_after(op, primary->name, name));) {
        Wf__Schedule *s = find_schedule(op, name);
        if (!s)
            return; // the state is damaged, and the node stops
        const Wf__Schedule before = *s;
        s->followed = wf_follow_rules(op->arena, primary, s);
        if (!before.followed || !wf_messages_equal(&before.followed->base, &s->followed->base))
            wf_thing_derive(op, &wf_kind_schedule, &s->base);
        if (cause == WF_PLAN_EDITED)
            wf_kept_shifts_update(op, &before, s, plan);
        else if (cause == WF_PLAN_EDITED_NOW)
            (void)wf_kept_shifts_end(op, s);
        wf_shifts_plan(op, s, plan);
    }
}

// --- detaching ----------------------------------------------------------------------------------

// Returns a shallow copy of the follower that has the followed layers as its own.
static Wf__Schedule detached(const Wf__Schedule *follower)
{
    Wf__Schedule s = wf_rules_of(follower);

    s.follows = "";
    s.turns_ahead = 0;
    s.followed = NULL;
    return s;
}

bool wf_follower_may_be_detached(struct wf_op *op, const ProtobufCMessage *thing)
{
    static const char *const fields[] = {"follows", "turns_ahead", "layers", "temporary", NULL};
    const Wf__Schedule *s = (const Wf__Schedule *)thing;

    if (!wf_has_schema(op, WF_SCHEMA_10) || !*s->follows ||
        op->cmd->request_case != WF__COMMAND__REQUEST_UPDATE_SCHEDULE)
        return false;
    const Wf__UpdateScheduleRequest *r = op->cmd->update_schedule;
    const Wf__Schedule *primary = find_schedule(op, s->follows);
    const Wf__Schedule wanted = detached(s);
    size_t n = r->update_mask ? r->update_mask->n_paths : 0;
    unsigned named = 0;
    for (size_t i = 0; i < n; i++) {
        unsigned k = 0;
        while (fields[k] && strcmp(fields[k], r->update_mask->paths[i]) != 0)
            k++;
        if (!fields[k] || !wf_field_equal(protobuf_c_message_descriptor_get_field_by_name(
                                              thing->descriptor, fields[k]),
                                          &wanted.base, &r->schedule->base))
            return false;
        named |= 1U << k;
    }
    return named == (1U << (G_N_ELEMENTS(fields) - 1)) - 1 && !r->immediately && primary &&
           wf_caller_owns(op, &primary->base);
}

size_t wf_followers_detach(struct wf_op *op, const char *primary, const char ***out)
{
    size_t n = 0;

    *out = NULL;
    for (const char *name = ""; (name = wf_follower_after(op, primary, name));) {
        const Wf__Schedule *follower = find_schedule(op, name);
        if (!follower)
            break; // the state is damaged, and the node stops
        Wf__Schedule *s = WF_NEW(op->arena, Wf__Schedule, wf__schedule__init);
        *s = detached(follower);
        wf_thing_replace(op, &wf_kind_schedule, &s->base,
                         wf_arena_printf(op->arena,
                                         "%s gave the schedule %s its own layers, by deleting %s",
                                         op->display, name, primary));
        *out = wf_arena_grow(op->arena, *out, n++, (void *)name);
    }
    return n;
}

// --- after an offboarding -----------------------------------------------------------------------

static GHashTable *people_of(struct wf_op *op, const Wf__Schedule *s)
{
    GHashTable *people = g_hash_table_new(g_str_hash, g_str_equal);
    Wf__Layer **layers;

    for (size_t i = 0, n = wf_schedule_layers(op->arena, s, &layers); i < n; i++)
        for (size_t k = 0; k < layers[i]->n_users; k++)
            g_hash_table_add(people, (void *)layers[i]->users[k]);
    return people;
}

static bool have_same_people(struct wf_op *op, const Wf__Schedule *a, const Wf__Schedule *b)
{
    g_autoptr(GHashTable) in_a = people_of(op, a);
    g_autoptr(GHashTable) in_b = people_of(op, b);
    GHashTableIter it;
    void *name;

    for (g_hash_table_iter_init(&it, in_a); g_hash_table_iter_next(&it, &name, NULL);)
        if (!g_hash_table_remove(in_b, name))
            return false;
    return g_hash_table_size(in_b) == 0;
}

// Stores the follower's rules anew if only the order of its people differs. False if nothing changes.
static bool reorder(struct wf_op *op, const Wf__Schedule *primary, const Wf__Schedule *follower)
{
    if (!primary || !follower || !follower->followed)
        return false;
    Wf__Schedule derived = *follower;
    derived.followed = wf_follow_rules(op->arena, primary, follower);
    if (wf_messages_equal(&derived.followed->base, &follower->followed->base) ||
        !have_same_people(op, &derived, follower))
        return false;
    wf_thing_derive(op, &wf_kind_schedule, &derived.base);
    return true;
}

void wf_followers_reorder(struct wf_op *op, const char *schedule)
{
    Wf__Schedule *s = wf_has_schema(op, WF_SCHEMA_9) ? find_schedule(op, schedule) : NULL;

    if (!s)
        return;
    if (*s->follows)
        (void)reorder(op, find_schedule(op, s->follows), s);
    for (const char *name = ""; (name = wf_follower_after(op, s->name, name));)
        if (reorder(op, s, find_schedule(op, name)))
            wf_shifts_refresh(op, name);
}
