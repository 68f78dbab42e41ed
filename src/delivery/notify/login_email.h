// SPDX-License-Identifier: Apache-2.0
// The link in invitations and login emails. Pure; any thread.
#ifndef WF_NOTIFY_LOGIN_EMAIL_H
#define WF_NOTIFY_LOGIN_EMAIL_H

#include "delivery/notify/provider.h"

// The name under which a link is encrypted. No provider can have it.
#define WF_LOGIN_LINK_CONTEXT "login link"

// Decrypts the link of a LOGIN page into l->words.link. On failure, sets *f and returns false.
bool wf_login_email_compose(struct wf_letter *l, struct wf_fate *f);

#endif
