// SPDX-License-Identifier: Apache-2.0
// Alerts that are parts of another one. The rules:
//
// - A merged alert stays open, so that its source's repeats open no new one. It counts as acknowledged
//   for as long as the other one is open and not held back, a day at most.
// - If a person resolves the other one, it is resolved, too. If that ends in another way, nobody has said
//   that this one is over: it begins again at its first step.
// - It is on its own again when it takes a step: escalated, reassigned, or become urgent.
#ifndef WF_STATE_MERGING_H
#define WF_STATE_MERGING_H

#include "state/core/machine.h"

// Checks that m can be merged into that open alert of a service. Writes nothing.
bool wf_check_alert_merge(struct wf_op *op, const Wf__Alert *m, const Wf__Alert *into);
void wf_alert_merge(struct wf_op *op, const Wf__MergeAlertRequest *r);

// The alert is resolved or held back: the next ticks look at those that were merged into it.
void wf_merging_end(struct wf_op *op, const Wf__Alert *m);
void wf_merging_fall_due(struct wf_op *op, const char *alert);

#endif
