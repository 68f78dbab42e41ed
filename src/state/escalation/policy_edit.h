// SPDX-License-Identifier: Apache-2.0
// What an open alert does when the steps of its escalation policy are edited, from schema 9:
//
// - It keeps its step, and the wait that is running.
// - It pages the people who are new in the steps that are due, unless it has come to them already.
// - If it had run out of steps, the first appended step with somebody new is due.
// - It starts again only if its step is gone. So does an alert that gets another policy.
#ifndef WF_STATE_PAGING_ALERTS_POLICY_EDIT_H
#define WF_STATE_PAGING_ALERTS_POLICY_EDIT_H

#include "state/core/actors.h"
#include "state/alerts/alerts.h"

// True if the alert is still working through its steps, or has run out of them without an acknowledgement.
static inline bool wf_alert_follows_steps(const Wf__Alert *m)
{
    return m->state == WF__ALERT_STATE__TRIGGERED || m->escalates_at;
}

struct wf_policy_edit {
    const Wf__Policy
        *former;            // the steps that the alert has followed; NULL: it cannot keep its place
    uint32_t step;          // its step afterwards
    struct wf_chosen paged; // whom it pages now
};

// For an alert whose print is not that of its policy. Changes nothing, so dry runs ask too.
struct wf_policy_edit wf_policy_edit_plan(struct wf_db *db, struct wf_arena *arena,
                                          const struct wf_alert *a, const Wf__Policy *policy,
                                          wf_unix_ms now);

// Carries out that plan, if the policy has changed. The alert's print stays outdated if it cannot keep its place.
void wf_policy_edit_follow(struct wf_op *op, struct wf_alert *a);

// Pages people in the step of somebody whom the alert has come to. The alert keeps its step and its wait.
void wf_alert_add_beside(struct wf_op *op, struct wf_alert *a, const Wf__PagedPerson *other,
                         const struct wf_chosen *c);

#endif
