// SPDX-License-Identifier: Apache-2.0
// Who gets the status site's updates (decision 0110). The rules:
//
// - A stranger's form makes a subscriber who gets one request for confirmation and nothing else. An
//   address has at most one of these a day, and all together WF_SUBSCRIBE_HOURLY an hour.
// - The answer never tells whether an address has subscribed.
// - A confirmation replaces what the address had before: so people change their groups.
// - Addresses are in no event, and strangers make no event.
#ifndef WF_STATE_SUBSCRIBERS_H
#define WF_STATE_SUBSCRIBERS_H

#include "state/core/machine.h"

// Returns a subscriber in the arena, or NULL. wf_subscriber_store() writes one that was changed.
Wf__Subscriber *wf_subscriber_read(struct wf_db *db, struct wf_arena *a, int64_t number);
void wf_subscriber_store(struct wf_op *op, int64_t number, const Wf__Subscriber *s);
// Returns what its links are made of, or NULL.
const char *wf_subscriber_key(struct wf_db *db, struct wf_arena *a, int64_t number);

// Checks whether a stranger may subscribe that address now. The error is for the stranger.
int wf_subscribe_check(struct wf_db *db, struct wf_arena *a, const char *address, wf_unix_ms now,
                       struct wf_err *err);

void wf_subscriber_create(struct wf_op *op, const Wf__CreateSubscriberRequest *r);
void wf_subscriber_delete(struct wf_op *op, const Wf__DeleteSubscriberRequest *r);
void wf_subscribe(struct wf_op *op, const Wf__SubscribeCommand *c);
void wf_subscription(struct wf_op *op, const Wf__SubscriptionCommand *c);
// Forgets those who have not confirmed in time.
void wf_subscribers_fall_due(struct wf_op *op, const char *id);

int wf_query_subscribers(struct wf_state_reader *r, const Wf__ListSubscribersRequest *req,
                         ProtobufCMessage **out, struct wf_err *err);

#endif
