// SPDX-License-Identifier: Apache-2.0
// What is broken, recovered and unknown in an incident (docs/spec/silent-sources.md). wf_outage_lines() in
// domain/pager/outage_text.h turns a summary into its three lines of text.
#ifndef WF_QUERY_OUTAGES_OUTAGE_SUMMARY_H
#define WF_QUERY_OUTAGES_OUTAGE_SUMMARY_H

#include "query/outages/alert_samples.h"

enum wf_summary_detail {
    WF_SUMMARY_FULL,   // as in GetOutage
    WF_SUMMARY_COUNTS, // without each service's alerts and pages_at, which take most of the time
};

// Returns the summary in the reader's arena, or NULL if the incident has no alerts, and no silent source concerns it.
// The caller checks who may read the incident.
Wf__OutageSummary *wf_outage_summary(struct wf_state_reader *r, uint64_t incident,
                                     enum wf_summary_detail detail);
// The full summary, for an answer whose other parts read the same alerts. The sampler has the reader's arena.
Wf__OutageSummary *wf_outage_summary_sampled(struct wf_state_reader *r, struct wf_sampler *sampler,
                                             uint64_t incident);

// Like WF_SUMMARY_COUNTS, for a message that stays on the screen: the text says no duration.
Wf__OutageSummary *wf_outage_summary_lasting(struct wf_db *db, struct wf_arena *a,
                                             uint64_t incident);

#endif
