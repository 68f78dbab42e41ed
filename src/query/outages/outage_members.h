// SPDX-License-Identifier: Apache-2.0
// Which alerts belong to an incident's outage (docs/spec/silent-sources.md).
#ifndef WF_QUERY_OUTAGES_OUTAGE_MEMBERS_H
#define WF_QUERY_OUTAGES_OUTAGE_MEMBERS_H

#include "query/outages/alert_samples.h"

enum { WF_OUTAGE_OPEN_ALERTS_READ = 15000 };

struct wf_outage_members {
    const struct wf_alert_sample **alerts; // the oldest first
    size_t n;
    struct wf_held_place **places; // that the incident holds or has held
    size_t n_places;
    bool incomplete;
};

// Returns the time 15 minutes before the incident was declared, or before its first attached alert opened.
wf_unix_ms wf_outage_begins_at(struct wf_sampler *s, const Wf__Incident *inc);

// Returns the alerts that had opened by that time. Everything is in the sampler's arena.
struct wf_outage_members wf_outage_members_of(struct wf_sampler *s, const Wf__Incident *inc,
                                              wf_unix_ms until);

#endif
