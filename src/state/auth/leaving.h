// SPDX-License-Identifier: Apache-2.0
// The duties that a removed user leaves behind. What they have set up is in state/auth/grants.h.
#ifndef WF_STATE_LEAVING_H
#define WF_STATE_LEAVING_H

#include "state/core/machine.h"

// Fills in answer->left: a line for each kind of duty, with the first few names.
void wf_leaving_tell(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *answer);

// Checks that the successor is another person, and at least a responder.
bool wf_need_successor(struct wf_op *op, const char *field, const char *user,
                       const char *successor);
// The same, and that the successor's role suffices for the user's grants.
bool wf_need_new_owner(struct wf_op *op, const char *user, const char *successor);

// Counts a resource in answer->transfers. kind must outlive the command. to: who gets it, or "".
void wf_leaving_report_transfer(struct wf_op *op, Wf__RevokeRoleResponse *answer, const char *kind,
                                const char *name, const char *to);
// The same for any list of transfers.
void wf_leaving_add_transfer(struct wf_op *op, Wf__Transfer ***list, size_t *n, const char *kind,
                             const char *name, const char *to);

#endif
