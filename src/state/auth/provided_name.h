// SPDX-License-Identifier: Apache-2.0
// The display name that an identity provider sends. A misleading or duplicate name must not prevent a login or a sync.
#ifndef WF_STATE_AUTH_PROVIDED_NAME_H
#define WF_STATE_AUTH_PROVIDED_NAME_H

struct wf_op;

// Returns the name, "Kai Berg 2" if another user is called Kai Berg, or "" if it cannot be used. Refuses nothing.
const char *wf_provided_display_name(const struct wf_op *op, const char *user, const char *name);

#endif
