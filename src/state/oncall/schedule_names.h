// SPDX-License-Identifier: Apache-2.0
// A schedule's former names, and the rows that move with it when it is renamed. The rule for the request is in
// state/policies/schedule_rename.h. The event log and sent messages keep the old name.
#ifndef WF_STATE_SCHEDULE_NAMES_H
#define WF_STATE_SCHEDULE_NAMES_H

#include "state/core/machine.h"

// For struct wf_kind. before is NULL for a new schedule, and after for a deleted one.
void wf_schedule_names_check(struct wf_op *op, const Wf__Schedule *s);
void wf_schedule_names_changed(struct wf_op *op, const Wf__Schedule *before,
                               const Wf__Schedule *after);

// Returns the name of the schedule that has this former name, in the arena; or else name itself.
const char *wf_schedule_current_name(struct wf_db *db, struct wf_arena *a, const char *name);

// Returns a copy of the schedule with that name, or NULL after refusing.
Wf__Schedule *wf_need_renamed_schedule(struct wf_op *op, const Wf__Schedule *old, const char *name);

// Moves everything that is stored under the schedule's name, except the resource itself.
void wf_schedule_move_rows(struct wf_op *op, const char *from, const char *to);

#endif
