// SPDX-License-Identifier: Apache-2.0
// What the report of on-call hours needs of the past, and would otherwise lose. Since schema 4; before
// it, the functions that take an op do nothing. Retention deletes none of it.
//
// - `past_shifts` has the rows that have left `shifts`: old rows, and those of deleted schedules.
// - `past_settings` has the time zone and team that a schedule had until some time, and the time zone
//   that a user had (state/auth/users.h).
#ifndef WF_STATE_PAST_H
#define WF_STATE_PAST_H

#include "state/core/machine.h"

// Call before the schedule's rows that have ended by that time are deleted. The current row counts as
// ending now.
void wf_past_keep_shifts(struct wf_op *op, const char *schedule, wf_unix_ms ended_by);

// Call when a schedule changes. old is NULL for a new schedule, and s for a deleted one.
void wf_past_keep_schedule(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);

// Returns the schedule's time zones as they are stored: its own, and then those of the people whose
// layer has another. "Europe/Berlin ada=America/New_York".
const char *wf_past_zones_of(struct wf_arena *a, const Wf__Schedule *s);
// Returns a user's zone in such a text, in the arena.
const char *wf_past_zone_for(struct wf_arena *a, const char *zones, const char *user);

#endif
