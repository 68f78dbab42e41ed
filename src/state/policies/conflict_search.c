// SPDX-License-Identifier: Apache-2.0
#include "state/policies/conflict_search.h"

#include <stdlib.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/overrides.h"
#include "state/oncall/time_off.h"
#include "state/oncall/time_off_cover.h"
#include "state/responders/commanders.h"
#include "state/policies/policy.h"
#include "state/policies/risks.h"

enum {
    FOUND_MAX = 1000,
    KINDS = WF__CONFLICT_KIND__UNREACHABLE + 1,
    ROW = 50, // the work of reading one row
    SOURCES_MAX = WF_TARGETS_MAX + WF_COMMANDER_SCHEDULES_MAX + 1,
};

// Who is on call in a schedule. A person whom a step names directly is a rota too, without a schedule.
struct rota {
    const char *schedule; // or ""
    const struct wf_coverage *before, *after;
};

struct found {
    Wf__Conflict m;
    size_t order;
};

void wf_conflict_search_begin(struct wf_conflict_search *s, struct wf_db *db, struct wf_arena *a,
                              struct wf_period period)
{
    *s = (struct wf_conflict_search){.db = db,
                                     .arena = a,
                                     .period = period,
                                     .max_work = WF_CONFLICTS_WORK,
                                     .rotas = g_hash_table_new(g_str_hash, g_str_equal),
                                     .pairs = g_hash_table_new(g_str_hash, g_str_equal),
                                     .unreachable = g_hash_table_new(g_str_hash, g_str_equal),
                                     .forecaster = {.db = db},
                                     .found = wf_arena_alloc(a, FOUND_MAX * sizeof(Wf__Conflict *)),
                                     .read = period,
                                     .request = "",
                                     .time_off = wf_time_off_any(db, period.from)};
}

void wf_conflict_search_clear(struct wf_conflict_search *s)
{
    g_clear_pointer(&s->rotas, g_hash_table_unref);
    g_clear_pointer(&s->pairs, g_hash_table_unref);
    g_clear_pointer(&s->unreachable, g_hash_table_unref);
    wf_forecaster_clear(&s->forecaster);
}

// False if the search must stop.
static bool spend(struct wf_conflict_search *s, size_t work)
{
    s->work += work;
    bool within = s->work <= s->max_work && s->n < FOUND_MAX;
    s->incomplete = s->incomplete || !within;
    return within;
}

// --- rotas --------------------------------------------------------------------------------------

static struct rota *add_rota(struct wf_conflict_search *s, const char *key, struct rota rota)
{
    struct rota *r = wf_arena_alloc(s->arena, sizeof *r);

    *r = rota;
    r->schedule = wf_arena_text(s->arena, rota.schedule);
    g_hash_table_replace(s->rotas, wf_arena_text(s->arena, key), r);
    return r;
}

void wf_conflict_search_use(struct wf_conflict_search *s, const char *schedule,
                            const struct wf_coverage *before, const struct wf_coverage *after)
{
    add_rota(s, schedule, (struct rota){schedule, before, after});
}

static struct rota *rota_of(struct wf_conflict_search *s, const char *schedule)
{
    struct rota *r = g_hash_table_lookup(s->rotas, schedule);

    if (r)
        return r;
    const struct wf_coverage *c = wf_coverage_read(s->db, s->arena, schedule, s->read,
                                                   s->max_work - MIN(s->work, s->max_work));
    spend(s, ROW + c->work);
    return add_rota(s, schedule, (struct rota){schedule, c, c});
}

static const struct rota *rota_of_person(struct wf_conflict_search *s, const char *user)
{
    const char *key = wf_arena_printf(s->arena, "=%s", user);
    const struct rota *r = g_hash_table_lookup(s->rotas, key);

    if (r)
        return r;
    const struct wf_coverage nobody = {.ends = INT64_MAX};
    const struct wf_coverage *c = wf_coverage_with(s->arena, &nobody, s->read, "", user);
    return add_rota(s, key, (struct rota){"", c, c});
}

bool wf_conflict_search_on_call(struct wf_conflict_search *s, const char *schedule,
                                const char *user)
{
    const struct wf_coverage *c = rota_of(s, schedule)->after;
    struct wf_period shift = {0};

    spend(s, c->shifts.n);
    return wf_coverage_next(c, wf_coverage_person(c, user), s->period, &shift);
}

static bool is_wanted(const struct wf_conflict_search *s, const char *user)
{
    return *user && (!s->user || strcmp(s->user, user) == 0);
}

// --- results ------------------------------------------------------------------------------------

// Adds a conflict for a period, or extends *last if that is the same conflict and ends where the period starts.
static void note(struct wf_conflict_search *s, Wf__Conflict **last, const Wf__Conflict *c,
                 struct wf_period period)
{
    if (*last && wf_timestamp_ms((*last)->ends_at) == period.from && (*last)->gap == c->gap &&
        strcmp((*last)->user, c->user) == 0 && strcmp((*last)->schedule, c->schedule) == 0) {
        wf_timestamp_init((*last)->ends_at, period.until);
        return;
    }
    if (!spend(s, 1))
        return;
    struct found *f = wf_arena_alloc(s->arena, sizeof *f);
    *f = (struct found){*c, s->n};
    f->m.starts_at = wf_arena_time(s->arena, period.from);
    f->m.ends_at = wf_arena_time(s->arena, period.until);
    f->m.request = s->request;
    s->found[s->n++] = *last = &f->m;
}

// 0 if both are the same conflict, which two pairs of steps may find.
static int compare_conflicts(const Wf__Conflict *x, const Wf__Conflict *y)
{
    wf_unix_ms later = wf_timestamp_ms(x->starts_at) - wf_timestamp_ms(y->starts_at);
    bool x_first = strcmp(x->schedule, x->other_schedule) < 0;
    bool y_first = strcmp(y->schedule, y->other_schedule) < 0;
    const char *texts[][2] = {
        {x->user, y->user},
        {x_first ? x->other_schedule : x->schedule, y_first ? y->other_schedule : y->schedule},
        {x_first ? x->schedule : x->other_schedule, y_first ? y->schedule : y->other_schedule},
        {x->request, y->request}};
    int order = later != 0 ? (later > 0) - (later < 0) : (int)x->kind - (int)y->kind;

    for (size_t i = 0; order == 0 && i < sizeof texts / sizeof *texts; i++)
        order = strcmp(texts[i][0], texts[i][1]);
    return order;
}

static int compare_found(const void *a, const void *b)
{
    const struct found *x = (const void *)*(Wf__Conflict *const *)a;
    const struct found *y = (const void *)*(Wf__Conflict *const *)b;
    int order = compare_conflicts(&x->m, &y->m);

    return order != 0 ? order : (x->order > y->order) - (x->order < y->order);
}

// Divides max places among the kinds. A conflict that repeats every week must not crowd out a holiday in August.
static void share_out(Wf__Conflict *const *list, size_t n, size_t max, size_t room[KINDS])
{
    size_t found[KINDS] = {0}, left = max;

    for (size_t i = 0; i < n; i++)
        found[list[i]->kind]++;
    for (size_t kind = 0; kind < KINDS; kind++) {
        room[kind] = MIN(found[kind], max / KINDS);
        left -= room[kind];
    }
    for (size_t kind = 0; kind < KINDS; kind++) {
        size_t more = MIN(found[kind] - room[kind], left);
        room[kind] += more;
        left -= more;
    }
}

size_t wf_conflict_search_take(struct wf_conflict_search *s, size_t max, Wf__Conflict ***out,
                               uint32_t *total)
{
    size_t n = 0, taken = 0, room[KINDS];

    qsort((void *)s->found, s->n, sizeof(Wf__Conflict *), compare_found);
    for (size_t i = 0; i < s->n; i++)
        if (n == 0 || compare_conflicts(s->found[n - 1], s->found[i]) != 0)
            s->found[n++] = s->found[i];
    if (total)
        *total = (uint32_t)n;
    share_out(s->found, n, max, room);
    *out = wf_arena_calloc(s->arena, MIN(n, max) + 1, sizeof(Wf__Conflict *));
    for (size_t i = 0; i < n; i++)
        if (room[s->found[i]->kind] > 0) {
            room[s->found[i]->kind]--;
            (*out)[taken++] = s->found[i];
        }
    s->n = 0;
    return taken;
}

// --- one person ---------------------------------------------------------------------------------

// Notes the conflict c for the user's shifts within a period. `silent` are the people who cannot be paged.
static void note_shifts(struct wf_conflict_search *s, const struct rota *r, Wf__Conflict c,
                        struct wf_period within, wf_people silent)
{
    wf_people user = wf_coverage_person(r->after, c.user);
    wf_people was = s->only_new ? wf_coverage_person(r->before, c.user) : 0;
    bool once = s->first_unreachable && c.kind == WF__CONFLICT_KIND__UNREACHABLE;
    Wf__Conflict *last = NULL;

    for (wf_unix_ms at = within.from, until = within.until; at < within.until && spend(s, 1);
         at = until, until = within.until) {
        wf_people who = wf_coverage_at(r->after, at, &until);
        bool holds = who & user && !(wf_coverage_at(r->before, at, &until) & was);
        c.gap = !(who & ~silent);
        if (once && last && (!holds || last->gap != c.gap))
            return;
        if (holds)
            note(s, &last, &c, (struct wf_period){at, until});
    }
}

static bool is_unreachable(struct wf_conflict_search *s, const char *user)
{
    void *known = NULL;

    if (!g_hash_table_lookup_extended(s->unreachable, user, NULL, &known) && spend(s, 4 * ROW)) {
        known = !s->all_reachable && wf_user_unreachable(&s->forecaster, s->arena, user) ? s : NULL;
        g_hash_table_insert(s->unreachable, wf_arena_text(s->arena, user), known);
    }
    return known != NULL;
}

// Returns the people who are on call at some time in the period.
static wf_people on_call(struct wf_conflict_search *s, const struct wf_coverage *c)
{
    wf_people who = 0;

    for (wf_unix_ms at = s->period.from, until = s->period.until;
         at < s->period.until && spend(s, 1); at = until, until = s->period.until)
        who |= wf_coverage_at(c, at, &until);
    return who;
}

static void search_unreachable(struct wf_conflict_search *s, const struct rota *r, wf_people people)
{
    Wf__Conflict c = WF__CONFLICT__INIT;
    wf_people silent = 0;

    c.kind = WF__CONFLICT_KIND__UNREACHABLE;
    c.schedule = r->schedule;
    for (unsigned i = 0; i < r->after->n_names; i++)
        if (people & WF_PERSON(i) && is_unreachable(s, r->after->names[i]))
            silent |= WF_PERSON(i);
    for (unsigned i = 0; i < r->after->n_names; i++) {
        c.user = r->after->names[i];
        if (silent & WF_PERSON(i) && is_wanted(s, c.user))
            note_shifts(s, r, c, s->period, silent);
    }
}

static void search_time_off(struct wf_conflict_search *s, const struct rota *r, wf_people people)
{
    Wf__Conflict c = WF__CONFLICT__INIT;
    Wf__Override **overrides = NULL;
    size_t first = s->n;

    c.kind = WF__CONFLICT_KIND__TIME_OFF;
    c.schedule = r->schedule;
    for (unsigned i = 0; i < r->after->n_names; i++) {
        Wf__TimeOff **list;
        c.user = r->after->names[i];
        if (!(people & WF_PERSON(i)) || !is_wanted(s, c.user) || !spend(s, ROW))
            continue;
        size_t n =
            wf_time_off_between(s->db, s->arena, c.user, s->period.from, s->period.until, &list);
        for (size_t k = 0; k < n && spend(s, ROW / 2); k++) {
            c.time_off = list[k]->id;
            note_shifts(s, r, c,
                        (struct wf_period){MAX(s->period.from, wf_timestamp_ms(list[k]->starts_at)),
                                           MIN(s->period.until, wf_timestamp_ms(list[k]->ends_at))},
                        0);
        }
    }
    size_t n = s->n == first ? 0
                             : wf_overrides_between(s->db, s->arena, r->schedule, s->period.from,
                                                    s->period.until, &overrides);
    s->work += n * (ROW / 2 + s->n - first);
    for (size_t i = first; n > 0 && i < s->n; i++)
        s->found[i]->cover_requested =
            wf_cover_is_requested(overrides, n, s->found[i]->user,
                                  (struct wf_period){wf_timestamp_ms(s->found[i]->starts_at),
                                                     wf_timestamp_ms(s->found[i]->ends_at)});
}

// --- one's own backup ---------------------------------------------------------------------------

// Whom a step pages.
struct step {
    const char *sources[SOURCES_MAX]; // schedules; and last, "=USER" if it names exactly one person
    size_t n;
    bool crowd; // it names several people, so it is always a backup
};

// One source of an earlier step, and all sources of a later step.
struct pair {
    const char *policy;
    const struct rota *earlier, *later[SOURCES_MAX];
    size_t n;
};

static const struct wf_coverage *shifts_of(const struct rota *r, bool before)
{
    return before ? r->before : r->after;
}

// Returns who is their own backup at that time, or NULL, and lowers *until to when that may change.
// *through: the source of the later step that pages them.
static const char *own_backup(const struct pair *p, bool before, wf_unix_ms at, wf_unix_ms *until,
                              const struct rota **through)
{
    const char *user = NULL;

    *through = NULL;
    for (size_t i = 0; i < p->n; i++) {
        const struct wf_coverage *c = shifts_of(p->later[i], before);
        wf_people who = wf_coverage_at(c, at, until);
        unsigned first = 0;
        if (!who)
            continue;
        while (!(who & WF_PERSON(first)))
            first++;
        if (who != WF_PERSON(first) || (user && strcmp(user, c->names[first]) != 0))
            return NULL;
        user = c->names[first];
        if (!*through && p->later[i] != p->earlier)
            *through = p->later[i];
    }
    const struct wf_coverage *c = shifts_of(p->earlier, before);
    return *through && wf_coverage_at(c, at, until) & wf_coverage_person(c, user) ? user : NULL;
}

static void search_pair(struct wf_conflict_search *s, const struct pair *p)
{
    Wf__Conflict c = WF__CONFLICT__INIT, *last = NULL;
    const struct rota *through, *through_before;

    c.kind = WF__CONFLICT_KIND__OWN_BACKUP;
    c.policy = p->policy;
    for (wf_unix_ms at = s->period.from, until = s->period.until;
         at < s->period.until && spend(s, 2 + p->n); at = until, until = s->period.until) {
        c.user = own_backup(p, false, at, &until, &through);
        if (!c.user || !is_wanted(s, c.user))
            continue;
        const char *known = s->only_new ? own_backup(p, true, at, &until, &through_before) : NULL;
        c.schedule = *through->schedule ? through->schedule : p->earlier->schedule;
        c.other_schedule = *through->schedule ? p->earlier->schedule : "";
        if (*c.schedule && !(known && strcmp(known, c.user) == 0))
            note(s, &last, &c, (struct wf_period){at, until});
    }
}

static bool is_person(const char *source)
{
    return *source == '=';
}

// True if these sources are to be compared when the search is at that schedule; NULL stands for any.
static bool is_searched_from(const struct wf_conflict_search *s, const char *earlier,
                             const struct step *later, const char *schedule)
{
    for (size_t i = 0; i <= later->n; i++) {
        const char *source = i < later->n ? later->sources[i] : earlier;
        if (is_person(source))
            continue;
        if (!schedule || strcmp(source, schedule) == 0)
            return true;
        if (s->is_listed && s->is_listed(s->ctx, source))
            return false;
    }
    return false;
}

static const struct rota *rota_of_source(struct wf_conflict_search *s, const char *source)
{
    return is_person(source) ? rota_of_person(s, source + 1) : rota_of(s, source);
}

// Many policies have the same steps, which are compared once.
static void compare_steps(struct wf_conflict_search *s, const char *policy, const char *earlier,
                          const struct step *later)
{
    struct pair p = {.policy = policy};
    char *key = wf_arena_text(s->arena, earlier);

    if (later->n == 1 && strcmp(later->sources[0], earlier) == 0)
        return;
    for (size_t i = 0; i < later->n; i++)
        key = wf_arena_printf(s->arena, "%s %s", key, later->sources[i]);
    if (!spend(s, 2 * later->n) || !g_hash_table_add(s->pairs, key))
        return;
    p.earlier = rota_of_source(s, earlier);
    for (; p.n < later->n; p.n++)
        p.later[p.n] = rota_of_source(s, later->sources[p.n]);
    search_pair(s, &p);
}

static void search_steps(struct wf_conflict_search *s, const char *policy, const struct step *steps,
                         size_t n, const char *schedule)
{
    for (size_t later = 1; later < n; later++)
        for (size_t i = 0; i < later && !steps[later].crowd && steps[later].n > 0; i++)
            for (size_t k = 0; k < steps[i].n && spend(s, 1); k++) {
                const char *earlier = steps[i].sources[k];
                bool direct = is_person(earlier) || is_person(steps[later].sources[0]);
                if ((!direct || i + 1 == later) &&
                    is_searched_from(s, earlier, &steps[later], schedule))
                    compare_steps(s, policy, earlier, &steps[later]);
            }
}

static void read_step(struct wf_conflict_search *s, const Wf__PolicyStep *given, struct step *out)
{
    Wf__PolicyStep direct = *given;
    struct wf_chosen people = {0};

    *out = (struct step){.n = 0};
    out->n = wf_step_schedules(s->db, s->arena, given, out->sources);
    direct.n_schedules = 0;
    direct.commanders = false;
    wf_step_people(s->db, s->arena, &direct, s->period.from, &people);
    s->work += ROW * (given->n_teams + given->n_managers_of) + people.n;
    out->crowd = people.n > 1;
    if (people.n == 1)
        out->sources[out->n++] = wf_arena_printf(s->arena, "=%s", people.user[0]);
}

static void search_policy(struct wf_conflict_search *s, const Wf__Policy *p, const char *schedule)
{
    struct step steps[WF_STEPS_MAX];
    size_t n = 0;

    if (!p || p->n_steps < 2)
        return;
    for (; n < p->n_steps && n < WF_STEPS_MAX && spend(s, 1); n++)
        read_step(s, p->steps[n], &steps[n]);
    search_steps(s, p->name, steps, n, schedule);
}

void wf_conflict_search_policy(struct wf_conflict_search *s, const Wf__Policy *policy)
{
    s->only_new = false;
    search_policy(s, policy, NULL);
}

static void search_backups(struct wf_conflict_search *s, const char *schedule)
{
    struct wf_db *db = s->db;
    const char *commanders[WF_COMMANDER_SCHEDULES_MAX];
    struct step steps[WF_COMMANDER_SCHEDULES_MAX];
    bool commands = wf_mark(db, WF_MARK_COMMANDERS, schedule, "") != 0;
    size_t n = commands ? wf_commander_schedules(db, s->arena, commanders) : 0;
    // A step that pages the commander rotation does not name its schedules.
    sqlite3_stmt *q =
        commands ? wf_db_query(db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i",
                               (int64_t)WF__CONFIG_CHANGED__THING_POLICY)
                 : wf_db_query(db,
                               "SELECT t.doc FROM named n CROSS JOIN things t ON t.kind = n.kind"
                               " AND t.name = n.thing WHERE n.user = 'schedule/' || ?"
                               " AND n.kind = ? ORDER BY n.thing",
                               "si", schedule, (int64_t)WF__CONFIG_CHANGED__THING_POLICY);

    while (wf_db_next(db, q) && spend(s, ROW))
        search_policy(s, wf_row_doc(db, s->arena, &wf__policy__descriptor, q), schedule);
    wf_db_done(q);
    for (size_t i = 0; i < n; i++)
        steps[i] = (struct step){.sources = {commanders[i]}, .n = 1};
    search_steps(s, "", steps, n, schedule);
}

// --- schedules ----------------------------------------------------------------------------------

void wf_conflict_search_schedule(struct wf_conflict_search *s, const char *schedule, bool only_new)
{
    if (!spend(s, 2 * ROW) || wf_schedule_only_tests(s->db, schedule))
        return;
    const struct rota *r = rota_of(s, schedule);
    wf_people people = on_call(s, r->after);

    s->only_new = only_new;
    if (s->time_off)
        search_time_off(s, r, people);
    search_unreachable(s, r, people);
    search_backups(s, r->schedule);
}

void wf_conflict_search_override(struct wf_conflict_search *s, const Wf__Override *o)
{
    struct wf_period all = s->period;
    struct rota *r = rota_of(s, o->schedule);
    const struct wf_coverage *stored = r->after;

    s->period = (struct wf_period){MAX(all.from, wf_timestamp_ms(o->starts_at)),
                                   MIN(all.until, wf_timestamp_ms(o->ends_at))};
    s->user = o->user;
    s->request = o->id;
    r->after = wf_coverage_with(s->arena, stored, s->period, o->instead_of, o->user);
    g_hash_table_remove_all(s->pairs);
    if (spend(s, r->after->work))
        wf_conflict_search_schedule(s, o->schedule, true);
    r->after = stored;
    s->period = all;
    s->user = NULL;
    s->request = "";
}
