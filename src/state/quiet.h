// SPDX-License-Identifier: Apache-2.0
// With which access an alert was acknowledged, snoozed or merged, or a call was answered. When that access
// is revoked, it pages again: else a thief's snooze would swallow the true alert for a week.
//
// All that one actor has made quiet with one access shares one grant (state/grants.h). So a revocation or
// an adoption costs the same however many alerts there are, and ticks do the rest.
#ifndef WF_STATE_QUIET_H
#define WF_STATE_QUIET_H

#include "state/alerts.h"

// Call it after an answer. It does nothing if that keeps no page back.
// on: the routing key or contact; NULL: the caller's access.
void wf_quiet_put(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, const char *on);
// The alert is resolved.
void wf_quiet_forget(struct wf_op *op, const struct wf_alert *a);

// Ends some of the answers of the grant with that number, which is an orphan.
void wf_quiet_fall_due(struct wf_op *op, const char *grant);

#endif
