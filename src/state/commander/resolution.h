// SPDX-License-Identifier: Apache-2.0
// ResolveIncident: the resolution, the last status post, the attached alerts and the open tasks in one command.
#ifndef WF_STATE_RESOLUTION_H
#define WF_STATE_RESOLUTION_H

#include "state/core/machine.h"

void wf_incident_resolve_all(struct wf_op *op, const Wf__ResolveIncidentCommand *c);
// Resolves more of the alerts for which one entry had no time.
void wf_resolution_fall_due(struct wf_op *op, const char *id);

#endif
