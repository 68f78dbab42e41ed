// SPDX-License-Identifier: Apache-2.0
// The actions of post-mortems. The rules:
//
// - An action always has an owner and a date. Every responder may add and change one, also after the
//   post-mortem is published, and may open it again.
// - Its owner is notified when somebody else adds, reassigns or reopens it.
// - When its date passes while it is open it becomes overdue, which is an event. Its owner is reminded
//   then and each week.
#ifndef WF_STATE_ACTIONS_H
#define WF_STATE_ACTIONS_H

#include "state/core/machine.h"

void wf_action_add(struct wf_op *op, const Wf__AddActionRequest *r);
void wf_action_update(struct wf_op *op, const Wf__UpdateActionRequest *r);
void wf_action_fall_due(struct wf_op *op, const char *id);

// Lists an incident's actions by number, in the arena. Returns how many there are.
size_t wf_actions_of(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Action ***out);

int wf_query_actions(struct wf_state_reader *r, const Wf__ListActionsRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
