// SPDX-License-Identifier: Apache-2.0
// Reminders before a shift, at the times in User.shift_reminders.
//
// - Each schedule has one timer, set to its next reminder. When it fires, it sends the reminders whose
//   times lie between when it was due and now. So a stall loses none, and nothing else is stored.
// - A reminder whose time had passed when the shift was assigned is not sent. Nor is a reminder of a
//   shift that has started.
// - A shift starts when its user was not on call in that schedule just before.
#ifndef WF_STATE_SHIFT_REMINDERS_H
#define WF_STATE_SHIFT_REMINDERS_H

#include "state/core/machine.h"

// Refuses what does not fit in a user's shift_reminders.
void wf_shift_reminders_check(struct wf_op *op, const Wf__User *u);
// Call after a user's profile was stored.
void wf_shift_reminders_follow(struct wf_op *op, const Wf__User *u);
// Call after a schedule's shifts may have changed.
void wf_shift_reminders_look(struct wf_op *op, const char *schedule);
void wf_shift_reminders_fall_due(struct wf_op *op, const char *schedule);

#endif
