// SPDX-License-Identifier: Apache-2.0
// The subscriptions of contacts for web push. They stand in a table of their own, and in no event and
// no answer. One that has ended disables its contact, so that its owner sees what has happened.
#ifndef WF_STATE_DEVICES_H
#define WF_STATE_DEVICES_H

#include "state/core/machine.h"

// Refuses a subscription that does not fit, or does not go with the channel. s may be NULL.
bool wf_need_device(struct wf_op *op, Wf__Channel channel, const Wf__PushSubscription *s);

// Gives a contact its subscription; NULL: it has none.
void wf_device_set(struct wf_op *op, int64_t contact, const Wf__PushSubscription *s);

// Returns a contact's subscription in the arena, or NULL.
Wf__PushSubscription *wf_device_read(struct wf_db *db, struct wf_arena *a, int64_t contact);

#endif
