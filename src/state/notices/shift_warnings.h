// SPDX-License-Identifier: Apache-2.0
// Warns people who have a shift within four days and cannot be paged, and the schedule's owner. From schema 8.
//
// Each schedule is checked at 10:00 in its time zone. A warning never rings. It is repeated only after a check has
// found that the person can be paged, or has no shift within those days.
#ifndef WF_STATE_PAGING_DELIVERY_SHIFT_WARNINGS_H
#define WF_STATE_PAGING_DELIVERY_SHIFT_WARNINGS_H

#include "state/core/machine.h"

// Sets the timer for the schedule's next check, unless it is set.
void wf_shift_warnings_watch(struct wf_op *op, const Wf__Schedule *s);
void wf_shift_warnings_fall_due(struct wf_op *op, const char *schedule);

#endif
