// SPDX-License-Identifier: Apache-2.0
// Alerts whose acknowledgement or resolve is still in a spool that is being merged. From schema 10.
//
// - A part of the spool names such alerts. They take no step and page nobody until an answer arrives.
// - Other alerts do not wait.
// - The wait ends WF_AWAITED_MS after the last part of any spool, because the spool's node may have failed. No alert
//   waits for more than ten minutes.
#ifndef WF_STATE_AWAITED_H
#define WF_STATE_AWAITED_H

#include "state/core/machine.h"

enum { WF_AWAITED_MS = 30000, WF_AWAITED_PER_PART = 1500 };

// Call before a part's items are merged.
void wf_awaited_before_part(struct wf_op *op, const Wf__SpoolCommand *part);
// The item that is being merged has opened or repeated that alert.
void wf_awaited_follow_item(struct wf_op *op, int64_t alert);
// The alert has got an answer, or its answer was refused.
void wf_awaited_release(struct wf_op *op, int64_t alert);

// False if no alert waits.
bool wf_awaited_any(struct wf_op *op);
// For the alert's timer. If the alert waits, sets the timer again and returns true.
bool wf_awaited_postpone(struct wf_op *op, int64_t alert);
// True if an alert that does not wait has wanted a page for the contact method at that time or later.
bool wf_awaited_leaves_page(struct wf_op *op, int64_t contact, wf_unix_ms since);

// The timer WF_DUE_AWAITED.
void wf_awaited_fall_due(struct wf_op *op, const char *unused);

// For the node that gives its spool. True if a part may name alerts.
bool wf_state_awaits_answers(struct wf_state_reader *r);
// Lists the alerts of a page in the arena, and returns how many. The page's number may be provisional.
size_t wf_state_page_alerts(struct wf_state_reader *r, struct wf_arena *a, uint64_t page,
                            uint64_t **out);

#endif
