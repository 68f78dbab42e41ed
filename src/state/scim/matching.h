// SPDX-License-Identifier: Apache-2.0
// Finds or creates the account of a SCIM user, and lets an admin correct that match.
//
// A link outlasts the account, so that a person who comes back gets their former name and history. It ends when the
// provider deletes the user, or gives the resource of somebody who has left to another person. From schema 10, a deleted
// user's external ID still finds their account, because authentik deletes everybody who leaves an application's scope.
#ifndef WF_STATE_SCIM_MATCHING_H
#define WF_STATE_SCIM_MATCHING_H

#include "state/core/machine.h"
#include "state/scim/reads.h"

// Returns the user of the resource, who may be a former user, or NULL.
const char *wf_scim_linked_user(struct wf_op *op, int64_t id);
// True if that user exists, and is no service account. name may be NULL.
bool wf_scim_is_person(struct wf_op *op, const char *name);

// Links the resource to an account, which it creates if necessary. Returns the user, or NULL. former may be NULL.
const char *wf_scim_provide_account(struct wf_op *op, const Wf__ScimCommand *c,
                                    const struct wf_scim_row *row, const char *former);
// Links a resource whose account an admin has removed to the unlinked user who now has its address. Returns them, or NULL.
const char *wf_scim_relink(struct wf_op *op, const Wf__ScimCommand *c,
                           const struct wf_scim_row *row);
// Call when the provider deletes the resource of that user.
void wf_scim_remember_deleted(struct wf_op *op, const struct wf_scim_row *row, const char *user);

// Returns "" for a name that is misleading or somebody else's. Directories add remarks, as in "Ada King (Contractor)".
const char *wf_scim_usable_display_name(const struct wf_op *op, const char *user, const char *name);
// Skips an address that is invalid or somebody else's.
void wf_scim_set_login_email(struct wf_op *op, const char *user, const char *address);
// Returns the resource's time zone, or "".
const char *wf_scim_zone(struct wf_op *op, int64_t id);
// Gives the user that zone, unless they have one that differs from the zone that the provider had sent before.
void wf_scim_follow_zone(struct wf_op *op, int64_t id, const char *user, const char *before);

#endif
