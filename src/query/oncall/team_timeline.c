// SPDX-License-Identifier: Apache-2.0
#include "query/oncall/team_timeline.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/schedules.h"
#include "proto/time.h"
#include "state/auth/deactivated.h"
#include "state/auth/access.h"
#include "state/core/queries/page.h"
#include "state/core/db/rows.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/oncall/overrides.h"
#include "state/oncall/shifts.h"
#include "state/oncall/skipped_days.h"
#include "state/oncall/swaps.h"
#include "state/policies/policy.h"

enum { PERIOD_DAYS_MAX = 92, POLICIES_READ = 50 };

// --- one lane -----------------------------------------------------------------------------------

static bool step_names(const Wf__PolicyStep *step, const char *schedule)
{
    for (size_t i = 0; i < step->n_schedules; i++)
        if (strcmp(step->schedules[i], schedule) == 0)
            return true;
    return false;
}

static void find_step(struct wf_state_reader *r, Wf__ScheduleLane *lane)
{
    struct wf_arena_mark mark = wf_arena_here(&r->arena);
    int64_t soonest = 0;
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT doc FROM named n CROSS JOIN things t ON t.kind = n.kind AND t.name = n.thing"
        " WHERE n.user = 'schedule/' || ? AND n.kind = ? ORDER BY n.thing LIMIT ?",
        "sii", lane->schedule, (int64_t)WF__CONFIG_CHANGED__THING_POLICY, (int64_t)POLICIES_READ);

    for (; wf_db_next(r->db, q); wf_arena_back(&r->arena, mark)) {
        const Wf__Policy *p = wf_row_doc(r->db, &r->arena, &wf__policy__descriptor, q);
        int64_t after = 0;
        size_t i = 0;
        for (; p && i < p->n_steps && !step_names(p->steps[i], lane->schedule); i++)
            after += wf_step_wait_ms(p->steps[i]);
        if (p && i < p->n_steps &&
            (lane->step == 0 || i + 1 < lane->step || (i + 1 == lane->step && after < soonest))) {
            lane->step = (uint32_t)i + 1;
            soonest = after;
        }
    }
    if (soonest > 0) {
        lane->paged_after = wf_arena_alloc(&r->arena, sizeof *lane->paged_after);
        wf_duration_init(lane->paged_after, soonest);
    }
}

static bool applies_in(const Wf__Override *o, const Wf__Shift *s)
{
    wf_unix_ms from = wf_timestamp_ms(o->starts_at);
    wf_unix_ms until = wf_timestamp_ms(o->no_effect ? o->no_effect_from : o->ends_at);

    return from < until && from < wf_timestamp_ms(s->ends_at) &&
           wf_timestamp_ms(s->starts_at) < until;
}

struct override_list {
    Wf__Override **items;
    size_t n;
};

static bool is_swap(const Wf__Override *o, struct override_list all)
{
    return o->in_return || wf_swap_other_half(o, all.items, all.n);
}

static Wf__LaneShift *lane_shift(struct wf_arena *a, const Wf__Shift *s, struct override_list all)
{
    Wf__LaneShift *out = WF_NEW(a, Wf__LaneShift, wf__lane_shift__init);

    out->starts_at = s->starts_at;
    out->ends_at = s->ends_at;
    out->users = s->users;
    out->n_users = s->n_users;
    out->skipped = s->skipped;
    out->origin = WF__SHIFT_ORIGIN__ROTATION;
    for (size_t i = all.n; i-- > 0;) { // the last one counts
        const Wf__Override *o = all.items[i];
        if (o->offered || !applies_in(o, s) ||
            (*o->user ? !wf_shift_has(s, o->user) : s->n_users > 0))
            continue;
        out->origin = is_swap(o, all) ? WF__SHIFT_ORIGIN__SWAP : WF__SHIFT_ORIGIN__OVERRIDE;
        out->override_id = o->id;
        out->instead_of = o->instead_of;
        break;
    }
    return out;
}

static Wf__ScheduleLane *lane_of(struct wf_state_reader *r, const Wf__Schedule *s,
                                 const Wf__GetTeamTimelineRequest *q)
{
    const struct wf_shifts_asked asked = {.from = wf_timestamp_ms(q->starts_at),
                                          .until = wf_timestamp_ms(q->ends_at),
                                          .max = WF_SHIFTS_SHOWN_MAX + 1};
    Wf__ScheduleLane *lane = WF_NEW(&r->arena, Wf__ScheduleLane, wf__schedule_lane__init);
    struct override_list overrides;
    Wf__Shift **shifts;
    size_t n = wf_shifts_and_skips(r->db, &r->arena, s->name, &asked, &shifts);

    lane->schedule = s->name;
    lane->display_name = s->display_name;
    lane->manager = s->manager;
    lane->owner_team = s->owner_team;
    find_step(r, lane);
    // All of them, because the other half of a swap may lie outside the period.
    overrides.n = wf_overrides_between(r->db, &r->arena, s->name, 0, INT64_MAX, &overrides.items);
    lane->truncated = n > WF_SHIFTS_SHOWN_MAX;
    lane->n_shifts = MIN(n, WF_SHIFTS_SHOWN_MAX);
    lane->shifts = wf_reader_rows(r, lane->n_shifts + 1);
    for (size_t i = 0; i < lane->n_shifts; i++) {
        lane->shifts[i] = lane_shift(&r->arena, shifts[i], overrides);
        wf_add_skipped_users(r->db, &r->arena, shifts[i]->users, shifts[i]->n_users,
                             &lane->deactivated, &lane->n_deactivated);
    }
    return lane;
}

// --- the page -----------------------------------------------------------------------------------

struct candidates {
    const Wf__GetTeamTimelineRequest *q;
    const char **own; // the schedules of q->user, by name
    size_t n_own;
};

// Returns the first schedule after that name that passes the filters user and schedule, or NULL.
static const char *next_candidate(struct wf_state_reader *r, const struct candidates *c,
                                  const char *after)
{
    const char *only = c->q->schedule;

    for (size_t i = 0; i < c->n_own; i++)
        if (strcmp(c->own[i], after) > 0 && (!*only || strcmp(c->own[i], only) == 0))
            return c->own[i];
    if (*c->q->user)
        return NULL;
    if (*only)
        return strcmp(only, after) > 0 ? wf_arena_text(&r->arena, only) : NULL;
    return wf_rows_text(
        r->db, &r->arena,
        wf_db_query(r->db,
                    "SELECT schedule FROM plans WHERE schedule > ? ORDER BY schedule LIMIT 1", "s",
                    after));
}

// Schedules that no policy pages come last.
static int compare_lanes(const void *a, const void *b)
{
    const Wf__ScheduleLane *x = *(Wf__ScheduleLane *const *)a, *y = *(Wf__ScheduleLane *const *)b;

    if (x->step == y->step)
        return strcmp(x->schedule, y->schedule);
    return y->step == 0 || (x->step != 0 && x->step < y->step) ? -1 : 1;
}

static int check_request(struct wf_state_reader *r, const Wf__GetTeamTimelineRequest *q,
                         struct wf_err *err)
{
    wf_unix_ms length = wf_timestamp_ms(q->ends_at) - wf_timestamp_ms(q->starts_at);
    ProtobufCMessage *schedule;

    if (length <= 0 || length > PERIOD_DAYS_MAX * 86400000LL)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "ends_at must be later than starts_at, by at most %d days",
                              PERIOD_DAYS_MAX);
    if (*q->user && !wf_user_read(r->db, &r->arena, q->user))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "user \"%s\" does not exist",
                              wf_arena_cut(&r->arena, q->user, WF_USER_NAME_MAX));
    return *q->schedule ? wf_thing_get(r, &wf_kind_schedule, q->schedule, &schedule, err) : WF_OK;
}

int wf_query_team_timeline(struct wf_state_reader *r, const Wf__GetTeamTimelineRequest *q,
                           ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetTeamTimelineResponse *answer =
        WF_NEW(&r->arena, Wf__GetTeamTimelineResponse, wf__get_team_timeline_response__init);
    struct candidates c = {.q = q};
    struct wf_page page;
    WF_SCOPED_TEAM_FILTER(teams);
    int rc = wf_page_begin(&page, q->page_size, "", err);

    if (rc == WF_OK)
        rc = check_request(r, q, err);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc != WF_OK)
        return rc;
    if (*q->user)
        c.n_own =
            wf_schedules_of_user(r->db, &r->arena, q->user, wf_timestamp_ms(q->starts_at), &c.own);
    answer->lanes = wf_reader_rows(r, page.size);
    const char *done = q->page_token, *name;
    for (; (name = next_candidate(r, &c, done)) && !wf_team_filter_exhausted(&teams); done = name) {
        if (!wf_team_filter_passes_name(&teams, &wf_kind_schedule, name))
            continue;
        const Wf__Schedule *s = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, name);
        Wf__ScheduleLane *lane = s ? lane_of(r, s, q) : NULL;
        if (lane && !wf_page_take(&page, &lane->base, 0))
            break;
        if (lane)
            answer->lanes[answer->n_lanes++] = lane;
    }
    if (name)
        answer->next_page_token = done;
    qsort((void *)answer->lanes, answer->n_lanes, sizeof(Wf__ScheduleLane *), compare_lanes);
    *out = &answer->base;
    return WF_OK;
}
