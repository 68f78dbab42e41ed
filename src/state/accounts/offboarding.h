// SPDX-License-Identifier: Apache-2.0
// Removes a user. With a successor, the user's duties and resources are transferred first, so
// nothing is suspended and no shift is left empty. Without one, the account counts as compromised.
#ifndef WF_STATE_OFFBOARDING_H
#define WF_STATE_OFFBOARDING_H

#include "state/core/machine.h"

// What a schedule counts towards WF_TRANSFERS_MAX, because its shifts are computed again.
enum { WF_SCHEDULE_TRANSFER_COST = 20 };

void wf_user_remove(struct wf_op *op, const Wf__RevokeRoleRequest *r);

// Offboards a deactivated user with the successors of state/accounts/successors.h, in any command or timer. It never
// refuses, suspends nothing, and adds nobody to a private incident. The operators get an alert about the duties that
// have no successor. If the result has `more`, call it again in a later command. The result lists no held alerts.
Wf__RevokeRoleResponse *wf_offboard_to_team_owners(struct wf_op *op, const char *user);

#endif
