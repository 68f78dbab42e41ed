// SPDX-License-Identifier: Apache-2.0
// The users whom the files of `watchfire apply` list, and their deletion by a change set. From schema 9.
#ifndef WF_STATE_CHANGES_LISTED_USERS_H
#define WF_STATE_CHANGES_LISTED_USERS_H

#include "state/core/machine.h"

// True if a change set may delete the user.
bool wf_user_is_listed(struct wf_db *db, const char *user);
// Carries out Change.listed.
void wf_listed_user_keep(struct wf_op *op, const char *user);
// Deactivates the user, or refuses. Returns false if the user stays as the last admin.
bool wf_listed_user_delete(struct wf_op *op, const char *user);

// Call after all changes of a set that deletes users. It offboards them, and fills in the response's departures.
// last_admin is the user who has stayed, or "".
void wf_listed_users_finish(struct wf_op *op, const char *last_admin,
                            Wf__ApplyChangesResponse *response);

#endif
