// SPDX-License-Identifier: Apache-2.0
// Writes the matchers that single out one noisy alert. One rule usually watches many hosts, and the period
// shows only those that have fired, so the matchers name everything that the alert's occurrences had.
#ifndef WF_STATE_REPORTS_ROUTE_MATCHERS_H
#define WF_STATE_REPORTS_ROUTE_MATCHERS_H

#include "base/limits/alerts.h"
#include "query/reports/review/what_if.h"

// The alerts of w that share latest's noise key. Results are in w's arena.
struct wf_occurrences {
    struct wf_what_if *w;
    const struct wf_past_alert *latest;
};

// Returns the label that names the alert's rule or monitor, or NULL.
const char *wf_naming_label(const Wf__Signal *s);

// Returns a matcher for the label's value, or NULL unless every occurrence has that value.
const char *wf_shared_label_matcher(const struct wf_occurrences *o, const char *label);

// Lists matchers that fit every occurrence, and no other alert of w. Returns their number, or 0 if there are none.
size_t wf_identifying_matchers(const struct wf_occurrences *o, const char *out[WF_MATCHERS_MAX]);

#endif
