// SPDX-License-Identifier: Apache-2.0
// What an incident's alerts and responder requests add to its timeline. Their events belong to no
// incident, so the lines are computed on each read and never stored.
#ifndef WF_STATE_ALERT_TIMELINE_H
#define WF_STATE_ALERT_TIMELINE_H

#include "state/core/queries/reader.h"
#include "watchfire/v1/postmortem.pb-c.h"

// Returns the number of lines in *out, oldest first, in the arena: the triggers, acknowledgements and
// resolutions of the incident's oldest alerts, the newest notes of all its alerts, the responder requests that
// people made, with the responses, the changes of its services, and one line for the symptoms of each cause.
// base/limits/reports.h has the limits.
size_t wf_timeline_of_alerts(struct wf_db *db, struct wf_arena *a, const char *incident_id,
                             Wf__Outage *const *outages, size_t n_outages, Wf__TimelineLine ***out);

// Merges those lines into p->timeline, by time. The new timeline lives in the arena.
void wf_timeline_add_alerts(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p);

#endif
