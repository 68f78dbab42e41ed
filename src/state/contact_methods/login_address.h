// SPDX-License-Identifier: Apache-2.0
// Emails to a user's login email address, for people who have no suitable contact method. From schema 8.
#ifndef WF_STATE_PAGING_DELIVERY_LOGIN_ADDRESS_H
#define WF_STATE_PAGING_DELIVERY_LOGIN_ADDRESS_H

#include "state/core/machine.h"

// Returns the address as a contact method without an ID, in the arena. NULL if the user has no such address, if it
// is suspended, or if there is no email provider.
const Wf__Contact *wf_login_address(struct wf_db *db, struct wf_arena *a, const char *user);

// Like wf_outbox_new(), for a contact method or a result of wf_login_address().
Wf__Page *wf_outbox_new_for_address(struct wf_op *op, const Wf__Contact *to, Wf__PageKind kind);

#endif
