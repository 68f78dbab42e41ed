// SPDX-License-Identifier: Apache-2.0
// What messages say about a cause.
#ifndef WF_STATE_PAGING_TRIAGE_CAUSE_FACTS_H
#define WF_STATE_PAGING_TRIAGE_CAUSE_FACTS_H

#include "state/outages/causes.h"

struct wf_cause_facts {
    int64_t number;
    const char *id;                  // "ALT-9" or "HOLD-3"
    const Wf__Alert *alert;          // NULL for a place hold
    const Wf__PlaceHold *place_hold; // NULL for an alert
    struct wf_cause row;             // only zeros once its holds are over
    bool ended;                      // resolved, merged or released
    const char *maintenance;         // the name of the maintenance that suppresses it, or ""
    const Wf__Alert *request;        // with maintenance: the request to its planner, or NULL
    const char *service;             // its display name, or the place
    const char *title;               // "postgres is down (ALT-9)", or "Disk full (ALT-9, postgres)"
    const char
        *worker; // the user who has acknowledged it or its request, or holds the place; or ""
    const Wf__Incident *incident; // its open incident, or NULL
    const char *incident_id;      // that incident's ID; "" also if it is private or quiet
};

// False if there is no such cause.
bool wf_cause_facts(struct wf_db *db, struct wf_arena *a, int64_t cause,
                    struct wf_cause_facts *out);
// Returns the open incident to which the alert belongs, also through a merge; or NULL.
const Wf__Incident *wf_open_incident_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
// Returns the user who works on the alert, or did when it ended: whoever has acknowledged it. Or "".
const char *wf_cause_worker(const Wf__Alert *cause);

#endif
