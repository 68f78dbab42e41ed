// SPDX-License-Identifier: Apache-2.0
// Tracks the first message of each assignment of an alert to a person, for reports and the proof.
// Since schema 4; before it, the functions that take an op do nothing.
//
// - `paged.step` is set from the assignment until a provider accepts a message for it. `paged.due_at`
//   is when that message is due, until it leaves or is no longer wanted.
// - A page copies `step` to `told`, because its outcome may arrive after the alert is resolved.
// - The first page that is accepted counts. Its rows in `told` get `due_at`, and its event gets
//   PagerRecord.notifications.
// - If it has urgent alerts, it also gets a row in `urgent_pages`, which retention does not delete.
// - From schema 7, so does each further urgent page that can wake its person, such as a call after an
//   email. Its column `alerts` is 0.
// - A large page is counted in slices (state/outbox/slices.h). Its outcome's event has only the page's
//   number, and a further event after the last slice has the notifications.
#ifndef WF_STATE_NOTIFIED_H
#define WF_STATE_NOTIFIED_H

#include "state/alerts/alerts.h"
#include "state/outbox/slices.h"

// The alert was assigned to the person. Requires schema 4.
void wf_notified_assign(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p);
// Call when a new page has its rows in `told`.
void wf_notified_expect(struct wf_op *op, const Wf__Page *p);
// A provider has accepted the page. Completes the record of that outcome.
void wf_notified_sent(struct wf_op *op, const Wf__Page *p, Wf__PagerRecord *r);
// The same for one slice of a large page. False if it has no first messages left.
bool wf_notified_slice(struct wf_db *db, const struct wf_slice *s);
// Records what all slices of that page have counted.
void wf_notified_after_slices(struct wf_op *op, const struct wf_slice *last);
// A node without a quorum has already sent the message that is due.
void wf_notified_covered(struct wf_op *op, int64_t alert, const char *user);
// The alert stops paging the user, or everybody if user is NULL. Records whose message was overdue.
void wf_notified_stop(struct wf_op *op, const struct wf_alert *a, const char *user);
// Completes the record of the user's acknowledgement, for their MTTA.
void wf_notified_acknowledged(struct wf_op *op, int64_t alert, const char *user,
                              Wf__PagerRecord *r);
// Completes the record of the alert's first acknowledgement, for the MTTA of its service and team. The time begins
// with the first urgent page since the alert was last suppressed or moved.
void wf_notified_time_since_page(struct wf_op *op, const Wf__Alert *m, Wf__PagerRecord *r);
void wf_notified_set_back(struct wf_op *op, int64_t by);

// Returns when the message that the record reports was due for the alert, or 0 if it was not the first.
wf_unix_ms wf_notified_due(struct wf_db *db, int64_t alert, const Wf__PagerRecord *r);

#endif
