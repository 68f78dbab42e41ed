// SPDX-License-Identifier: Apache-2.0
// ResolveIncident: the resolution, the last status post, the attached alerts and the open tasks in one command.
#ifndef WF_STATE_RESOLUTION_H
#define WF_STATE_RESOLUTION_H

#include "state/core/machine.h"

void wf_incident_resolve_all(struct wf_op *op, const Wf__ResolveIncidentCommand *c);
// Resolves more of the alerts for which one entry had no time.
void wf_resolution_fall_due(struct wf_op *op, const char *id);

// These write nothing. The first has the command's preconditions.
bool wf_check_incident_resolution(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);
// Returns the next open alert that may belong to an incident, or 0.
int64_t wf_resolution_next_alert(struct wf_db *db, int64_t after);
// True if the caller can resolve the alert together with the incident.
bool wf_resolution_takes(struct wf_op *op, const Wf__Incident *inc, const Wf__Alert *m);

#endif
