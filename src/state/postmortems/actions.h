// SPDX-License-Identifier: Apache-2.0
// The actions of post-mortems. The rules:
//
// - An action always has a date, and an owner or a team. Every responder may add and change one, also after the
//   post-mortem is published, and may open it again.
// - Its owner is notified when somebody else adds, reassigns or reopens it. Without an owner, its team's
//   owner is notified and reminded.
// - When its date passes while it is open it becomes overdue, which is an event. Its owner is reminded
//   then and each week.
// - From schema 10, each is also one of its incident's tasks (state/incident/tasks.h).
#ifndef WF_STATE_ACTIONS_H
#define WF_STATE_ACTIONS_H

#include "state/core/machine.h"

void wf_action_add(struct wf_op *op, const Wf__AddActionRequest *r);
void wf_action_update(struct wf_op *op, const Wf__UpdateActionRequest *r);
void wf_action_fall_due(struct wf_op *op, const char *id);

// Fills the columns that schema 9 has added.
void wf_actions_migrated(struct wf_op *op);
// For schema 10: gives each action item its row among the tasks.
void wf_actions_become_tasks(struct wf_op *op);

// Returns the ID of the action's row.
int64_t wf_action_id(const Wf__Action *x);
// Both return NULL if there is none. The second refuses then.
Wf__Action *wf_action_read(struct wf_db *db, struct wf_arena *a, int64_t id);
Wf__Action *wf_need_action(struct wf_op *op, const char *incident_id, const char *field,
                           uint32_t number);

// Numbers and checks a new action, after `skip` others that are not stored yet. within is as in struct wf_op. False after
// refusing. x->due_date is the request's. The second function stores the action, starts its ticket and notifies its owner.
bool wf_action_prepare(struct wf_op *op, Wf__Action *x, uint32_t skip, const char *within);
void wf_action_create(struct wf_op *op, Wf__Action *x);

void wf_action_store(struct wf_op *op, const Wf__Action *x);
// Both store the action with an event. The second is for a change of x->state.
void wf_action_record(struct wf_op *op, Wf__Action *x, Wf__ActionChange change, const char *text);
void wf_action_record_state(struct wf_op *op, Wf__Action *x, const char *text);

// Tells the owner that the tracker opens no ticket, and why.
void wf_action_tell_refusal(struct wf_op *op, const Wf__Action *x);

// Lists an incident's actions by number, in the arena. Returns how many there are.
size_t wf_actions_of(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Action ***out);

// Adds what a stored action item lacks: its ticket's present state, and for older ones the date.
void wf_action_complete(struct wf_db *db, struct wf_arena *a, Wf__Action *x);

// Sets the fields that a task has as an action item.
void wf_task_describe(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Task *t);
// Like wf_tasks_open(), with those fields.
size_t wf_tasks_described(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Task ***out);

#endif
