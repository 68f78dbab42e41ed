// SPDX-License-Identifier: Apache-2.0
// The incidents that were merged into an incident.
#ifndef WF_STATE_INCIDENT_DUPLICATES_H
#define WF_STATE_INCIDENT_DUPLICATES_H

#include "state/core/machine.h"

// Lists who held a role in one of inc's duplicates, in the arena. A duplicate that was reopened does not count.
size_t wf_merged_responders(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                            Wf__MergedResponder ***out);

// True if that is the incident `kept`, or was merged into it, also through other incidents.
bool wf_incident_leads_to(struct wf_db *db, struct wf_arena *a, uint64_t incident, uint64_t kept);

// Call when inc is resolved. From schema 9, the next tick ends the pages that its duplicates still have.
void wf_duplicates_end(struct wf_op *op, const Wf__Incident *inc);

#endif
