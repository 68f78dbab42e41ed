// SPDX-License-Identifier: Apache-2.0
// Decides when the alert of a health metric based on probes has to change. A single slow check must
// neither page nor resolve, so a level counts only after it has lasted. Pure.
#ifndef WF_PROBE_THRESHOLD_H
#define WF_PROBE_THRESHOLD_H

#include <stdbool.h>

#include "watchfire/v1/probe.pb-c.h"

// Starts as zeros. Times are monotonic, in ms, and above 0.
struct wf_threshold {
    int64_t reached_at[WF__PROBE_ACTION__PAGE + 1]; // since when at least this action is wanted
    int64_t lower_at;                               // since when less than the open alert is wanted
    int64_t reopen_at; // an alert that a person has resolved stays closed until then
    Wf__ProbeAction open;
};

// True if the alert should become `wanted` now. wanted is UNSPECIFIED while the value is unknown,
// and open is NOTE without an alert.
bool wf_threshold_step(struct wf_threshold *t, Wf__ProbeAction wanted, Wf__ProbeAction open,
                       int64_t hold_ms, int64_t now);

#endif
