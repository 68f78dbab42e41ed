// SPDX-License-Identifier: Apache-2.0
// Chooses whom an alert pages next: a step of its policy, a repeat, or the service's manager.
#ifndef WF_STATE_STEPS_H
#define WF_STATE_STEPS_H

#include "state/core/actors.h"
#include "state/alerts/alerts.h"

// Returns when a step with that wait ends. The delay of an election or of degraded mode shifts no later step.
wf_unix_ms wf_step_end(const struct wf_op *op, int64_t wait, wf_unix_ms meant, wf_unix_ms taken);

// Takes the step that was due at the time meant, and the following steps until one reaches somebody. Sets
// escalates_at, unless escalation has ended or the urgency is low. a->escalated_by is skipped everywhere.
// Requires a policy with steps.
void wf_steps_advance(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                      wf_unix_ms meant);

// From schema 6, a step that is very late waits from when it is taken, so that downtime does not page all steps
// at once. Call this for a page in a spool without positions: the wait then counts as it did on its node.
void wf_steps_follow_spooled_page(struct wf_op *op, struct wf_alert *a, const char *user,
                                  wf_unix_ms made);

#endif
