// SPDX-License-Identifier: Apache-2.0
#include "state/auth/demotions.h"

#include "state/core/refuse.h"

void wf_demotions_confirm(struct wf_op *op, const Wf__ConfirmDemotionsRequest *r)
{
    (void)r;
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_DEMOTION, "no demotion waits for an admin");
}
