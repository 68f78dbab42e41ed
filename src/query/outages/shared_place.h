// SPDX-License-Identifier: Apache-2.0
// The place from which at least four fifths of the recent alerts come, if they belong to three services or more
// (docs/spec/silent-sources.md).
#ifndef WF_QUERY_OUTAGES_SHARED_PLACE_H
#define WF_QUERY_OUTAGES_SHARED_PLACE_H

#include "query/outages/alert_samples.h"

// Returns the place that the incident's commander is offered to hold, or NULL.
Wf__SharedPlace *wf_shared_place_offer(struct wf_sampler *sampler, uint64_t incident);

// Returns a sentence for the page of that alert, or "". It reads only the newest alerts.
const char *wf_shared_place_sentence(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                     wf_unix_ms now);

#endif
