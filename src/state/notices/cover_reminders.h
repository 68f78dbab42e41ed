// SPDX-License-Identifier: Apache-2.0
// Follows up on shifts that still need cover: those in a pending request, and those in somebody's time off. Nobody is
// reassigned. Requires schema 7.
//
// - The colleagues who were asked, are free and have not declined are reminded two days or more before the shift.
// - The requester is told on the last working day before it. So is the schedule's owner, except of a swap.
// - One message covers the next three days of shifts.
#ifndef WF_STATE_PAGING_DELIVERY_COVER_REMINDERS_H
#define WF_STATE_PAGING_DELIVERY_COVER_REMINDERS_H

#include "state/core/machine.h"

void wf_cover_reminders_fall_due(struct wf_op *op, const char *schedule);

// Call after these requests of one user were declined. Reports those in this schedule that nobody is left to accept.
void wf_cover_declined(struct wf_op *op, const Wf__Schedule *s, Wf__Override *const *list,
                       size_t n);

#endif
