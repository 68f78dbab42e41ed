// SPDX-License-Identifier: Apache-2.0
// Records an incident that is already over.
#ifndef WF_STATE_INCIDENT_RECORD_H
#define WF_STATE_INCIDENT_RECORD_H

#include "state/core/machine.h"

void wf_incident_record(struct wf_op *op, const Wf__RecordIncidentRequest *r);

#endif
