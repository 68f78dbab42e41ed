// SPDX-License-Identifier: Apache-2.0
// One pass judges all pages that rate limits hold again, from schema 8. It follows every entry that has recorded an
// event, so no rule needs to know whether its change concerns a held page.
//
// The pass copies each waiting alert's deadline into its rows (state/paging/delivery/overrun.h), in slices. Then every
// held contact method looks again, as if its alerts had just arrived.
#ifndef WF_STATE_PAGING_DELIVERY_HELD_REVIEW_H
#define WF_STATE_PAGING_DELIVERY_HELD_REVIEW_H

#include "state/core/machine.h"

// Schedules the pass if any page is held: at once, or a few seconds later during a storm.
void wf_held_review_soon(struct wf_op *op);
// The same, but outside a storm it begins in this entry, so that what it releases needs no further entry.
void wf_held_review_now(struct wf_op *op);
// The timer WF_DUE_HELD: does one slice.
void wf_held_review_fall_due(struct wf_op *op, const char *unused);

#endif
