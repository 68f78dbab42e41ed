// SPDX-License-Identifier: Apache-2.0
// Whoever works in an incident has joined it, so that answers their open requests to join. Requires schema 10.
//
// Work is any event of the incident except declining a role, adding responders to it, and accepting one of its alerts or
// requests. A request for a commander asks for more than joining, and stays open.
#ifndef WF_STATE_RESPONDERS_JOINING_H
#define WF_STATE_RESPONDERS_JOINING_H

#include "state/core/machine.h"

// Notes that the actor has worked in the incident, which may be "". The next tick accepts the requests for them, because the
// rule may hold a copy of one.
void wf_joining_note_work(struct wf_op *op, const char *incident, const Wf__Actor *by);
// The same for an event of the incident with that number.
void wf_joining_follow_event(struct wf_op *op, uint64_t incident, const Wf__Event *e);

// Accepts the request with that ID for those who have worked since it asked them.
void wf_joining_accept(struct wf_op *op, const char *request);

#endif
