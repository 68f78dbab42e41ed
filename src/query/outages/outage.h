// SPDX-License-Identifier: Apache-2.0
// An outage as people see it: its causes with their symptoms by team, and the services that began alerting together.
#ifndef WF_STATE_PAGING_TRIAGE_OUTAGE_H
#define WF_STATE_PAGING_TRIAGE_OUTAGE_H

#include "query/outages/alert_samples.h"
#include "state/core/queries/reader.h"

// Returns an alert as these responses have it, without people, details and labels; or NULL.
Wf__Alert *wf_outage_alert(struct wf_db *db, struct wf_arena *a, int64_t number);
// Returns the cause with its symptoms, or NULL if it has had none.
Wf__Outage *wf_outage_of_cause(struct wf_db *db, struct wf_arena *a, int64_t cause);
// Writes the outages of the incident's alerts, and returns their number.
size_t wf_outages_of_incident(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                              Wf__Outage ***out);
// Sets ServiceSymptoms.unknown, which the functions above and wf_outage_around() leave at 0.
void wf_outages_count_unknown(struct wf_sampler *sampler, Wf__Outage *const *outages, size_t n);
// Returns what GetOutage answers for the alert. cause: the alert to propose; NULL: the default.
// user: as for wf_cause_choices_add().
Wf__GetOutageResponse *wf_outage_around(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                        const Wf__Alert *cause, const char *user);

int wf_query_outage(struct wf_state_reader *r, const Wf__GetOutageRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

#endif
