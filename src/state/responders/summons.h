// SPDX-License-Identifier: Apache-2.0
// The calls that an incident makes by itself. It calls
//
// - who is offered a role, and who was named its first commander by somebody else;
// - the holder of a role that is claimed;
// - its commander, when a sitrep is due, and when nobody of the rotation has taken over.
//
// Each cause makes one call, which ends with the cause. An answer to the call settles nothing: nobody
// gets or keeps a role by a key on a phone. Its personal link can accept or decline an offer. Who has no contact for urgent pages is not called.
//
// From schema 9, a call of low urgency comes first for somebody who is active (state/incident/activity.h):
// - An offer pages after two minutes without a response, or after half its time if that is sooner. It pages at once
//   if the person has no contact method for low urgency.
// - An offer of command that follows from an accepted request for a commander is no second page. It sends a quiet message
//   after two minutes, or at once if the incident was declared after the acceptance. Only that message may be urgent, for
//   somebody without a contact method for low urgency.
// - A sitrep pages once the commander is no longer active. Their next action ends that page.
#ifndef WF_STATE_SUMMONS_H
#define WF_STATE_SUMMONS_H

#include "state/core/machine.h"

// The incident has changed: the next tick looks at it.
void wf_summons_look(struct wf_op *op, const Wf__Incident *inc);
void wf_summons_fall_due(struct wf_op *op, const char *incident);

// Calls the recipient of the role's offer at once. The role need not be the incident's.
void wf_summons_offer(struct wf_op *op, const Wf__Incident *inc, const Wf__RoleAssignment *role);

// Returns the role that this open call offers to the user, or NULL. The call and its incident may be NULL.
const Wf__RoleAssignment *wf_offered_role(struct wf_arena *a, const Wf__Alert *call,
                                          const Wf__Incident *inc, const char *user);

#endif
