// SPDX-License-Identifier: Apache-2.0
// Changes a user's login email address (state/auth/login_email.h). From schema 10 the user is told, because
// whoever has the new mailbox can log in as them.
#ifndef WF_STATE_ACCOUNTS_LOGIN_CHANGE_H
#define WF_STATE_ACCOUNTS_LOGIN_CHANGE_H

#include "state/core/machine.h"

// Stores a checked address, or removes the address for "". The notice goes to the former address, and to each
// contact method that does not ring.
void wf_login_email_change(struct wf_op *op, const char *user, const char *address);

void wf_login_email_set(struct wf_op *op, const Wf__SetLoginEmailRequest *r);

#endif
