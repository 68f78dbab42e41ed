// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/restore.h"

#include "state/core/actors.h"
#include "state/core/refuse.h"

void wf_user_restore(struct wf_op *op, const Wf__RestoreUserRequest *r)
{
    if (wf_need_user_name(op, "name", r->name))
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_RESTORABLE, "name", 0,
                     "no offboarding of %s can be undone", r->name);
}
