// SPDX-License-Identifier: Apache-2.0
// Drafts a route that matches one noisy alert and no other alert of its service. The route leads where
// the alert goes today, so only the wait that the caller adds changes anything.
#ifndef WF_STATE_REPORTS_ROUTE_DRAFT_H
#define WF_STATE_REPORTS_ROUTE_DRAFT_H

#include "query/reports/review/what_if.h"

struct wf_route_draft {
    Wf__Route *route;      // without a wait
    const char *condition; // the matchers that single out the alert, for people
    int64_t wait_ms;       // the alert's wait today
};

// Drafts the route for the alerts with that wf_noise_key(), in w's arena. False if there is no such route.
bool wf_draft_route(struct wf_what_if *w, uint64_t noise_key, struct wf_route_draft *out);

#endif
