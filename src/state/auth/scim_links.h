// SPDX-License-Identifier: Apache-2.0
// What logins and erasures need to know about the users whom SCIM manages. The rest of SCIM is in state/scim.
// Before schema 9, these functions find and change nothing.
#ifndef WF_STATE_AUTH_SCIM_LINKS_H
#define WF_STATE_AUTH_SCIM_LINKS_H

#include "state/core/machine.h"

// The names by which Oidc.group_roles and group_teams can refer to the SCIM groups of the user ?1. There are none
// while SCIM is off.
#define WF_SCIM_GROUP_NAMES_OF_USER                                                                \
    "SELECT n.name FROM scim_links l CROSS JOIN scim_members m ON m.member = l.id"                 \
    " CROSS JOIN scim_group_names n ON n.group_id = m.group_id"                                    \
    " WHERE l.user = ?1 AND EXISTS (SELECT 1 FROM scim_token WHERE id = 1)"

// True if the provider has sent the user with that userName.
bool wf_scim_names_user(struct wf_db *db, const char *user, const char *user_name);
// True if SCIM is on, and has a group with that name or external ID.
bool wf_scim_has_group(struct wf_db *db, const char *name);

// Returns the userName of the user's SCIM user in the arena, or "".
const char *wf_scim_user_name(struct wf_db *db, struct wf_arena *a, const char *user);

// From schema 10, the memberships of a SCIM user who is inactive and has no account are withheld: they no longer count,
// and responses omit them. Okta sends no removals for an inactive user, so they may be out of date when the person
// returns. A membership counts again when the provider sends it.
void wf_scim_withhold_groups(struct wf_op *op, int64_t id);
// Tells the operators if the user, who has just returned, has withheld groups that are mapped.
void wf_scim_report_withheld(struct wf_op *op, const char *user);
// The provider has added that member to the group, or has removed them.
void wf_scim_settle_withheld(struct wf_op *op, int64_t group, int64_t member);
// Deletes the user's withheld memberships, and resolves the alert about them.
void wf_scim_end_withholding(struct wf_op *op, const char *user, const char *why);
// Lets them count again, because an admin has undone the offboarding. Call it when the user exists.
void wf_scim_restore_groups(struct wf_op *op, const char *user);

// Call when a user is removed.
void wf_scim_remove_user(struct wf_op *op, const char *user);
// Deletes a SCIM user with all their rows, including their memberships.
void wf_scim_drop_user(struct wf_db *db, int64_t id);
// Deletes what the provider has sent about a former user.
void wf_scim_erase_user(struct wf_op *op, const char *user);

#endif
