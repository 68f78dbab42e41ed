// SPDX-License-Identifier: Apache-2.0
// Takes a person out of the requests that ask them to join an incident. Requires schema 9.
#ifndef WF_STATE_PAGING_ALERTS_EXCUSED_H
#define WF_STATE_PAGING_ALERTS_EXCUSED_H

#include "state/core/machine.h"

// The request with that number no longer pages or lists the user. It ends if it waits for nobody else, with why as
// the reason. Does nothing if it has ended, or has not asked the user.
void wf_excuse_from_request(struct wf_op *op, int64_t request, const char *user, const char *why);

// The same for all requests of a private incident, after the user was removed from it.
void wf_excuse_from_incident(struct wf_op *op, const Wf__Incident *inc, const char *user);

#endif
