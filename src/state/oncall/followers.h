// SPDX-License-Identifier: Apache-2.0
// Schedules that follow another schedule. A follower stores the rules that result, and a copy of its
// primary's plan (domain/pager/time/follow.h). Its revision changes only with its own fields.
#ifndef WF_STATE_FOLLOWERS_H
#define WF_STATE_FOLLOWERS_H

#include "state/core/machine.h"

// Checks the fields follows and turns_ahead of a schedule that is about to be stored, and sets followed.
void wf_follower_check(struct wf_op *op, Wf__Schedule *s);

// Returns the name of the primary's first follower behind after, or NULL.
const char *wf_follower_after(struct wf_op *op, const char *primary, const char *after);

// Why a schedule has a new plan.
enum wf_plan_cause {
    WF_PLAN_NO_EDIT,    // it is extended, or an offboarding is undone
    WF_PLAN_EDITED,     // the edit takes effect at the next handoff (kept_shifts.h)
    WF_PLAN_EDITED_NOW, // or the schedule is new
};

// Call after a schedule has stored a new plan. Gives its followers their rules, plans and shifts.
void wf_followers_update(struct wf_op *op, const Wf__Schedule *primary,
                         const Wf__SchedulePlan *plan, enum wf_plan_cause cause);

// True if the command only gives this follower the followed layers as its own, and the caller owns its primary.
bool wf_follower_may_be_detached(struct wf_op *op, const ProtobufCMessage *thing);

// Gives each follower the followed layers as its own, so that the primary can be deleted. Lists them in op's arena.
size_t wf_followers_detach(struct wf_op *op, const char *primary, const char ***out);

// An offboarding replaces the leaver in one schedule at a time, which can list the successor twice in a row. Once a
// primary and its follower have the same people again, this puts the follower's in order. Call for either
// schedule, before its shifts are worked out.
void wf_followers_reorder(struct wf_op *op, const char *schedule);

#endif
