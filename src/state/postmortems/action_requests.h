// SPDX-License-Identifier: Apache-2.0
// Requests about action items from schema 9: their tickets, and the tasks that become action items.
#ifndef WF_STATE_PRACTICE_ACTION_REQUESTS_H
#define WF_STATE_PRACTICE_ACTION_REQUESTS_H

#include "state/core/machine.h"

void wf_action_set_ticket(struct wf_op *op, const Wf__SetActionTicketRequest *r);
void wf_tasks_convert(struct wf_op *op, const Wf__ConvertTasksRequest *r);
// Returns the tasks that the request would give a due date, in the arena.
size_t wf_tasks_to_convert(struct wf_op *op, uint64_t incident, const Wf__ConvertTasksRequest *r,
                           Wf__Task ***out);

#endif
