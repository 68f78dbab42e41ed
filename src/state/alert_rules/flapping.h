// SPDX-License-Identifier: Apache-2.0
// Makes a check page that fails most of the time, but never for as long as its service's wait_before_paging.
// Since schema 4.
//
// Each key has a balance. It grows while the key fires, up to the wait, and shrinks at the same rate while the
// key does not. A new alert waits for the rest. Between alerts, the balance is the time left on a timer.
#ifndef WF_STATE_FLAPPING_H
#define WF_STATE_FLAPPING_H

#include "state/alerts/alerts.h"

// Returns the balance with which an alert opens, if its key's balance runs out at zero_at.
int64_t wf_flapping_balance(wf_unix_ms zero_at, wf_unix_ms opened, int64_t wait);
// Returns when the balance runs out after an alert that opened with the balance `waited`.
wf_unix_ms wf_flapping_zero_at(const Wf__Alert *resolved, int64_t waited, int64_t wait);

// Returns the balance with which a signal of the service would open an alert at that time.
int64_t wf_flapping_balance_at(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                               const char *key, wf_unix_ms at);
// Sets waited_before of a service's new alert.
void wf_flapping_opened(struct wf_op *op, struct wf_alert *a);
// Keeps the balance of an alert that has just been resolved.
void wf_flapping_resolved(struct wf_op *op, const struct wf_alert *a);
// A balance has reached zero.
void wf_flapping_fall_due(struct wf_op *op, const char *id);

#endif
