// SPDX-License-Identifier: Apache-2.0
// Whether each alert and service of an outage is broken, recovered or unknown, now and earlier.
#ifndef WF_QUERY_OUTAGES_OUTAGE_STATES_H
#define WF_QUERY_OUTAGES_OUTAGE_STATES_H

#include "query/outages/outage_members.h"

// A service is in the highest state that one of its alerts is in.
enum wf_outage_state {
    WF_OUTAGE_ABSENT, // it has not opened yet, or a later alert tells what has become of it
    WF_OUTAGE_RECOVERED,
    WF_OUTAGE_UNKNOWN,
    WF_OUTAGE_BROKEN,
    WF_OUTAGE_STATES,
};

struct wf_outage_service {
    const char *name; // as the samples have it
    enum wf_outage_state state;
    wf_unix_ms since;
    unsigned alerts[WF_OUTAGE_STATES];
};

struct wf_outage_alert {
    const struct wf_alert_sample *sample;
    enum wf_outage_state state;
    const struct wf_source_gap *gap; // that makes it unknown, or NULL
    size_t service;                  // an index into the services
};

// Everything is in the sampler's arena.
struct wf_outage_states {
    struct wf_outage_alert *alerts; // in the order of the members
    size_t n_alerts;
    struct wf_outage_service *services;
    size_t n_services;
    Wf__OutagePoint **history;
    size_t n_history;
};

struct wf_outage_states wf_outage_states_at(struct wf_sampler *s,
                                            const struct wf_outage_members *members,
                                            const struct wf_source_gaps *gaps, wf_unix_ms at);

#endif
