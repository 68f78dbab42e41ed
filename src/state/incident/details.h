// SPDX-License-Identifier: Apache-2.0
// UpdateIncident: corrects an incident's title, severity, services, components, call link, start and end.
#ifndef WF_STATE_INCIDENT_DETAILS_H
#define WF_STATE_INCIDENT_DETAILS_H

#include "state/core/machine.h"

void wf_incident_update(struct wf_op *op, const Wf__UpdateIncidentRequest *r);

// Its preconditions. changes: the request differs from the incident.
bool wf_check_incident_update(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch,
                              bool changes);

#endif
