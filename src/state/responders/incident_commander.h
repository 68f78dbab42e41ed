// SPDX-License-Identifier: Apache-2.0
// Requests for the commander of an incident. Requires schema 9.
//
// - Adding the commander rotation, or one of its schedules, to an incident is a request for a commander. It goes round
//   the rotation like an alert's (state/responders/commanders.h), and leads to an offer of command
//   (state/responders/command_handover.h).
// - While a request that leads to such an offer is under way, asking again pages nobody.
// - Whoever has asked for a commander is invited to the incident's chat channel.
#ifndef WF_STATE_PAGING_ALERTS_INCIDENT_COMMANDER_H
#define WF_STATE_PAGING_ALERTS_INCIDENT_COMMANDER_H

#include "state/escalation/escalation.h"

// Returns the incident's own request that is paging the rotation, or whose offer of command is open; or NULL.
Wf__Alert *wf_incident_commander_pending(struct wf_op *op, const Wf__Incident *inc);
// Pages these commanders for the caller, unless a request is pending. Returns the request.
Wf__Alert *wf_incident_commander_page(struct wf_op *op, const Wf__Incident *inc,
                                      const Wf__CallPeopleRequest *r, const struct wf_chosen *c);
// Ends the incident's own requests if somebody has taken command, or their offer has ended.
void wf_incident_commander_follow(struct wf_op *op, const Wf__Incident *inc);

// The user has asked for a commander, and that request serves them. incident is 0 if there is none yet.
void wf_commander_asked_by(struct wf_op *op, const Wf__Alert *request, uint64_t incident,
                           const char *user);
// Invites those who have asked for the request with that number, if there is one.
void wf_commander_invite_askers(struct wf_op *op, int64_t request, uint64_t incident);
// The same for all requests of an incident, which has just got its channel.
void wf_commander_invite_all_askers(struct wf_op *op, uint64_t incident);

#endif
