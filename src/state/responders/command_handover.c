// SPDX-License-Identifier: Apache-2.0
#include "state/responders/command_handover.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/suggested_severity.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/principal.h"
#include "state/core/db/rows.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"
#include "state/core/queries/audience.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"
#include "state/incident/private_writes.h"
#include "state/incident/roles.h"
#include "state/alerts/alerts.h"
#include "state/responders/commanders.h"

Wf__Alert *wf_commander_subject(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    return m->for_commander && m->worded_from
               ? wf_alert_read(db, a, wf_alert_number(m->worded_from->id))
               : NULL;
}

const char *wf_commander_status(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__Alert *request = *m->service && !m->resolved_at
                                   ? wf_alert_read(db, a, wf_alert_number(m->commander_call_id))
                                   : NULL;
    const char *text = "";

    if (!request || request->resolved_at)
        return "";
    if (*request->acknowledged_by)
        return wf_arena_printf(a, "%s is coming.",
                               wf_display_name_of(db, a, "user", request->acknowledged_by));
    for (size_t i = 0; i < request->n_people; i++) {
        const Wf__PagedPerson *p = request->people[i];
        text = wf_arena_printf(a, "%s%s %s. ", text, wf_display_name_of(db, a, "user", p->user),
                               p->answer == WF__ANSWER__ESCALATE ? "declined"
                               : p->answer                       ? "will join later"
                                                                 : "has not answered yet");
    }
    return wf_arena_printf(a, "%s%s", text,
                           request->escalates_at ? "Watchfire keeps paging the commander rotation."
                           : *m->incident_id     ? "No commander is left to page: add responders."
                                                 : "No commander is left to page: declare the "
                                                   "incident yourself.");
}

static Wf__Incident *incident_of(struct wf_op *op, const Wf__Alert *m)
{
    return wf_incident_read(&op->s->db, op->arena, wf_incident_number(m->incident_id), false);
}

static const char *offer_mark(struct wf_op *op, const Wf__Alert *request)
{
    return wf_arena_printf(op->arena, "offered %s", request->acknowledged_by);
}

static bool is_in_rotation(struct wf_op *op, const char *user)
{
    struct wf_chosen all = {0};

    wf_commanders_at(&op->s->db, op->arena, op->time, &all);
    wf_commanders_all(op, &all);
    for (size_t i = 0; i < all.n; i++)
        if (strcmp(all.user[i], user) == 0)
            return true;
    return false;
}

// Command is not offered in the name of an established commander who has not asked for that.
bool wf_commander_request_offers(struct wf_op *op, const Wf__Alert *request,
                                 const Wf__Incident *inc)
{
    if (strcmp(inc->commander, request->requested_by) == 0)
        return true;
    if (wf_is_private(inc) || inc->command_epoch != 1)
        return false;
    if (wf_is_for_incident_commander(request))
        return !is_in_rotation(op, inc->commander);
    return wf_timestamp_ms(inc->declared_at) >= wf_timestamp_ms(request->triggered_at);
}

// Anybody can accept a request, so only those whom it has paged get into a private incident, or get the command that
// somebody else has asked the rotation for.
static bool may_offer(struct wf_op *op, const Wf__Alert *request, const Wf__Incident *inc)
{
    const Wf__PagedPerson *p = wf_alert_person(request, request->acknowledged_by);
    bool must_be_paged = wf_is_private(inc) || (wf_is_for_incident_commander(request) &&
                                                strcmp(inc->commander, request->requested_by) != 0);

    return wf_commander_request_offers(op, request, inc) && (!must_be_paged || (p && p->paged_at));
}

void wf_commander_offer(struct wf_op *op, const Wf__Alert *request)
{
    const char *user = request->acknowledged_by, *caller = op->display;
    Wf__Incident *inc = request->for_commander && *request->requested_by && !request->resolved_at
                            ? incident_of(op, request)
                            : NULL;

    if (!inc || inc->resolved_at || op->s->alone || inc->roles[0]->offer ||
        strcmp(inc->commander, user) == 0 || !wf_may_hold(op, user, WF__INCIDENT_ROLE__COMMANDER) ||
        !may_offer(op, request, inc) ||
        wf_mark(&op->s->db, WF_MARK_REQUEST, request->id, offer_mark(op, request)))
        return;
    Wf__RoleOffer *offer = WF_NEW(op->arena, Wf__RoleOffer, wf__role_offer__init);
    offer->to = user;
    offer->by = inc->commander;
    offer->expires_at = wf_arena_time(op->arena, op->time + WF_OFFER_S_DEFAULT * 1000LL);
    inc->roles[0]->offer = offer;
    wf_mark_set(&op->s->db, WF_MARK_REQUEST, request->id, offer_mark(op, request),
                wf_timestamp_ms(offer->expires_at));
    op->display = "Watchfire";
    wf_role_event(op, inc, inc->roles[0], WF__ROLE_ACTION__OFFERED, inc->commander, user, "");
    op->display = caller;
    wf_incident_store(op, inc);
}

bool wf_commander_offer_ended(struct wf_op *op, const Wf__Alert *request, const Wf__Incident *inc)
{
    return !inc->roles[0]->offer &&
           wf_mark(&op->s->db, WF_MARK_REQUEST, request->id, offer_mark(op, request));
}

bool wf_commander_has_declared(struct wf_op *op, const Wf__Alert *request, const char *user)
{
    const Wf__Incident *inc =
        request->for_commander && request->resolved_at ? incident_of(op, request) : NULL;

    return inc && inc->command_epoch == 1 && strcmp(inc->commander, user) == 0 &&
           wf_timestamp_ms(inc->declared_at) >= wf_timestamp_ms(request->triggered_at);
}

// Returns why the user's link to an open request gives no command, or NULL.
static const char *why_no_command(struct wf_op *op, const Wf__Alert *request,
                                  const Wf__Alert *subject, const char *user)
{
    const Wf__PagedPerson *p = wf_alert_person(request, user);
    Wf__Answer answer = p ? p->answer : WF__ANSWER__UNSPECIFIED;
    // The request learns of its alert's incident a moment later.
    const Wf__Incident *inc =
        incident_of(op, *request->incident_id || !subject ? request : subject);

    if (inc && inc->resolved_at &&
        (*request->incident_id ||
         wf_timestamp_ms(inc->resolved_at) >= wf_timestamp_ms(request->triggered_at)))
        return wf_arena_printf(op->arena, "%s is already %s", inc->id,
                               *inc->duplicate_of ? "merged" : "resolved");
    if (answer == WF__ANSWER__ESCALATE)
        return "you have declined this request";
    if (answer != WF__ANSWER__ACKNOWLEDGE && *request->acknowledged_by &&
        strcmp(request->acknowledged_by, user) != 0)
        return wf_arena_printf(op->arena, "%s has accepted this request",
                               wf_display_name(op, request->acknowledged_by));
    return NULL;
}

void wf_commander_take_command(struct wf_op *op, int64_t request, const struct wf_answerer *by)
{
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, request);
    const Wf__Alert *subject = m ? wf_commander_subject(&op->s->db, op->arena, m) : NULL;
    Wf__Command *cmd;

    bool is_open = m && !m->resolved_at && (subject || wf_is_for_incident_commander(m));
    const char *why = op->spooled ? "a link cannot take command without a quorum"
                      : !is_open  ? "this is not an open request for a commander"
                                  : why_no_command(op, m, subject, by->contact->user);
    if (why) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_PAGE_EXPIRED, "%s: use the console", why);
        return;
    }
    if (!(cmd = wf_act_for_contact(op, by->contact, by->credential, true)))
        return;
    const Wf__Incident *inc = incident_of(op, m);
    if (inc || !subject) {
        cmd->request_case = WF__COMMAND__REQUEST_ACCEPT_ROLE;
        cmd->accept_role = WF_NEW(op->arena, Wf__AcceptRoleRequest, wf__accept_role_request__init);
        cmd->accept_role->incident_id = m->incident_id;
        cmd->accept_role->role = WF__INCIDENT_ROLE__COMMANDER;
    } else {
        cmd->request_case = WF__COMMAND__REQUEST_DECLARE_INCIDENT;
        cmd->declare_incident =
            WF_NEW(op->arena, Wf__DeclareIncidentRequest, wf__declare_incident_request__init);
        cmd->declare_incident->alert_id = subject->id;
        cmd->declare_incident->severity = wf_suggested_severity(subject);
    }
    wf_run_with_privacy(op, op->s->hooks->apply_part);
    op->contact = NULL;
}
