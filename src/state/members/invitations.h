// SPDX-License-Identifier: Apache-2.0
// Join tokens. The rules:
//
// - The state stores only a token's hash. A new token for a name replaces the unused old one.
// - A token admits one request. That request may be repeated until the node receives the log.
// - The autopilot adds and promotes a node that has used its token, until an admin changes its role.
#ifndef WF_STATE_INVITATIONS_H
#define WF_STATE_INVITATIONS_H

#include "state/core/machine.h"

// The checks of an invitation that do not depend on its fields. They write nothing.
bool wf_need_inviter(struct wf_op *op);
bool wf_need_member_room(struct wf_op *op);

void wf_invitation_create(struct wf_op *op, const Wf__InviteMemberCommand *c);
void wf_invitation_redeem(struct wf_op *op, const Wf__RedeemInvitationCommand *c);
// An admin has asked to change or remove the member: its token and automatic promotion end.
void wf_invitation_forget(struct wf_op *op, const char *name);

// Returns the refusal that the command would get, so that invalid tokens never reach the log.
int wf_invitation_check(struct wf_state_reader *r, const Wf__RedeemInvitationCommand *c,
                        wf_unix_ms now, struct wf_err *err);

// For the writer's thread. Calls each with name, region and address of the nodes that the autopilot
// manages. They may not be members yet.
void wf_invited_each(struct wf_state *s, void (*each)(void *ctx, const Wf__Member *m), void *ctx);

#endif
