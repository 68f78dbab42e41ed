// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/kept_shifts.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "domain/pager/time/follow.h"
#include "domain/pager/time/plan.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/oncall/coverage.h"
#include "state/oncall/followers.h"
#include "state/oncall/schedule.h"
#include "state/oncall/shifts.h"

enum { KEPT_MAX = 64 }; // two periods a day, for a monthly shift

// A schedule's rules before or after the edit.
struct rules {
    const Wf__Schedule *schedule;
    const Wf__SchedulePlan *plan;
    Wf__Layer **layers;
    size_t n_layers;
    const struct wf_coverage *shifts; // without overrides
    wf_people now;
};

struct edit {
    struct wf_op *op;
    struct rules before, after;
    const struct wf_coverage *stored; // who is on call before the edit, with overrides
};

static struct rules read_rules(struct wf_op *op, const Wf__Schedule *s,
                               const Wf__SchedulePlan *plan)
{
    struct rules r = {.schedule = s, .plan = plan, .shifts = wf_shifts_of_rules(op, s, plan)};

    r.n_layers = wf_schedule_layers(op->arena, s, &r.layers);
    r.n_layers = MIN(r.n_layers, plan->n_layers);
    r.now = wf_coverage_at(r.shifts, op->time, &(wf_unix_ms){INT64_MAX});
    return r;
}

wf_unix_ms wf_kept_until(const Wf__Schedule *s)
{
    return s->n_kept_shifts ? wf_timestamp_ms(s->kept_shifts[s->n_kept_shifts - 1]->ends_at) : 0;
}

static bool is_kept_now(const struct wf_op *op, const Wf__Schedule *s)
{
    for (size_t i = 0; i < s->n_kept_shifts; i++)
        if (wf_timestamp_ms(s->kept_shifts[i]->ends_at) > op->time)
            return wf_timestamp_ms(s->kept_shifts[i]->starts_at) <= op->time;
    return false;
}

// --- turns --------------------------------------------------------------------------------------

// Returns who is on call in layer i at that time, or "". *next is when somebody else's turn begins, or INT64_MAX.
static const char *turn_in(const struct rules *r, size_t i, wf_unix_ms now, wf_unix_ms *next)
{
    const Wf__PlannedLayer *turns = r->plan->layers[i];
    wf_unix_ms at = (wf_unix_ms)r->plan->starts * WF_MINUTE_MS;
    const char *current = "";

    *next = INT64_MAX;
    for (size_t k = 0; k < turns->n_minutes; at += (wf_unix_ms)turns->minutes[k++] * WF_MINUTE_MS) {
        const char *user = turns->users[k] ? r->layers[i]->users[turns->users[k] - 1] : "";
        if (at <= now) {
            current = user;
        } else if (*user && strcmp(user, current) != 0) {
            *next = at;
            break;
        }
    }
    return current;
}

// The end of the turn of those on call, which may span nights and other layers' hours. Where nobody takes turns, it
// is the end of the shift. INT64_MAX if that does not end either.
static wf_unix_ms next_handoff(const struct wf_op *op, const struct rules *r)
{
    wf_unix_ms handoff = INT64_MAX, next;

    if (is_kept_now(op, r->schedule))
        return wf_kept_until(r->schedule);
    for (size_t i = 0; i < r->n_layers; i++)
        if (wf_coverage_person(r->shifts, turn_in(r, i, op->time, &next)) & r->now)
            handoff = MIN(handoff, next);
    if (handoff == INT64_MAX)
        wf_coverage_at(r->shifts, op->time, &handoff);
    return handoff < r->shifts->ends ? handoff : INT64_MAX;
}

// --- what the edit asks for ---------------------------------------------------------------------

static bool lists(const Wf__Layer *layer, const char *user)
{
    for (size_t i = 0; i < layer->n_users; i++)
        if (strcmp(layer->users[i], user) == 0)
            return true;
    return false;
}

static bool is_listed(const struct rules *r, const char *user)
{
    for (size_t i = 0; i < r->n_layers; i++)
        if (lists(r->layers[i], user))
            return true;
    return false;
}

// True if the edit takes the user out of the schedule, or out of the layer in which they are on call.
static bool is_removed(const struct edit *e, const char *user)
{
    wf_unix_ms next;

    if (!is_listed(&e->after, user))
        return is_listed(&e->before, user);
    for (size_t i = 0; e->before.n_layers == e->after.n_layers && i < e->after.n_layers; i++)
        if (strcmp(e->before.layers[i]->name, e->after.layers[i]->name) == 0 &&
            !lists(e->after.layers[i], user) &&
            strcmp(turn_in(&e->before, i, e->op->time, &next), user) == 0)
            return true;
    return false;
}

static bool has_temporary_rules_now(const struct wf_op *op, const Wf__Schedule *s)
{
    const Wf__TemporaryRules *t = wf_rules_of(s).temporary;

    return t && wf_timestamp_ms(t->starts_at) / WF_MINUTE_MS <= op->time / WF_MINUTE_MS &&
           wf_timestamp_ms(t->ends_at) / WF_MINUTE_MS > op->time / WF_MINUTE_MS;
}

// True if a layer's start or end has passed, and no layer had it before the edit.
static bool is_new_and_past(const struct edit *e, const Google__Protobuf__Timestamp *t)
{
    if (!t || wf_timestamp_ms(t) / WF_MINUTE_MS > e->op->time / WF_MINUTE_MS)
        return false;
    for (size_t i = 0; i < e->before.n_layers; i++)
        if (wf_timestamp_ms(e->before.layers[i]->starts_at) == wf_timestamp_ms(t) ||
            wf_timestamp_ms(e->before.layers[i]->ends_at) == wf_timestamp_ms(t))
            return false;
    return true;
}

// An editor who starts or ends a layer or temporary rules as of now has said when the edit takes effect.
static bool names_its_time(const struct edit *e)
{
    if (strcmp(e->before.schedule->follows, e->after.schedule->follows) != 0)
        return false;
    for (size_t i = 0; i < e->after.n_layers; i++)
        if (is_new_and_past(e, e->after.layers[i]->starts_at) ||
            is_new_and_past(e, e->after.layers[i]->ends_at))
            return true;
    return has_temporary_rules_now(e->op, e->before.schedule) !=
           has_temporary_rules_now(e->op, e->after.schedule);
}

// --- who is kept, and when ----------------------------------------------------------------------

static wf_people people_in(const struct wf_coverage *c, const Wf__Shift *s)
{
    wf_people who = 0;

    for (size_t i = 0; i < s->n_users; i++)
        who |= wf_coverage_person(c, s->users[i]);
    return who;
}

static void add_user(struct wf_arena *a, Wf__Shift *s, const char *user)
{
    s->users = wf_arena_grow(a, s->users, s->n_users++, (void *)user);
}

// Sets the users of *kept. *removed: those of them whom the edit removes, but for whom somebody covers now, as people of
// e->stored. False if the new rules can apply at once.
static bool choose_people(const struct edit *e, Wf__Shift *kept, wf_people *removed)
{
    const struct wf_coverage *before = e->before.shifts, *after = e->after.shifts;
    wf_people on_call = wf_coverage_at(e->stored, e->op->time, &(wf_unix_ms){INT64_MAX});
    bool somebody_leaves = false;

    for (unsigned i = 0; on_call && i < before->n_names; i++) {
        if (!(e->before.now & WF_PERSON(i)))
            continue;
        wf_people gone =
            is_removed(e, before->names[i]) ? wf_coverage_person(e->stored, before->names[i]) : 0;
        somebody_leaves |= (gone & on_call) != 0;
        *removed |= gone;
        if (!(gone & on_call))
            add_user(e->op->arena, kept, before->names[i]);
    }
    if (kept->n_users == 0)
        return false;
    if (somebody_leaves) { // a successor joins those who stay
        *removed &= ~on_call;
        for (unsigned i = 0; i < after->n_names; i++)
            if (e->after.now & WF_PERSON(i) && !wf_shift_has(kept, after->names[i]))
                add_user(e->op->arena, kept, after->names[i]);
    }
    bool same = people_in(after, kept) == e->after.now;
    for (size_t i = 0; same && i < kept->n_users; i++)
        same = wf_coverage_person(after, kept->users[i]) != 0;
    return !same && kept->n_users <= WF_LIST_MAX;
}

// The shifts of a follower's primary, without overrides. Empty for any other schedule.
static const struct wf_coverage *primary_shifts(struct wf_op *op, const struct rules *follower)
{
    static const struct wf_coverage none = {.ends = INT64_MAX};
    const ProtobufCMessage *primary =
        wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, follower->schedule->follows);

    return primary ? wf_shifts_of_rules(op, (const Wf__Schedule *)primary, follower->plan) : &none;
}

// Lists the periods until the handoff in which both rules have the people that they have now. It stops where a removed
// user would come back from cover, or a follower's person would be their own backup.
static size_t find_periods(const struct edit *e, const Wf__Shift *people, wf_people removed,
                           wf_unix_ms handoff, Wf__Shift ***out)
{
    struct wf_arena *a = e->op->arena;
    const struct wf_coverage *primary = primary_shifts(e->op, &e->after);
    wf_people in_primary = people_in(primary, people);
    wf_unix_ms last_end = 0;
    size_t n = 0;

    *out = NULL;
    for (wf_unix_ms at = e->op->time, until = handoff; at < handoff; at = until, until = handoff) {
        wf_people on_call = wf_coverage_at(e->stored, at, &until);
        bool as_before = wf_coverage_at(e->before.shifts, at, &until) == e->before.now;
        bool displaced = wf_coverage_at(e->after.shifts, at, &until) == e->after.now;
        if (!on_call || !as_before || !displaced)
            continue;
        if (on_call & removed || wf_coverage_at(primary, at, &until) & in_primary ||
            (at != last_end && n == KEPT_MAX))
            break;
        if (n == 0 || at != last_end) {
            Wf__Shift *s = WF_NEW(a, Wf__Shift, wf__shift__init);
            *s = *people;
            s->starts_at = wf_arena_time(a, at);
            *out = wf_arena_grow(a, *out, n++, s);
        }
        (*out)[n - 1]->ends_at = wf_arena_time(a, last_end = until);
    }
    return n;
}

// Between two periods of an earlier edit, such as at night, the later periods stay.
static size_t later_periods(const struct edit *e, Wf__Shift ***out)
{
    const Wf__Schedule *s = e->before.schedule;
    size_t n = 0;

    *out = NULL;
    for (size_t i = 0; i < s->n_kept_shifts && !is_kept_now(e->op, s); i++) {
        Wf__Shift *kept = s->kept_shifts[i];
        bool stays = wf_timestamp_ms(kept->starts_at) > e->op->time;
        for (size_t k = 0; stays && k < kept->n_users; k++)
            stays = !is_removed(e, kept->users[k]);
        if (stays)
            *out = wf_arena_grow(e->op->arena, *out, n++, kept);
    }
    return n;
}

static size_t find_kept(struct edit *e, Wf__Shift ***out)
{
    struct wf_op *op = e->op;
    wf_unix_ms before = next_handoff(op, &e->before), after = next_handoff(op, &e->after);
    wf_unix_ms handoff = MIN(before, after);
    Wf__Shift people = WF__SHIFT__INIT;
    wf_people removed = 0;

    if (handoff == INT64_MAX || names_its_time(e))
        return 0;
    e->stored = wf_coverage_read(&op->s->db, op->arena, e->after.schedule->name,
                                 (struct wf_period){op->time, handoff}, SIZE_MAX);
    return choose_people(e, &people, &removed) ? find_periods(e, &people, removed, handoff, out)
                                               : later_periods(e, out);
}

// --- storing ------------------------------------------------------------------------------------

static void store(struct wf_op *op, Wf__Schedule *s, Wf__Shift **kept, size_t n)
{
    struct wf_kind kind = wf_kind_schedule;

    kind.changed = NULL; // the rules and settings stay
    s->kept_shifts = kept;
    s->n_kept_shifts = n;
    wf_thing_derive(op, &kind, &s->base);
    if (n > 0)
        wf_due_by(op, WF_DUE_ROSTER, s->name, wf_kept_until(s));
}

void wf_kept_shifts_update(struct wf_op *op, const Wf__Schedule *before, Wf__Schedule *after,
                           const Wf__SchedulePlan *plan)
{
    const Wf__SchedulePlan *old_plan = wf_has_schema(op, WF_SCHEMA_10)
                                           ? wf_shifts_plan_of(&op->s->db, op->arena, after->name)
                                           : NULL;
    Wf__Schedule new_rules = *after;
    Wf__Shift **kept = NULL;

    if (!old_plan)
        return;
    new_rules.n_kept_shifts = 0;
    struct edit e = {.op = op,
                     .before = read_rules(op, before, old_plan),
                     .after = read_rules(op, &new_rules, plan)};
    size_t n = find_kept(&e, &kept);
    if (n + after->n_kept_shifts > 0)
        store(op, after, kept, n);
}

bool wf_kept_shifts_end(struct wf_op *op, Wf__Schedule *s)
{
    if (s->n_kept_shifts == 0)
        return false;
    store(op, s, NULL, 0);
    return true;
}

// Returns when one of the kept shift's people is first on call in the primary, or INT64_MAX.
static wf_unix_ms own_backup_from(const struct wf_op *op, const struct wf_coverage *primary,
                                  const Wf__Shift *kept)
{
    wf_unix_ms end = wf_timestamp_ms(kept->ends_at);
    wf_people people = people_in(primary, kept);

    for (wf_unix_ms at = MAX(op->time, wf_timestamp_ms(kept->starts_at)), until = end; at < end;
         at = until, until = end)
        if (wf_coverage_at(primary, at, &until) & people)
            return at;
    return INT64_MAX;
}

// False if nothing changes.
static bool cut_at_own_backup(struct wf_op *op, const char *follower)
{
    Wf__Schedule *s = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, follower);
    const Wf__SchedulePlan *plan = s && *s->follows && s->n_kept_shifts > 0
                                       ? wf_shifts_plan_of(&op->s->db, op->arena, follower)
                                       : NULL;

    if (!plan)
        return false;
    const struct wf_coverage *primary =
        primary_shifts(op, &(struct rules){.schedule = s, .plan = plan});
    for (size_t i = 0; i < s->n_kept_shifts; i++) {
        Wf__Shift *kept = s->kept_shifts[i];
        wf_unix_ms from = own_backup_from(op, primary, kept);
        if (from == INT64_MAX)
            continue;
        bool part_stays = from > MAX(op->time, wf_timestamp_ms(kept->starts_at));
        kept->ends_at = wf_arena_time(op->arena, from);
        store(op, s, s->kept_shifts, i + part_stays);
        return true;
    }
    return false;
}

void wf_kept_shifts_avoid_own_backup(struct wf_op *op, const char *schedule)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    (void)cut_at_own_backup(op, schedule);
    for (const char *name = ""; (name = wf_follower_after(op, schedule, name));)
        if (cut_at_own_backup(op, name))
            wf_shifts_refresh(op, name);
}

void wf_kept_shifts_expire(struct wf_op *op, Wf__Schedule *s)
{
    if (wf_kept_until(s) > op->time)
        wf_due_by(op, WF_DUE_ROSTER, s->name, wf_kept_until(s));
    else
        (void)wf_kept_shifts_end(op, s);
}
