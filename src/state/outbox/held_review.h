// SPDX-License-Identifier: Apache-2.0
// One pass judges the pages that rate limits hold again, from schema 8. It follows every entry that has recorded an
// event, so no rule needs to know whether its change concerns a held page.
//
// The pass copies the deadlines of waiting alerts into their rows (state/outbox/overrun.h), in slices. Then
// every held contact method looks again, as if its alerts had just arrived.
//
// At schema 8 and in degraded mode, the pass renews every waiting alert. Otherwise it renews only these:
//
//     after this                           the alerts
//     an alert is stored                   that one, if its rows lack its deadline
//     a page or a limit's end changes      whose rows lack a deadline: they were asked, or passed on
//     an event about the configuration     the same, and those of people whose contact methods have changed
//     an event about the cluster           all, because it may be the migration from schema 8
//
// Each alert to renew has a timer WF_DUE_HELD, which the pass deletes. If no pass comes, the timer does the work.
#ifndef WF_STATE_PAGING_DELIVERY_HELD_REVIEW_H
#define WF_STATE_PAGING_DELIVERY_HELD_REVIEW_H

#include "state/core/alert_row.h"

// Schedules the pass if any page is held: at once, or a few seconds later during a storm.
void wf_held_review_soon(struct wf_op *op);
// The same, but outside a storm it begins in this entry, so that what it releases needs no further entry.
void wf_held_review_now(struct wf_op *op);

// Call when the alert may have changed since its rows were added.
void wf_held_review_alert(struct wf_op *op, const struct wf_alert *a);
// Call when a page for alerts, or the end of a limit, has changed. Alerts that were asked may now answer otherwise.
void wf_held_review_asked(struct wf_op *op);

// The timer WF_DUE_HELD. Its id is "" for a slice of the pass, "*" for the asked alerts, or an alert's number.
void wf_held_review_fall_due(struct wf_op *op, const char *id);

#endif
