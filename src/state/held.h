// SPDX-License-Identifier: Apache-2.0
// Pages that the limit on how often a phone rings holds back, on the record. One event says so for a
// contact until its next page, however many alerts wait. It is in the proof of each of them.
#ifndef WF_STATE_HELD_H
#define WF_STATE_HELD_H

#include "state/machine.h"

// The contact's alerts wait until then.
void wf_held_until(struct wf_op *op, const Wf__Contact *c, wf_unix_ms until);
// The wait is over: that page leaves, or, with 0, nothing waits any more.
void wf_held_end(struct wf_op *op, int64_t contact, int64_t page);
// Call before an alert stops waiting without a page.
void wf_held_keep(struct wf_op *op, int64_t alert);

// Selects the events that hold back the alert ?1 now.
#define WF_HELD_EVENTS                                                                             \
    "SELECT n FROM waiting w CROSS JOIN marks m ON m.kind = 35 AND name = printf('%d', contact)"   \
    " WHERE alert = ?1 AND w.kind = 1"

#endif
