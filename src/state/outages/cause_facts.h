// SPDX-License-Identifier: Apache-2.0
// What messages say about a cause.
#ifndef WF_STATE_PAGING_TRIAGE_CAUSE_FACTS_H
#define WF_STATE_PAGING_TRIAGE_CAUSE_FACTS_H

#include "state/core/machine.h"

struct wf_cause_facts {
    const Wf__Alert *alert;
    const char *service;          // its display name
    const char *title;            // "postgres is down (ALT-9)", or "Disk full (ALT-9, postgres)"
    const char *worker;           // the user who has acknowledged it, or ""
    const Wf__Incident *incident; // its open incident, or NULL
    const char *incident_id;      // that incident's ID; "" also if it is private or quiet
};

// False if there is no such alert.
bool wf_cause_facts(struct wf_db *db, struct wf_arena *a, int64_t cause,
                    struct wf_cause_facts *out);
// Returns the open incident to which the alert belongs, also through a merge; or NULL.
const Wf__Incident *wf_open_incident_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

#endif
