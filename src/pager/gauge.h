// SPDX-License-Identifier: Apache-2.0
// A vital's number, and what it means. Numbers are millionths: the state has no floating point. Pure
// functions, any thread.
#ifndef WF_PAGER_GAUGE_H
#define WF_PAGER_GAUGE_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/clock.h"
#include "watchfire/v1/vital.pb-c.h"

enum { WF_GAUGE_ONE = 1000000, WF_GAUGE_FRESH_S = 300 };

struct wf_gauge {
    const Wf__Vital *vital;
    bool known; // there is a value
    int64_t value;
    wf_unix_ms pushed_at;
    const char *lacking; // a probe without fresh results, or NULL
};

// Reads a number such as "-99.95". False if it is none, or too large.
bool wf_gauge_parse(const char *text, int64_t *out);

// Requires an arena that does not fail. The result points into the vital.
Wf__VitalReading *wf_gauge_read(struct wf_arena *a, const struct wf_gauge *g, wf_unix_ms now);

#endif
