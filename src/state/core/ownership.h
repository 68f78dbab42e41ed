// SPDX-License-Identifier: Apache-2.0
// Who owns a configured resource: the person in its field "manager", and the members of its "owner_team".
#ifndef WF_STATE_OWNERSHIP_H
#define WF_STATE_OWNERSHIP_H

#include "state/core/machine.h"

// True if the user is a member of the team, directly or by single sign-on, or owns the team. False for the team "".
bool wf_team_has(struct wf_db *db, const char *team, const char *user);

// True if the caller is a person for whom wf_team_has() is true.
bool wf_caller_in_team(struct wf_op *op, const char *team);

// True if the caller owns the resource. The admin role does not count: see wf_as_admin().
bool wf_caller_owns(struct wf_op *op, const ProtobufCMessage *resource);

#endif
