// SPDX-License-Identifier: Apache-2.0
// What a person sees before they name a cause: the other alerts, by service and place, and which of them would wait.
// The rules of HoldAlerts judge each row.
#ifndef WF_QUERY_CAUSE_CHOICES_H
#define WF_QUERY_CAUSE_CHOICES_H

#include "state/core/machine.h"

// True for an open, urgent alert of a service that is no test and not in shadow mode.
bool wf_may_be_named(struct wf_db *db, const Wf__Alert *m);
// Returns the alert, or the alert that pages in its place. NULL if that cannot be named, or is itself a symptom.
const Wf__Alert *wf_cause_to_propose(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
// Returns the first such alert of the incident, or NULL.
const Wf__Alert *wf_cause_of_incident(struct wf_db *db, struct wf_arena *a,
                                      const Wf__Incident *inc);

// Sets proposed_cause and alerting. Without a cause, the rows are those around that alert number and time, and none is
// selectable. Teams' restrictions apply to `user`, which is "" for an admin or a shared message.
void wf_cause_choices_add(struct wf_db *db, struct wf_arena *a, const Wf__Alert *cause,
                          int64_t near, wf_unix_ms at, const char *user,
                          Wf__GetOutageResponse *out);
// Likewise for somebody who has asked, however few services alert.
void wf_cause_choices_list(struct wf_db *db, struct wf_arena *a, const Wf__Alert *cause,
                           Wf__GetOutageResponse *out);

#endif
