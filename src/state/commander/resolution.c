// SPDX-License-Identifier: Apache-2.0
#include "state/commander/resolution.h"

#include <inttypes.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "state/alerts/alerts.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/incident_ids.h"
#include "state/core/methods.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation.h"
#include "state/incident/details.h"
#include "state/incident/duplicates.h"
#include "state/incident/incident.h"
#include "state/incident/private_writes.h"
#include "state/incident/tasks.h"
#include "state/outages/cause_ids.h"
#include "state/postmortems/action_requests.h"
#include "state/postmortems/actions.h"
#include "state/services/restriction.h"
#include "state/status_page/status.h"
#include "state/status_page/stories.h"

enum { IDS_MAX = 1000, FAILURES_MAX = 100, ALERTS_PER_ENTRY = 100 };

// --- alerts -------------------------------------------------------------------------------------

static bool belongs_to(struct wf_op *op, const Wf__Alert *m, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    return m->state != WF__ALERT_STATE__RESOLVED && *m->service && *m->incident_id &&
           wf_incident_leads_to(db, op->arena,
                                wf_incident_resolve(db, wf_incident_number(m->incident_id)),
                                wf_incident_number(inc->id));
}

static bool only_waits(const Wf__Alert *m)
{
    return wf_cause_of_hold(m->hold) != 0;
}

static bool is_restricted(struct wf_op *op, const Wf__Alert *m)
{
    struct wf_db *db = &op->s->db;

    return op->actor->role != WF__ROLE__ADMIN &&
           wf_restricted_by(db, op->arena,
                            (void *)wf_thing_find(db, op->arena, &wf_kind_service, m->service), m,
                            op->actor->name);
}

bool wf_resolution_takes(struct wf_op *op, const Wf__Incident *inc, const Wf__Alert *m)
{
    return belongs_to(op, m, inc) && !only_waits(m) && !is_restricted(op, m);
}

int64_t wf_resolution_next_alert(struct wf_db *db, int64_t after)
{
    return wf_db_int(db, 0,
                     "SELECT id FROM open_alerts CROSS JOIN alerts USING (id)"
                     " WHERE id > ? AND instr(doc, CAST('INC-' AS BLOB)) ORDER BY id",
                     "i", after);
}

static void add_failure(struct wf_op *op, int64_t number, Wf__ResolveIncidentResponse *out)
{
    struct wf_op trial = *op; // takes the refusal
    struct wf_alert a;

    if (out->n_alert_failures == FAILURES_MAX || !wf_alert_load(&trial, number, &a) ||
        wf_need_unrestricted(&trial, &a, op->actor, "resolve"))
        return;
    Wf__BulkFailure *f = WF_NEW(op->arena, Wf__BulkFailure, wf__bulk_failure__init);
    f->alert_id = a.m->id;
    f->reason = trial.detail.reason;
    f->message = trial.result.messages[0];
    out->alert_failures = wf_arena_grow(op->arena, out->alert_failures, out->n_alert_failures++, f);
}

static void choose(struct wf_op *op, const Wf__Incident *inc, int64_t number,
                   Wf__ResolveIncidentResponse *out)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;
    const char *part = wf_arena_printf(op->arena, "%" PRId64, number);
    const Wf__Alert *m = wf_alert_read(db, op->arena, number);
    bool restricted = false;

    if (m && belongs_to(op, m, inc) && !wf_mark(db, WF_MARK_RESOLVING, inc->id, part)) {
        if (wf_resolution_takes(op, inc, m)) {
            wf_mark_set(db, WF_MARK_RESOLVING, inc->id, part, number);
            out->alerts_resolved++;
        } else if (only_waits(m)) {
            out->alerts_waiting++;
        } else {
            restricted = true;
        }
    }
    wf_arena_back(op->arena, mark);
    if (restricted)
        add_failure(op, number, out);
}

// This comes before the resolution, which ends the commander's rights to restricted alerts and the waiting.
static void choose_alerts(struct wf_op *op, const Wf__Incident *inc,
                          const Wf__ResolveIncidentRequest *r, Wf__ResolveIncidentResponse *out)
{
    for (size_t i = 0; i < r->n_alert_ids; i++)
        choose(op, inc, wf_alert_number(r->alert_ids[i]), out);
    // An incident lists only its newest alerts.
    for (int64_t number = 0;
         r->n_alert_ids == 0 && (number = wf_resolution_next_alert(&op->s->db, number));)
        choose(op, inc, number, out);
}

static void resolve_chosen(struct wf_op *op, const Wf__Incident *inc, const Wf__Actor *by)
{
    struct wf_db *db = &op->s->db;
    int64_t numbers[ALERTS_PER_ENTRY + 1];
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_RESOLVING, inc->id),
                               numbers, ALERTS_PER_ENTRY + 1);
    size_t i = 0;

    for (; i < n && i < ALERTS_PER_ENTRY && (i == 0 || op->s->people < WF_ENTRY_PEOPLE); i++) {
        struct wf_alert a;
        wf_mark_set(db, WF_MARK_RESOLVING, inc->id,
                    wf_arena_printf(op->arena, "%" PRId64, numbers[i]), 0);
        if (wf_alert_load(op, numbers[i], &a) && belongs_to(op, a.m, inc))
            wf_alert_answer(op, &a, by, WF__ANSWER__RESOLVE, 0);
        op->work++;
    }
    if (i < n)
        wf_due_set(op, WF_DUE_RESOLVING, inc->id, op->time + 1);
}

void wf_resolution_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    uint64_t number = wf_incident_number(id);
    const Wf__Incident *inc = wf_incident_read(db, op->arena, number, false);
    const Wf__Event *e = wf_event_read(
        db, op->arena,
        (uint64_t)wf_db_int(
            db, 0, "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC", "ii",
            (int64_t)number, (int64_t)WF__EVENT__WHAT_STATE_CHANGED));

    if (inc && inc->resolved_at && e && e->actor)
        resolve_chosen(op, inc, e->actor);
    else // it was reopened
        wf_marks_drop(db, WF_MARK_RESOLVING, id);
}

// --- the other parts, each false after refusing -------------------------------------------------

static bool change_state(struct wf_op *op, const Wf__ResolveIncidentRequest *r)
{
    Wf__ChangeIncidentStateRequest change = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;

    change.incident_id = r->incident_id;
    change.command_epoch = r->command_epoch;
    change.from = r->from;
    change.to = WF__INCIDENT_STATE__RESOLVED;
    change.reason = r->reason;
    if (op->private_incident == 0 || wf_hide_request(op, &change.base))
        wf_incident_change_state(op, &change);
    return wf_fits(op);
}

static bool set_end(struct wf_op *op, const Wf__ResolveIncidentRequest *r)
{
    Wf__UpdateIncidentRequest update = WF__UPDATE_INCIDENT_REQUEST__INIT;
    Wf__Incident change = WF__INCIDENT__INIT;

    if (!r->ended_at)
        return true;
    change.id = r->incident_id;
    change.ended_at = r->ended_at;
    update.incident = &change;
    wf_incident_update(op, &update);
    op->within = "";
    return wf_fits(op);
}

static bool post(struct wf_op *op, const Wf__ResolveIncidentCommand *c,
                 Wf__ResolveIncidentResponse *out)
{
    Wf__PostStatusCommand command = WF__POST_STATUS_COMMAND__INIT;
    Wf__PostStatusRequest r = WF__POST_STATUS_REQUEST__INIT;

    if (!*c->request->status_body)
        return true;
    r.incident_id = c->request->incident_id;
    r.kind = WF__STATUS_KIND__RESOLVED;
    r.body = c->request->status_body;
    r.override_findings = c->request->override_findings;
    command.request = &r;
    command.findings = c->findings;
    command.n_findings = c->n_findings;
    wf_status_post(op, &command);
    if (wf_fits(op))
        out->post = ((const Wf__PostStatusResponse *)op->response)->post;
    return wf_fits(op);
}

// A private incident has no action items. Its tasks stay open like any others.
static bool set_due_dates(struct wf_op *op, const Wf__Incident *inc,
                          const Wf__ResolveIncidentRequest *r)
{
    Wf__ConvertTasksRequest convert = WF__CONVERT_TASKS_REQUEST__INIT;
    Wf__Task **tasks;

    convert.incident_id = inc->id;
    convert.task_numbers = r->task_numbers;
    convert.n_task_numbers = r->n_task_numbers;
    if (r->set_due_dates && !wf_is_private(inc) &&
        wf_tasks_to_convert(op, wf_incident_number(inc->id), &convert, &tasks) > 0)
        wf_tasks_convert(op, &convert);
    return wf_fits(op);
}

// A token needs the scope of each part, as if it called that method.
static bool need_scope(struct wf_op *op, bool is_used, const char *method)
{
    struct wf_err why;

    return !is_used || wf_check_call(op->who, method, WF__ROLE__RESPONDER, &why) == WF_OK ||
           wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                     "token %s may not call %s, which this request includes: use a token with "
                     "that service's scope too",
                     op->who->token_id, method);
}

static bool need_scopes(struct wf_op *op, const Wf__ResolveIncidentRequest *r)
{
    return need_scope(op, r->resolve_alerts, WF_METHOD_PATH(Alert, ResolveAlert)) &&
           need_scope(op, *r->status_body, WF_METHOD_PATH(Status, PostStatus)) &&
           need_scope(op, r->set_due_dates, WF_METHOD_PATH(Postmortem, ConvertTasks));
}

bool wf_check_incident_resolution(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    return wf_need_command(op, inc, epoch) &&
           (!inc->resolved_at ||
            wf_refuse(
                op, WF_FAILED_PRECONDITION, WF_WHY_ILLEGAL_EDGE,
                "%s is already resolved: resolve its alerts and post to the status page separately",
                inc->id));
}

static bool need_outage_to_end(struct wf_op *op, const Wf__Incident *inc,
                               const Wf__ResolveIncidentRequest *r)
{
    const Wf__Bulletin *last = wf_story_newest(&op->s->db, op->arena, inc->id);

    if (*r->status_body && !inc->drill && (!last || last->level == 0))
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_POST, "status_body", 0,
                            "the status page shows no open outage of %s: resolve it without a post",
                            inc->id);
    return true;
}

// The dispatcher takes everything back if a part is refused.
void wf_incident_resolve_all(struct wf_op *op, const Wf__ResolveIncidentCommand *c)
{
    Wf__ResolveIncidentResponse *out =
        WF_NEW(op->arena, Wf__ResolveIncidentResponse, wf__resolve_incident_response__init);
    const Wf__ResolveIncidentRequest *r = c->request;
    const Wf__Incident *inc;

    if (!wf_need_message(op, "request", r) || !need_scopes(op, r) ||
        !(inc = wf_incident_load(op, r->incident_id)) ||
        !wf_need_range(op, "alert_ids", r->n_alert_ids, 0, IDS_MAX) ||
        !wf_need_range(op, "task_numbers", r->n_task_numbers, 0, WF_TASKS_MAX) ||
        !wf_check_incident_resolution(op, inc, r->command_epoch) || !need_outage_to_end(op, inc, r))
        return;
    wf_marks_drop(&op->s->db, WF_MARK_RESOLVING, inc->id);
    if (r->resolve_alerts)
        choose_alerts(op, inc, r, out);
    if (!change_state(op, r) || !set_end(op, r) || !post(op, c, out) || !set_due_dates(op, inc, r))
        return;
    uint64_t number = wf_incident_number(inc->id);
    resolve_chosen(op, inc, op->actor);
    out->incident = wf_incident_read(&op->s->db, op->arena, number, true);
    out->n_tasks = wf_tasks_described(&op->s->db, op->arena, number, &out->tasks);
    op->response = &out->base;
}
