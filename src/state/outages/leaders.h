// SPDX-License-Identifier: Apache-2.0
// Alerts that page in place of others of their group. For dependencies, see state/outages/causes.h. An
// alert leads while it is acknowledged, or has reached somebody and still escalates. One that is held
// back or merged leads nobody, so alerts never wait for each other. Nor does one that may be a decoy (state/alerts/quiet.h), or
// that may have been over since its acknowledgement (state/integrations/episodes.h).
// The primary pager counts as a step that reaches somebody.
#ifndef WF_STATE_LEADERS_H
#define WF_STATE_LEADERS_H

#include "state/alert_rules/holds.h"

// Checks a service's dependencies and groups.
void wf_leaders_check(struct wf_op *op, const Wf__Service *s);
// False if the alert may be a decoy, a test or over, so that no other alert may wait for it.
bool wf_may_stand_in(struct wf_op *op, const Wf__Alert *m);
// Adds the signal's values for these labels to the hash.
void wf_hash_labels(struct wf_hash *h, const char *service, const Wf__Signal *signal,
                    const char *const *names, size_t n);

// Writes the key that the alerts of one group share. False if the alert joins no group.
bool wf_group_key(const struct wf_case *c, uint8_t key[WF_HASH_SIZE]);
// Returns the longest time between the opening of a group's first alert and that of another.
int64_t wf_group_window_ms(const Wf__Service *s);

// Returns the hold of a dependency or a group for an alert that was opened at since, or NULL.
Wf__Hold *wf_leaders_hold(struct wf_case *c, int64_t alert, wf_unix_ms since, Wf__Urgency urgency);

// Notes whether an alert leads, and whom it follows. If it leads no longer, its followers fall due.
void wf_leaders_store(struct wf_op *op, const struct wf_alert *a);
bool wf_leaders_has_followers(struct wf_op *op, int64_t leader);
// Has the next ticks look at the alerts that this alert suppresses.
void wf_leaders_release(struct wf_op *op, int64_t leader);
void wf_leaders_fall_due(struct wf_op *op, const char *number);

// Resolves the alert if a person has resolved the leader of its group. True if it did.
bool wf_leaders_resolve_along(struct wf_op *op, struct wf_alert *a);

#endif
