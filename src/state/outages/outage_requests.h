// SPDX-License-Identifier: Apache-2.0
// The commands with which people name the cause of an outage, and page for its symptoms after all.
#ifndef WF_STATE_PAGING_ALERTS_OUTAGE_REQUESTS_H
#define WF_STATE_PAGING_ALERTS_OUTAGE_REQUESTS_H

#include "state/alerts/alerts.h"

// Each carries out the request for that person, and returns the response; NULL after refusing.
Wf__HoldAlertsResponse *wf_outage_hold(struct wf_op *op, const Wf__Actor *by,
                                       const Wf__HoldAlertsRequest *r);
Wf__ReleaseAlertsResponse *wf_outage_release(struct wf_op *op, const Wf__Actor *by,
                                             const Wf__ReleaseAlertsRequest *r);

// Each returns a response as a sentence or two for the person; NULL for NULL.
const char *wf_outage_hold_words(struct wf_op *op, const Wf__HoldAlertsResponse *r);
const char *wf_outage_release_words(struct wf_op *op, const Wf__ReleaseAlertsResponse *r);

// Checks that the person commands the incident. An admin does not count. doing: "hold a place".
bool wf_outage_need_commander(struct wf_op *op, const Wf__Incident *inc, const char *doing);
// Adds an alert to a response's list of skipped alerts, unless that is full.
void wf_outage_skip(struct wf_arena *a, Wf__SkippedAlert ***list, size_t *n, const Wf__Alert *m,
                    const char *reason);
// Returns the number of the services' teams.
uint32_t wf_outage_count_teams(struct wf_op *op, const char *const *services, size_t n);

void wf_alerts_hold(struct wf_op *op, const Wf__HoldAlertsRequest *r);
void wf_alerts_release(struct wf_op *op, const Wf__ReleaseAlertsRequest *r);

#endif
