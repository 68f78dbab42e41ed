// SPDX-License-Identifier: Apache-2.0
// The contact methods that a namesake may have added to somebody else's account, to which SCIM had matched them. From schema 10.
#ifndef WF_STATE_ACCOUNTS_NAMESAKES_H
#define WF_STATE_ACCOUNTS_NAMESAKES_H

#include "state/core/machine.h"

// Disables the user's suspended contact methods that were added since that time, because suspended ones still get pages.
// It does nothing unless urgent alerts reach the user without them. The caller must be an admin.
void wf_namesake_disable_contacts(struct wf_op *op, const char *user, wf_unix_ms since);
// Keeps the contact methods that were added as that user out of a later restore. Call it just before the offboarding.
void wf_namesake_disown_contacts(struct wf_op *op, const char *user);

#endif
