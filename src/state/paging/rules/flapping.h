// SPDX-License-Identifier: Apache-2.0
// Makes a check page that fails most of the time, but never for as long as its service's wait_before_paging.
// Since schema 4.
//
// Each key has a balance. It grows while the key fires, up to the wait, and shrinks at the same rate while the
// key does not. A new alert waits for the rest. Between alerts, the balance is the time left on a timer.
#ifndef WF_STATE_FLAPPING_H
#define WF_STATE_FLAPPING_H

#include "state/paging/alerts/alerts.h"

// Sets waited_before of a service's new alert.
void wf_flapping_opened(struct wf_op *op, struct wf_alert *a);
// Keeps the balance of an alert that has just been resolved.
void wf_flapping_resolved(struct wf_op *op, const struct wf_alert *a);
// A balance has reached zero.
void wf_flapping_fall_due(struct wf_op *op, const char *id);

#endif
