// SPDX-License-Identifier: Apache-2.0
// Updates to stakeholders, webhooks, subscribers and chat channels, during and after degraded mode. Nothing here
// has an effect before schema 6.
//
// - A private copy sends the posts that its node has accepted, and the updates that the cluster had queued.
// - The node spools a receipt for each delivery. Whoever merges the receipt skips that delivery.
// - An update without a receipt is sent again, labelled as a possible repeat.
#ifndef WF_STATE_PAGING_SPOOL_UPDATES_H
#define WF_STATE_PAGING_SPOOL_UPDATES_H

#include "state/core/machine.h"

// Call these before a page with that event or bulletin is sent. False: this recipient must be skipped.
bool wf_update_prepare_event(struct wf_op *op, Wf__Page *p, uint64_t seq, const char *recipient);
bool wf_update_prepare_bulletin(struct wf_op *op, Wf__Page *p, const Wf__Bulletin *b,
                                const char *recipient);
// Call when such a page has arrived.
void wf_update_arrived(struct wf_op *op, const Wf__Page *p);

// Why an event is being sent again, as the current state of its incident.
enum wf_resent {
    WF_NOT_RESENT,
    WF_RESENT_FOR_ORDER, // after a repeat of an older update. It keeps its idempotency key
    WF_RESENT_AS_NEWS, // after a post that it overrules. It gets a new key, so that nobody ignores it
};
// Reads WF_MARK_RESENT of the event.
enum wf_resent wf_update_resent(struct wf_db *db, uint64_t seq);
#define WF_RESENT_BULLETIN "bulletin" // a part of that mark

// Merges the receipts of op->spooled.
void wf_updates_merge(struct wf_op *op);
// Lets updates wait a moment for the rest of the spool that is being merged.
void wf_updates_expect_receipts(struct wf_op *op);
// Returns until when a timer that sends updates is postponed; 0 if it is not, or is another timer.
wf_unix_ms wf_updates_wait(struct wf_op *op, int due_kind, const char *id);

#endif
