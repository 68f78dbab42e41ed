// SPDX-License-Identifier: Apache-2.0
// Posts to the status site. The rules:
//
// - The holder of communications, the commander or an admin may post.
// - INVESTIGATING and ISSUE need an open incident, RESOLVED a resolved one. UPDATE is always
//   possible, so that customers can be informed after the end, too.
// - The front checks the draft's words (html/site/draft.h) and adds its findings to the command. A post
//   with findings is refused, unless they are overridden; they are then recorded with the post.
// - A post without component groups keeps those of the previous post (wf_components_kept()). Before
//   schema 5, it gets those of the incident. From schema 10, every post keeps them (still_affected.h).
#ifndef WF_STATE_STATUS_H
#define WF_STATE_STATUS_H

#include "state/core/machine.h"

// Returns the newest post of an incident, in the arena. NULL if there is none.
Wf__StatusPost *wf_status_newest(struct wf_db *db, struct wf_arena *a, uint64_t incident);

// Returns the post of an event that posts or edits it. NULL for other events, and for NULL.
Wf__StatusPost *wf_status_of(const Wf__Event *e);

void wf_status_post(struct wf_op *op, const Wf__PostStatusCommand *c);
// Anyone who may post may also edit and withdraw, whatever the incident's state.
void wf_status_edit(struct wf_op *op, const Wf__EditStatusPostCommand *c);
void wf_status_withdraw(struct wf_op *op, const Wf__WithdrawStatusPostRequest *r);

// Checks that the caller may post, edit and withdraw, and that the epoch is right.
bool wf_check_poster(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);
// The preconditions of a new post of that kind.
bool wf_check_status_post(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch, int kind);

#endif
