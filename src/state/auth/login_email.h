// SPDX-License-Identifier: Apache-2.0
// The address that receives a user's login links. Schema 3.
//
// It is separate from contact methods, which may be shared mailboxes and need fewer rights to add.
// It is a grant, so revoking the credential that set it stops its links and ends their sessions.
// Addresses appear in no event.
#ifndef WF_STATE_LOGIN_EMAIL_H
#define WF_STATE_LOGIN_EMAIL_H

#include "state/core/machine.h"

struct wf_login_email {
    const char *address; // "": the user has none
    const char *grant;   // its id; "": likewise
};
struct wf_login_email wf_login_email_of(struct wf_db *db, struct wf_arena *a, const char *user);

// Checks that the address is valid, and that no other user has it.
bool wf_need_login_email(struct wf_op *op, const char *user, const char *address);
// Checks that a temporary credential does not set the address of an admin.
bool wf_may_choose_login_email(struct wf_op *op, const char *user, const char *address);
// Stores a checked address, or removes the address for "". Unused links to the old one stop working.
// It tells nobody: for an account that stays open, call wf_login_email_change().
void wf_login_email_store(struct wf_op *op, const char *user, const char *address);

#endif
