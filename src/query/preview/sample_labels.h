// SPDX-License-Identifier: Apache-2.0
// Adds labels, or lines of details, to an example of an alert so that a route's matchers hold or fail. A label that the
// alert has is never changed. New values are in the arena.
#ifndef WF_STATE_PREVIEW_SAMPLE_LABELS_H
#define WF_STATE_PREVIEW_SAMPLE_LABELS_H

#include "query/preview/route_chains.h"

// A route, and the service that it belongs to.
struct wf_sampled_route {
    const Wf__Route *route;
    const Wf__Service *service;
};

void wf_sample_add_label(struct wf_arena *a, struct wf_sample_alert *alert, const char *name,
                         const char *value);

// Returns the number of the route's matchers, on labels and on details.
size_t wf_route_count_matchers(const Wf__Route *r);
// Returns the most alternatives of any of them: 2 for app=~db|web. `choice`, below, selects one.
size_t wf_route_count_choices(const Wf__Route *r);

// Makes the route match. False if it contradicts the alert.
bool wf_sample_make_match(struct wf_arena *a, struct wf_sample_alert *alert,
                          struct wf_sampled_route r, size_t choice);
// Makes the matcher with that number fail. False if that is not possible.
bool wf_sample_make_fail(struct wf_arena *a, struct wf_sample_alert *alert,
                         struct wf_sampled_route r, size_t matcher, size_t choice);

#endif
