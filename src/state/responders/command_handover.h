// SPDX-License-Identifier: Apache-2.0
// Leads from an accepted request for a commander (state/responders/commanders.h) to an incident under that
// commander. Requires schema 7.
//
// - If the alert has no incident, the commander declares it.
// - If the requester commands the incident, or somebody has declared it since the request, the commander is offered
//   command, once. The request ends with that offer.
// - A request for the incident itself (state/responders/incident_commander.h) also leads to that offer while the
//   incident's first commander, who is not in the rotation, still commands it.
#ifndef WF_STATE_PAGING_ALERTS_COMMAND_HANDOVER_H
#define WF_STATE_PAGING_ALERTS_COMMAND_HANDOVER_H

#include "state/contact_methods/contact_requests.h"

// True if m requests a commander for an incident, and not for an alert.
static inline bool wf_is_for_incident_commander(const Wf__Alert *m)
{
    return m->for_commander && m->worded_from && !*m->worded_from->id;
}
// Returns the alert for which m requests a commander, or NULL.
Wf__Alert *wf_commander_subject(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
// Returns who is coming as the commander for a service's alert, or what to do next. "" if none was paged.
const char *wf_commander_status(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

// True if accepting the request leads to an offer of that incident's command.
bool wf_commander_request_offers(struct wf_op *op, const Wf__Alert *request,
                                 const Wf__Incident *inc);
// Offers command if that is due. The rule must not hold a copy of the incident.
void wf_commander_offer(struct wf_op *op, const Wf__Alert *request);
// True if that offer was made, and is no longer open.
bool wf_commander_offer_ended(struct wf_op *op, const Wf__Alert *request, const Wf__Incident *inc);
// True if the request has ended because the user declared the incident.
bool wf_commander_has_declared(struct wf_op *op, const Wf__Alert *request, const char *user);

// For a link: declares the incident, or accepts the offer of its command, as the contact's user. May refuse.
void wf_commander_take_command(struct wf_op *op, int64_t request, const struct wf_answerer *by);

#endif
