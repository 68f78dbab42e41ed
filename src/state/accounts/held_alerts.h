// SPDX-License-Identifier: Apache-2.0
// The open alerts that a user who leaves has acknowledged or snoozed. They page again from their first step.
#ifndef WF_STATE_ACCOUNTS_HELD_ALERTS_H
#define WF_STATE_ACCOUNTS_HELD_ALERTS_H

#include "state/core/machine.h"

// In a preview, fills in report->alerts, with whom each would page in the present state.
void wf_held_alerts_report(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *report);
// Likewise, adds an alert that the user has not answered, and that goes to the successor (unanswered_alerts.h).
void wf_held_alerts_report_unanswered(struct wf_op *op, const Wf__Alert *m, const char *successor,
                                      Wf__RevokeRoleResponse *report);

// Has the next ticks end the acknowledgements of a deactivated user, unless the user is held or active by then.
void wf_held_alerts_release_soon(struct wf_op *op, const char *user);
// Does that. False if the ID of WF_DUE_OFFBOARDING is not one of these timers.
bool wf_held_alerts_fall_due(struct wf_op *op, const char *id);

#endif
