// SPDX-License-Identifier: Apache-2.0
// Merges a duplicate into the incident that is kept. From schema 9, that makes one incident:
//
// - The duplicate's alerts, requests and open tasks move, as state/responders/merge_plan.h lists them. Requests
//   then end with the kept incident. Symptoms follow their causes.
// - Its roles do not move. Its offers, and the pages that it has sent by itself, end as when it is resolved.
// - Reopening the duplicate takes nothing back.
#ifndef WF_STATE_PAGING_ALERTS_INCIDENT_MERGE_H
#define WF_STATE_PAGING_ALERTS_INCIDENT_MERGE_H

#include "state/core/machine.h"

void wf_incident_merge(struct wf_op *op, const Wf__MergeIncidentRequest *r);

// Call at the migration to schema 9. The next ticks complete the earlier merges that have left work behind.
void wf_old_merges_look(struct wf_op *op);
// The handler of WF_DUE_OLD_MERGE.
void wf_old_merge_fall_due(struct wf_op *op, const char *id);

#endif
