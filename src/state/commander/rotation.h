// SPDX-License-Identifier: Apache-2.0
// The emergency rotation: commanders of a long incident take turns. The rules:
//
// - A turn counts from when its commander took command, in whatever way.
// - At its end the next person is offered the command. It never changes hands without their word.
// - If that offer ends without a new commander, the one behind them is asked. When all were asked, the
//   commander is called (state/responders/summons.h) and has another turn.
// - The rotation ends with the incident.
#ifndef WF_STATE_ROTATION_H
#define WF_STATE_ROTATION_H

#include "state/core/machine.h"

enum { WF_TURN_S = 8 * 3600 }; // how long one person commands, unless a rotation says otherwise

void wf_rotation_set(struct wf_op *op, const Wf__RotateCommandRequest *r);

// The incident, which has a rotation, has a new commander.
void wf_rotation_turned(struct wf_op *op, Wf__Incident *inc);

// Does what is due, and stores the incident then. Returns when the turn ends; 0: no turn is running.
wf_unix_ms wf_rotation_go_on(struct wf_op *op, Wf__Incident *inc);

#endif
