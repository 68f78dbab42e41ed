// SPDX-License-Identifier: Apache-2.0
// The queries of state/oncall/shifts.h: who is on call, and a part of a schedule's calendar.
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/schedules.h"
#include "domain/pager/time/plan.h"
#include "proto/time.h"
#include "state/auth/deactivated.h"
#include "state/auth/access.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/oncall/overrides.h"
#include "state/oncall/schedule.h"
#include "state/oncall/schedule_names.h"
#include "state/oncall/shifts.h"
#include "state/oncall/skipped_days.h"
#include "state/policies/conflicts.h"
#include "state/policies/policy.h"
#include "state/policies/risks.h"

enum { AHEAD_MS = 14 * 86400000, AHEAD_PAGE_DEFAULT = 50, AHEAD_PAGE_MAX = 250 };

static int need_schedule(struct wf_state_reader *r, const char *name, const Wf__Schedule **out,
                         struct wf_err *err)
{
    *out = (const Wf__Schedule *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule,
                                               wf_schedule_current_name(r->db, &r->arena, name));
    if (*out || r->db->broken)
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "there is no schedule \"%s\"",
                          wf_arena_cut(&r->arena, name, WF_USER_NAME_MAX));
}

// --- on call ------------------------------------------------------------------------------------

static void find_unreachable(struct wf_state_reader *r, struct wf_forecaster *f, Wf__OnCall *o)
{
    struct wf_chosen people = {0};

    wf_choose(&r->arena, &people, o->users, o->n_users, NULL);
    wf_choose(&r->arena, &people, o->next, o->n_next, NULL);
    o->unreachable = wf_reader_rows(r, people.n + 1);
    for (size_t i = 0; i < people.n; i++)
        if (wf_user_unreachable(f, &r->arena, people.user[i]))
            o->unreachable[o->n_unreachable++] = people.user[i];
    wf_add_skipped_users(r->db, &r->arena, people.user, people.n, &o->deactivated,
                         &o->n_deactivated);
}

// The shift at that time, the one behind it, and the one behind that if it is a gap.
static Wf__OnCall *on_call(struct wf_state_reader *r, struct wf_forecaster *f, const char *schedule,
                           wf_unix_ms at)
{
    Wf__OnCall *o = WF_NEW(&r->arena, Wf__OnCall, wf__on_call__init);
    Wf__Shift **list;
    size_t next = 0,
           n = wf_shifts_find(r->db, &r->arena, schedule,
                              &(struct wf_shifts_asked){.from = at, .until = INT64_MAX, .max = 3},
                              &list);

    o->schedule = schedule;
    if (n > 0 && wf_timestamp_ms(list[0]->starts_at) <= at) {
        o->users = list[0]->users;
        o->n_users = list[0]->n_users;
        // The last stored shift ends only because shifts are computed no further ahead.
        o->until =
            n == 1 && wf_timestamp_ms(list[0]->ends_at) > at + AHEAD_MS ? NULL : list[0]->ends_at;
        next = 1;
    }
    while (next < n && list[next]->n_users == 0)
        next++;
    if (next < n) {
        o->next = list[next]->users;
        o->n_next = list[next]->n_users;
        o->next_at = list[next]->starts_at;
    }
    if (o->n_users == 0) {
        const struct wf_timeline skips = wf_skipped_days(r->db, &r->arena, schedule);
        const struct wf_step *day = wf_timeline_at(&skips, at);
        o->skipped = day && day->who;
    }
    find_unreachable(r, f, o);
    return o;
}

// Adds what the next days hold for a user.
static void look_ahead(struct wf_state_reader *r, Wf__OnCall *o, const char *user, wf_unix_ms at)
{
    const Wf__Schedule *s = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, o->schedule);
    struct wf_shifts_asked q = {at, at + AHEAD_MS, WF_GAPS_SHOWN, WF_SHIFTS_WITH, user};

    o->display_name = s ? s->display_name : "";
    o->n_own = wf_shifts_find(r->db, &r->arena, o->schedule, &q, &o->own);
    q.which = WF_SHIFTS_GAPS;
    o->n_gaps = wf_shifts_and_skips(r->db, &r->arena, o->schedule, &q, &o->gaps);
    o->n_paging_gaps = wf_paging_gaps(r->db, &r->arena, o->schedule,
                                      (struct wf_period){q.from, q.until}, q.max, &o->paging_gaps);
    size_t n = wf_overrides_between(r->db, &r->arena, o->schedule, q.from, q.until, &o->offers);
    for (size_t i = 0; i < n; i++) {
        Wf__Override *v = o->offers[i];
        if (v->offered &&
            (!*v->user || strcmp(v->user, user) == 0 || strcmp(v->instead_of, user) == 0))
            o->offers[o->n_offers++] = v;
    }
}

static int need_user(struct wf_state_reader *r, const char *name, struct wf_err *err)
{
    if (!*name || wf_user_read(r->db, &r->arena, name))
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "there is no user \"%s\"",
                          wf_arena_cut(&r->arena, name, WF_USER_NAME_MAX));
}

static bool has_shift(struct wf_state_reader *r, const char *schedule, const char *user,
                      wf_unix_ms at)
{
    const struct wf_shifts_asked q = {at, at + AHEAD_MS, 1, WF_SHIFTS_WITH, user};
    struct wf_arena_mark mark = wf_arena_here(&r->arena);
    Wf__Shift **shifts;
    bool found = wf_shifts_find(r->db, &r->arena, schedule, &q, &shifts) > 0;

    wf_arena_back(&r->arena, mark);
    return found;
}

static bool belongs(struct wf_team_filter *teams, const char *schedule, const char **stopped_at)
{
    bool passes = wf_team_filter_passes_name(teams, &wf_kind_schedule, schedule);

    if (wf_team_filter_exhausted(teams))
        *stopped_at = schedule;
    return passes;
}

// The first max schedules after the page token, by name. Sets *stopped_at if the filter ends the page early.
static size_t select_schedules(struct wf_state_reader *r, const Wf__GetOnCallRequest *q,
                               struct wf_team_filter *teams, uint32_t max, const char ***out,
                               const char **stopped_at)
{
    size_t n = 0;

    if (*q->user) {
        wf_unix_ms at = wf_timestamp_ms(q->at);
        size_t related = wf_schedules_of_user(r->db, &r->arena, q->user, at, out);
        for (size_t i = 0; i < related && n < max && !**stopped_at; i++) {
            const char *name = (*out)[i];
            if (strcmp(name, q->page_token) > 0 && belongs(teams, name, stopped_at) &&
                has_shift(r, name, q->user, at))
                (*out)[n++] = name;
        }
        return n;
    }
    sqlite3_stmt *names = wf_db_query(
        r->db, "SELECT schedule FROM plans WHERE schedule > ? ORDER BY schedule LIMIT ?", "si",
        q->page_token, teams->n_teams > 0 ? INT64_MAX : (int64_t)max);
    *out = wf_reader_rows(r, max);
    while (n < max && !**stopped_at && wf_db_next(r->db, names)) {
        const char *name = wf_arena_text(&r->arena, wf_db_text(names, 0));
        if (belongs(teams, name, stopped_at))
            (*out)[n++] = name;
    }
    wf_db_done(names);
    return n;
}

int wf_query_on_call(struct wf_state_reader *r, const Wf__GetOnCallRequest *q,
                     ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetOnCallResponse *answer =
        WF_NEW(&r->arena, Wf__GetOnCallResponse, wf__get_on_call_response__init);
    wf_unix_ms at = wf_timestamp_ms(q->at);
    const Wf__Schedule *s = NULL;
    struct wf_page page;
    WF_SCOPED_TEAM_FILTER(teams);
    WF_SCOPED_FORECASTER(f, r->db);
    int rc = wf_page_begin(&page, q->page_size, "", err);

    if (rc == WF_OK && q->schedule[0] != '\0')
        rc = need_schedule(r, q->schedule, &s, err);
    if (rc == WF_OK)
        rc = need_user(r, q->ahead_for, err);
    if (rc == WF_OK)
        rc = need_user(r, q->user, err);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc != WF_OK)
        return rc;
    if (*q->ahead_for)
        page.size = q->page_size ? MIN(page.size, AHEAD_PAGE_MAX) : AHEAD_PAGE_DEFAULT;
    *out = &answer->base;
    answer->on_call = wf_reader_rows(r, page.size);
    const char **names = NULL;
    size_t n =
        s ? 0 : select_schedules(r, q, &teams, page.size + 1, &names, &answer->next_page_token);
    for (size_t i = 0; i < n; i++) {
        Wf__OnCall *o = on_call(r, &f, names[i], at);
        if (*q->ahead_for)
            look_ahead(r, o, q->ahead_for, at);
        if (!wf_page_take(&page, &o->base, 0))
            break;
        answer->on_call[answer->n_on_call++] = o;
    }
    if (s && !wf_team_filter_passes(&teams, &s->base))
        return WF_OK;
    if (s)
        answer->on_call[answer->n_on_call++] = on_call(r, &f, s->name, at);
    if (s && *q->ahead_for)
        look_ahead(r, answer->on_call[0], q->ahead_for, at);
    if (page.more)
        answer->next_page_token = answer->on_call[answer->n_on_call - 1]->schedule;
    return WF_OK;
}

// --- the calendar -------------------------------------------------------------------------------

static Wf__LayerShifts *layer_shifts(struct wf_state_reader *r, const Wf__Layer *l,
                                     const Wf__PlannedLayer *planned, wf_unix_ms at,
                                     wf_unix_ms from, wf_unix_ms until)
{
    Wf__LayerShifts *out = WF_NEW(&r->arena, Wf__LayerShifts, wf__layer_shifts__init);

    out->name = l->name;
    out->shifts = wf_arena_alloc(&r->arena, (planned->n_minutes + 1) * sizeof *out->shifts);
    for (size_t i = 0; i < planned->n_minutes && at < until; i++) {
        wf_unix_ms end = at + (wf_unix_ms)planned->minutes[i] * WF_MINUTE_MS;
        if (planned->users[i] > 0 && end > from) {
            Wf__Shift *s = WF_NEW(&r->arena, Wf__Shift, wf__shift__init);
            s->starts_at = wf_arena_time(&r->arena, at);
            s->ends_at = wf_arena_time(&r->arena, end);
            s->users = &l->users[planned->users[i] - 1];
            s->n_users = 1;
            out->shifts[out->n_shifts++] = s;
        }
        at = end;
    }
    return out;
}

int wf_query_shifts(struct wf_state_reader *r, const Wf__GetShiftsRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetShiftsResponse *answer =
        WF_NEW(&r->arena, Wf__GetShiftsResponse, wf__get_shifts_response__init);
    wf_unix_ms from = wf_timestamp_ms(q->starts_at), until = wf_timestamp_ms(q->ends_at);
    const Wf__Schedule *s;
    Wf__Layer **layers;
    int rc = need_schedule(r, q->schedule, &s, err);

    if (rc != WF_OK || !s)
        return rc;
    if (from >= until)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "ends_at must be later than starts_at");
    *out = &answer->base;
    answer->n_shifts = wf_shifts_and_skips(
        r->db, &r->arena, s->name,
        &(struct wf_shifts_asked){.from = from, .until = until, .max = WF_SHIFTS_SHOWN_MAX},
        &answer->shifts);
    if (answer->n_shifts == WF_SHIFTS_SHOWN_MAX) {
        wf_unix_ms last = wf_timestamp_ms(answer->shifts[answer->n_shifts - 1]->ends_at);
        until = last < until ? last : until;
    }
    answer->ends_at = wf_arena_time(&r->arena, until);
    for (size_t i = 0; i < answer->n_shifts; i++)
        wf_add_skipped_users(r->db, &r->arena, answer->shifts[i]->users, answer->shifts[i]->n_users,
                             &answer->deactivated, &answer->n_deactivated);
    answer->n_risks =
        wf_risks_of_shifts(r->db, &r->arena, answer->shifts, answer->n_shifts, &answer->risks);
    answer->n_overrides =
        wf_overrides_between(r->db, &r->arena, s->name, from, until, &answer->overrides);
    const Wf__SchedulePlan *plan = wf_shifts_plan_of(r->db, &r->arena, s->name);
    size_t n = wf_schedule_layers(&r->arena, s, &layers);
    answer->layers = wf_arena_alloc(&r->arena, (n + 1) * sizeof *answer->layers);
    for (size_t i = 0; plan && i < n && i < plan->n_layers; i++)
        answer->layers[answer->n_layers++] = layer_shifts(
            r, layers[i], plan->layers[i], (wf_unix_ms)plan->starts * WF_MINUTE_MS, from, until);
    return WF_OK;
}

// --- for the leader -----------------------------------------------------------------------------

bool wf_state_plan_wanted(struct wf_state_reader *r, const char *after,
                          const Wf__Schedule **schedule, const Wf__SchedulePlan **plan)
{
    struct wf_err err;
    bool begun = wf_reader_begin(r);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT schedule FROM plans WHERE wanted <> 0 AND schedule > ?"
                                  " ORDER BY schedule LIMIT 1",
                                  "s", after);

    *schedule = NULL;
    *plan = NULL;
    if (wf_db_next(r->db, q)) {
        const char *name = wf_arena_text(&r->arena, wf_db_text(q, 0));
        wf_db_done(q);
        *schedule = (const Wf__Schedule *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, name);
        *plan = wf_shifts_plan_of(r->db, &r->arena, name);
    }
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK && *schedule && *plan;
}
