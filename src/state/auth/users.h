// SPDX-License-Identifier: Apache-2.0
// Profiles of users. Users change their own, admins all. Roles are in access.h.
#ifndef WF_STATE_USERS_H
#define WF_STATE_USERS_H

#include "state/core/machine.h"

void wf_user_update(struct wf_op *op, const Wf__UpdateUserRequest *r);

// Call before the user's time zone becomes that one, or "" for their removal. Keeps the present zone for the
// report of on-call hours (state/oncall/past.h).
void wf_user_keep_zone(struct wf_op *op, const char *user, const char *next);

// Returns the user's time zone: that of their profile, or of their first schedule. NULL: neither has one.
const char *wf_user_zone(struct wf_db *db, struct wf_arena *a, const char *user);

#endif
