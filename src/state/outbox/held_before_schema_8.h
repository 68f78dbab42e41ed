// SPDX-License-Identifier: Apache-2.0
// Only for logs of schemas 4 to 7, in which each change asked for its own review of the pages that rate limits hold.
// From schema 8 these functions do nothing, because state/outbox/held_review.h reviews all such pages.
#ifndef WF_STATE_PAGING_DELIVERY_HELD_BEFORE_SCHEMA_8_H
#define WF_STATE_PAGING_DELIVERY_HELD_BEFORE_SCHEMA_8_H

#include "state/alerts/alerts.h"

// --- schemas 4 to 7 ---

// The page was stored. If it cannot have arrived so far, what waits behind it may leave.
void wf_before_schema_8_page_stored(struct wf_op *op, const Wf__Page *p);
// The page's alerts were passed on to that contact method. Its person now depends on what waited there already.
void wf_before_schema_8_passed_to(struct wf_op *op, const Wf__Page *p, int64_t contact);
// Brings a waiting row's ends_at up to date with the step's deadline. The limit holds the row until held_until.
void wf_before_schema_8_renew_row(struct wf_op *op, int64_t alert, int64_t contact,
                                  wf_unix_ms ends_at, wf_unix_ms held_until, wf_unix_ms deadline);

// --- schema 7 ---

// The alert has left a step. Pages that a limit still holds are judged by the end of the new step.
void wf_schema_7_step_taken(struct wf_op *op, const struct wf_alert *a);
// A merge has moved the end of the step forward. This judges nobody yet, because the outcomes of spooled pages may
// still follow: only a contact method that is really held asks the alert.
void wf_schema_7_step_shortened(struct wf_op *op, const struct wf_alert *a);
// The page fails over. Its person may now depend on what a limit holds for another contact method.
void wf_schema_7_page_failed(struct wf_op *op, const Wf__Page *p);
// The alert stops waiting. Limits depend on the services that wait, so the others' pages may leave sooner.
void wf_schema_7_alert_leaves(struct wf_op *op, int64_t alert);
// The contact method has changed. What a limit holds may never leave now, and its step must learn that at once.
void wf_schema_7_contact_changed(struct wf_op *op, int64_t contact);

#endif
