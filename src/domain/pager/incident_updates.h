// SPDX-License-Identifier: Apache-2.0
// What the page behind a stakeholder's link may show. It owns nothing.
#ifndef WF_PAGER_INCIDENT_UPDATES_H
#define WF_PAGER_INCIDENT_UPDATES_H

#include "base/limits/outbound.h"
#include "watchfire/v1/log.pb-c.h"
#include "watchfire/v1/stakeholder.pb-c.h"

struct wf_incident_updates {
    const Wf__Stakeholder *stakeholder;
    const Wf__Event *event; // the update that has the link
    const Wf__Incident *incident;
    const Wf__Incident
        *merged;           // the link's own incident, if the page shows the incident that was kept
    const char *commander; // the display name, or ""
    const Wf__Sitrep *sitreps[WF_UPDATE_LINK_SITREPS]; // the current versions, newest first
    size_t n_sitreps;
};

#endif
