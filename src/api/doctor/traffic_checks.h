// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of real traffic: streaks of failures, and probes that do not run.
#ifndef WF_API_TRAFFIC_CHECKS_H
#define WF_API_TRAFFIC_CHECKS_H

#include "api/core/context.h"
#include "state/core/streaks.h"

// Returns the clock by which this node judges streaks. Any thread.
struct wf_streak_clock wf_traffic_clock(const struct wf_api *api, wf_unix_ms now);

#endif
