// SPDX-License-Identifier: Apache-2.0
// What the screens of a service say about planned work: whether it is suppressed, and which of its alerts still page.
#ifndef WF_STATE_PAGING_FORECAST_PLANNED_HOLD_H
#define WF_STATE_PAGING_FORECAST_PLANNED_HOLD_H

#include "state/alert_rules/holds.h"

// Returns the maintenance or silence that suppresses every new critical alert of the service at that time, or NULL.
// If others follow without a gap, it has the end of the last.
Wf__Hold *wf_forecast_planned_hold(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                                   wf_unix_ms at);

// Sets routed_to and routed_by_label.
void wf_forecast_routed_away(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                             wf_unix_ms at, Wf__ServiceActivity *out);

#endif
