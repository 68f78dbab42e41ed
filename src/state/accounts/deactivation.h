// SPDX-License-Identifier: Apache-2.0
// Deactivation: how the identity provider and `apply --prune` make a user leave. From schema 9.
//
// - A deactivated user has no access and is not paged (wf_user_find() gives them no role). Nothing of theirs is
//   changed or deleted, so a reactivation undoes it. Only the alerts that they hold page again.
// - They are then offboarded with the owners of their teams as successors (state/accounts/offboarding.h): an hour
//   after the provider's deactivation, or at the end of the change set. From schema 10, time in which the cluster
//   stands still does not count, because nobody can reactivate them then.
// - The last person who is an admin stays active.
// - The guard: if over a fifth of the responders, and at least three, are deactivated within an hour, everybody
//   who was deactivated in that hour is held. A held user has no access, but keeps their duties, gets pages and
//   can answer them. Only an admin's confirmation offboards them. From schema 10, responders who lose their
//   role or a team that gets pages count too, and their demotions are held (state/auth/demotions.h).
#ifndef WF_STATE_ACCOUNTS_DEACTIVATION_H
#define WF_STATE_ACCOUNTS_DEACTIVATION_H

#include "state/core/machine.h"

// Deactivates an existing user, and returns DEACTIVATED, HELD or LAST_ADMIN. It never refuses, and checks no
// permission. A user who is deactivated already stays as they are, but the provider replaces the files as the source.
Wf__DepartureState wf_user_deactivate(struct wf_op *op, const char *user,
                                      Wf__DeactivationSource source);
// Undoes that, also for the last admin. It does nothing to any other user.
void wf_user_reactivate(struct wf_op *op, const char *user);

// The guard: holds the deactivations and demotions of the last hour, if there are too many.
void wf_deactivations_hold_recent(struct wf_op *op);

// Call when a user is removed.
void wf_deactivation_forget(struct wf_op *op, const char *user);

// Offboards the users whom the files have deactivated, unless they are held. Returns what has become of each.
size_t wf_deactivations_settle_files(struct wf_op *op, Wf__Departure ***out);

// Sets the fields deactivation and listed_in_files.
void wf_user_complete(struct wf_db *db, struct wf_arena *a, Wf__User *user);

void wf_deactivations_confirm(struct wf_op *op, const Wf__ConfirmDeactivationsRequest *r);
void wf_users_reactivate(struct wf_op *op, const Wf__ReactivateUsersRequest *r);

// The handler of WF_DUE_OFFBOARDING.
void wf_deactivation_fall_due(struct wf_op *op, const char *id);
// The handler of WF_DUE_GRACE.
void wf_deactivation_check_grace(struct wf_op *op, const char *unused);

#endif
