// SPDX-License-Identifier: Apache-2.0
// An alert under maintenance as a cause (docs/spec/outages.md). Requires schema 10.
//
// Such an alert pages nobody, so nobody is known to work on it. When its first symptom comes, a request pages the
// maintenance's planner. That request's pages and answer then stand in for the alert's own. All alerts of one maintenance
// share it.
#ifndef WF_STATE_PLANNED_CAUSES_H
#define WF_STATE_PLANNED_CAUSES_H

#include "state/outages/causes.h"

// A request, or its answer, counts for so long. Then the next symptom asks again.
enum { WF_PLANNED_ANSWER_MS = 2 * 3600 * 1000 };

// Returns the hold of the maintenance that keeps an alert from paging, or NULL.
const Wf__Hold *wf_planned_hold(const Wf__Alert *m);
// True if a symptom at that time would have to ask the planner first.
bool wf_planned_is_unasked(const struct wf_cause *cause, wf_unix_ms at);
// Returns the person who has said that the planned work is the cause, or NULL.
const Wf__PagedPerson *wf_planned_answer(const Wf__Alert *request);

// Sets the cause's request, phase and times. True if that request awaits an answer: its pages then set the times.
bool wf_planned_follow(struct wf_op *op, const Wf__Alert *m, struct wf_cause *cause);
// Pages the planner, or else the service's first responders. If nobody can be paged, the symptoms page.
void wf_planned_ask(struct wf_op *op, const struct wf_alert *a, const struct wf_cause *cause);

#endif
