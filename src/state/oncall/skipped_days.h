// SPDX-License-Identifier: Apache-2.0
// Days that a schedule's layers skip on purpose are no gaps. Stored shifts do not tell the two apart, so reads do
// that with SchedulePlan.skipped.
#ifndef WF_STATE_SKIPPED_DAYS_H
#define WF_STATE_SKIPPED_DAYS_H

#include "state/oncall/shifts.h"

// Returns a timeline that is 1 while the schedule's layers skip the day. It is in the arena, and read only.
struct wf_timeline wf_skipped_days(struct wf_db *db, struct wf_arena *a, const char *schedule);

// Like wf_shifts_find(), but times without anybody are split where skipped days begin and end, and have the field
// `skipped`. WF_SHIFTS_GAPS leaves the skipped days out.
size_t wf_shifts_and_skips(struct wf_db *db, struct wf_arena *a, const char *schedule,
                           const struct wf_shifts_asked *q, Wf__Shift ***out);

#endif
