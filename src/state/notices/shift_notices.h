// SPDX-License-Identifier: Apache-2.0
// Notifies people of cover requests that affect them, and before schema 10 of overrides and schedule
// edits (see shift_news.h). The user who made the change gets no message. Dry runs, change sets and schema 2 send nothing.
#ifndef WF_STATE_SHIFT_NOTICES_H
#define WF_STATE_SHIFT_NOTICES_H

#include "state/core/machine.h"

// Sends one message per recipient about n >= 1 overrides or requests of one user, ordered by
// schedule. event is an enum wf_cover_event (state/oncall/overrides.h).
void wf_notify_cover(struct wf_op *op, int event, Wf__Override *const *list, size_t n);

// Tells shifts->instead_of that a change has given them shifts during their time off, between these times.
void wf_notify_time_off_conflict(struct wf_op *op, const Wf__Override *shifts, bool requested);

// Before schema 10: notifies each user who gains or loses on-call time.
void wf_notify_shift_changes(struct wf_op *op, const Wf__ShiftReport *report);

#endif
