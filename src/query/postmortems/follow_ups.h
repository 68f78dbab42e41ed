// SPDX-License-Identifier: Apache-2.0
// Lists of action items. On request they include the tasks of resolved incidents that have no due date, as action
// items without a number.
#ifndef WF_QUERY_FOLLOW_UPS_H
#define WF_QUERY_FOLLOW_UPS_H

#include "state/core/machine.h"

// Appends to p->actions the tasks that were open at the resolution, or were added since.
void wf_follow_ups_add_tasks(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p);

int wf_query_actions(struct wf_state_reader *r, const Wf__ListActionsRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
