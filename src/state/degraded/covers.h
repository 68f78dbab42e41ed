// SPDX-License-Identifier: Apache-2.0
// Pages that nodes have sent by themselves, and why nobody gets them again. The rules:
//
// - Such a page goes on the record with its attempts. If a provider has taken it, it covers whatever
//   a rule wanted for that contact and its alerts until then. If not, it covers nothing.
// - After a stall, and while a spool comes in parts, old pages wait for what may cover them:
//   WF_MERGE_WAIT_MS, and WF_MERGE_MS at most. New ones do not.
// - A spool may never come. And a node that is still cut off may have had an alert sooner, and be
//   steps ahead. So what is wanted before WF_MERGE_MS have passed says that it may be a repeat.
// - A member that is newly down or suspect may be partitioned, and page for an alert before its source
//   retries at the majority. Pages of the following minute carry the label too.
#ifndef WF_STATE_COVERS_H
#define WF_STATE_COVERS_H

#include "state/core/machine.h"

void wf_covers_merge(struct wf_op *op, const Wf__SpooledPage *s);
// True if the contact has had the page for the alert that was meant then.
bool wf_covered(struct wf_op *op, int64_t alert, int64_t contact, wf_unix_ms meant);

// An entry has moved the time on; an item is being merged; more items follow.
void wf_covers_after_pause(struct wf_state *s, wf_unix_ms before);
void wf_covers_after_item(struct wf_op *op);
void wf_covers_expect(struct wf_state *s);
// This command opens an alert that nodes may have found, and paged for, by themselves.
void wf_covers_before_finding(struct wf_op *op);
// Call when a command wants a page. If the command was delayed, its node may have spooled it and paged.
void wf_covers_check_delay(struct wf_op *op);

// Return until when a contact's next page waits, and a page's next attempt; or 0.
wf_unix_ms wf_covers_wait(struct wf_op *op, int64_t contact);
wf_unix_ms wf_covers_wait_again(struct wf_op *op, const Wf__Page *p);
// True if the timer for the receipt of that SMS is late, so that no node may have been there to ask for it.
bool wf_covers_missed_receipt(struct wf_op *op, const Wf__Page *p);
// True if another node may have sent the same.
bool wf_covers_doubt(struct wf_op *op, const Wf__Page *p);

// Returns when the cluster last saw a sign that a node was in degraded mode, or 0.
wf_unix_ms wf_covers_last_stall(struct wf_op *op);
// Returns until when the first spools are awaited after an outage.
wf_unix_ms wf_covers_first_wait(struct wf_op *op);

#endif
