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
enum { WF_GAUGE_MINUTES = 60, WF_GAUGE_MINUTE_MS = 60000 };

struct wf_gauge {
    const Wf__Vital *vital;
    bool known; // there is a value
    int64_t value;
    wf_unix_ms pushed_at;
    const char *lacking; // a probe without fresh results, or NULL
};

// Reads a number such as "-99.95". False if it is none, or too large.
bool wf_gauge_parse(const char *text, int64_t *out);

// How long a pushed value counts.
int64_t wf_gauge_fresh_ms(const Wf__Vital *v);

// Requires an arena that does not fail. The result points into the vital.
Wf__VitalReading *wf_gauge_read(struct wf_arena *a, const struct wf_gauge *g, wf_unix_ms now);

// A vital's last number in each of WF_GAUGE_MINUTES minutes, as a ring. Begins as {0}.
struct wf_gauge_history {
    int64_t minute[WF_GAUGE_MINUTES]; // since 1970; 0: the slot is empty
    int64_t value[WF_GAUGE_MINUTES];
};

void wf_gauge_history_put(struct wf_gauge_history *h, wf_unix_ms at, int64_t value);
// Sets r->last_hour to the minutes up to now. Requires an arena that does not fail.
void wf_gauge_history_show(struct wf_arena *a, const struct wf_gauge_history *h, wf_unix_ms now,
                           Wf__VitalReading *r);

#endif
