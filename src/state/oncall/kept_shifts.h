// SPDX-License-Identifier: Apache-2.0
// An edit takes effect at the next handoff. If a schedule's new rules would put other people on call now, it keeps
// the running shift of its old rules in Schedule.kept_shifts. These replace the layers' shifts, and overrides apply
// to them. So cover holds even for somebody whom the edit removes. Since schema 10.
#ifndef WF_STATE_KEPT_SHIFTS_H
#define WF_STATE_KEPT_SHIFTS_H

#include "state/core/machine.h"

// Sets and stores after->kept_shifts. Call when after is stored, and its new plan is not yet. A primary comes before
// its followers.
void wf_kept_shifts_update(struct wf_op *op, const Wf__Schedule *before, Wf__Schedule *after,
                           const Wf__SchedulePlan *plan);

// Removes the schedule's kept shifts, and stores it. False if it has none. The caller refreshes its shifts.
bool wf_kept_shifts_end(struct wf_op *op, Wf__Schedule *s);

// Call when an offboarding or its undo has replaced people in a primary or a follower, before its shifts are refreshed.
// Ends each follower's kept shifts where its person would be their own backup.
void wf_kept_shifts_avoid_own_backup(struct wf_op *op, const char *schedule);

// Removes the kept shifts if they are over, and otherwise sets a timer for their end.
void wf_kept_shifts_expire(struct wf_op *op, Wf__Schedule *s);

// Returns the end of the last kept shift, or 0.
wf_unix_ms wf_kept_until(const Wf__Schedule *s);

#endif
