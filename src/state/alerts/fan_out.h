// SPDX-License-Identifier: Apache-2.0
// An alert for several responders or teams (domain/pager/match/labels.h). Each recipient is routed separately,
// and each service that is reached gets its own alert, whose label lists only its recipients. So
// one team's acknowledgement does not stop another team's pages.
//
// The source's key leads to all of these alerts. In the table routed, their rows have
// "SERVICE/KEY" as service and the alert's id as key.
#ifndef WF_STATE_FAN_OUT_H
#define WF_STATE_FAN_OUT_H

#include "state/alert_rules/route.h"

struct wf_branch {
    const Wf__Service *service;
    const Wf__Route *route; // NULL: no route was taken
    Wf__Label recipients;
    const char *wait_route; // as in struct wf_case
};

struct wf_branches {
    size_t n;
    struct wf_branch all[WF_RECIPIENTS_MAX + 1];
    const char *doubt; // for the log: why recipients were not routed; or NULL
};

// True if the signal has several recipients, or a responder that its open alert (or NULL) lacks.
bool wf_fans_out(const Wf__Signal *s, const Wf__Alert *open);

// Finds the services of a new alert with several recipients: at least one.
void wf_fan_out_plan(struct wf_case *c, struct wf_branches *out);
// Returns the signal that a branch gets.
const Wf__Signal *wf_branch_signal(const struct wf_case *c, const struct wf_branch *b);

// Repeats the open alerts, and opens alerts for recipients that have none. Returns one of them.
Wf__Alert *wf_fan_out(struct wf_op *op, const Wf__Actor *by, struct wf_case *c,
                      const struct wf_keyed_alerts *keyed);

#endif
