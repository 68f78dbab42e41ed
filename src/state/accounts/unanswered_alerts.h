// SPDX-License-Identifier: Apache-2.0
// The alerts of services that have paged a leaver, and still wait for their answer. From schema 10, an offboarding pages
// the successor for them. They keep their step.
#ifndef WF_STATE_ACCOUNTS_UNANSWERED_ALERTS_H
#define WF_STATE_ACCOUNTS_UNANSWERED_ALERTS_H

#include "state/core/machine.h"

struct wf_alert_succession {
    const char *leaver;
    const char *successor; // "": nobody
    bool by_team;          // a team's owner succeeds in what the team owns (successors.h)
};

// Passes the alerts on while *budget lasts, and sets report->more if it does not. A preview also lists them in the report.
void wf_unanswered_alerts_pass_on(struct wf_op *op, const struct wf_alert_succession *s,
                                  int *budget, Wf__RevokeRoleResponse *report);

#endif
