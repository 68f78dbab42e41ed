// SPDX-License-Identifier: Apache-2.0
// The duties that a removed user leaves behind. What they have set up is in state/auth/grants.h.
#ifndef WF_STATE_LEAVING_H
#define WF_STATE_LEAVING_H

#include "state/core/machine.h"

// Fills in answer->left: a line for each kind of duty, with the first few names.
void wf_leaving_tell(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer);

#endif
