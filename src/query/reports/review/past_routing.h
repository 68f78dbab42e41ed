// SPDX-License-Identifier: Apache-2.0
// Where today's routes would take a past alert. Results are in the given arena.
#ifndef WF_STATE_REPORTS_PAST_ROUTING_H
#define WF_STATE_REPORTS_PAST_ROUTING_H

#include "state/alert_rules/route.h"

// Returns the heartbeat that has opened the alert, or NULL.
const Wf__Heartbeat *wf_past_heartbeat(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

// Returns the name of the service that received the alert: that of its integration or monitor. If neither
// is known, as for an alert that a person triggered, it is the alert's own. NULL: its sender takes no routes.
const char *wf_past_origin(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

struct wf_past_routing {
    const Wf__Route *last;     // NULL: no route matches
    const Wf__Service *target; // with the policy and the wait that the routes choose
    const char *wait_route;    // the route that chooses the wait, or NULL
    int64_t steps;             // the work of matching
};

// Routes the alert from `origin`. False if it would not come to its service and escalation policy today.
bool wf_past_route(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m, const char *origin,
                   struct wf_past_routing *out);

// True if a route took the alert when it was opened.
bool wf_past_was_routed(struct wf_db *db, struct wf_arena *a, int64_t alert);

#endif
