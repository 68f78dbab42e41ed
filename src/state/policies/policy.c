// SPDX-License-Identifier: Apache-2.0
#include "state/policies/policy.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/db/batch.h"
#include "state/core/near.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/alerts/alerts.h"
#include "state/responders/commanders.h"
#include "state/contact_methods/contacts.h"
#include "state/forecast/forecast.h"
#include "state/policies/conflicts.h"
#include "state/policies/former_steps.h"
#include "state/alert_rules/holds.h"
#include "state/services/service.h"

enum { WAIT_S = 300, WAIT_MAX_S = 86400 };

// --- the kind -----------------------------------------------------------------------------------

static void check_step(struct wf_op *op, const Wf__PolicyStep *s)
{
    size_t targets = s->n_users + s->n_schedules + s->n_teams + s->n_managers_of + !!s->commanders;
    int64_t ms;

    if (targets > WF_TARGETS_MAX) {
        wf_refuse_field(op, WF_WHY_TOO_MANY, "users", WF_TARGETS_MAX,
                        "a step has %zu targets, at most %d: name a team", targets, WF_TARGETS_MAX);
        return;
    }
    wf_need_names(op, "users", s->users, s->n_users);
    wf_need_names(op, "schedules", s->schedules, s->n_schedules);
    wf_need_names(op, "teams", s->teams, s->n_teams);
    wf_need_names(op, "managers_of", s->managers_of, s->n_managers_of);
    wf_need_duration(op, "wait", s->wait, WAIT_S, 1, WAIT_MAX_S, &ms);
    if (s->round_robin && s->everybody)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "everybody", 0,
                        "a step can use everybody or round-robin, not both");
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Policy *p = (Wf__Policy *)thing;
    const char *within = op->within;

    wf_need_range(op, "repeats", p->repeats, 0, WF_REPEATS_MAX);
    if (p->n_steps > WF_STEPS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "steps", WF_STEPS_MAX, "%zu steps, at most %d",
                        p->n_steps, WF_STEPS_MAX);
    for (size_t i = 0; i < p->n_steps && i < WF_STEPS_MAX; i++) {
        op->within = wf_arena_printf(op->arena, "%ssteps[%zu].", within, i);
        check_step(op, p->steps[i]);
    }
    op->within = within;
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Policy *old = before, *p = after;
    const char *service = "";

    if (!p)
        wf_marks_drop(&op->s->db, WF_MARK_TURN, old->name);
    if (old && !p) {
        wf_marks_drop(&op->s->db, WF_MARK_TURN, wf_policy_in_shadow(op->arena, old)->name);
        wf_former_steps_drop(op, old->name);
    }
    if (p)
        wf_near(op, p->name, old ? (int64_t)old->n_steps : 0, (int64_t)p->n_steps, WF_STEPS_MAX,
                "steps");
    if (!old || !p || wf_policy_print(op->arena, old) == wf_policy_print(op->arena, p))
        return;
    wf_former_steps_keep(op, old);
    while ((service = wf_thing_named_by(op, &wf_kind_policy, p->name, &wf_kind_service, service)))
        wf_alerts_look(op, service);
    // An alert keeps a route's policy after the route is gone.
    if (wf_thing_named_by(op, &wf_kind_policy, p->name, &wf_kind_route, "") ||
        (wf_has_schema(op, WF_SCHEMA_7) &&
         wf_db_int(&op->s->db, 0, "SELECT max(alert) FROM routed", "")))
        wf_holds_look(op, "");
}

const struct wf_kind wf_kind_policy = {
    .service = &wf__policy_service__descriptor,
    .type = &wf__policy__descriptor,
    .names = {{.field = "manager"},
              {.field = "owner_team", .kind = &wf_kind_team},
              {.field = "steps.users", .on_call = true},
              {.field = "steps.schedules", .kind = &wf_kind_schedule},
              {.field = "steps.teams", .kind = &wf_kind_team},
              {.field = "steps.managers_of", .kind = &wf_kind_team}},
    .check = check,
    .changed = changed,
};

const Wf__Policy *wf_policy_of(struct wf_db *db, struct wf_arena *a, const Wf__Service *service)
{
    static const Wf__Policy none = WF__POLICY__INIT;
    const void *p = service ? wf_thing_find(db, a, &wf_kind_policy, service->policy) : NULL;

    return p ? p : &none;
}

const Wf__Policy *wf_policy_in_shadow(struct wf_arena *a, const Wf__Policy *p)
{
    Wf__Policy *copy = wf_arena_alloc(a, sizeof *copy);

    *copy = *p;
    if (p->name[0] != '\0')
        copy->name = wf_arena_printf(a, "%s (shadow)", p->name);
    return copy;
}

int64_t wf_policy_print(struct wf_arena *a, const Wf__Policy *p)
{
    Wf__Policy steps = WF__POLICY__INIT;
    uint8_t hash[WF_HASH_SIZE];
    int64_t print = 0;

    steps.steps = p->steps;
    steps.n_steps = p->n_steps;
    struct wf_bytes packed = wf_row_pack(a, &steps.base);
    wf_hash_pair(packed.data, packed.len, "", 0, hash);
    for (int i = 0; i < 7; i++)
        print = print << 8 | hash[i];
    return print;
}

int64_t wf_step_wait_ms(const Wf__PolicyStep *step)
{
    return step->wait ? wf_duration_ms(step->wait) : WAIT_S * 1000;
}

// --- people -------------------------------------------------------------------------------------

size_t wf_on_call_in(struct wf_db *db, struct wf_arena *a, struct wf_on_call_source source,
                     const char *schedule, wf_unix_ms at, const char *const **users)
{
    const struct wf_shifts_asked now = {.from = at, .until = at + 1, .max = 1};
    const struct wf_shared_key key = {WF_SHARED_ON_CALL, WF_TABLE_SHIFTS, schedule, at};
    struct wf_shared_read unshared = {.arena = a}, *found = wf_db_shared(db, &key);
    Wf__Shift **shifts;
    size_t n = 0;

    *users = NULL;
    if (source.find && source.find(source.ctx, schedule, at, users, &n))
        return n;
    if (!found)
        found = &unshared;
    if (!found->known)
        found->data =
            wf_shifts_find(db, found->arena, schedule, &now, &shifts) > 0 ? shifts[0] : NULL;
    found->known = true;
    const Wf__Shift *shift = found->data;
    *users = shift ? shift->users : NULL;
    return shift ? shift->n_users : 0;
}

size_t wf_step_schedules(struct wf_db *db, struct wf_arena *a, const Wf__PolicyStep *step,
                         const char **out)
{
    size_t n = 0;

    for (; n < step->n_schedules && n < WF_TARGETS_MAX; n++)
        out[n] = step->schedules[n];
    return n + (step->commanders ? wf_commander_schedules(db, a, out + n) : 0);
}

void wf_step_people(struct wf_db *db, struct wf_arena *a, const Wf__PolicyStep *s, wf_unix_ms at,
                    struct wf_chosen *c)
{
    wf_step_people_from(db, a, (struct wf_on_call_source){0}, s, at, c);
}

void wf_step_people_from(struct wf_db *db, struct wf_arena *a, struct wf_on_call_source source,
                         const Wf__PolicyStep *s, wf_unix_ms at, struct wf_chosen *c)
{
    const char *with_commanders[WF_STEP_SCHEDULES_MAX], *const *users;
    const char **schedules = source.find ? with_commanders : s->schedules;
    size_t n_schedules = source.find ? wf_step_schedules(db, a, s, schedules) : s->n_schedules;
    const Wf__Team *t;

    if (s->n_users > 0)
        wf_choose_targets(db, a, c, s->users, s->n_users, WF_PAGE_REASON(a, NAMED));
    for (size_t i = 0; i < n_schedules; i++) {
        size_t n = wf_on_call_in(db, a, source, schedules[i], at, &users);
        wf_choose_targets(db, a, c, users, n, WF_PAGE_REASON(a, ON_CALL, .name = schedules[i]));
    }
    for (size_t i = 0; i < s->n_teams; i++)
        if ((t = (Wf__Team *)wf_thing_find(db, a, &wf_kind_team, s->teams[i]))) {
            const char *const *members;
            size_t n = wf_team_members(a, t, &members);
            wf_choose_targets(db, a, c, members, n,
                              WF_PAGE_REASON(a, TEAM_MEMBER, .name = t->name));
        }
    for (size_t i = 0; i < s->n_managers_of; i++)
        if ((t = (Wf__Team *)wf_thing_find(db, a, &wf_kind_team, s->managers_of[i])))
            wf_choose_targets(db, a, c, &t->manager, t->manager[0] != '\0',
                              WF_PAGE_REASON(a, TEAM_OWNER, .name = t->name));
    if (s->commanders && !source.find)
        wf_commanders_at(db, a, at, c);
    if (c->n == 0 && !c->lacks)
        c->lacks = "it names nobody";
}

// Reading a schedule takes about as long as paging a person.
void wf_step_count(struct wf_op *op, const Wf__PolicyStep *s, size_t people)
{
    size_t read = people + s->n_schedules + (s->commanders ? WF_COMMANDER_SCHEDULES_MAX : 0);

    op->s->people += read;
    op->work += (unsigned)read * WF_DUE_STEP / WF_ENTRY_PEOPLE;
}

void wf_step_mark_reasons(struct wf_arena *a, struct wf_chosen *c, size_t step, bool round_robin)
{
    for (size_t k = 0; k < c->n; k++) {
        Wf__PageReason *why = wf_page_reason_copy(a, c->why[k]);
        why->step = (int32_t)step + 1;
        why->round_robin = round_robin;
        c->why[k] = why;
    }
}

void wf_policy_people(struct wf_db *db, struct wf_arena *a, const Wf__Policy *p, size_t i,
                      wf_unix_ms at, Wf__Urgency urgency, struct wf_chosen *c)
{
    wf_step_people(db, a, p->steps[i], at, c);
    if (p->steps[i]->round_robin)
        wf_step_take_turn(db, a, urgency, wf_policy_turn(db, a, p, i), c);
    wf_step_mark_reasons(a, c, i, p->steps[i]->round_robin);
}

int64_t wf_step_take_turn(struct wf_db *db, struct wf_arena *a, Wf__Urgency urgency, int64_t turn,
                          struct wf_chosen *c)
{
    if (c->n == 0)
        return 0;
    size_t k = (size_t)turn % c->n;
    for (size_t left = c->n; left > 0 && !wf_contacts_reach(db, a, c->user[k], urgency); left--)
        k = (k + 1) % c->n;
    c->user[0] = c->user[k];
    c->why[0] = c->why[k];
    c->n = 1;
    return (int64_t)k + 1;
}

int64_t wf_policy_turn(struct wf_db *db, struct wf_arena *a, const Wf__Policy *p, size_t i)
{
    return wf_mark(db, WF_MARK_TURN, p->name, wf_arena_printf(a, "%zu", i));
}

void wf_policy_turned(struct wf_op *op, const Wf__Policy *p, size_t i, int64_t turn)
{
    if (p->steps[i]->round_robin)
        wf_mark_set(&op->s->db, WF_MARK_TURN, p->name, wf_arena_printf(op->arena, "%zu", i), turn);
}

static bool within_limits(Wf__PolicyStep *const *steps, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const Wf__PolicyStep *s = steps[i];
        if (s->n_users + s->n_schedules + s->n_teams + s->n_managers_of > WF_TARGETS_MAX ||
            (s->wait && (s->wait->seconds < 1 || s->wait->seconds > WAIT_MAX_S)))
            return false;
    }
    return n <= WF_STEPS_MAX;
}

// Lists everybody in a round-robin step.
static Wf__StepPreview *preview_step(struct wf_state_reader *r, struct wf_forecaster *f,
                                     const Wf__PolicyStep *step, wf_unix_ms triggered,
                                     wf_unix_ms at)
{
    struct wf_arena *a = &r->arena;
    Wf__StepPreview *p = WF_NEW(a, Wf__StepPreview, wf__step_preview__init);
    const char *schedules[WF_STEP_SCHEDULES_MAX];
    struct wf_chosen c = {0};

    wf_step_people(r->db, a, step, at, &c);
    p->after = wf_arena_alloc(a, sizeof *p->after);
    wf_duration_init(p->after, at - triggered);
    p->users = wf_reader_rows(r, c.n + 1);
    p->unreachable = wf_reader_rows(r, c.n + 1);
    for (size_t i = 0; i < c.n; i++) {
        p->users[p->n_users++] = c.user[i];
        if (!wf_can_be_paged(wf_reach_of(f, c.user[i], WF__URGENCY__HIGH)))
            p->unreachable[p->n_unreachable++] = c.user[i];
    }
    p->unplanned_schedules = wf_reader_rows(r, WF_STEP_SCHEDULES_MAX);
    for (size_t i = 0, n = wf_step_schedules(r->db, a, step, schedules); i < n; i++)
        if (wf_db_int(r->db, INT64_MAX, "SELECT ends_at FROM plans WHERE schedule = ?", "s",
                      schedules[i]) <= at)
            p->unplanned_schedules[p->n_unplanned_schedules++] = schedules[i];
    return p;
}

// Finds the saved policy that the request means. *out stays NULL for unsaved steps, and for a service without a policy.
static int find_previewed(struct wf_state_reader *r, const Wf__PreviewPolicyRequest *q,
                          Wf__PreviewPolicyResponse *response, ProtobufCMessage **out,
                          struct wf_err *err)
{
    ProtobufCMessage *service;

    if (!*q->service)
        return q->n_steps > 0 ? WF_OK : wf_thing_get(r, &wf_kind_policy, q->name, out, err);
    if (*q->name || q->n_steps > 0)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "service already selects a policy: remove name and steps");
    int rc = wf_thing_get(r, &wf_kind_service, q->service, &service, err);
    if (rc != WF_OK)
        return rc;
    response->shadow = ((Wf__Service *)service)->shadow;
    *out = wf_thing_find(r->db, &r->arena, &wf_kind_policy, ((Wf__Service *)service)->policy);
    return WF_OK;
}

int wf_query_policy_preview(struct wf_state_reader *r, const Wf__PreviewPolicyRequest *q,
                            ProtobufCMessage **out, struct wf_err *err)
{
    enum { SERVICES_SHOWN = 100 };
    Wf__PreviewPolicyResponse *response =
        WF_NEW(&r->arena, Wf__PreviewPolicyResponse, wf__preview_policy_response__init);
    ProtobufCMessage *saved = NULL;
    wf_unix_ms at = wf_timestamp_ms(q->at);
    WF_SCOPED_FORECASTER(f, r->db);
    int rc = find_previewed(r, q, response, &saved, err);

    if (rc != WF_OK)
        return rc;
    if (!within_limits(q->steps, q->n_steps))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "a policy has at most %d steps, each with at most %d targets and a "
                              "wait of 1 second to 24 hours",
                              WF_STEPS_MAX, WF_TARGETS_MAX);
    Wf__PolicyStep **steps = saved ? ((Wf__Policy *)saved)->steps : q->steps;
    response->n_steps = saved ? ((Wf__Policy *)saved)->n_steps : q->n_steps;
    response->steps = wf_reader_rows(r, WF_STEPS_MAX);
    Wf__Policy shown = WF__POLICY__INIT;
    shown.name = saved ? ((Wf__Policy *)saved)->name : "";
    shown.steps = steps;
    shown.n_steps = response->n_steps;
    struct wf_forecast_round round =
        wf_forecast_policy(&f, &r->arena, &shown, WF__URGENCY__HIGH, at);
    // Beyond the planned shifts, the forecast finds nobody and skips the step. By then somebody will be on call.
    int64_t waited = 0;
    for (uint32_t i = 0; i < response->n_steps; i++) {
        response->steps[i] = preview_step(r, &f, steps[i], at, round.step_at[i] + waited);
        response->steps[i]->step = i + 1;
        if (response->steps[i]->n_unplanned_schedules > 0 && i + 1 < response->n_steps &&
            round.step_at[i + 1] == round.step_at[i])
            waited += wf_step_wait_ms(steps[i]);
    }
    response->n_conflicts = wf_conflicts_of_policy(r->db, &r->arena, &shown, wf_timestamp_ms(q->at),
                                                   &response->conflicts);
    response->services = wf_reader_rows(r, SERVICES_SHOWN);
    sqlite3_stmt *names = wf_db_query(
        r->db,
        "SELECT thing FROM named WHERE user = 'policy/' || ? AND kind = ? ORDER BY thing LIMIT ?",
        "sii", shown.name, (int64_t)WF__CONFIG_CHANGED__THING_SERVICE, (int64_t)SERVICES_SHOWN);
    while (wf_db_next(r->db, names))
        response->services[response->n_services++] = wf_arena_text(&r->arena, wf_db_text(names, 0));
    *out = &response->base;
    return WF_OK;
}
