// SPDX-License-Identifier: Apache-2.0
#include "state/outages/planned_causes.h"

#include <sys/param.h>

#include "proto/time.h"
#include "state/alerts/ledger.h"
#include "state/contact_methods/contacts.h"
#include "state/core/db/rows.h"
#include "state/core/methods.h"
#include "state/core/resources/display_names.h"
#include "state/maintenance/maintenance_windows.h"
#include "state/outages/outage_counts.h"
#include "state/policies/policy.h"
#include "state/responders/muster.h"

const Wf__Hold *wf_planned_hold(const Wf__Alert *m)
{
    const Wf__Hold *h = m->hold || m->ack_ends_at ? m->hold : m->ack_hold;

    return h && h->kind == WF__HOLD_KIND__MAINTENANCE && !m->shadow && !*m->merged_into ? h : NULL;
}

bool wf_planned_is_unasked(const struct wf_cause *cause, wf_unix_ms at)
{
    return cause->planned && cause->phase != WF_CAUSE_ENDED &&
           at >= MAX(cause->paging_at, cause->active_at) + WF_PLANNED_ANSWER_MS;
}

const Wf__PagedPerson *wf_planned_answer(const Wf__Alert *request)
{
    for (size_t i = 0; i < request->n_people; i++)
        if (request->people[i]->answer == WF__ANSWER__ACKNOWLEDGE ||
            request->people[i]->answer == WF__ANSWER__RESOLVE)
            return request->people[i];
    return NULL;
}

static bool is_declined(const Wf__Alert *request)
{
    for (size_t i = 0; i < request->n_people; i++)
        if (request->people[i]->answer == WF__ANSWER__ESCALATE)
            return true;
    return false;
}

// Returns the request that still counts for that mark, or NULL.
static const Wf__Alert *current_request(struct wf_op *op, const char *maintenance, const char *part)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *request =
        wf_alert_read(db, op->arena, wf_mark(db, WF_MARK_PLANNER, maintenance, part));
    const Wf__PagedPerson *p = request ? wf_planned_answer(request) : NULL;

    if (!request || (!p && request->resolved_at && !is_declined(request)))
        return NULL;
    wf_unix_ms since = wf_timestamp_ms(p ? p->answered_at : request->triggered_at);
    return since <= op->time && op->time < since + WF_PLANNED_ANSWER_MS ? request : NULL;
}

bool wf_planned_follow(struct wf_op *op, const Wf__Alert *m, struct wf_cause *cause)
{
    const Wf__Hold *window = wf_planned_hold(m);
    const Wf__Alert *request = current_request(op, window->maintenance, "");

    request = request ? request : current_request(op, window->maintenance, m->service);
    int64_t number = request ? wf_alert_number(request->id) : 0;
    if (!cause->planned || number != cause->request)
        cause->paging_at = cause->sending_at = cause->woken_at = 0;
    cause->planned = true;
    cause->request = number;
    cause->phase = WF_CAUSE_PAGING;
    cause->active_at = cause->until = cause->expected = 0;
    if (!request)
        return false;
    cause->paging_at = wf_timestamp_ms(request->triggered_at);
    const Wf__PagedPerson *p = wf_planned_answer(request);
    if (!p) {
        cause->phase = is_declined(request) ? WF_CAUSE_IDLE : WF_CAUSE_PAGING;
        return cause->phase == WF_CAUSE_PAGING;
    }
    // Either way somebody is paged next: the planner again, or the alert's own people.
    wf_unix_ms ends = wf_timestamp_ms(window->ends_at);
    cause->phase = WF_CAUSE_ANSWERED;
    cause->active_at = wf_timestamp_ms(p->answered_at);
    cause->until = MIN(cause->active_at + WF_PLANNED_ANSWER_MS, ends + WF_CAUSE_SENDING_MS);
    cause->expected = MIN(cause->until, ends) + WF_CAUSE_WOKEN_MS;
    return false;
}

static bool can_be_asked(struct wf_op *op, const char *user)
{
    struct wf_user_row row;

    return wf_user_find(&op->s->db, user, &row) &&
           wf_role_suffices(row.role, WF__ROLE__RESPONDER) &&
           wf_contacts_reach(&op->s->db, op->arena, user, WF__URGENCY__HIGH);
}

// Lists the people of the first step that reaches somebody.
static void choose_on_call(struct wf_op *op, const struct wf_alert *a, struct wf_chosen *out)
{
    struct wf_db *db = &op->s->db;
    const Wf__Policy *policy = wf_policy_of(db, op->arena, a->service);

    for (size_t i = 0; i < policy->n_steps && out->n == 0; i++) {
        struct wf_chosen step = {};
        wf_policy_people(db, op->arena, policy, i, op->time, WF__URGENCY__HIGH, &step);
        wf_step_count(op, policy->steps[i], step.n);
        for (size_t k = 0; k < step.n; k++)
            if (can_be_asked(op, step.user[k]))
                wf_choose(op->arena, out, &step.user[k], 1, step.why[k]);
    }
}

void wf_planned_ask(struct wf_op *op, const struct wf_alert *a, const struct wf_cause *cause)
{
    struct wf_db *db = &op->s->db;
    const Wf__Hold *window = wf_planned_hold(a->m);
    const Wf__Maintenance *m =
        window ? wf_maintenance_find(db, op->arena, window->maintenance) : NULL;
    struct wf_chosen people = {};

    wf_db_run(db, "UPDATE causes SET paging_at = ? WHERE alert = ?", "ii", op->time, cause->alert);
    if (!m || op->s->alone) // an answer to a request of this server would not reach the cluster
        return;
    bool has_planner = can_be_asked(op, m->manager);
    if (has_planner)
        wf_choose(op->arena, &people, &m->manager, 1, WF_PAGE_REASON(op->arena, MAINTENANCE_OWNER));
    else
        choose_on_call(op, a, &people);
    if (people.n == 0)
        return;
    const char *part = has_planner ? "" : a->m->service;
    const char *services = wf_symptom_services(db, op->arena, cause->alert, NULL);
    const struct wf_muster_call call = {
        .by = &wf_the_pager,
        .whose = m->name,
        .summary = wf_arena_printf(
            op->arena, "Is the maintenance %s the cause of the alerts in %s?", m->name, services),
        .kind = WF__ALERT_KIND__MAINTENANCE_CAUSE,
        .facts = WF_FACTS(.id = a->m->id, .other_id = a->m->service,
                          .text = *m->display_name ? m->display_name : m->name, .detail = services,
                          .ends_at = window->ends_at)};
    wf_muster_dismiss(op, wf_mark(db, WF_MARK_PLANNER, m->name, part), &wf_the_pager,
                      "a new request follows");
    wf_mark_set(db, WF_MARK_PLANNER, m->name, part,
                wf_alert_number(wf_muster_call(op, &call, &people)->id));
}
