// SPDX-License-Identifier: Apache-2.0
// Each user's groups at the identity provider, and the roles and teams that follow from them. A user has a group if
// their last single sign-on had it, or from schema 9 if SCIM says so. When SCIM removes a member, the login's word on
// that group ends too. A loss that would stop pages may be held (state/auth/demotions.h). Schema 4: before it, these
// functions change nothing.
#ifndef WF_STATE_GROUPS_H
#define WF_STATE_GROUPS_H

#include "state/core/machine.h"

// Checks Oidc.group_teams.
void wf_groups_check_teams(struct wf_op *op, const Wf__Oidc *o);
// Refuses to delete a team that a group maps to.
bool wf_need_unmapped_team(struct wf_op *op, const char *team);

// Stores the groups of a successful login, and updates the user's teams. A login without groups changes nothing.
void wf_groups_remember(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c);
// If the login will be refused for lack of a group, ends the rights that the user's groups gave.
void wf_groups_check_loss(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c);
// Call when a user is removed. wf_scim_restore_groups() undoes it for the groups from SCIM.
void wf_groups_remove_user(struct wf_op *op, const char *user);
// Applies changed settings: lowers roles and updates teams. old and o may be NULL.
void wf_groups_remap(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o);

// Returns the highest role that the settings give to one of these groups, without the default role. o may be NULL.
Wf__Role wf_groups_role(const Wf__Oidc *o, const char *const *groups, size_t n);
// True if the settings give a role or a team to that group.
bool wf_groups_is_mapped(const Wf__Oidc *o, const char *group);

// Names of groups, users or teams, in the arena. Begins as {0}.
struct wf_group_names {
    const char **all;
    size_t n;
};
void wf_groups_add_name(struct wf_op *op, struct wf_group_names *to, const char *name);
// Adds the first column of each row.
void wf_groups_collect(struct wf_op *op, struct wf_group_names *to, sqlite3_stmt *q);

// Gives these teams the members of their groups.
void wf_groups_sync_teams(struct wf_op *op, const struct wf_group_names *teams);
// Returns RESPONDER if a schedule, override, policy or team names the user, who may thus be paged. Otherwise VIEWER.
Wf__Role wf_groups_least_role(struct wf_op *op, const char *user);

// Lowers the user's role if SCIM has left it higher than their groups give, and the reason is gone. o may be NULL.
void wf_groups_review_kept(struct wf_op *op, const Wf__Oidc *o, const char *user);
// What gives a user their role, if that is responder or more, and above the default role. These two need schema 10.
enum wf_role_origin { WF_ROLE_FROM_ADMIN, WF_ROLE_FROM_LOGIN, WF_ROLE_FROM_SCIM };
enum wf_role_origin wf_groups_role_origin(struct wf_op *op, const Wf__User *u);
// Makes a responder a viewer if their groups give no more, unless that demotion is held.
void wf_groups_review_responder(struct wf_op *op, const char *user);
// Raises a login's group_role to the role of the user's SCIM groups.
void wf_groups_add_scim_role(struct wf_op *op, const Wf__Oidc *o, Wf__OidcSessionCommand *login);

// These need schema 9. Call them after the tables of SCIM have changed, to update teams and roles.
// The users have joined or left a group with these names.
void wf_groups_follow_scim(struct wf_op *op, const struct wf_group_names *users,
                           const struct wf_group_names *groups);
// The user was linked or activated, or has lost these groups.
void wf_groups_follow_scim_user(struct wf_op *op, const char *user,
                                const struct wf_group_names *lost);
// SCIM was turned on.
void wf_groups_resume_scim(struct wf_op *op);

#endif
