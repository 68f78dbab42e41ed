// SPDX-License-Identifier: Apache-2.0
#include "state/forecast/outlook.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "domain/pager/time/hours.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/holidays.h"
#include "state/oncall/skipped_days.h"
#include "state/responders/commanders.h"
#include "state/self_monitoring/owners.h"
#include "state/alert_rules/clocks.h"
#include "state/maintenance/maintenance_windows.h"
#include "state/services/service.h"
#include "state/alert_rules/silence.h"

static const wf_unix_ms HOUR_MS = 3600 * 1000LL, DAY_MS = 24 * 3600 * 1000LL;
static const struct wf_timeline always = {.steps = &(struct wf_step){INT64_MIN, 1}, .n = 1}, never;

static void free_timeline(void *t)
{
    WF_ASSERT(!((struct wf_timeline *)t)->failed); // out of memory, as in the arena
    wf_timeline_free(t);
}

void wf_outlook_open(struct wf_outlook *o, struct wf_db *db, wf_unix_ms from, int days)
{
    *o = (struct wf_outlook){.forecaster = {.db = db, .worst_turn = true},
                             .period = {from, from + days * DAY_MS},
                             .cache = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                             .timelines = g_ptr_array_new_with_free_func(free_timeline)};
    wf_arena_init_sure(&o->arena);
}

void wf_outlook_close(struct wf_outlook *o)
{
    if (!o->cache)
        return;
    g_clear_pointer(&o->cache, g_hash_table_unref);
    g_ptr_array_unref(o->timelines);
    wf_forecaster_clear(&o->forecaster);
    wf_arena_free(&o->arena);
}

// Returns the place of a result in the cache, which holds NULL at first.
static const void **slot(struct wf_outlook *o, const char *kind, const char *name)
{
    g_autofree char *key = g_strconcat(kind, " ", name, NULL);
    const void **place = g_hash_table_lookup(o->cache, key);

    if (!place) {
        place = wf_arena_calloc(&o->arena, 1, sizeof *place);
        g_hash_table_insert(o->cache, g_steal_pointer(&key), place);
    }
    return place;
}

static struct wf_timeline *new_timeline(struct wf_outlook *o)
{
    struct wf_timeline *t = wf_arena_calloc(&o->arena, 1, sizeof *t);

    g_ptr_array_add(o->timelines, t);
    return t;
}

bool wf_timelines_equal(const struct wf_timeline *a, const struct wf_timeline *b)
{
    bool same = a->n == b->n;

    for (size_t i = 0; same && i < a->n; i++)
        same = a->steps[i].at == b->steps[i].at && a->steps[i].who == b->steps[i].who;
    return same;
}

static const struct wf_timeline *either(struct wf_outlook *o, const struct wf_timeline *a,
                                        const struct wf_timeline *b)
{
    if (a == b || a == &always || b == &never)
        return a;
    if (a == &never || b == &always)
        return b;
    g_autofree char *key = g_strdup_printf("%p %p", (void *)a, (void *)b);
    const void **known = slot(o, "either", key);
    if (*known)
        return *known;
    struct wf_timeline *t = new_timeline(o);
    wf_timeline_stack(t, a, b, WF_JOINS);
    return *known =
               wf_timelines_equal(t, a) ? a : t; // so that thousands of services need few timelines
}

unsigned wf_value_at(const struct wf_timeline *t, wf_unix_ms at, wf_unix_ms *until)
{
    const struct wf_coverage c = {.ends = INT64_MAX, .shifts = t ? *t : never};

    return (unsigned)wf_coverage_at(&c, at, until);
}

void wf_outlook_set_shifts(struct wf_outlook *o, const char *schedule, const struct wf_coverage *c)
{
    *slot(o, "shifts", schedule) = c;
}

static const struct wf_coverage *shifts_of(struct wf_outlook *o, const char *schedule)
{
    const void **known = slot(o, "shifts", schedule);

    if (!*known) {
        *known = wf_coverage_read(o->forecaster.db, &o->arena, schedule, o->period, SIZE_MAX);
        o->work += ((const struct wf_coverage *)*known)->shifts.n;
    }
    return *known;
}

// --- escalation policies ---

// The levels of the people on call, as bits.
static const struct wf_timeline *levels_in(struct wf_outlook *o, const char *schedule,
                                           Wf__Urgency urgency)
{
    const void **known = slot(o, urgency == WF__URGENCY__HIGH ? "levels" : "low levels", schedule);
    wf_people with_level[WF_SHIFTS_UNKNOWN] = {0};

    if (*known)
        return *known;
    const struct wf_coverage *c = shifts_of(o, schedule);
    struct wf_timeline *t = new_timeline(o);
    for (unsigned i = 0; i < c->n_names; i++)
        with_level[wf_reach_of(&o->forecaster, c->names[i], urgency)->level] |= WF_PERSON(i);
    for (size_t i = 0; i < c->shifts.n; i++) {
        unsigned levels = 0;
        for (unsigned k = 0; k < WF_SHIFTS_UNKNOWN; k++)
            levels |= c->shifts.steps[i].who & with_level[k] ? 1U << k : 0;
        wf_timeline_set(t, c->shifts.steps[i].at, levels);
    }
    return *known = t;
}

struct frozen_time {
    struct wf_outlook *o;
    wf_unix_ms at;
    const char *users[WF_PEOPLE_MAX];
};

// All steps see the shifts at the time of the alert, so that periods begin and end with handoffs.
static bool on_call_then(void *ctx, const char *schedule, wf_unix_ms at, const char *const **users,
                         size_t *n)
{
    struct frozen_time *then = ctx;
    const struct wf_coverage *c = shifts_of(then->o, schedule);
    wf_people who = wf_coverage_at(c, then->at, &at);

    *users = then->users;
    *n = 0;
    for (unsigned i = 0; i < c->n_names; i++)
        if (who & WF_PERSON(i))
            then->users[(*n)++] = c->names[i];
    return true;
}

static enum wf_reach_level level_at(struct wf_outlook *o, const Wf__Policy *policy,
                                    Wf__Urgency urgency, wf_unix_ms at)
{
    struct frozen_time then = {o, .at = at};
    struct wf_arena scratch;

    wf_arena_init_sure(&scratch);
    o->forecaster.on_call = (struct wf_on_call_source){on_call_then, &then};
    enum wf_reach_level level =
        wf_forecast_policy(&o->forecaster, &scratch, policy, urgency, at).best->level;
    o->forecaster.on_call = (struct wf_on_call_source){0};
    wf_arena_free(&scratch);
    return level;
}

// A year has thousands of shifts, but few combinations of levels. Each needs one forecast.
const struct wf_timeline *wf_outlook_policy(struct wf_outlook *o, const Wf__Policy *policy,
                                            Wf__Urgency urgency)
{
    const void **known =
        slot(o, urgency == WF__URGENCY__HIGH ? "policy" : "low policy", policy->name);

    if (*known)
        return *known;
    g_autoptr(GHashTable) results = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GPtrArray) levels = g_ptr_array_new();
    struct wf_timeline *t = new_timeline(o);
    wf_unix_ms end = o->period.until;

    for (size_t i = 0; i < policy->n_steps; i++) {
        const char *schedules[WF_STEP_SCHEDULES_MAX];
        for (size_t k = wf_step_schedules(o->forecaster.db, &o->arena, policy->steps[i], schedules);
             k-- > 0;) {
            g_ptr_array_add(levels, (void *)levels_in(o, schedules[k], urgency));
            const struct wf_coverage *c = shifts_of(o, schedules[k]);
            end = c->ends > o->period.from ? MIN(end, c->ends) : end;
        }
    }
    char *key = wf_arena_calloc(&o->arena, levels->len + 1, 1);
    for (wf_unix_ms at = o->period.from, until = end; at < end; at = until, until = end) {
        for (unsigned i = 0; i < levels->len; i++)
            key[i] = (char)('A' + wf_value_at(levels->pdata[i], at, &until));
        enum wf_reach_level *level = g_hash_table_lookup(results, key);
        if (!level) {
            level = g_new(enum wf_reach_level, 1);
            *level = level_at(o, policy, urgency, at);
            g_hash_table_insert(results, g_strdup(key), level);
        }
        wf_timeline_set(t, at, *level);
    }
    wf_timeline_set(t, end, WF_SHIFTS_UNKNOWN);
    return *known = t;
}

const struct wf_timeline *wf_outlook_best_turn(struct wf_outlook *o, const Wf__Policy *policy)
{
    Wf__Policy *all_at_once = NULL;

    for (size_t i = 0; i < policy->n_steps; i++) {
        if (!policy->steps[i]->round_robin)
            continue;
        all_at_once = all_at_once ? all_at_once : wf_arena_clone(&o->arena, &policy->base);
        all_at_once->steps[i]->round_robin = false;
    }
    if (all_at_once) // results are cached by name
        all_at_once->name = wf_arena_printf(&o->arena, "%s without turns", policy->name);
    return wf_outlook_policy(o, all_at_once ? all_at_once : policy, WF__URGENCY__HIGH);
}

// --- hours ---

// Services and routes with the same hours share a timeline. team is whose holidays count, or NULL.
static const struct wf_timeline *within(struct wf_outlook *o, Wf__Hours **hours, size_t n,
                                        const char *time_zone, struct wf_holidays own,
                                        const char *team, bool inside)
{
    g_autoptr(GString) key = g_string_new(time_zone);
    struct wf_arena_mark mark = wf_arena_here(&o->arena);
    struct wf_zone zone;

    g_string_append_printf(key, " %d %s", inside, team ? team : "-");
    for (size_t i = 0; i < own.n; i++)
        g_string_append_printf(key, " %s", own.dates[i]);
    for (size_t i = 0; i < n; i++) {
        struct wf_bytes packed = wf_arena_pack(&o->arena, &hours[i]->base);
        g_autofree char *text = g_base64_encode(packed.data, packed.len);
        g_string_append_printf(key, " %s", text);
    }
    wf_arena_back(&o->arena, mark);
    const void **known = slot(o, "hours", key->str);
    if (*known || !wf_clock_find(o->forecaster.db, &o->arena, time_zone, &zone))
        return *known ? *known : &always;
    struct wf_timeline *t = new_timeline(o);
    for (wf_unix_ms at = o->period.from, until; at < o->period.until; at = until, o->work++) {
        struct wf_holidays holidays = own;
        if (team)
            wf_team_holidays_add(o->forecaster.db, team, at, &holidays);
        wf_timeline_set(t, at,
                        wf_hours_within_except(hours, n, holidays, &zone, at, &until) == inside);
    }
    return *known = t;
}

const struct wf_timeline *wf_outlook_urgent(struct wf_outlook *o, const Wf__Service *service,
                                            const Wf__Signal *signal)
{
    const struct wf_timeline *hours =
        service->n_support_hours == 0
            ? &always
            : within(o, service->support_hours, service->n_support_hours, service->time_zone,
                     (struct wf_holidays){.dates = service->holidays, .n = service->n_holidays},
                     service->team_holidays ? service->team : NULL, true);
    Wf__Signal critical = WF__SIGNAL__INIT;
    wf_unix_ms rises;

    // Other settings can overrule the hours, inside or outside.
    critical.severity = WF__ALERT_SEVERITY__CRITICAL;
    for (size_t i = 0; i < hours->n && i < 2; i++) {
        struct wf_arena_mark mark = wf_arena_here(&o->arena);
        bool urgent = wf_service_urgency(
                          o->forecaster.db, &o->arena, service, signal ? signal : &critical,
                          MAX(hours->steps[i].at, o->period.from), &rises) == WF__URGENCY__HIGH;
        wf_arena_back(&o->arena, mark);
        if (urgent != (hours->steps[i].who != 0))
            return urgent ? &always : &never;
    }
    return hours;
}

static const Wf__Service *service_named(struct wf_outlook *o, const char *name)
{
    return (void *)wf_thing_find(o->forecaster.db, &o->arena, &wf_kind_service, name);
}

const struct wf_timeline *wf_outlook_route(struct wf_outlook *o, const Wf__Route *route)
{
    if (route->n_hours == 0)
        return &always;
    const Wf__Service *s = *route->owner_team ? NULL : service_named(o, route->service);
    const char *team = s ? s->team : route->owner_team;
    return within(o, route->hours, route->n_hours, route->time_zone,
                  (struct wf_holidays){.dates = route->holidays, .n = route->n_holidays},
                  route->team_holidays ? team : NULL, !route->outside_hours);
}

// --- suppression ---

const struct wf_timeline *wf_outlook_maintenance(struct wf_outlook *o, const Wf__Service *service)
{
    wf_unix_ms from = MAX(o->period.from, wf_timestamp_ms(service->maintenance_starts_at));
    wf_unix_ms until = wf_service_pages_from(service, from);

    if (until <= from)
        return NULL;
    struct wf_timeline *t = new_timeline(o);
    wf_timeline_set(t, from, 1);
    wf_timeline_set(t, until, 0);
    return t;
}

const struct wf_timeline *wf_outlook_add_silence(struct wf_outlook *o, const struct wf_timeline *to,
                                                 const Wf__Silence *silence)
{
    g_autofree char *key = g_strdup_printf("%p", (void *)silence);
    const void **known = slot(o, "silence", key);

    if (!*known) {
        struct wf_timeline *t = new_timeline(o);
        wf_unix_ms at = o->period.from, until;
        for (; at < o->period.until; at = until)
            wf_timeline_set(t, at,
                            wf_silence_is_active(o->forecaster.db, &o->arena, silence, at, &until));
        wf_timeline_set(t, at, 0); // otherwise its last hours would look endless
        *known = t;
    }
    return either(o, to ? to : &never, *known);
}

const struct wf_timeline *wf_outlook_add_maintenance(struct wf_outlook *o,
                                                     const struct wf_timeline *to,
                                                     const Wf__Maintenance *m)
{
    g_autofree char *key = g_strdup_printf("%p", (void *)m);
    const void **known = slot(o, "maintenance", key);
    struct wf_window w;

    if (!*known) {
        struct wf_timeline *t = new_timeline(o);
        wf_unix_ms at = o->period.from;
        for (; at < o->period.until && wf_window_next(o->forecaster.db, &o->arena, m, at, &w);
             at = w.ends) {
            if (w.starts > at)
                wf_timeline_set(t, at, 0);
            wf_timeline_set(t, MAX(w.starts, at), 1);
        }
        wf_timeline_set(t, at, 0);
        *known = t;
    }
    return either(o, to ? to : &never, *known);
}

// --- what depends on a policy or schedule ---

// Returns the next resource of a kind that names `target`, such as "policy/ops"; or NULL.
static const void *next_user(struct wf_outlook *o, const char *target, int64_t kind,
                             const ProtobufCMessageDescriptor *type, const char *after)
{
    struct wf_db *db = o->forecaster.db;

    o->work++;
    return wf_rows_doc(
        db, &o->arena, type,
        wf_db_query(db,
                    "SELECT t.doc FROM named n CROSS JOIN things t ON t.kind = n.kind"
                    " AND t.name = n.thing WHERE n.user = ? AND n.kind = ?"
                    " AND n.thing > ? ORDER BY n.thing",
                    "sis", target, kind, after));
}
#define NEXT_USER(o, target, KIND, type, last)                                                     \
    ((last) = next_user(o, target, WF__CONFIG_CHANGED__THING_##KIND, &wf__##type##__descriptor,    \
                        (last) ? (last)->name : ""))

struct policy_use {
    bool used, live;
    const struct wf_timeline *needed;
};

// False once further services cannot change the result.
static bool add_use(struct wf_outlook *o, struct policy_use *use, const Wf__Service *s,
                    const Wf__Route *r)
{
    if (!s)
        return true;
    use->used = true;
    use->live |= wf_service_is_live(s);
    use->needed =
        either(o, use->needed,
               r && r->n_hours > 0 ? wf_outlook_route(o, r) : wf_outlook_urgent(o, s, NULL));
    return !use->live || use->needed != &always;
}

static const struct policy_use *use_of(struct wf_outlook *o, const char *policy)
{
    const void **known = slot(o, "use", policy);
    bool more = true;

    if (*known)
        return *known;
    const char *target = wf_arena_printf(&o->arena, "policy/%s", policy);
    struct policy_use *use = wf_arena_calloc(&o->arena, 1, sizeof *use);
    use->needed = &never;
    for (const Wf__Service *s = NULL; more && NEXT_USER(o, target, SERVICE, service, s);)
        more = add_use(o, use, s, NULL);
    for (const Wf__Route *r = NULL; more && NEXT_USER(o, target, ROUTE, route, r);)
        more = add_use(o, use, service_named(o, *r->to_service ? r->to_service : r->service), r);
    use->needed = use->used ? use->needed : &always;
    return *known = use;
}

const struct wf_timeline *wf_outlook_needed(struct wf_outlook *o, const char *policy)
{
    return use_of(o, policy)->needed;
}

bool wf_policy_is_trial(struct wf_outlook *o, const char *policy)
{
    return use_of(o, policy)->used && !use_of(o, policy)->live;
}

bool wf_schedule_is_trial(struct wf_outlook *o, const char *schedule)
{
    const char *target = wf_arena_printf(&o->arena, "schedule/%s", schedule);
    bool used = false, live = wf_mark(o->forecaster.db, WF_MARK_COMMANDERS, schedule, "") != 0;

    for (const Wf__Policy *p = NULL; !live && NEXT_USER(o, target, POLICY, policy, p);) {
        used |= use_of(o, p->name)->used;
        live = use_of(o, p->name)->live;
    }
    return used && !live;
}

// --- gaps ---

// 1 while it is needed, and none of the schedules has anybody on call.
static const struct wf_timeline *gaps_in(struct wf_outlook *o, const char *const *schedules,
                                         size_t n, const struct wf_timeline *needed)
{
    const struct wf_coverage *shifts[WF_TARGETS_MAX];
    const char *key = wf_arena_printf(&o->arena, "%p", (void *)needed);
    wf_unix_ms end = o->period.until;
    bool any = false;

    n = MIN(n, WF_TARGETS_MAX);
    for (size_t i = 0; i < n; i++) {
        key = wf_arena_printf(&o->arena, "%s %s", key, schedules[i]);
        shifts[i] = shifts_of(o, schedules[i]);
        end = MIN(end, shifts[i]->ends);
    }
    const void **known = slot(o, "gaps", key);
    if (*known)
        return *known;
    struct wf_timeline *t = new_timeline(o);
    for (wf_unix_ms at = o->period.from, until = end; at < end; at = until, until = end) {
        bool gap = wf_value_at(needed, at, &until) != 0;
        for (size_t i = 0; gap && i < n; i++)
            gap = !wf_coverage_at(shifts[i], at, &until);
        wf_timeline_set(t, at, gap);
        any |= gap;
    }
    return *known = any ? t : &never;
}

static const struct wf_timeline *empty_times(struct wf_outlook *o, const char *schedule)
{
    const char *target = wf_arena_printf(&o->arena, "schedule/%s", schedule);
    const struct wf_timeline *own = gaps_in(o, &schedule, 1, &always), *gaps = NULL;

    if (own == &never || wf_mark(o->forecaster.db, WF_MARK_COMMANDERS, schedule, ""))
        return own;
    for (const Wf__Policy *p = NULL; gaps != own && NEXT_USER(o, target, POLICY, policy, p);)
        for (Wf__PolicyStep **step = p->steps; step < p->steps + p->n_steps; step++)
            for (size_t i = 0; i < (*step)->n_schedules; i++)
                if (strcmp((*step)->schedules[i], schedule) == 0)
                    gaps = either(o, gaps ? gaps : &never,
                                  gaps_in(o, (*step)->schedules, (*step)->n_schedules,
                                          wf_outlook_needed(o, p->name)));
    return gaps ? gaps : own;
}

const struct wf_timeline *wf_outlook_unskipped(struct wf_outlook *o, const char *schedule)
{
    const struct wf_timeline skipped = wf_skipped_days(o->forecaster.db, &o->arena, schedule);
    const char *target = wf_arena_printf(&o->arena, "schedule/%s", schedule);
    wf_unix_ms end = o->period.until;

    if (skipped.n == 0)
        return &always;
    g_autoptr(GPtrArray) levels = g_ptr_array_new();
    g_autoptr(GPtrArray) needed = g_ptr_array_new();
    for (const Wf__Policy *p = NULL; NEXT_USER(o, target, POLICY, policy, p);) {
        g_ptr_array_add(levels, (void *)wf_outlook_policy(o, p, WF__URGENCY__HIGH));
        g_ptr_array_add(needed, (void *)wf_outlook_needed(o, p->name));
    }
    struct wf_timeline *t = new_timeline(o);
    for (wf_unix_ms at = o->period.from, until = end; at < end; at = until, until = end) {
        bool counts = !wf_value_at(&skipped, at, &until);
        for (unsigned i = 0; !counts && i < levels->len; i++)
            counts = wf_value_at(needed->pdata[i], at, &until) &&
                     wf_value_at(levels->pdata[i], at, &until) == WF_REACH_NONE;
        wf_timeline_set(t, at, counts);
    }
    return t;
}

const struct wf_timeline *wf_outlook_gaps(struct wf_outlook *o, const char *schedule)
{
    const struct wf_timeline *empty = empty_times(o, schedule);
    const struct wf_timeline *counted =
        empty == &never ? &always : wf_outlook_unskipped(o, schedule);

    if (counted == &always)
        return empty;
    struct wf_timeline *t = new_timeline(o);
    wf_timeline_stack(t, empty, counted, WF_WITHIN);
    return t;
}

// --- patterns ---

// True if nearly each start is followed by the k-th next one after that time. Summer time moves some.
static bool repeats(const GArray *starts, unsigned k, wf_unix_ms after)
{
    unsigned fits = 0;

    for (unsigned i = k; i < starts->len; i++)
        fits += llabs(g_array_index(starts, wf_unix_ms, i) -
                      g_array_index(starts, wf_unix_ms, i - k) - after) <= HOUR_MS;
    return fits >= 2 && 10 * fits >= (k == 1 ? 9 : 7) * (starts->len - k);
}

struct wf_periods wf_periods_of(struct wf_arena *a, const struct wf_timeline *t)
{
    enum { WEEK_DAYS = 7, PER_WEEK_MAX = 28 };
    g_autoptr(GArray) starts = g_array_new(false, false, sizeof(wf_unix_ms));
    struct wf_periods found = {0};
    struct wf_period p = {0};

    for (size_t i = 0; i < t->n; i++) {
        if (!t->steps[i].who)
            continue;
        p = (struct wf_period){t->steps[i].at, i + 1 < t->n ? t->steps[i + 1].at : INT64_MAX};
        if (found.n++ == 0)
            found.first = p;
        if (p.until - p.from > found.longest.until - found.longest.from)
            found.longest = p;
        if (i > 0) // otherwise it may have begun earlier
            g_array_append_val(starts, p.from);
    }
    if (found.n < 2)
        return found;
    Wf__Recurrence *r = found.recurrence = wf_arena_message(a, &wf__recurrence__descriptor);
    r->count = (uint32_t)found.n;
    r->last_starts_at = wf_arena_time(a, p.from);
    r->daily = repeats(starts, 1, DAY_MS);
    for (unsigned k = 1; k <= PER_WEEK_MAX && !r->daily && !r->per_week; k++)
        r->per_week = repeats(starts, k, WEEK_DAYS * DAY_MS) ? (int32_t)k : 0;
    return found;
}
