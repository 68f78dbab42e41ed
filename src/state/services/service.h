// SPDX-License-Identifier: Apache-2.0
// Services: a kind of thing (state/core/resources/things.h), and what their settings mean for an alert.
#ifndef WF_STATE_SERVICE_H
#define WF_STATE_SERVICE_H

#include "state/core/machine.h"

enum { WF_ACK_MAX_S = 7 * 86400, WF_WAIT_MAX_S = 86400 };

// Returns when an alert that comes at that time begins to page: then, or after the maintenance.
wf_unix_ms wf_service_pages_from(const Wf__Service *s, wf_unix_ms at);

// The timer WF_DUE_RESUME: the maintenance has ended.
void wf_service_resume(struct wf_op *op, const char *name);

// Returns an alert's urgency at that time. *rises is when the support hours make it urgent, or
// INT64_MAX. wf_service_why_low() has the words: "has low urgency ...".
Wf__Urgency wf_service_urgency(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                               const Wf__Signal *signal, wf_unix_ms at, wf_unix_ms *rises);
// The same with a given clock for the support hours, which need not be stored. NULL: they do not apply.
struct wf_zone;
Wf__Urgency wf_service_urgency_in(struct wf_db *db, const struct wf_zone *zone,
                                  const Wf__Service *s, const Wf__Signal *signal, wf_unix_ms at,
                                  wf_unix_ms *rises);
const char *wf_service_why_low(struct wf_arena *a, wf_unix_ms rises);

// Returns how long an acknowledgement holds.
int64_t wf_service_ack_ms(const Wf__Service *s);

// A route's choice of policy travels as a copy of the service with that policy. Returns s itself
// if s is NULL, or if the policy is empty or deleted.
const Wf__Service *wf_service_with_policy(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Service *s, const char *policy);
// Returns the policy of such a copy, or "" for a service as it is stored.
const char *wf_service_routed_policy(struct wf_op *op, const Wf__Service *s);
// The same for a route's wait before paging. NULL stands for the service's own wait.
const Wf__Service *wf_service_with_wait(struct wf_arena *a, const Wf__Service *s,
                                        Google__Protobuf__Duration *wait);
// Records that wait in a new alert of s, with op->wait_route.
void wf_service_keep_wait(struct wf_op *op, const Wf__Service *s, Wf__Alert *m);
// Gives an open alert the wait that its route has now. Without one, the service's wait applies.
void wf_service_refresh_wait(struct wf_op *op, Wf__Alert *m);
// Returns s with the policy and the wait that routes chose for the alert.
const Wf__Service *wf_service_as_routed(struct wf_op *op, const Wf__Service *s, const Wf__Alert *m);
// 0: it pages at once.
int64_t wf_service_wait_ms(const Wf__Service *s);

#endif
