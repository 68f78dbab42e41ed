// SPDX-License-Identifier: Apache-2.0
// Routes an alert within a survey, for all times at once. wf_route_find() cannot serve here, because the state
// from before the changes is gone. The test api.company compares the two.
#ifndef WF_STATE_PREVIEW_ROUTE_CHAINS_H
#define WF_STATE_PREVIEW_ROUTE_CHAINS_H

#include "state/alert_rules/route.h"
#include "query/preview/comparison.h"

// An example of the alerts that take the same routes.
struct wf_sample_alert {
    Wf__Signal signal;
    const char
        *assumed_route; // counts as matching, because no example of its patterns is known; or NULL
};

// The routes that an alert takes, one for each service that it passes.
struct wf_route_chain {
    const Wf__Route *routes[WF_ROUTE_HOPS_MAX];
    size_t n_routes;
    struct wf_destination to;
    // The last of them that routes by label, and the service that it finds. Otherwise NULL.
    const Wf__Route *by_label;
    const char *named;
};

// True if the route matches the alert in that service, apart from its hours. The arena is for scratch.
bool wf_sample_matches(struct wf_arena *a, const struct wf_sample_alert *alert,
                       const Wf__Service *service, const Wf__Route *r);

// Returns the chains that an alert for the service can take, as struct wf_route_chain. The last one has no hours.
// Adds each route that is tested to `tested`, unless that is NULL.
GArray *wf_route_chains(struct wf_arena *a, const struct wf_survey *s, const char *service,
                        const struct wf_sample_alert *alert, GPtrArray *tested);

// Returns the chain's first route that the changes add, edit or delete; or NULL.
const Wf__Route *wf_first_changed_route(const struct wf_survey_diff *c,
                                        const struct wf_route_chain *chain);

// Returns the chain that applies at that time, and lowers *until to when that may change. The chains may be from either
// survey.
const struct wf_route_chain *wf_route_chain_at(struct wf_survey *after, const GArray *chains,
                                               wf_unix_ms at, wf_unix_ms *until);

#endif
