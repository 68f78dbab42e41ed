// SPDX-License-Identifier: Apache-2.0
// Tells people of their tasks, with one quiet message (state/contact_methods/quiet_contact.h). Requires schema 9.
//
// - The assignee is told when a task is assigned or reopened, and the former assignee when it is taken from them.
// - Nobody is told of their own change, nor of a drill in which they take no part.
// - The message has no title if the incident is private.
#ifndef WF_STATE_PAGING_DELIVERY_TASK_NOTICES_H
#define WF_STATE_PAGING_DELIVERY_TASK_NOTICES_H

#include "state/core/machine.h"

// before is NULL if only the assignee is to be told. False if the assignee needs a message, and none can be sent.
bool wf_task_notices_send(struct wf_op *op, uint64_t incident, const Wf__Task *before,
                          const Wf__Task *after);

#endif
