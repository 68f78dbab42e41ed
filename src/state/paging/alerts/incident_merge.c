// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/incident_merge.h"

#include "state/incident/incident.h"

void wf_incident_merge(struct wf_op *op, const Wf__MergeIncidentRequest *r)
{
    Wf__Incident *kept = NULL;
    Wf__Incident *duplicate = wf_need_merge(op, r, &kept);

    if (!duplicate)
        return;
    wf_incident_close_as_duplicate(op, duplicate, kept, r->reason);
    WF_ANSWER_INCIDENT(op, duplicate, Wf__MergeIncidentResponse, wf__merge_incident_response__init);
}
