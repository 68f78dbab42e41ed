// SPDX-License-Identifier: Apache-2.0
// Finds the open alerts that began in a period, without reading all open alerts.
#ifndef WF_STATE_PAGING_TRIAGE_NEARBY_ALERTS_H
#define WF_STATE_PAGING_TRIAGE_NEARBY_ALERTS_H

#include "state/outages/causes.h"

// Calls visit() for the urgent alerts of services that opened in that period, apart from tests, drills, hotline calls and
// Watchfire's own alerts. The search goes both ways from the alert with the number `near`, which should lie in the period.
// The alert lasts only during the call.
void wf_nearby_alerts(struct wf_db *db, int64_t near, wf_unix_ms from, wf_unix_ms until,
                      void (*visit)(void *ctx, const Wf__Alert *m), void *ctx);
// The same for the period in which the symptoms of that cause may have opened.
void wf_alerts_near_cause(struct wf_db *db, const struct wf_cause *cause,
                          void (*visit)(void *ctx, const Wf__Alert *m), void *ctx);

#endif
