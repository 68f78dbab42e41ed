// SPDX-License-Identifier: Apache-2.0
#include "state/policies/conflicts.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/page.h"
#include "state/core/db/rows.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/oncall/schedule.h"
#include "state/oncall/skipped_days.h"
#include "state/oncall/user_shifts.h"
#include "state/contact_methods/contacts.h"
#include "state/policies/conflict_search.h"
#include "state/policies/risks.h"

static const wf_unix_ms POLICY_AHEAD = 28 * INT64_C(86400000);

// --- responses to changes -----------------------------------------------------------------------

void wf_conflicts_report(struct wf_op *op, const struct wf_shift_changes *changes,
                         Wf__ShiftReport *report)
{
    struct wf_db *db = &op->s->db;
    struct wf_period period = changes->period;
    const struct wf_watched *w;
    WF_SCOPED_CONFLICT_SEARCH(s);

    if (!STAILQ_EMPTY(&changes->policies))
        period = (struct wf_period){op->time, MAX(period.until, op->time + POLICY_AHEAD)};
    report->conflicts_incomplete = report->omitted_count > 0;
    if (period.from >= period.until)
        return;
    wf_conflict_search_begin(&s, db, op->arena, period);
    s.first_unreachable = true;
    for (w = STAILQ_FIRST(&changes->schedules); w; w = STAILQ_NEXT(w, link))
        if (w->after)
            wf_conflict_search_use(&s, w->name, w->before, w->after);
    for (w = STAILQ_FIRST(&changes->policies); w && !s.incomplete; w = STAILQ_NEXT(w, link)) {
        s.work += WF_CONFLICTS_WORK / 2000; // so that reading policies has a limit, too
        wf_conflict_search_policy(&s,
                                  (void *)wf_thing_find(db, op->arena, &wf_kind_policy, w->name));
        s.incomplete = s.incomplete || s.work > s.max_work;
    }
    for (w = STAILQ_FIRST(&changes->schedules); w && !s.incomplete; w = STAILQ_NEXT(w, link))
        if (w->differs)
            wf_conflict_search_schedule(&s, w->name, true);
    report->n_conflicts = wf_conflict_search_take(&s, WF_CONFLICTS_SHOWN, &report->conflicts,
                                                  &report->conflict_count);
    report->conflicts_incomplete = report->conflicts_incomplete || s.incomplete;
}

size_t wf_conflicts_of_policy(struct wf_db *db, struct wf_arena *a, const Wf__Policy *policy,
                              wf_unix_ms at, Wf__Conflict ***out)
{
    WF_SCOPED_CONFLICT_SEARCH(s);

    wf_conflict_search_begin(&s, db, a, (struct wf_period){at, at + POLICY_AHEAD});
    wf_conflict_search_policy(&s, policy);
    return wf_conflict_search_take(&s, WF_CONFLICTS_SHOWN, out, NULL);
}

// Lists the conflicts that would arise if that user accepted the requests, each by itself.
static size_t if_accepted(struct wf_db *db, struct wf_arena *a, Wf__Override *const *requests,
                          size_t n, const char *user, wf_unix_ms now, Wf__Conflict ***out)
{
    struct wf_period period = {now, now};
    WF_SCOPED_CONFLICT_SEARCH(s);

    if (n == 0 || !*user)
        return 0;
    for (size_t i = 0; i < n; i++) {
        const Wf__TimeSpan *back = requests[i]->in_return;
        period.until = MAX(period.until, wf_timestamp_ms(requests[i]->ends_at));
        period.until = MAX(period.until, wf_timestamp_ms(back ? back->ends_at : NULL));
    }
    wf_conflict_search_begin(&s, db, a, period);
    s.first_unreachable = true;
    for (size_t i = 0; i < n && !s.incomplete; i++) {
        Wf__Override o = *requests[i];
        if (strcmp(o.instead_of, user) == 0 || (*o.user && strcmp(o.user, user) != 0))
            continue;
        o.user = user;
        wf_conflict_search_override(&s, &o);
        if (!o.in_return)
            continue;
        o.user = o.instead_of;
        o.instead_of = user;
        o.starts_at = o.in_return->starts_at;
        o.ends_at = o.in_return->ends_at;
        wf_conflict_search_override(&s, &o);
    }
    return wf_conflict_search_take(&s, WF_CONFLICTS_SHOWN, out, NULL);
}

void wf_conflicts_answer(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    void *response = (void *)(uintptr_t)op->response;
    Wf__CreatePolicyResponse *created = response;
    Wf__UpdatePolicyResponse *updated = response;
    Wf__OfferShiftResponse *offered = response;
    Wf__RequestTimeOffResponse *away = response;
    const ProtobufCMessageDescriptor *type = op->response->descriptor;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    if (type == &wf__create_policy_response__descriptor)
        created->n_conflicts =
            wf_conflicts_of_policy(db, op->arena, created->policy, op->time, &created->conflicts);
    else if (type == &wf__update_policy_response__descriptor)
        updated->n_conflicts =
            wf_conflicts_of_policy(db, op->arena, updated->policy, op->time, &updated->conflicts);
    else if (type == &wf__offer_shift_response__descriptor)
        offered->n_conflicts = if_accepted(db, op->arena, &offered->override, 1,
                                           offered->override->user, op->time, &offered->conflicts);
    else if (type == &wf__request_time_off_response__descriptor)
        away->n_conflicts = if_accepted(db, op->arena, away->requests, away->n_requests,
                                        op->cmd->request_time_off->to, op->time, &away->conflicts);
}

int wf_query_cover_requests_and_conflicts(struct wf_state_reader *r,
                                          const Wf__ListCoverRequestsRequest *q,
                                          ProtobufCMessage **out, struct wf_err *err)
{
    int rc = wf_query_cover_requests(r, q, out, err);

    if (rc != WF_OK || !wf_user_responds(r->db, q->user))
        return rc;
    Wf__ListCoverRequestsResponse *list = (void *)*out;
    list->n_conflicts = if_accepted(r->db, &r->arena, list->requests, list->n_requests, q->user,
                                    wf_timestamp_ms(q->at), &list->conflicts);
    return WF_OK;
}

// --- gaps ---------------------------------------------------------------------------------------

size_t wf_paging_gaps(struct wf_db *db, struct wf_arena *a, const char *schedule,
                      struct wf_period period, size_t max, Wf__Shift ***out)
{
    const struct wf_coverage *c = wf_coverage_read(db, a, schedule, period, WF_CONFLICTS_WORK);
    wf_people checked = 0, reached = 0;
    WF_SCOPED_FORECASTER(f, db);
    const struct wf_shifts_asked q = {
        .from = period.from, .until = period.until, .max = max, .which = WF_SHIFTS_GAPS};
    Wf__Shift **empty;
    size_t n = 0, next = 0, n_empty = wf_shifts_and_skips(db, a, schedule, &q, &empty);

    *out = wf_arena_calloc(a, max, sizeof(Wf__Shift *));
    for (size_t i = 0; i < c->shifts.n && n < max; i++) {
        const struct wf_step *step = &c->shifts.steps[i];
        for (unsigned k = 0; k < c->n_names && !(step->who & reached); k++) {
            if (step->who & ~checked & WF_PERSON(k) && !wf_user_unreachable(&f, a, c->names[k]))
                reached |= WF_PERSON(k);
            checked |= step->who & WF_PERSON(k);
        }
        if (step->who & reached)
            continue;
        wf_unix_ms end = i + 1 < c->shifts.n ? step[1].at : c->ends;
        if (!step->who) {
            while (next < n_empty && n < max && wf_timestamp_ms(empty[next]->starts_at) < end)
                (*out)[n++] = empty[next++];
            continue;
        }
        Wf__Shift *gap = (*out)[n++] = WF_NEW(a, Wf__Shift, wf__shift__init);
        gap->starts_at = wf_arena_time(a, step->at);
        gap->ends_at = wf_arena_time(a, end);
        for (unsigned k = 0; k < c->n_names; k++)
            if (step->who & WF_PERSON(k))
                gap->users =
                    wf_arena_grow(a, gap->users, gap->n_users++, (void *)(uintptr_t)c->names[k]);
    }
    return n;
}

// --- the list -----------------------------------------------------------------------------------

struct listing {
    struct wf_team_filter *teams;
    const char *schedule; // or ""
};

static bool is_listed(void *ctx, const char *schedule)
{
    const struct listing *l = ctx;

    return (!*l->schedule || strcmp(l->schedule, schedule) == 0) &&
           wf_team_filter_passes_name(l->teams, &wf_kind_schedule, schedule);
}

static const char *next_schedule(struct wf_state_reader *r, const char *only, const char *after)
{
    if (*only)
        return *after ? NULL : only;
    return wf_rows_text(r->db, &r->arena,
                        wf_db_query(r->db,
                                    "SELECT name FROM things WHERE kind = ? AND name > ?"
                                    " ORDER BY name",
                                    "is", (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, after));
}

static int need_period(const Google__Protobuf__Timestamp *starts,
                       const Google__Protobuf__Timestamp *ends, const char *schedule,
                       const char *user, struct wf_state_reader *r, struct wf_err *err)
{
    ProtobufCMessage *found;
    int rc = *user ? wf_need_known_user(r, user, err) : WF_OK;

    if (rc == WF_OK && *schedule)
        rc = wf_thing_get(r, &wf_kind_schedule, schedule, &found, err);
    if (rc == WF_OK && wf_timestamp_ms(ends) < wf_timestamp_ms(starts))
        rc = wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                            "ends_at must be later than starts_at");
    return rc;
}

// A page token is "after/SCHEDULE".
static int list_conflicts(struct wf_state_reader *r, const Wf__ListConflictsRequest *q,
                          bool all_reachable, ProtobufCMessage **out, struct wf_err *err)
{
    enum { PAGE_WORK = WF_CONFLICTS_WORK / 2, PAGE_CONFLICTS = 200 };
    struct wf_arena *a = &r->arena;
    Wf__ListConflictsResponse *response =
        WF_NEW(a, Wf__ListConflictsResponse, wf__list_conflicts_response__init);
    bool resumes = g_str_has_prefix(q->page_token, "after/");
    const char *name = resumes ? q->page_token + strlen("after/") : "";
    WF_SCOPED_TEAM_FILTER(teams);
    WF_SCOPED_CONFLICT_SEARCH(s);
    struct listing listing = {&teams, q->schedule};
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, resumes || !*q->page_token ? "" : "invalid", err);

    if (rc == WF_OK)
        rc = need_period(q->starts_at, q->ends_at, q->schedule, q->user, r, err);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc != WF_OK)
        return rc;
    wf_conflict_search_begin(
        &s, r->db, a,
        (struct wf_period){wf_timestamp_ms(q->starts_at), wf_timestamp_ms(q->ends_at)});
    s.user = *q->user ? q->user : NULL;
    s.all_reachable = all_reachable;
    s.is_listed = is_listed;
    s.ctx = &listing;
    for (const char *next; (next = next_schedule(r, q->schedule, name)); name = next) {
        if (page.n == page.size || s.work > PAGE_WORK || s.n > PAGE_CONFLICTS ||
            wf_team_filter_exhausted(&teams)) {
            response->next_page_token = wf_arena_printf(a, "after/%s", name);
            break;
        }
        if (!is_listed(&listing, next))
            continue;
        page.n++;
        s.max_work = s.work + 2 * (size_t)WF_CONFLICTS_WORK;
        wf_conflict_search_schedule(&s, next, false);
        if (s.incomplete) // either limit also ends the page
            response->incomplete_schedules =
                wf_arena_grow(a, NULL, response->n_incomplete_schedules++, wf_arena_text(a, next));
    }
    response->n_conflicts = wf_conflict_search_take(&s, SIZE_MAX, &response->conflicts, NULL);
    *out = &response->base;
    return WF_OK;
}

int wf_query_conflicts(struct wf_state_reader *r, const Wf__ListConflictsRequest *q,
                       ProtobufCMessage **out, struct wf_err *err)
{
    return list_conflicts(r, q, false, out, err);
}

int wf_state_shift_conflicts(struct wf_state_reader *r, const Wf__ListConflictsRequest *q,
                             ProtobufCMessage **out, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);

    return wf_reader_end(r, begun, list_conflicts(r, q, true, out, err), err);
}

// --- who is free --------------------------------------------------------------------------------

enum { CANDIDATES_MAX = 200, CANDIDATE_CONFLICTS = 5 };

static size_t add_people(struct wf_db *db, const char **people, size_t n, const char *const *more,
                         size_t n_more, const char *except)
{
    for (size_t i = 0; i < n_more && n < CANDIDATES_MAX; i++) {
        size_t k = 0;
        while (k < n && strcmp(people[k], more[i]) != 0)
            k++;
        if (k == n && strcmp(more[i], except) != 0 && wf_user_responds(db, more[i]))
            people[n++] = more[i];
    }
    return n;
}

static size_t list_people(struct wf_state_reader *r, const Wf__ListCoverCandidatesRequest *q,
                          const Wf__Schedule *s, const char *people[CANDIDATES_MAX])
{
    const char *const *members;
    struct wf_chosen listed = {0};

    if (*q->user)
        return add_people(r->db, people, 0, &q->user, 1, q->instead_of);
    wf_schedule_members(&r->arena, s, wf_timestamp_ms(q->starts_at), &listed);
    size_t n = add_people(r->db, people, 0, listed.user, listed.n, q->instead_of);
    const Wf__Team *team = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_team, s->owner_team);
    if (!team)
        return n;
    size_t n_members = wf_team_members(&r->arena, team, &members);
    return add_people(r->db, people, n, members, n_members, q->instead_of);
}

static Wf__CoverCandidate *judge(struct wf_conflict_search *s,
                                 const Wf__ListCoverCandidatesRequest *q, const char *user)
{
    Wf__CoverCandidate *c = WF_NEW(s->arena, Wf__CoverCandidate, wf__cover_candidate__init);
    Wf__Override o = WF__OVERRIDE__INIT;
    const char **schedules;
    size_t n = wf_schedules_of_user(s->db, s->arena, user, s->period.from, &schedules);

    o.schedule = q->schedule;
    o.starts_at = q->starts_at;
    o.ends_at = q->ends_at;
    o.instead_of = q->instead_of;
    o.user = c->user = user;
    wf_conflict_search_override(s, &o);
    c->n_conflicts = wf_conflict_search_take(s, CANDIDATE_CONFLICTS, &c->conflicts, NULL);
    for (size_t i = 0; i < n && c->n_on_call_in < WF_LIST_MAX && !s->incomplete; i++)
        if (wf_conflict_search_on_call(s, schedules[i], user))
            c->on_call_in = wf_arena_grow(s->arena, c->on_call_in, c->n_on_call_in++,
                                          wf_arena_text(s->arena, schedules[i]));
    c->free = c->n_conflicts + c->n_on_call_in == 0 && !s->incomplete;
    return c;
}

bool wf_is_free_to_cover(struct wf_db *db, struct wf_arena *a, const Wf__Override *request,
                         const char *user)
{
    const Wf__ListCoverCandidatesRequest q = {.schedule = request->schedule,
                                              .starts_at = request->starts_at,
                                              .ends_at = request->ends_at,
                                              .instead_of = request->instead_of};
    WF_SCOPED_CONFLICT_SEARCH(s);

    wf_conflict_search_begin(&s, db, a, WF_PERIOD_OF(request));
    s.max_work = WF_CONFLICTS_WORK / 50; // a command asks about each colleague
    return judge(&s, &q, user)->n_conflicts == 0;
}

static int compare_candidates(const void *a, const void *b)
{
    const Wf__CoverCandidate *x = *(Wf__CoverCandidate *const *)a;
    const Wf__CoverCandidate *y = *(Wf__CoverCandidate *const *)b;
    int order = (!x->free + (x->n_conflicts > 0)) - (!y->free + (y->n_conflicts > 0));

    return order != 0 ? order : strcmp(x->user, y->user);
}

// A page token is the number of candidates on the earlier pages.
int wf_query_cover_candidates(struct wf_state_reader *r, const Wf__ListCoverCandidatesRequest *q,
                              ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListCoverCandidatesResponse *response = WF_NEW(&r->arena, Wf__ListCoverCandidatesResponse,
                                                       wf__list_cover_candidates_response__init);
    const char *people[CANDIDATES_MAX];
    ProtobufCMessage *schedule = NULL;
    WF_SCOPED_CONFLICT_SEARCH(s);
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc == WF_OK)
        rc = wf_thing_get(r, &wf_kind_schedule, q->schedule, &schedule, err);
    if (rc == WF_OK)
        rc = need_period(q->starts_at, q->ends_at, "", q->user, r, err);
    if (rc == WF_OK && *q->instead_of)
        rc = wf_need_known_user(r, q->instead_of, err);
    if (rc != WF_OK)
        return rc;
    size_t n = list_people(r, q, (const Wf__Schedule *)schedule, people);
    Wf__CoverCandidate **all = wf_reader_rows(r, n + 1);
    wf_conflict_search_begin(
        &s, r->db, &r->arena,
        (struct wf_period){wf_timestamp_ms(q->starts_at), wf_timestamp_ms(q->ends_at)});
    s.max_work = 4 * (size_t)WF_CONFLICTS_WORK;
    s.first_unreachable = true;
    for (size_t i = 0; i < n; i++)
        all[i] = judge(&s, q, people[i]);
    qsort((void *)all, n, sizeof(Wf__CoverCandidate *), compare_candidates);
    size_t next = *q->page_token ? MIN((size_t)page.below, n) : 0;
    response->shifts =
        wf_shift_series(r->db, &r->arena, NULL, q->schedule, q->instead_of, WF_PERIOD_OF(q));
    response->candidates = all + next;
    for (; next < n && wf_page_take(&page, &all[next]->base, (int64_t)next + 1); next++)
        response->n_candidates++;
    response->next_page_token = wf_page_next(&page, &r->arena);
    *out = &response->base;
    return WF_OK;
}
