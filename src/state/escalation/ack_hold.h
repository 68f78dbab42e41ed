// SPDX-License-Identifier: Apache-2.0
// Keeps an acknowledgement, snooze or merge from expiring, since schema 4:
//
// - while the alert belongs to an open incident with a commander, and for a minute afterwards;
//   from schema 9, not if alerts wait for it and the commander has gone silent (state/outages/causes.h);
// - from schema 9, while it is a symptom;
// - during the maintenance of its service;
// - from schema 8, outside the support hours, unless its severity is always urgent.
//
// Alert.ack_hold names the cause in advance. When ack_ends_at passes, only ack_hold remains.
//
// Since schema 5, ack_ends_at also moves on while the alert's probe is flapping.
#ifndef WF_STATE_ACK_HOLD_H
#define WF_STATE_ACK_HOLD_H

#include "state/alerts/alerts.h"

// Updates ack_hold and ack_ends_at of a service's alert. Returns when to look again, apart from ack_ends_at.
wf_unix_ms wf_ack_hold_follow(struct wf_op *op, struct wf_alert *a);

#endif
