// SPDX-License-Identifier: Apache-2.0
// The commands with which a commander holds a place, and anybody ends that hold.
#ifndef WF_STATE_PLACE_REQUESTS_H
#define WF_STATE_PLACE_REQUESTS_H

#include "state/core/machine.h"

void wf_incident_hold_place(struct wf_op *op, const Wf__HoldPlaceRequest *r);
void wf_incident_release_place(struct wf_op *op, const Wf__ReleasePlaceRequest *r);

// The preconditions of holding any place. It writes nothing.
bool wf_check_hold_place(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);

#endif
