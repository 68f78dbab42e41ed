// SPDX-License-Identifier: Apache-2.0
// The preconditions of the rules in overrides.c and cover_parts.c, which query/actions asks too. Each returns false
// after refusing.
#ifndef WF_STATE_OVERRIDE_CHECKS_H
#define WF_STATE_OVERRIDE_CHECKS_H

#include "state/core/machine.h"

// A rule first works out the shifts that a change set has left stale. A reader cannot write, and takes them as stored.
enum wf_checked_by { WF_CHECKED_BY_RULE, WF_CHECKED_BY_READER };

// The schedule exists, and the caller owns it, is an admin, or changes only their own hours.
bool wf_need_shift_say(struct wf_op *op, const char *schedule, bool own);
// o->user can be on call, and o->instead_of is somebody else. One of them may be "".
bool wf_need_override_people(struct wf_op *op, const Wf__Override *o);
// o->instead_of has a shift in o's period.
bool wf_need_own_hours(struct wf_op *op, const Wf__Override *o);
// The person whom a swap request asks has a shift in its period in return.
bool wf_need_return_shift(struct wf_op *op, const Wf__Override *o);

// Turns the caller's copy of a request into the override that accepting it stores. *other_half is set for a swap.
bool wf_override_check_accept(struct wf_op *op, Wf__Override *o, Wf__Override **other_half,
                              enum wf_checked_by by);
bool wf_override_check_accept_parts(struct wf_op *op, const Wf__AcceptShiftRequest *r);
bool wf_override_check_decline(struct wf_op *op, const Wf__Override *o);
bool wf_override_check_cancel(struct wf_op *op, const Wf__Override *o);

#endif
