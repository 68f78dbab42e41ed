// SPDX-License-Identifier: Apache-2.0
#include "state/responders/resolution.h"

#include "state/core/refuse.h"

void wf_incident_resolve_all(struct wf_op *op, const Wf__ResolveIncidentCommand *c)
{
    (void)c;
    wf_refuse(op, WF_UNIMPLEMENTED, WF_WHY_NONE, "use ChangeIncidentState");
}
