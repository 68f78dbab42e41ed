// SPDX-License-Identifier: Apache-2.0
// Tasks of an incident. Everybody with the responder role may add and change them, in any state. An
// owner is a person known to the cluster who may take part. A closed task cannot be reopened
// (TASK_CLOSED). A change that changes nothing is refused.
#ifndef WF_STATE_TASKS_H
#define WF_STATE_TASKS_H

#include "state/core/machine.h"

void wf_task_add(struct wf_op *op, const Wf__AddTaskRequest *r);
void wf_task_update(struct wf_op *op, const Wf__UpdateTaskRequest *r);

#endif
