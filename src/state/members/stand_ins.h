// SPDX-License-Identifier: Apache-2.0
// The autopilot's memory: which standby takes the place of which voter. The rules:
//
// - A pair is on record before the standby is promoted, and until it is a standby again.
// - Changes of role within a pair are events of the autopilot, with its reason.
// - When a stand-in is lost in turn, its own stand-in inherits the place.
// - An admin's request for one of the two ends the pair.
#ifndef WF_STATE_STAND_INS_H
#define WF_STATE_STAND_INS_H

#include "state/core/machine.h"

void wf_stand_ins_switch(struct wf_op *op, const Wf__SetAutopilotRequest *r);
void wf_stand_in_plan(struct wf_op *op, const Wf__AutopilotCommand *c);
// The member has a new role. True if the autopilot gave it; the event is appended then.
bool wf_stand_ins_tell(struct wf_op *op, const Wf__Member *m);
void wf_stand_ins_forget(struct wf_op *op, const char *name);

// For the writer's thread. Calls each for every pair. Returns false if the autopilot is off.
bool wf_stand_ins_each(struct wf_state *s,
                       void (*each)(void *ctx, const char *stand_in, const char *voter), void *ctx);

int wf_query_autopilot(struct wf_state_reader *r, const Wf__GetAutopilotRequest *q,
                       ProtobufCMessage **out, struct wf_err *err);

#endif
