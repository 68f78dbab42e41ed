// SPDX-License-Identifier: Apache-2.0
#include "state/responders/team_choice.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "state/auth/principal.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/contact_methods/contacts.h"
#include "state/policies/policy.h"

// Bounds the reads for one team: of its services, policies and schedules, and of the policies that use a schedule.
enum { RESOURCES_MAX = 200 };

// A rotation's rank is its earliest step in the team's policies, or else one of these. The lowest is paged first.
enum { IN_OTHER_POLICY = WF_STEPS_MAX, IN_NO_POLICY = 2 * WF_STEPS_MAX };

struct rotation {
    const char *schedule;
    size_t rank;
    bool owned;
};

struct rotations {
    struct rotation **all;
    size_t n;
};

struct names {
    const char **all;
    size_t n;
};

static bool is_among(const char *name, const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

bool wf_is_team_member(const Wf__Team *team, const char *user)
{
    return team && (is_among(user, team->members, team->n_members) ||
                    is_among(user, team->synced_members, team->n_synced_members));
}

bool wf_team_page_has(const Wf__TeamPage *page, const char *user)
{
    return is_among(user, page->users, page->n_users);
}

// --- the team's rotations -----------------------------------------------------------------------

// Lists the resources of one kind that refer to a resource. noun is that resource's kind, such as "team".
static struct names referrers(const struct wf_team_question *q, const char *noun, const char *name,
                              Wf__ConfigChanged__ThingCase kind)
{
    struct names found = {0};
    sqlite3_stmt *rows = wf_db_query(
        q->db, "SELECT thing FROM named WHERE user = ? || '/' || ? AND kind = ? ORDER BY thing",
        "ssi", noun, name, (int64_t)kind);

    while (found.n < RESOURCES_MAX && wf_db_next(q->db, rows))
        found.all = wf_arena_grow(q->arena, found.all, found.n++,
                                  wf_arena_text(q->arena, wf_db_text(rows, 0)));
    wf_db_done(rows);
    return found;
}

static const void *find(const struct wf_team_question *q, const struct wf_kind *k, const char *name)
{
    return wf_thing_find(q->db, q->arena, k, name);
}

static struct names policies_of_team(const struct wf_team_question *q)
{
    const char *team = q->team->name;
    struct names services = referrers(q, "team", team, WF__CONFIG_CHANGED__THING_SERVICE);
    struct names named = referrers(q, "team", team, WF__CONFIG_CHANGED__THING_POLICY), own = {0};

    for (size_t i = 0; i < named.n; i++) { // a policy also refers to the teams in its steps
        const Wf__Policy *p = find(q, &wf_kind_policy, named.all[i]);
        if (p && strcmp(p->owner_team, team) == 0)
            own.all = wf_arena_grow(q->arena, own.all, own.n++, wf_arena_text(q->arena, p->name));
    }
    for (size_t i = 0; i < services.n; i++) {
        const Wf__Service *s = find(q, &wf_kind_service, services.all[i]);
        if (s && *s->policy && !is_among(s->policy, own.all, own.n))
            own.all = wf_arena_grow(q->arena, own.all, own.n++, wf_arena_text(q->arena, s->policy));
    }
    return own;
}

static struct rotation *add_rotation(struct wf_arena *a, struct rotations *list,
                                     const char *schedule, size_t rank)
{
    for (size_t i = 0; i < list->n; i++)
        if (strcmp(list->all[i]->schedule, schedule) == 0) {
            if (rank < list->all[i]->rank)
                list->all[i]->rank = rank;
            return list->all[i];
        }
    struct rotation *r = wf_arena_alloc(a, sizeof *r);
    *r = (struct rotation){.schedule = schedule, .rank = rank};
    list->all = wf_arena_grow(a, list->all, list->n++, r);
    return r;
}

static void rank_by_other_policies(const struct wf_team_question *q, struct rotation *r)
{
    struct names policies = referrers(q, "schedule", r->schedule, WF__CONFIG_CHANGED__THING_POLICY);

    for (size_t i = 0; i < policies.n; i++) {
        const Wf__Policy *p = find(q, &wf_kind_policy, policies.all[i]);
        for (size_t step = 0; p && step < p->n_steps && IN_OTHER_POLICY + step < r->rank; step++)
            if (is_among(r->schedule, p->steps[step]->schedules, p->steps[step]->n_schedules))
                r->rank = IN_OTHER_POLICY + step;
    }
}

static struct rotations rotations_of_team(const struct wf_team_question *q)
{
    struct names policies = policies_of_team(q);
    struct names owned = referrers(q, "team", q->team->name, WF__CONFIG_CHANGED__THING_SCHEDULE);
    struct rotations list = {0};

    for (size_t i = 0; i < policies.n; i++) {
        const Wf__Policy *p = find(q, &wf_kind_policy, policies.all[i]);
        for (size_t step = 0; p && step < p->n_steps; step++)
            for (size_t k = 0; k < p->steps[step]->n_schedules && list.n < RESOURCES_MAX; k++)
                add_rotation(q->arena, &list, p->steps[step]->schedules[k], step);
    }
    for (size_t i = 0; i < owned.n; i++) {
        const Wf__Schedule *s = find(q, &wf_kind_schedule, owned.all[i]);
        if (!s || s->commanders)
            continue;
        struct rotation *r = add_rotation(q->arena, &list, s->name, IN_NO_POLICY);
        r->owned = true;
        if (r->rank == IN_NO_POLICY)
            rank_by_other_policies(q, r);
    }
    return list;
}

size_t wf_team_rotations(const struct wf_team_question *q, const char ***out)
{
    struct rotations list = rotations_of_team(q);
    size_t n = 0;

    *out = wf_arena_calloc(q->arena, list.n + 1, sizeof **out);
    for (size_t rank = 0; rank <= IN_NO_POLICY; rank++)
        for (size_t i = 0; i < list.n; i++)
            if (list.all[i]->rank == rank)
                (*out)[n++] = list.all[i]->schedule;
    return n;
}

// --- the people ---------------------------------------------------------------------------------

static bool may_page(const struct wf_team_question *q, const char *user)
{
    return strcmp(user, q->caller) != 0 && (!q->may_page || q->may_page(q->ctx, user));
}

static void add_on_call(const struct wf_team_question *q, const struct rotation *r,
                        struct wf_chosen *people)
{
    const char *const *users;
    size_t n =
        wf_on_call_in(q->db, q->arena, (struct wf_on_call_source){0}, r->schedule, q->at, &users);

    for (size_t i = 0; i < n; i++) {
        const char *user = wf_arena_text(q->arena, users[i]);
        if (may_page(q, user) && (r->owned || wf_is_team_member(q->team, user)) &&
            wf_contacts_reach(q->db, q->arena, user, q->urgency))
            wf_choose(
                q->arena, people, &user, 1,
                WF_PAGE_REASON(q->arena, ON_CALL, .name = r->schedule, .team = q->team->name));
    }
}

static Wf__TeamPageScope choose_on_call(const struct wf_team_question *q, struct wf_chosen *people)
{
    struct rotations list = rotations_of_team(q);

    for (size_t rank = 0; rank <= IN_NO_POLICY && people->n == 0; rank++)
        for (size_t i = 0; i < list.n; i++)
            if (list.all[i]->rank == rank)
                add_on_call(q, list.all[i], people);
    if (people->n > 0)
        return WF__TEAM_PAGE_SCOPE__ON_CALL;
    return list.n > 0 ? WF__TEAM_PAGE_SCOPE__NOBODY_ON_CALL : WF__TEAM_PAGE_SCOPE__NO_ROTATION;
}

static void choose_listed(const struct wf_team_question *q, const char *const *members, size_t n,
                          struct wf_chosen *people)
{
    const char *team = q->team->name;

    wf_choose_targets(q->db, q->arena, people, members, n,
                      WF_PAGE_REASON(q->arena, TEAM_MEMBER, .name = team, .team = team));
}

void wf_team_choose_members(const struct wf_team_question *q, struct wf_chosen *people)
{
    const char *const *members;
    size_t n = wf_team_members(q->arena, q->team, &members), kept = 0;
    const char **others = wf_arena_calloc(q->arena, n + 1, sizeof *others);

    for (size_t i = 0; i < n; i++)
        if (may_page(q, members[i]))
            others[kept++] = members[i];
    if (kept > 0)
        choose_listed(q, others, kept, people);
}

Wf__TeamPage *wf_team_choose(const struct wf_team_question *q, struct wf_chosen *people)
{
    Wf__TeamPage *page = WF_NEW(q->arena, Wf__TeamPage, wf__team_page__init);
    bool has_rules = wf_schema_version(q->db) >= WF_SCHEMA_9;
    struct wf_chosen others = {0};

    page->team = q->team->name;
    page->scope =
        q->everybody || !has_rules ? WF__TEAM_PAGE_SCOPE__ALL_REQUESTED : choose_on_call(q, people);
    bool on_call = page->scope == WF__TEAM_PAGE_SCOPE__ON_CALL;
    if (has_rules)
        wf_team_choose_members(q, on_call ? &others : people);
    if (people->n == 0) {
        const char *const *members;
        size_t n = wf_team_members(q->arena, q->team, &members);
        choose_listed(q, members, n, people);
    }
    page->users = people->user;
    page->n_users = people->n;
    for (size_t i = 0; i < others.n; i++)
        page->other_members += !wf_team_page_has(page, others.user[i]);
    return page;
}

// --- the preview --------------------------------------------------------------------------------

int wf_query_team_pages(struct wf_state_reader *r, const Wf__PreviewTeamPagesRequest *q,
                        ProtobufCMessage **out, struct wf_err *err)
{
    Wf__PreviewTeamPagesResponse *response =
        WF_NEW(&r->arena, Wf__PreviewTeamPagesResponse, wf__preview_team_pages_response__init);
    struct wf_team_question question = {.db = r->db,
                                        .arena = &r->arena,
                                        .caller = r->caller ? r->caller->name : "",
                                        .at = wf_reader_now(r),
                                        .urgency = WF__URGENCY__HIGH,
                                        .everybody = q->everybody};

    if (q->n_teams == 0 || q->n_teams > WF_TARGETS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "teams has %zu names: give 1 to %d", q->n_teams, WF_TARGETS_MAX);
    response->team_pages = wf_reader_rows(r, q->n_teams);
    for (size_t i = 0; i < q->n_teams; i++) {
        ProtobufCMessage *team;
        int rc = wf_thing_get(r, &wf_kind_team, q->teams[i], &team, err);
        if (rc != WF_OK)
            return rc;
        question.team = (Wf__Team *)team;
        response->team_pages[response->n_team_pages++] =
            wf_team_choose(&question, &(struct wf_chosen){0});
    }
    *out = &response->base;
    return WF_OK;
}
