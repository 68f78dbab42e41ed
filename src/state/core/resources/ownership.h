// SPDX-License-Identifier: Apache-2.0
// Who owns a configured resource: the person in its field "manager", and the members of its "owner_team".
#ifndef WF_STATE_OWNERSHIP_H
#define WF_STATE_OWNERSHIP_H

#include "state/core/resources/things.h"
#include "watchfire/v1/team.pb-c.h"

// True if the user is a member of the team, directly or by single sign-on, or owns the team. False for the team "".
bool wf_team_has(struct wf_db *db, const char *team, const char *user);

// True if the caller is a person for whom wf_team_has() is true.
bool wf_caller_in_team(struct wf_op *op, const char *team);

// Anybody can attach a resource to a service (belongs_to in proto/kinds.h), so its owners, and the
// members of a team that restricts it, must be able to remove it.

// True if one of the fields that attach the resource names only the caller's services or teams.
bool wf_caller_may_remove(struct wf_op *op, const struct wf_kind *k,
                          const ProtobufCMessage *resource);
// True if the change of that field only takes the caller's services or teams out of its list.
bool wf_caller_may_detach(struct wf_op *op, const struct wf_kind *k, const char *field,
                          const ProtobufCMessage *before, const ProtobufCMessage *after);
// Refuses with NOT_MANAGER if an outsider moves the resource away from a restricted service.
bool wf_need_right_to_move(struct wf_op *op, const struct wf_kind *k, const char *from,
                           const ProtobufCMessage *after);

// True if the caller owns the resource. The admin role does not count: see wf_as_admin().
bool wf_caller_owns(struct wf_op *op, const ProtobufCMessage *resource);

// Refuses with NOT_MANAGER. Requires an owner team. action is what the caller wanted: "change it".
bool wf_refuse_outsider(struct wf_op *op, const ProtobufCMessage *resource, const char *kind,
                        const char *action);

// The person who is paged or notified as the resource's owner: its manager, or else its owner team's.
// "" if there is none. In the arena.
const char *wf_owner_person(struct wf_db *db, struct wf_arena *a, const ProtobufCMessage *resource);

// Lists a team's members, then those from single sign-on, each once. In the arena.
size_t wf_team_members(struct wf_arena *a, const Wf__Team *team, const char *const **out);

#endif
