// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/stacking.h"

#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "domain/pager/time/plan.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/resources/things.h"
#include "state/oncall/cover_chains.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/overrides.h"
#include "state/oncall/schedule.h"
#include "state/oncall/shifts.h"
#include "state/oncall/swaps.h"

// --- people -------------------------------------------------------------------------------------

static unsigned add_person(struct wf_shift_roster *r, const char *name)
{
    WF_ASSERT(r->n < WF_PEOPLE_MAX); // the limits of a schedule and its overrides
    r->names[r->n] = name;
    return r->n++;
}

// The person's ordinary number, which is added if they have none.
static unsigned person(struct wf_shift_roster *r, const char *name)
{
    for (unsigned i = 0; i < r->n; i++)
        if (!r->lent[i].by && strcmp(r->names[i], name) == 0)
            return i;
    return add_person(r, name);
}

wf_people wf_roster_person(const struct wf_shift_roster *r, const char *name)
{
    wf_people set = 0;

    for (unsigned i = 0; *name && i < r->n; i++) // the roster has "" if a turn is nobody's
        if (strcmp(r->names[i], name) == 0 || r->lent[i].back & set)
            set |= WF_PERSON(i);
    return set;
}

// --- what rules and overrides come to -----------------------------------------------------------

static void stack_kept_shifts(const Wf__Schedule *s, struct wf_shift_roster *r,
                              struct wf_timeline *t)
{
    struct wf_timeline kept = {0}, both = {0};

    for (size_t i = 0; i < s->n_kept_shifts; i++) {
        const Wf__Shift *shift = s->kept_shifts[i];
        wf_people who = 0;
        for (size_t u = 0; u < shift->n_users; u++)
            who |= WF_PERSON(person(r, shift->users[u]));
        wf_timeline_set(&kept, wf_timestamp_ms(shift->starts_at), who);
        wf_timeline_set(&kept, wf_timestamp_ms(shift->ends_at), 0);
    }
    wf_timeline_stack(&both, t, &kept, WF_REPLACES);
    wf_timeline_free(&kept);
    wf_timeline_free(t);
    *t = both;
}

// Returns the most shifts that there were on the way: a later layer may hide them.
static size_t stack_layers(struct wf_op *op, const Wf__Schedule *s, const Wf__SchedulePlan *plan,
                           struct wf_shift_roster *r, struct wf_timeline *t)
{
    Wf__Layer **layers;
    size_t n = wf_schedule_layers(op->arena, s, &layers), most = 0;

    for (size_t i = 0; i < n && i < plan->n_layers; i++) {
        struct wf_timeline layer = {0}, both = {0};
        uint8_t number[WF_LIST_MAX];
        for (size_t u = 0; u < layers[i]->n_users; u++)
            number[u] = (uint8_t)person(r, layers[i]->users[u]);
        wf_plan_read(plan->layers[i], (wf_unix_ms)plan->starts * WF_MINUTE_MS, number, &layer);
        wf_timeline_stack(&both, t, &layer, layers[i]->joins ? WF_JOINS : WF_REPLACES);
        most = most > t->n + layer.n ? most : t->n + layer.n;
        wf_timeline_free(&layer);
        wf_timeline_free(t);
        *t = both;
    }
    if (t->n > 0 && t->steps[0].at > op->time)
        t->steps[0].at = op->time; // the cluster's time was set back: the turn had begun then, too
    if (s->n_kept_shifts > 0)
        stack_kept_shifts(s, r, t);
    return most;
}

static wf_people who_comes(struct wf_op *op, struct wf_shift_roster *r, const Wf__Override *o,
                           wf_people goes)
{
    if (o->user[0] == '\0')
        return 0;
    if (!goes || wf_may_hold(op, o->user, WF__INCIDENT_ROLE__UNSPECIFIED))
        return WF_PERSON(person(r, o->user));
    unsigned i = add_person(r, o->user);
    r->lent[i].by = o;
    r->lent[i].back = goes;
    return WF_PERSON(i);
}

static void in_hours_of(const Wf__Override *o, struct wf_timeline *t, wf_people goes,
                        wf_people comes)
{
    wf_timeline_override(t, wf_timestamp_ms(o->starts_at), wf_timestamp_ms(o->ends_at), goes,
                         comes);
}

// For how much of an override's remaining time one of these people is on call. *last, unless NULL: when that ends.
static int64_t time_on_call(const struct wf_timeline *t, wf_people who, const Wf__Override *o,
                            wf_unix_ms now, wf_unix_ms *last)
{
    wf_unix_ms from = MAX(now, wf_timestamp_ms(o->starts_at)), until = wf_timestamp_ms(o->ends_at);
    const struct wf_step *first = wf_timeline_at(t, from);
    int64_t ms = 0;

    for (size_t i = first ? (size_t)(first - t->steps) : 0; i < t->n && t->steps[i].at < until;
         i++) {
        wf_unix_ms end = i + 1 < t->n ? MIN(t->steps[i + 1].at, until) : until;
        if (!(t->steps[i].who & who))
            continue;
        ms += end - MAX(t->steps[i].at, from);
        if (last)
            *last = end;
    }
    return ms;
}

// True if applying the override adds a number to the roster.
static bool needs_number(struct wf_op *op, const struct wf_shift_roster *r, const Wf__Override *o)
{
    return *o->user && !(wf_may_hold(op, o->user, WF__INCIDENT_ROLE__UNSPECIFIED) &&
                         wf_roster_person(r, o->user));
}

// Numbers everyone who can be paged first, so that the overrides of former users cannot fill the
// roster. Those are skipped when it is full, which leaves the replaced user on call.
static void reserve_numbers(struct wf_op *op, Wf__Override *const *list, size_t n,
                            struct wf_shift_roster *r)
{
    for (size_t i = 0; i < n && r->n < WF_PEOPLE_MAX; i++)
        if (!list[i]->offered && wf_may_hold(op, list[i]->user, WF__INCIDENT_ROLE__UNSPECIFIED))
            person(r, list[i]->user);
}

// effects, unless NULL, receives for how long each override finds the user whom it replaces.
static void put_overrides(struct wf_op *op, Wf__Override *const *list, size_t n,
                          struct wf_shift_roster *r, struct wf_timeline *t,
                          struct wf_override_effect *effects)
{
    // At schema 2 the roster has room for all overrides, unless the time was set back.
    bool many = n > WF_OVERRIDES_V2_MAX && wf_has_schema(op, WF_SCHEMA_3);

    if (many)
        reserve_numbers(op, list, n, r);
    for (size_t i = 0; i < n; i++) {
        const Wf__Override *o = list[i];
        if (r->n == WF_PEOPLE_MAX && (!many || needs_number(op, r, o)))
            continue;
        wf_people goes = wf_roster_person(r, o->instead_of);
        if (effects)
            effects[i].replaced = time_on_call(t, goes, o, op->time, &effects[i].replaced_until);
        if (o->taken && wf_may_hold(op, o->user, WF__INCIDENT_ROLE__UNSPECIFIED)) {
            wf_people taker = WF_PERSON(person(r, o->user));
            in_hours_of(o, t, 0, taker);
            in_hours_of(o, t, ~taker, 0);
            continue;
        }
        if (o->offered || (o->instead_of[0] != '\0' && !goes))
            continue; // who goes was not there anyway
        in_hours_of(o, t, goes, who_comes(op, r, o, goes));
    }
    for (unsigned i = r->n; i-- > 0;)
        if (r->lent[i].by)
            in_hours_of(r->lent[i].by, t, WF_PERSON(i), r->lent[i].back);
}

static wf_people with_access(struct wf_op *op, const struct wf_shift_roster *r)
{
    wf_people all = 0;

    for (unsigned i = 0; i < r->n; i++)
        if (wf_may_hold(op, r->names[i], WF__INCIDENT_ROLE__UNSPECIFIED))
            all |= WF_PERSON(i);
    return all;
}

void wf_shifts_stack(struct wf_op *op, struct wf_planned_schedule rules, Wf__Override *const *list,
                     size_t n, struct wf_shift_roster *r, struct wf_timeline *t)
{
    size_t most = stack_layers(op, rules.schedule, rules.plan, r, t);

    put_overrides(op, list, n, r, t, NULL);
    WF_ASSERT(!t->failed); // out of memory: a state that cannot apply must stop
    op->shifts += most > t->n ? most : t->n;
    wf_timeline_keep(t, with_access(op, r));
}

// --- evaluating without storing -----------------------------------------------------------------

// The users in a schedule's layers. Temporary layers that have ended do not count.
static wf_people listed_users(struct wf_op *op, const Wf__Schedule *s,
                              const struct wf_shift_roster *r)
{
    const Wf__Schedule rules = wf_rules_of(s);
    Wf__Layer **layers;
    size_t n = wf_schedule_layers(op->arena, s, &layers);
    wf_people listed = 0;

    if (rules.temporary && wf_timestamp_ms(rules.temporary->ends_at) <= op->time)
        n = rules.n_layers;
    for (size_t i = 0; i < n; i++)
        for (size_t u = 0; u < layers[i]->n_users; u++)
            listed |= wf_roster_person(r, layers[i]->users[u]);
    return listed;
}

static wf_people on_call_after(const struct wf_timeline *t, wf_unix_ms at)
{
    wf_people who = 0;

    for (size_t i = 0; i < t->n; i++)
        if (i + 1 == t->n || t->steps[i + 1].at > at)
            who |= t->steps[i].who;
    return who;
}

// For how long an override applies in the final timeline t. replaced: see put_overrides().
static int64_t effect_of(const Wf__Override *o, int64_t replaced, const struct wf_shift_roster *r,
                         const struct wf_timeline *t, wf_unix_ms now)
{
    if (o->offered)
        return time_on_call(t, wf_roster_person(r, o->instead_of), o, now, NULL);
    if (!*o->user)
        return replaced;
    int64_t on_call = time_on_call(t, wf_roster_person(r, o->user), o, now, NULL);
    return *o->instead_of && !o->taken ? MIN(replaced, on_call) : on_call;
}

// Copies the timeline and its names to c, and merges consecutive shifts of the same people.
static void keep_shifts(struct wf_arena *keep, struct wf_coverage *c, const struct wf_timeline *t,
                        const struct wf_shift_roster *r)
{
    c->shifts.n = c->n_names = 0;
    c->shifts.steps = wf_arena_calloc(keep, t->n + 1, sizeof *t->steps);
    for (size_t i = 0; i < t->n; i++)
        if (i == 0 || t->steps[i].who != t->steps[i - 1].who)
            c->shifts.steps[c->shifts.n++] = t->steps[i];
    c->names = wf_arena_calloc(keep, r->n + 1, sizeof *c->names);
    for (; c->n_names < r->n; c->n_names++)
        c->names[c->n_names] = wf_arena_text(keep, r->names[c->n_names]);
}

static void evaluate(struct wf_op *op, struct wf_arena *keep, const Wf__Schedule *s,
                     const Wf__SchedulePlan *plan, Wf__Override *const *list, size_t n,
                     struct wf_coverage *c)
{
    enum { LOOKUP = 8 }; // reading a user or an override costs about as much as this many shifts
    struct wf_timeline t = {0};
    struct wf_shift_roster r = {.n = 0};

    c->n_overrides = n;
    c->overrides = wf_arena_calloc(keep, n + 1, sizeof *c->overrides);
    c->work += stack_layers(op, s, plan, &r, &t);
    wf_people listed = listed_users(op, s, &r), scheduled = on_call_after(&t, op->time);
    put_overrides(op, list, n, &r, &t, c->overrides);
    WF_ASSERT(!t.failed); // out of memory: a state that cannot apply must stop
    wf_people eligible = with_access(op, &r);
    wf_timeline_keep(&t, eligible);
    c->work += LOOKUP * (1 + r.n + n);
    c->never_on_call = listed & ~(scheduled & eligible);
    for (size_t i = 0; i < n; i++) {
        c->overrides[i].m = list[i];
        c->overrides[i].ms = effect_of(list[i], c->overrides[i].replaced, &r, &t, op->time);
    }
    wf_cover_chains_trace(op, keep, c);
    c->kept_until = wf_kept_until(s);
    keep_shifts(keep, c, &t, &r);
    wf_timeline_free(&t);
}

const struct wf_coverage *wf_shifts_evaluate(struct wf_op *op, struct wf_arena *keep,
                                             const char *schedule)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_coverage *c = wf_arena_calloc(keep, 1, sizeof *c);
    const ProtobufCMessage *s = wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, schedule);
    const Wf__SchedulePlan *plan = s ? wf_shifts_plan_of(&op->s->db, op->arena, schedule) : NULL;

    c->exists = plan != NULL;
    c->ends = plan ? (wf_unix_ms)plan->ends * WF_MINUTE_MS : INT64_MAX;
    if (plan) {
        Wf__Override **list;
        size_t n = wf_overrides_between(&op->s->db, keep, schedule, op->time, INT64_MAX, &list);
        do
            evaluate(op, keep, (const Wf__Schedule *)s, plan, list, n, c);
        while (wf_swaps_remove_broken(op, keep, c, list, &n));
    }
    wf_arena_back(op->arena, mark);
    return c;
}

const struct wf_coverage *wf_shifts_of_rules(struct wf_op *op, const Wf__Schedule *s,
                                             const Wf__SchedulePlan *plan)
{
    struct wf_coverage *c = wf_arena_calloc(op->arena, 1, sizeof *c);
    struct wf_timeline t = {0};
    struct wf_shift_roster r = {.n = 0};

    c->exists = true;
    c->ends = (wf_unix_ms)plan->ends * WF_MINUTE_MS;
    op->shifts += c->work = stack_layers(op, s, plan, &r, &t);
    WF_ASSERT(!t.failed); // out of memory: a state that cannot apply must stop
    keep_shifts(op->arena, c, &t, &r);
    wf_timeline_free(&t);
    return c;
}
