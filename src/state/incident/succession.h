// SPDX-License-Identifier: Apache-2.0
// Passes a leaver's roles, offers and claims in an open incident to their successors.
//
// - A role goes to a person who has claimed it, or else to the first successor who may hold it.
//   If there is none, the role stays, and anybody who may hold it can claim it at once.
// - A successor in command is awaited, like a first responder whom somebody else has named.
// - An offer to the leaver goes to the successor, or is withdrawn. An offer by the leaver stays open.
#ifndef WF_STATE_SUCCESSION_H
#define WF_STATE_SUCCESSION_H

#include "state/core/machine.h"

struct wf_succession {
    const char *leaver;
    const char *successors[2]; // in order of preference
};

// True if wf_succession_apply() would change the incident.
bool wf_succession_applies(struct wf_op *op, const struct wf_succession *s,
                           const Wf__Incident *inc);

// Changes the roles, appends their events, and stores the incident.
void wf_succession_apply(struct wf_op *op, const struct wf_succession *s, Wf__Incident *inc);

#endif
