// SPDX-License-Identifier: Apache-2.0
#include "state/incident/record.h"

#include "state/core/refuse.h"

void wf_incident_record(struct wf_op *op, const Wf__RecordIncidentRequest *r)
{
    (void)r;
    wf_refuse(op, WF_UNIMPLEMENTED, WF_WHY_NONE, "use DeclareIncident");
}
