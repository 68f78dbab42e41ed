// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/time_off_cover.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/oncall/impossible_requests.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/time_off.h"
#include "state/oncall/user_shifts.h"

enum {
    SEPARATE_REQUESTS = 8, // more shifts of one schedule share one request
    MARKS_EACH = 64,       // of a user in a schedule; the last one takes in all further shifts
    SHIFTS_PER_DUE = 400,  // reading as many costs about as much as one thing that is due
};

// Shifts come into view day by day at the end of the plan. Asking for those would send a request every day.
static const wf_unix_ms ASK_AHEAD = (WF_SHIFTS_DAYS - 10) * INT64_C(86400000);

// The periods of one schedule for which a user needs cover.
struct uncovered {
    const char *schedule;
    size_t n;
    bool shared;
    struct wf_period periods[SEPARATE_REQUESTS];
};

struct wf_cover_plan {
    const struct wf_absence *absence;
    struct uncovered found[WF_TIME_OFF_SCHEDULES_MAX];
    size_t n;
};

// The periods for which no new request is needed, in any order.
struct known {
    struct wf_period *periods;
    size_t n;
};

// --- finding the hours --------------------------------------------------------------------------

static void add_period(struct uncovered *u, struct wf_period p)
{
    u->shared = u->shared || u->n == SEPARATE_REQUESTS;
    if (u->shared)
        u->n = 1;
    else
        u->periods[u->n++].from = p.from;
    u->periods[u->n - 1].until = p.until;
}

// Adds the parts of a shift that are not known.
static void add_unknown(struct uncovered *u, const struct known *known, struct wf_period shift)
{
    while (shift.from < shift.until) {
        wf_unix_ms known_until = shift.from, next = shift.until;
        for (const struct wf_period *p = known->periods; p < known->periods + known->n; p++)
            if (p->from <= shift.from)
                known_until = MAX(known_until, p->until);
            else
                next = MIN(next, p->from);
        if (known_until == shift.from)
            add_period(u, (struct wf_period){shift.from, next});
        shift.from = known_until > shift.from ? known_until : next;
    }
}

static bool within_one(const struct known *known, struct wf_period shift)
{
    for (size_t i = 0; i < known->n; i++)
        if (known->periods[i].from <= shift.from && shift.until <= known->periods[i].until)
            return true;
    return false;
}

// known must have room for n more periods.
static void add_requests(struct known *known, Wf__Override *const *list, size_t n, const char *user)
{
    for (size_t i = 0; i < n; i++)
        if (list[i]->offered && strcmp(list[i]->instead_of, user) == 0)
            known->periods[known->n++] = (struct wf_period){wf_timestamp_ms(list[i]->starts_at),
                                                            wf_timestamp_ms(list[i]->ends_at)};
}

bool wf_cover_is_requested(Wf__Override *const *list, size_t n, const char *user,
                           struct wf_period period)
{
    struct wf_period periods[WF_OVERRIDES_MAX];
    struct known requested = {periods, 0};
    struct uncovered u = {.n = 0};

    add_requests(&requested, list, MIN(n, WF_OVERRIDES_MAX), user);
    add_unknown(&u, &requested, period);
    return u.n == 0;
}

static struct uncovered find_uncovered(struct wf_op *op, const char *schedule,
                                       const struct wf_absence *absence)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const struct wf_shifts_asked q = {absence->period.from, absence->period.until,
                                      WF_SHIFTS_SHOWN_MAX, WF_SHIFTS_WITH, absence->user};
    struct uncovered u = {.schedule = schedule};
    Wf__Override **overrides;
    Wf__Shift **shifts;
    bool truncated;
    size_t n = wf_user_shifts(&op->s->db, op->arena, schedule, &q, &shifts, &truncated);
    size_t n_overrides =
        wf_overrides_between(&op->s->db, op->arena, schedule, q.from, q.until, &overrides);
    struct known known = {wf_arena_calloc(op->arena, n_overrides + 1, sizeof *known.periods), 0};

    add_requests(&known, overrides, n_overrides, absence->user);
    for (size_t i = 0; i < n; i++) {
        struct wf_period shift = {
            MAX(q.from, wf_timestamp_ms(shifts[i]->starts_at)),
            truncated && i + 1 == n ? q.until : MIN(q.until, wf_timestamp_ms(shifts[i]->ends_at))};
        if (wf_has_schema(op, WF_SCHEMA_4))
            add_unknown(&u, &known, shift);
        else if (!within_one(&known, shift))
            add_period(&u, shift);
    }
    op->shifts += n;
    wf_arena_back(op->arena, mark);
    return u;
}

const struct wf_cover_plan *wf_need_cover_plan(struct wf_op *op, const struct wf_absence *absence)
{
    struct wf_cover_plan *plan = wf_arena_calloc(op->arena, 1, sizeof *plan);
    Google__Protobuf__Timestamp *starts = wf_arena_time(op->arena, absence->period.from);
    Google__Protobuf__Timestamp *ends = wf_arena_time(op->arena, absence->period.until);
    const char **schedules;
    size_t n = wf_shifts_schedules_of(op, absence->user, &schedules);

    plan->absence = absence;
    for (size_t i = 0;
         i < n && wf_fits(op) && wf_need_shift_period(op, schedules[i], &starts, ends); i++) {
        struct uncovered u = find_uncovered(op, schedules[i], absence);
        if (u.n > 0 && plan->n == WF_TIME_OFF_SCHEDULES_MAX)
            wf_refuse_field(op, WF_WHY_TOO_MANY, "ends_at", WF_TIME_OFF_SCHEDULES_MAX,
                            "you have shifts in more than %d schedules in this period: request "
                            "cover per schedule",
                            WF_TIME_OFF_SCHEDULES_MAX);
        else if (u.n > 0 && wf_need_override_room(op, u.schedule, u.n) &&
                 wf_need_roster_room(op, u.schedule, absence->to, ""))
            plan->found[plan->n++] = u;
    }
    return wf_fits(op) ? plan : NULL;
}

// --- the marks ----------------------------------------------------------------------------------

static void mark_seen(struct wf_op *op, const char *schedule, const char *user, struct wf_period p)
{
    const char *part = wf_arena_printf(op->arena, "%s/%" PRId64, user, p.from);
    wf_unix_ms until = wf_mark(&op->s->db, WF_MARK_COVER, schedule, part);

    wf_mark_set(&op->s->db, WF_MARK_COVER, schedule, part, MAX(until, p.until));
}

// Collects a user's shifts as at most MARKS_EACH periods.
struct seen {
    struct wf_period periods[MARKS_EACH];
    size_t n;
};

static void see(struct seen *s, struct wf_period shift)
{
    if (s->n < MARKS_EACH)
        s->periods[s->n++].from = shift.from;
    s->periods[s->n - 1].until = shift.until;
}

static void mark_absence(struct wf_op *op, const struct wf_absence *absence)
{
    const char **schedules;

    for (size_t i = 0, n = wf_shifts_schedules_of(op, absence->user, &schedules); i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        struct wf_period rest = absence->period, shift = {0};
        const struct wf_coverage *c =
            wf_coverage_read(&op->s->db, op->arena, schedules[i], rest, SIZE_MAX);
        wf_people who = wf_coverage_person(c, absence->user);
        struct seen seen = {.n = 0};
        for (; wf_coverage_next(c, who, rest, &shift); rest.from = shift.until)
            see(&seen, shift);
        for (size_t k = 0; k < seen.n; k++)
            mark_seen(op, schedules[i], absence->user, seen.periods[k]);
        if (seen.n > 0) // the timer replaces the marks, so that they do not pile up
            wf_due_by(op, WF_DUE_COVER, schedules[i], op->time);
        wf_arena_back(op->arena, mark);
    }
}

void wf_cover_volunteered(struct wf_op *op, const Wf__Override *o)
{
    struct wf_period p = {wf_timestamp_ms(o->starts_at), wf_timestamp_ms(o->ends_at)};
    Wf__TimeOff **list;

    if (wf_time_off_between(&op->s->db, op->arena, o->user, p.from, p.until, &list) > 0)
        mark_seen(op, o->schedule, o->user, p);
}

// Lists the user's marks, with room for `more` further periods.
static struct known read_marks(struct wf_op *op, const char *schedule, const char *user,
                               size_t more)
{
    enum { MARKS_READ = 4 * MARKS_EACH };
    struct wf_db *db = &op->s->db;
    struct known known = {wf_arena_calloc(op->arena, MARKS_READ + more, sizeof *known.periods), 0};
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT part, n FROM marks WHERE kind = ?1 AND name = ?2"
                    " AND part > ?3 || '/' AND part < ?3 || '0' ORDER BY part LIMIT ?4",
                    "issi", (int64_t)WF_MARK_COVER, schedule, user, (int64_t)MARKS_READ);

    while (wf_db_next(db, q))
        known.periods[known.n++] = (struct wf_period){
            strtoll(wf_db_text(q, 0) + strlen(user) + 1, NULL, 10), sqlite3_column_int64(q, 1)};
    return known;
}

// --- requesting ---------------------------------------------------------------------------------

static void create_requests(struct wf_op *op, const struct wf_absence *absence,
                            const struct uncovered *u, Wf__Override **out)
{
    for (size_t i = 0; i < u->n; i++) {
        Wf__Override *o = out[i] = WF_NEW(op->arena, Wf__Override, wf__override__init);
        o->schedule = u->schedule;
        o->starts_at = wf_arena_time(op->arena, u->periods[i].from);
        o->ends_at = wf_arena_time(op->arena, u->periods[i].until);
        o->user = absence->to;
        o->instead_of = o->made_by = absence->user;
        o->reason = absence->reason;
        o->offered = true;
        const char *who = op->actor->kind == WF__ACTOR_KIND__NODE ? "Watchfire" : op->display;
        const char *whose =
            wf_is(op, absence->user) ? "" : wf_arena_printf(op->arena, " for %s", absence->user);
        wf_override_put(op, o,
                        wf_arena_printf(op->arena, "%s requested cover%s in %s from %s until %s",
                                        who, whose, o->schedule, wf_override_time(op, o->starts_at),
                                        wf_override_time(op, o->ends_at)));
    }
}

size_t wf_cover_request(struct wf_op *op, const struct wf_cover_plan *plan, Wf__Override ***out)
{
    bool together = wf_has_schema(op, WF_SCHEMA_4);
    size_t n = 0;

    *out = wf_arena_calloc(op->arena, plan->n * SEPARATE_REQUESTS + 1, sizeof(Wf__Override *));
    for (const struct uncovered *u = plan->found; u < plan->found + plan->n; n += u->n, u++) {
        create_requests(op, plan->absence, u, *out + n);
        if (!together)
            op->s->hooks->notify_cover(op, WF_COVER_REQUESTED, *out + n, u->n);
    }
    if (together && n > 0)
        op->s->hooks->notify_cover(op, WF_COVER_REQUESTED, *out, n);
    if (together)
        mark_absence(op, plan->absence);
    return n;
}

// --- after a change -----------------------------------------------------------------------------

void wf_cover_watch(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;

    if (wf_has_schema(op, WF_SCHEMA_4) &&
        (wf_time_off_any(db, op->time) ||
         wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND name = ? LIMIT 1", "is",
                   (int64_t)WF_MARK_COVER, schedule)))
        wf_due_by(op, WF_DUE_COVER, schedule, op->time);
}

struct review {
    struct wf_op *op;
    const char *schedule;
    const struct wf_coverage *shifts;
    Wf__Override **overrides;
    size_t n_overrides;
    size_t room; // for more requests. Half of the limit stays free for people's own changes
};

static void close_empty_requests(struct review *r)
{
    struct wf_op *op = r->op;
    size_t kept = 0;

    for (size_t i = 0; i < r->n_overrides; i++) {
        Wf__Override *o = r->overrides[i];
        struct wf_period rest = {MAX(op->time, wf_timestamp_ms(o->starts_at)),
                                 wf_timestamp_ms(o->ends_at)},
                         shift = {0};
        if (o->offered &&
            !wf_coverage_next(r->shifts, wf_coverage_person(r->shifts, o->instead_of), rest,
                              &shift) &&
            *wf_time_off_of(&op->s->db, op->arena, o))
            wf_override_drop(op, o,
                             wf_arena_printf(op->arena,
                                             "The cover request %s was closed: its shift has moved",
                                             o->id));
        else
            r->overrides[kept++] = o;
    }
    r->n_overrides = kept;
}

static void ask_for(struct review *r, const Wf__TimeOff *t, const struct uncovered *u)
{
    struct wf_op *op = r->op;
    const struct wf_absence absence = {.user = t->user, .to = "", .reason = t->reason};
    Wf__Override *requests[SEPARATE_REQUESTS], all = WF__OVERRIDE__INIT;
    bool fits = u->n <= r->room;

    all.schedule = r->schedule;
    all.instead_of = t->user;
    all.starts_at = wf_arena_time(op->arena, u->periods[0].from);
    all.ends_at = wf_arena_time(op->arena, u->periods[u->n - 1].until);
    op->s->hooks->notify_time_off_conflict(op, &all, fits);
    if (!fits)
        return;
    r->room -= u->n;
    create_requests(op, &absence, u, requests);
    op->s->hooks->notify_cover(op, WF_COVER_REQUESTED, requests, u->n);
    op->work += WF_DUE_STEP / WF_SHIFTS_STEP;
}

// Requests cover for the user's new shifts. Returns all of the user's shifts during time off, or NULL.
static const struct seen *review_user(struct review *r, const char *user)
{
    enum { ASKED_AT_ONCE = 4 }; // periods of time off; further ones are left to the next tick
    struct wf_op *op = r->op;
    Wf__TimeOff **list;
    size_t n = wf_time_off_between(&op->s->db, op->arena, user, op->time, r->shifts->ends, &list);

    if (n == 0)
        return NULL;
    struct seen *seen = wf_arena_calloc(op->arena, 1, sizeof *seen);
    struct known known = read_marks(op, r->schedule, user, r->n_overrides);
    wf_people who = wf_coverage_person(r->shifts, user);
    add_requests(&known, r->overrides, r->n_overrides, user);
    for (size_t i = 0, asked = 0; i < n; i++) {
        struct wf_period rest = {MAX(op->time, wf_timestamp_ms(list[i]->starts_at)),
                                 wf_timestamp_ms(list[i]->ends_at)},
                         shift = {0};
        struct uncovered u = {.schedule = r->schedule};
        for (wf_unix_ms from = rest.from;
             wf_coverage_next(r->shifts, who, (struct wf_period){from, rest.until}, &shift);
             from = shift.until)
            if (shift.from < op->time + ASK_AHEAD)
                add_unknown(&u, &known, shift);
        if (u.n > 0 && asked++ >= ASKED_AT_ONCE) {
            wf_due_by(op, WF_DUE_COVER, r->schedule, op->time + 1);
            continue;
        }
        if (u.n > 0)
            ask_for(r, list[i], &u);
        for (; wf_coverage_next(r->shifts, who, rest, &shift); rest.from = shift.until)
            see(seen, shift);
    }
    return seen;
}

void wf_cover_fall_due(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;
    const struct seen *seen[WF_PEOPLE_MAX] = {0};
    struct review r = {.op = op, .schedule = schedule};

    if (wf_due_at(db, WF_DUE_ROSTER, schedule) != 0)
        return; // the stored shifts are outdated or cut short, and that timer sets this one again
    r.shifts = wf_coverage_read(db, op->arena, schedule, (struct wf_period){op->time, INT64_MAX},
                                SIZE_MAX);
    wf_requests_close_impossible(op, schedule, r.shifts);
    if (wf_has_schema(op, WF_SCHEMA_7))
        wf_due_by(op, WF_DUE_COVER_REMINDER, schedule, op->time);
    r.n_overrides =
        wf_overrides_between(db, op->arena, schedule, op->time, INT64_MAX, &r.overrides);
    if (!wf_has_schema(op, WF_SCHEMA_5))
        close_empty_requests(&r);
    r.room = WF_OVERRIDES_MAX / 2 - MIN(r.n_overrides, WF_OVERRIDES_MAX / 2);
    for (unsigned i = 0; i < r.shifts->n_names; i++)
        seen[i] = review_user(&r, r.shifts->names[i]);
    wf_marks_drop(db, WF_MARK_COVER, schedule);
    for (unsigned i = 0; i < r.shifts->n_names; i++)
        for (size_t k = 0; seen[i] && k < seen[i]->n; k++)
            mark_seen(op, schedule, r.shifts->names[i], seen[i]->periods[k]);
    op->work +=
        (unsigned)((r.shifts->work + r.n_overrides) / SHIFTS_PER_DUE) + r.shifts->n_names / 4;
}
