// SPDX-License-Identifier: Apache-2.0
// Tasks of an incident. Everybody with the responder role may add and change them, in any state. An
// owner is a person known to the cluster who may take part. A closed task must be reopened before any other change
// (TASK_CLOSED), which is possible from schema 9. A change that changes nothing is refused.
//
// From schema 10, a task with a due date and an action item are the same piece of work. Its record is the action item
// (state/postmortems/actions.h): the task's row follows that, and UpdateTask changes that. The row of work that was added
// as an action item has no added_by.
#ifndef WF_STATE_TASKS_H
#define WF_STATE_TASKS_H

#include "state/core/machine.h"

void wf_task_add(struct wf_op *op, const Wf__AddTaskRequest *r);
void wf_task_update(struct wf_op *op, const Wf__UpdateTaskRequest *r);
// The same, but the former owner is not notified, because they are leaving.
void wf_task_transfer(struct wf_op *op, const Wf__UpdateTaskRequest *r);

// Returns the incident's open tasks in the order of their numbers, in the arena.
size_t wf_tasks_open(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Task ***out);
// The same, but only those that are no action items.
size_t wf_tasks_without_due_date(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                                 Wf__Task ***out);
// Returns the task's number as an action item, or 0.
uint32_t wf_task_action(struct wf_db *db, uint64_t incident, uint32_t number);
uint32_t wf_task_next_number(struct wf_db *db, uint64_t incident);
// Returns how many more open tasks the incident can have.
size_t wf_tasks_room(struct wf_db *db, uint64_t incident);

// These require schema 9. The first gives an open task the next number of the incident `to`, which must have room.
void wf_task_move(struct wf_op *op, uint64_t from, uint64_t to, const Wf__Task *task);
void wf_tasks_unassign(struct wf_op *op, uint64_t incident, const char *user);
// From schema 10: creates or updates the row of x->task_number.
void wf_task_follow_action(struct wf_op *op, const Wf__Action *x);
// In older logs: closes an open task that continues as the action item with that number.
void wf_task_close_as_action(struct wf_op *op, uint64_t incident, Wf__Task *task, uint32_t action);

// Checks that a task of the command's incident can be assigned to that user, or to nobody ("").
bool wf_check_task_assignee(struct wf_op *op, const char *owner);

#endif
