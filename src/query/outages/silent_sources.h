// SPDX-License-Identifier: Apache-2.0
// Describes the sources that are silent, or have left alerts to close (docs/spec/silent-sources.md).
#ifndef WF_QUERY_OUTAGES_SILENT_SOURCES_H
#define WF_QUERY_OUTAGES_SILENT_SOURCES_H

#include "query/outages/outage_states.h"

struct wf_source_view {
    const Wf__Incident *incident;
    const struct wf_outage_members *members;
    const struct wf_outage_states *states;
    const struct wf_source_gaps *gaps;
    wf_unix_ms at;  // of the states: now, or the incident's end
    wf_unix_ms now; // for the alerts to close
    bool lasting;   // the text is read later, so it has no durations
};

// Lists the sources that concern the incident.
size_t wf_silent_sources_of(struct wf_sampler *s, const struct wf_source_view *view,
                            Wf__SilentSource ***out);

// Sets the silent_source of a heartbeat's condition.
void wf_heartbeat_fill_source(struct wf_state_reader *r, Wf__Heartbeat *h);

#endif
