// SPDX-License-Identifier: Apache-2.0
// Finds an example of each kind of alert that routes tell apart, before or after the changes. The search begins with
// a critical alert without labels. It adds labels so that a route matches, or no longer matches, and goes on from
// each alert that takes new routes.
#ifndef WF_STATE_PREVIEW_ROUTE_SAMPLES_H
#define WF_STATE_PREVIEW_ROUTE_SAMPLES_H

#include "query/preview/route_chains.h"

// The routes of an alert before and after the changes.
struct wf_chain_pair {
    const struct wf_route_chain *was, *is;
};

struct wf_routed_sample {
    const struct wf_sample_alert *alert;
    const GArray *was, *is; // see wf_route_chains()
    const GArray *pairs;    // of struct wf_chain_pair: those that may apply at the same time
    bool minor;             // its label "severity" is not critical
};

struct wf_sample_search {
    const char *from, *to;  // the service at which the alerts arrive, before and after
    const GPtrArray *names; // the values to try for the label of a route by label
    void (*visit)(void *ctx, const struct wf_routed_sample *sample); // which it must not keep
    void *ctx;
};

// Tries the alerts with the fewest labels first, within the limits of base/limits/previews.h.
void wf_search_samples(struct wf_survey_diff *c, const struct wf_sample_search *search);

#endif
