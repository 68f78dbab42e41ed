// SPDX-License-Identifier: Apache-2.0
// Merges a duplicate into the incident that is kept.
#ifndef WF_STATE_PAGING_ALERTS_INCIDENT_MERGE_H
#define WF_STATE_PAGING_ALERTS_INCIDENT_MERGE_H

#include "state/core/machine.h"

void wf_incident_merge(struct wf_op *op, const Wf__MergeIncidentRequest *r);

#endif
