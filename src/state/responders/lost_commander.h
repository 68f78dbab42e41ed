// SPDX-License-Identifier: Apache-2.0
// Finds a new commander for an open incident whose commander can no longer act, because they have lost the role for it or are
// deactivated. Requires schema 10.
//
// Command is offered to one person after another: those on call in the commander rotation, those who work in the incident, the
// rest of the rotation, and the admins. Anybody who may command can also take over without a wait.
#ifndef WF_STATE_RESPONDERS_LOST_COMMANDER_H
#define WF_STATE_RESPONDERS_LOST_COMMANDER_H

#include "state/core/machine.h"

bool wf_commander_is_lost(struct wf_op *op, const Wf__Incident *inc);
// Makes the next offer if one is due, and then stores the incident.
void wf_lost_commander_replace(struct wf_op *op, Wf__Incident *inc);

#endif
