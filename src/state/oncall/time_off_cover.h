// SPDX-License-Identifier: Apache-2.0
// Requests cover for the shifts in somebody's time off: when the time off is added, and when a later change gives its
// user new shifts.
//
// - After a change, a timer compares the shifts with those that it saw last time, and asks everyone in the schedule
//   for the new hours. So a request that was cancelled or declined is not repeated, and no change is ever refused.
// - Hours that users take themselves are not new.
// - The timer also deletes requests whose shifts have gone.
#ifndef WF_STATE_TIME_OFF_COVER_H
#define WF_STATE_TIME_OFF_COVER_H

#include "state/oncall/coverage.h"

struct wf_absence {
    const char *user;
    struct wf_period period;
    const char *to; // who is asked; "": everyone in each schedule
    const char *reason;
};

// Finds the shifts of an absence that lack a request, and checks the limits. NULL if the command is refused, also by
// an earlier check. The absence must outlive the result.
struct wf_cover_plan;
const struct wf_cover_plan *wf_need_cover_plan(struct wf_op *op, const struct wf_absence *absence);
// Creates and announces those requests, and lists them in op's arena.
size_t wf_cover_request(struct wf_op *op, const struct wf_cover_plan *plan, Wf__Override ***out);

// True if the user's pending requests in the list ask for the whole period.
bool wf_cover_is_requested(Wf__Override *const *list, size_t n, const char *user,
                           struct wf_period period);

// Call when a schedule's shifts may have changed.
void wf_cover_watch(struct wf_op *op, const char *schedule);
// Call when the caller has put themselves on call with this override.
void wf_cover_volunteered(struct wf_op *op, const Wf__Override *o);
void wf_cover_fall_due(struct wf_op *op, const char *schedule);

#endif
