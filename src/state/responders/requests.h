// SPDX-License-Identifier: Apache-2.0
// Tells whoever has asked for a commander, added responders or offered a role what each person has answered, or that
// a person has not answered in time. Requires schema 7. state/notices/notices.h sends these answers, like
// those to cover requests.
#ifndef WF_STATE_PAGING_ALERTS_REQUESTS_H
#define WF_STATE_PAGING_ALERTS_REQUESTS_H

#include "state/core/machine.h"

// Reports the news of the request with that alert ID. Storing a request makes this due.
void wf_request_fall_due(struct wf_op *op, const char *id);

// Call before a person closes an alert that they have answered, because closing it replaces their answer.
void wf_request_report_now(struct wf_op *op, const Wf__Alert *m);

// Call when the user declines a request for a commander, or will join later, before the request is stored. If the user
// had accepted, the request continues as if they had not, and Watchfire withdraws its offer of command.
void wf_request_back_out(struct wf_op *op, Wf__Alert *request, const char *user);

// Call for each new event. incident is its incident's number, or 0. Notes who is working in which incident, and
// has the teams of an alert follow what people do with it.
void wf_requests_follow_event(struct wf_op *op, uint64_t incident, const Wf__Event *e);

// Call before the incident is stored. Reports on the offers that it no longer has.
void wf_requests_follow_offers(struct wf_op *op, const Wf__Incident *inc);

#endif
