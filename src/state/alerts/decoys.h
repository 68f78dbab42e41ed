// SPDX-License-Identifier: Apache-2.0
// Alerts that may be decoys: a thief's, with the key or the group of a true one (decision 0115).
//
// An access *shapes* an alert when it opens it, makes it more severe, or gives it its lease. When that access is
// revoked, the alert is *doubted*:
//
// - No alert waits for it: in a group, as a dependant, or merged. It keeps its place among its service's open alerts.
// - It has no lease and gets none, so fronts leave none of its firings out.
// - Only a firing ends the doubt. That one is routed anew, and begins at the first step in its own words.
// - If it was sent in other words before, it begins again with those at once, and the owners are woken.
#ifndef WF_STATE_DECOYS_H
#define WF_STATE_DECOYS_H

#include "state/alerts/alerts.h"

// The caller stores the alert after each function that may change *a.

// by is the caller, a routing key or the pager.
void wf_decoy_shaped(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by);
// Call it for each firing, before that replaces the alert's signal or is only counted.
void wf_decoy_fired(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const Wf__Signal *s,
                    bool replaces);
// A firing has ended the old alert, and has opened this one in another service.
void wf_decoy_took_over(struct wf_op *op, int64_t alert, const Wf__Alert *old);

// Doubts the alert. by has shaped it with an access that is revoked.
void wf_decoy_revoked(struct wf_op *op, struct wf_alert *a, const char *by);
// Tells the operators if the alert was moved to where it wakes nobody: its sender may never repeat it.
void wf_decoy_mover_revoked(struct wf_op *op, const struct wf_alert *a);
// An alert that an outsider of a restricted service has shaped is doubted, so that a real firing with its key pages.
// No outsider's trigger is a real firing: the first function lifts the doubt before it, and returns whether it did.
bool wf_decoy_before_outsider(struct wf_op *op, int64_t alert);
void wf_decoy_after_outsider(struct wf_op *op, int64_t alert, bool lifted);
// Call it when the alert is due. Doubts it if one of its routing keys is deleted, and ends a decoy's merges.
// Storms come by keys, so no table leads from a key to its alerts: a deletion has all alerts looked at.
void wf_decoy_look(struct wf_op *op, struct wf_alert *a);
// A person resolves the alert. Doubts it first, if a tick would have.
void wf_decoy_resolving(struct wf_op *op, struct wf_alert *a);
// Doubts the open alert of a probe or heartbeat that is changed: a thief may have made the old
// settings, revoked or not yet. Does nothing for 0.
void wf_decoy_source_changed(struct wf_op *op, int64_t alert);

// True if the alert is doubted or about to be, or its routing key, probe or heartbeat is an orphan.
bool wf_may_be_decoy(struct wf_op *op, const Wf__Alert *m);
// True if anybody but the pager has shaped the alert.
bool wf_decoy_is_shaped(struct wf_op *op, const struct wf_alert *a);

#endif
