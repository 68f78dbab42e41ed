// SPDX-License-Identifier: Apache-2.0
// An incident's start and end. Without a correction, they are its declaration and its resolution.
// state/status_page/incident_times.h shares them with the incident's outage on the status page.
#ifndef WF_STATE_INCIDENT_TIMES_H
#define WF_STATE_INCIDENT_TIMES_H

#include "proto/time.h"
#include "state/core/machine.h"

static inline wf_unix_ms wf_incident_start(const Wf__Incident *inc)
{
    return wf_timestamp_ms(inc->started_at ? inc->started_at : inc->declared_at);
}

// Returns 0 while the incident is open.
static inline wf_unix_ms wf_incident_end_time(const Wf__Incident *inc)
{
    return wf_timestamp_ms(inc->ended_at ? inc->ended_at : inc->resolved_at);
}

// Checks a time that a user has given for the incident or its outage. what: "the outage's start". time may be NULL.
bool wf_need_incident_time(struct wf_op *op, const Wf__Incident *inc, const char *field,
                           const char *what, const Google__Protobuf__Timestamp *time);
// Checks inc->started_at and inc->ended_at after a user has changed or removed them, and marks them as corrected.
bool wf_incident_correct_times(struct wf_op *op, Wf__Incident *inc, bool start, bool end);
// Call before a resolved incident is reopened.
void wf_incident_drop_end(Wf__Incident *inc);
// Call after a change of the incident's outage, or of a duplicate's times. Stores the incident if its times change.
void wf_incident_share_times(struct wf_op *op, const char *id);
// Lets reports find an incident whose times are not those of its row.
void wf_incident_index_times(struct wf_op *op, const Wf__Incident *inc);
// Returns "2027-01-04 10:02:00 UTC".
const char *wf_incident_time_text(struct wf_arena *a, wf_unix_ms t);

// For schema 10: incidents take the times that their outages and duplicates already have.
void wf_incident_times_migrated(struct wf_op *op);

#endif
