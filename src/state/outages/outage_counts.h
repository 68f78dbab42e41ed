// SPDX-License-Identifier: Apache-2.0
// Counts by service, so that a message can describe an outage without reading its alerts. They require schema 9, and
// leave out alerts in shadow mode.
//
// - `alerting_services` has the time of each service's newest urgent alert, for WF_CAUSE_WINDOW_MS.
// - `symptom_counts` has a row for each cause and service with symptoms, until retention deletes the cause.
#ifndef WF_STATE_PAGING_RULES_OUTAGE_COUNTS_H
#define WF_STATE_PAGING_RULES_OUTAGE_COUNTS_H

#include "state/outages/causes.h"

// Call it for an alert that is about to be stored.
void wf_alerting_note(struct wf_op *op, const struct wf_alert *a);
// Counts the other services that began alerting in the window before `now`, still have open alerts, and do not wait for
// this alert.
unsigned wf_alerting_beside(struct wf_db *db, const Wf__Alert *m, wf_unix_ms now);

// The alert begins or stops waiting for the cause. service is the name under which it has waited.
void wf_symptom_count_begin(struct wf_op *op, const struct wf_alert *a, int64_t cause,
                            bool taken_over);
void wf_symptom_count_end(struct wf_op *op, const struct wf_alert *a, int64_t cause,
                          const char *service);

struct wf_symptom_sum {
    unsigned waiting;
    unsigned recovered; // resolved while they waited
    unsigned released;  // nothing holds them any more
    unsigned elsewhere; // another cause, a silence or a merge holds them instead
};
// team NULL: of all services.
struct wf_symptom_sum wf_symptom_sum(struct wf_db *db, int64_t cause, const char *team);

// Returns "checkout, catalog and 6 more services" for the services whose alerts wait, the most alerts first.
// team NULL: of all services. If none waits, it names those that have waited.
const char *wf_symptom_services(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                const char *team);
// Returns such a list for these n services. n is at least 1, and only the first three names are read.
const char *wf_service_list(struct wf_db *db, struct wf_arena *a, const char *const *names,
                            size_t n);

#endif
