// SPDX-License-Identifier: Apache-2.0
// Works out what a merge moves from a duplicate to the incident that is kept. It only reads. The merge carries the
// plan out (state/responders/incident_merge.h), and its preview words the same plan. Requires schema 9.
#ifndef WF_STATE_PAGING_ALERTS_MERGE_PLAN_H
#define WF_STATE_PAGING_ALERTS_MERGE_PLAN_H

#include "state/core/machine.h"

// A request still pages somebody who has acted in the other incident since it paged them.
struct wf_already_joined {
    const char *user;
    int64_t request;
};

// Everything is in the arena.
struct wf_merge_plan {
    const Wf__Incident *duplicate, *kept;
    Wf__Alert **alerts, **requests; // the open ones, oldest first
    size_t n_alerts, n_requests;
    Wf__Task **tasks;
    size_t n_tasks;
    size_t tasks_left; // open tasks for which the kept incident has no room
    size_t tasks_due;  // open tasks that stay because they are action items
    struct wf_already_joined **joined;
    size_t n_joined;
};

struct wf_merge_plan wf_merge_plan(struct wf_db *db, struct wf_arena *a,
                                   const Wf__Incident *duplicate, const Wf__Incident *kept);

// Returns the plan as sentences for the person who merges.
size_t wf_merge_plan_describe(struct wf_db *db, struct wf_arena *a,
                              const struct wf_merge_plan *plan, const char ***out);

// Returns "1 alert, 2 requests and 1 task", or "" if nothing moves.
const char *wf_merge_plan_summary(struct wf_arena *a, const struct wf_merge_plan *plan);

#endif
