// SPDX-License-Identifier: Apache-2.0
// When an alert waits for its primary pager, when Watchfire takes over, and what it sends there
// (docs/guides/backup-pager.md). Requests go through the outbound queue, in order for each alert.
//
// - The primary pager is the first step (state/escalation/primary_step.h), so a suppressed alert is not
//   forwarded yet. A low-urgency alert ends there. An alert that gets worse goes on at once.
// - Once Watchfire has taken over, or the alert was acknowledged here, it never waits again.
// - A private copy has no links and does not wait. Merging its page records the takeover.
#ifndef WF_STATE_PRIMARY_TAKEOVER_H
#define WF_STATE_PRIMARY_TAKEOVER_H

#include "state/alerts/alerts.h"

// For an alert that would page for the first time now. Returns its hold, or NULL if it pages.
Wf__Hold *wf_primary_hold(struct wf_op *op, const struct wf_alert *a);
// The alert was stored. Queues what the primary pager does not know yet.
void wf_primary_follow(struct wf_op *op, const struct wf_alert *a);
// An attempt to send the request of that record has ended.
void wf_primary_result(struct wf_op *op, const Wf__PagerRecord *sent,
                       const Wf__OutboundResultCommand *c);

// The rest does nothing before schema 5.

// True if the alert has waited for its primary pager, or was acknowledged there.
bool wf_primary_has_begun(struct wf_op *op, const struct wf_alert *a);
// True if a person has resolved this forwarded alert there. That also resolves its group and merged alerts.
bool wf_primary_resolves_others(struct wf_op *op, const Wf__Alert *m);
// The alert got worse. If the primary pager has it, Watchfire takes over as soon as nothing suppresses it.
void wf_primary_worsened(struct wf_op *op, const struct wf_alert *a);
// The alert skips the primary pager from now on.
void wf_primary_release(struct wf_op *op, const struct wf_alert *a);
// A node has paged for the alert in degraded mode at that time. Ends its wait as of then, and stores it.
void wf_primary_paged_alone(struct wf_op *op, struct wf_alert *a, wf_unix_ms at);

#endif
