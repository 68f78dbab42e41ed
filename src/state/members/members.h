// SPDX-License-Identifier: Apache-2.0
// The record of the cluster's members: what admins requested, and what happened. The rules:
//
// - An admin's request for a change is recorded as a command before the change is made, so that the
//   event names the admin whichever node leads when the change is committed. Meanwhile others may
//   request another change of the same member and be refused; the leader reports whose request it
//   carried out.
// - Events follow the committed membership. Leaders report it, and each difference from the
//   recorded one becomes an event. If a leader dies after a change, the next leader reports it.
// - A member's address is where the leader reached it last, or what an admin has set.
// - The name of a removed member is not given to another disk.
// - A membership of a later incarnation means that the cluster was restored or recovered.
#ifndef WF_STATE_MEMBERS_H
#define WF_STATE_MEMBERS_H

#include "state/core/machine.h"

void wf_member_add(struct wf_op *op, const Wf__AddMemberRequest *r);
void wf_member_assign(struct wf_op *op, const Wf__AssignMemberRequest *r);
void wf_member_remove(struct wf_op *op, const Wf__RemoveMemberRequest *r);
void wf_member_move(struct wf_op *op, const Wf__MoveMemberRequest *r);
void wf_members_note(struct wf_op *op, const Wf__MembersCommand *c);

// Validates the fields that describe a new member. False if the command is refused.
bool wf_need_member(struct wf_op *op, const char *name, const char *region, const char *address);

// Like wf_state_each_member(), for other threads.
int wf_state_read_members(struct wf_state_reader *r, void (*each)(void *ctx, const Wf__Member *m),
                          void *ctx, struct wf_err *err);

// True if a former member had that name, or that address when it left.
bool wf_state_was_removed(struct wf_state *s, const char *name, const char *address);
// Returns when the quorum was last recovered, and in *lost the members that it left behind, with commas.
// Returns 0 if there was no recovery. *lost is in the arena.
wf_unix_ms wf_state_last_recovery(struct wf_state_reader *r, struct wf_arena *a, const char **lost);

#endif
