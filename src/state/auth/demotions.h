// SPDX-License-Identifier: Apache-2.0
// Keeps people pageable when the identity provider takes their groups away. From schema 10: before it, these functions
// change nothing. state/auth/groups.h calls them.
//
// - A demotion is the loss of the responder role, or of a team, by SCIM or by a login. Rights above those of a
//   responder always end at once.
// - It is held, and the user keeps that role or team, for the reasons of DemotionReason. It ends when an admin
//   confirms it, or when the user has the groups again.
// - Any other demotion takes effect, but is remembered for an hour. Providers send one member at a time, so the guard
//   (state/accounts/deactivation.h) takes the first demotions back when it sees that there are many.
#ifndef WF_STATE_AUTH_DEMOTIONS_H
#define WF_STATE_AUTH_DEMOTIONS_H

#include "state/auth/groups.h"
#include "state/core/machine.h"

#define WF_MANY_DEMOTIONS_KEY "access/many-demotions" // of the guard's alert

// Call these two before the change. They return true if it counts for the guard, which must then be asked.
// The user's groups now give that role.
bool wf_demotions_note_role(struct wf_op *op, const char *user, Wf__Role role);
// The team's groups now have these members, which are sorted.
bool wf_demotions_note_team(struct wf_op *op, const Wf__Team *team,
                            const struct wf_group_names *members);

// Returns the least role for a user whose groups give that role: RESPONDER if the demotion is held, or else VIEWER.
Wf__Role wf_demotions_least_role(struct wf_op *op, const char *user, Wf__Role role);
// Adds those who are held in the team to the sorted members of its groups.
void wf_demotions_add_held(struct wf_op *op, const char *team, struct wf_group_names *members);

// Holds the demotions since that time, for the guard. True if any of them waits for an admin.
bool wf_demotions_hold_since(struct wf_op *op, wf_unix_ms since);
// Opens or resolves the operators' alerts. Call it after the changes, and when a user is deactivated or reactivated.
void wf_demotions_review(struct wf_op *op);

// An admin has set the user's role, or their groups give enough again.
void wf_demotions_end_role(struct wf_op *op, const char *user);
// Call when a user is removed.
void wf_demotions_forget(struct wf_op *op, const char *user);
// Adds the users who have lost the responder role, or are to lose it.
void wf_demotions_collect_roles(struct wf_op *op, struct wf_group_names *users);

void wf_demotions_confirm(struct wf_op *op, const Wf__ConfirmDemotionsRequest *r);

// Returns the user's held demotion in the arena, or NULL.
Wf__Demotion *wf_demotion_read(struct wf_db *db, struct wf_arena *a, const char *user);

#endif
