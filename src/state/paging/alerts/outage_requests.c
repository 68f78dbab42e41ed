// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/outage_requests.h"

#include "state/core/refuse.h"

void wf_alerts_hold(struct wf_op *op, const Wf__HoldAlertsRequest *r)
{
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_CAUSE, "%s cannot be a cause yet",
              r->behind);
}

void wf_alerts_release(struct wf_op *op, const Wf__ReleaseAlertsRequest *r)
{
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_CAUSE, "%s cannot be a cause yet",
              r->behind);
}
