// SPDX-License-Identifier: Apache-2.0
// The spool's part in provisional logins. Their rules are in state/accounts/provisional.h.
#ifndef WF_STATE_PAGING_SPOOL_LOGINS_H
#define WF_STATE_PAGING_SPOOL_LOGINS_H

#include "state/core/machine.h"

// True for the commands that an item with a SpooledLogin may have.
bool wf_is_login(int request_case);

// Merges the login of op->spooled, and returns its result or NULL. c is its command, or NULL.
const Wf__Result *wf_login_merge(struct wf_op *op, const Wf__Command *c);
// Records in the audit log that the cluster rejects that login.
void wf_login_reject(struct wf_op *op, const char *reason);

#endif
