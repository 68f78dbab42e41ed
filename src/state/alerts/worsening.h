// SPDX-License-Identifier: Apache-2.0
// An alert that gets worse pages again, since schema 4.
//
// - If it is escalating, its people are notified again and the steps keep their times. A restart would make
//   a worse alert reach the later steps later.
// - If it is acknowledged, snoozed, merged or out of steps, it restarts at step 1.
// - If its primary pager has it, Watchfire takes over.
// - If it is suppressed, the rules decide again with the new severity.
#ifndef WF_STATE_WORSENING_H
#define WF_STATE_WORSENING_H

#include "state/alerts/alerts.h"

// All emails of a mailbox have one severity. From schema 10, a repeat by email is therefore also worse if its subject
// has a higher severity word than any before.
bool wf_email_is_worse(struct wf_db *db, const Wf__Alert *m, const Wf__Signal *repeat);

// Call after the worse signal has replaced the alert's. became_urgent: it had low urgency until now.
// The caller stores the alert.
void wf_alert_worsened(struct wf_op *op, struct wf_alert *a, bool became_urgent);

#endif
