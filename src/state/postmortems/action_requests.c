// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/action_requests.h"

#include <string.h>

#include "base/limits/state.h"
#include "base/limits/trackers.h"
#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/tasks.h"
#include "state/postmortems/actions.h"
#include "state/postmortems/postmortem.h"
#include "state/trackers/tickets.h"
#include "state/trackers/tracker.h"

#define DUE_AFTER_MS (INT64_C(14) * 24 * 3600 * 1000)

// --- tickets -------------------------------------------------------------------------------------

// Refuses a request that could leave the action item with two tickets.
static bool need_no_other_ticket(struct wf_op *op, const Wf__SetActionTicketRequest *r,
                                 const Wf__Action *x)
{
    struct wf_ticket_row row;

    if (!wf_ticket_read(&op->s->db, op->arena, wf_action_id(x), &row))
        return true;
    if (row.attempted_at != 0 && op->time < row.attempted_at + WF_TICKET_SETTLE_MS)
        return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_TICKET_EXISTS,
                         "a ticket for action item %u is being opened: try again in two minutes",
                         x->number);
    if (row.stage == WF_TICKET_LINKED && !r->unlink && !*r->ticket)
        return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_TICKET_EXISTS,
                         "action item %u already has the ticket %s: unlink it first", x->number,
                         x->ticket->key);
    return true;
}

static Wf__ActionTicket *plan_ticket(struct wf_op *op, const Wf__SetActionTicketRequest *r,
                                     const Wf__Action *x)
{
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc)
        return NULL;
    if (!*r->ticket && x->state != WF__ACTION_STATE__OPEN) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TASK_CLOSED,
                  "action item %u is closed: reopen it to open a ticket", x->number);
        return NULL;
    }
    return wf_ticket_plan(op, inc, x, (struct wf_ticket_wish){r->tracker, r->ticket, true});
}

void wf_action_set_ticket(struct wf_op *op, const Wf__SetActionTicketRequest *r)
{
    Wf__Action *x = wf_need_action(op, r->incident_id, "number", r->number);

    if (!x || !need_no_other_ticket(op, r, x))
        return;
    Wf__ActionTicket *ticket = r->unlink ? NULL : plan_ticket(op, r, x);
    if (!wf_fits(op) ||
        !wf_need_change(op, ticket || x->ticket,
                        wf_arena_printf(op->arena, "action %u of %s", x->number, x->incident_id)))
        return;
    const char *did = !ticket        ? "unlinked the ticket of"
                      : *ticket->key ? wf_arena_printf(op->arena, "linked %s to", ticket->key)
                                     : "requested a ticket for";
    x->ticket = ticket;
    wf_action_record(op, x, WF__ACTION_CHANGE__TICKET,
                     wf_arena_printf(op->arena, "%s %s action item %u: %s", op->display, did,
                                     x->number, x->title));
    if (ticket)
        wf_ticket_begin(op, wf_action_id(x), ticket);
    else
        wf_ticket_delete(op, wf_action_id(x));
    WF_ANSWER(op, Wf__SetActionTicketResponse, wf__set_action_ticket_response__init)->action = x;
}

// --- tasks ---------------------------------------------------------------------------------------

static bool is_chosen(const Wf__ConvertTasksRequest *r, uint32_t number)
{
    for (size_t i = 0; i < r->n_task_numbers; i++)
        if (r->task_numbers[i] == number)
            return true;
    return r->n_task_numbers == 0;
}

size_t wf_tasks_to_convert(struct wf_op *op, uint64_t incident, const Wf__ConvertTasksRequest *r,
                           Wf__Task ***out)
{
    size_t n = 0, all = wf_tasks_without_due_date(&op->s->db, op->arena, incident, out);

    for (size_t i = 0; i < all; i++)
        if (is_chosen(r, (*out)[i]->number))
            (*out)[n++] = (*out)[i];
    return n;
}

static bool can_own(const struct wf_op *op, const char *user)
{
    struct wf_op trial = *op; // takes the refusal that does not count

    return *user && wf_need_recipient(&trial, "owner", user, WF__INCIDENT_ROLE__SCRIBE);
}

// Returns the action item for a task, without its number.
static Wf__Action *draft(struct wf_op *op, const Wf__ConvertTasksRequest *r,
                         const Wf__Postmortem *p, const char *incident_team, const Wf__Task *task)
{
    Wf__Action *x = WF_NEW(op->arena, Wf__Action, wf__action__init);

    x->incident_id = p->incident_id;
    x->title = task->title;
    x->task_number = task->number;
    x->due_at = r->due_at ? r->due_at : wf_arena_time(op->arena, op->time + DUE_AFTER_MS);
    x->due_date = r->due_date;
    x->team = r->team;
    if (can_own(op, task->owner))
        x->owner = task->owner;
    else if (!*x->team && *incident_team)
        x->team = incident_team;
    else if (!*x->team)
        x->owner = can_own(op, p->owner) ? p->owner : op->actor->name;
    return x;
}

void wf_tasks_convert(struct wf_op *op, const Wf__ConvertTasksRequest *r)
{
    const Wf__Postmortem *p = wf_postmortem_load(op, "incident_id", r->incident_id);
    Wf__Task **tasks;

    if (!p || !wf_need_range(op, "task_numbers", r->n_task_numbers, 0, WF_TASKS_MAX))
        return;
    uint64_t incident = wf_incident_number(p->incident_id);
    size_t n = wf_tasks_to_convert(op, incident, r, &tasks);
    if (n == 0) {
        wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_NOTHING_TO_CHANGE, "%s has no %sopen tasks%s",
                  p->incident_id, r->n_task_numbers > 0 ? "such " : "",
                  wf_has_schema(op, WF_SCHEMA_10) ? " without a due date" : "");
        return;
    }
    Wf__Action **actions = (Wf__Action **)wf_arena_calloc(op->arena, n, sizeof *actions);
    const char *team = wf_incident_team(op, op->incident);
    for (size_t i = 0; i < n; i++) {
        actions[i] = draft(op, r, p, team, tasks[i]);
        if (!wf_action_prepare(op, actions[i], (uint32_t)i, ""))
            return;
        if (!r->no_ticket)
            actions[i]->ticket = wf_ticket_plan(op, op->incident, actions[i],
                                                (struct wf_ticket_wish){r->tracker, "", false});
        if (!wf_fits(op))
            return;
    }
    for (size_t i = 0; i < n; i++) {
        if (!wf_has_schema(op, WF_SCHEMA_10))
            wf_task_close_as_action(op, incident, tasks[i], actions[i]->number);
        wf_action_create(op, actions[i]);
    }
    Wf__ConvertTasksResponse *answer =
        WF_ANSWER(op, Wf__ConvertTasksResponse, wf__convert_tasks_response__init);
    answer->actions = actions;
    answer->n_actions = n;
}
