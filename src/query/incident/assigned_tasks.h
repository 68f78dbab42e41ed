// SPDX-License-Identifier: Apache-2.0
// One person's open tasks in all incidents, for their dashboard and chat. The newest incident comes
// first. The tasks of a drill are left out once it has ended. Before schema 9 the list is empty.
#ifndef WF_STATE_INCIDENT_ASSIGNED_TASKS_H
#define WF_STATE_INCIDENT_ASSIGNED_TASKS_H

#include "state/core/machine.h"

// Returns at most max tasks, in the arena. Private incidents are left out, so the texts may be shown to the user
// without a login.
size_t wf_assigned_tasks(struct wf_db *db, struct wf_arena *a, const char *user, size_t max,
                         Wf__AssignedTask ***out);

// Returns the user's open tasks in one incident, oldest first.
size_t wf_assigned_tasks_in(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                            const char *user, Wf__Task ***out);

// Includes private incidents, with placeholders for their texts.
int wf_query_assigned_tasks(struct wf_state_reader *r, const Wf__ListAssignedTasksRequest *req,
                            ProtobufCMessage **out, struct wf_err *err);

#endif
