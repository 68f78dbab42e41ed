// SPDX-License-Identifier: Apache-2.0
// Removes a user. With a successor, the user's duties and resources are transferred first, so
// nothing is suspended and no shift is left empty. Without one, the account counts as compromised.
#ifndef WF_STATE_OFFBOARDING_H
#define WF_STATE_OFFBOARDING_H

#include "state/core/machine.h"

void wf_user_remove(struct wf_op *op, const Wf__RevokeRoleRequest *r);

#endif
