// SPDX-License-Identifier: Apache-2.0
// Which access can have kept an alert's pages back. When that access is revoked:
//
// - What it has acknowledged, snoozed or merged pages again, and so does a call that it has answered.
// - What it has escalated or reassigned begins at the first step, unless somebody has acknowledged it.
// - A problem that it has accepted opens its alert again.
// - What it has shaped is doubted (state/alerts/decoys.h).
//
// All that one actor has made quiet with one access shares one grant (state/auth/grants.h). So a revocation or
// an adoption costs the same however many alerts there are, and ticks do the rest.
#ifndef WF_STATE_QUIET_H
#define WF_STATE_QUIET_H

#include "state/alerts/alerts.h"

// Call it after an answer or a reassignment. It does nothing if that keeps no page back.
// on: the routing key or contact; NULL: the caller's access.
void wf_quiet_put(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, const char *on);
// The alert takes over another alert's acknowledgement, and depends on the same credential. False if that is revoked.
bool wf_quiet_inherit(struct wf_op *op, const struct wf_alert *a, int64_t from);
// The caller has accepted the problem of this resolved alert.
void wf_quiet_accepted(struct wf_op *op, const struct wf_alert *a);
// The caller has shaped the alert.
void wf_quiet_shaped(struct wf_op *op, const struct wf_alert *a);
// True if any caller has.
bool wf_quiet_is_shaped(struct wf_op *op, const struct wf_alert *a);
// Begins a query for the names of those callers.
sqlite3_stmt *wf_quiet_shapers(struct wf_db *db, int64_t alert);
// Returns who has shaped the alert with an access that is revoked, if no tick has come for that yet. Else NULL.
const char *wf_quiet_revoked_shaper(struct wf_op *op, int64_t alert);
// True if the alert's acknowledgement or merge waits for such a tick.
bool wf_quiet_is_ending(struct wf_op *op, const struct wf_alert *a);
// The alert is resolved, or a firing replaces it.
void wf_quiet_forget(struct wf_op *op, const struct wf_alert *a);

// Ends some of the answers of the grant with that number, which is an orphan.
void wf_quiet_fall_due(struct wf_op *op, const char *grant);

#endif
