// SPDX-License-Identifier: Apache-2.0
// Which access can have kept an alert's pages back. When that access is revoked:
//
// - What it has acknowledged, snoozed or merged pages again, and so does a call that it has answered.
// - What it has escalated or reassigned begins at the first step, unless somebody has acknowledged it.
// - What it has shaped (opened, made more severe, or leased) is doubted: it may be a decoy with a true
//   alert's key or group. It leads nobody and loses its lease. Its next firing is routed anew, and pages.
//   If it was sent in other words before, it begins again with those at once, and the owners are woken.
//
// All that one actor has made quiet with one access shares one grant (state/grants.h). So a revocation or
// an adoption costs the same however many alerts there are, and ticks do the rest.
#ifndef WF_STATE_QUIET_H
#define WF_STATE_QUIET_H

#include "state/alerts.h"

// Call it after an answer or a reassignment. It does nothing if that keeps no page back.
// on: the routing key or contact; NULL: the caller's access.
void wf_quiet_put(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, const char *on);
// Call it for each firing, before that replaces the alert's signal or is only counted. It ends a doubt.
void wf_quiet_fired(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const Wf__Signal *s,
                    bool replaces);
// by is the caller, a routing key or the pager. The alert must be stored afterwards.
void wf_quiet_shaped(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by);
// Doubts and stores the open alert of a probe or heartbeat that is changed: a thief may have made the old
// settings, revoked or not yet. Does nothing for 0.
void wf_quiet_source_changed(struct wf_op *op, int64_t alert);
// True if the alert is doubted, or its routing key, probe or heartbeat is an orphan.
bool wf_quiet_may_be_decoy(struct wf_op *op, const Wf__Alert *m);
// True if anybody but the pager has shaped the alert.
bool wf_quiet_is_shaped(struct wf_op *op, const struct wf_alert *a);
// Doubts the alert if one of its routing keys is deleted. The caller stores it. Storms come by keys,
// so these alerts have no rows here: a deletion has all alerts looked at.
void wf_quiet_check_keys(struct wf_op *op, struct wf_alert *a);
// The alert is resolved.
void wf_quiet_forget(struct wf_op *op, const struct wf_alert *a);

// Ends some of the answers of the grant with that number, which is an orphan.
void wf_quiet_fall_due(struct wf_op *op, const char *grant);

#endif
