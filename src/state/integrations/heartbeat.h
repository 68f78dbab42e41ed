// SPDX-License-Identifier: Apache-2.0
// Heartbeats: a kind of thing (state/core/resources/things.h). A heartbeat's deadline is a row of what falls due, so
// a new leader neither repeats nor resets it. Its alert has the key "heartbeat/NAME". A job that
// stays away repeats the alert at its interval, each minute at most: resolving does not hide it.
#ifndef WF_STATE_HEARTBEAT_H
#define WF_STATE_HEARTBEAT_H

#include "state/core/alert_row.h"
#include "state/core/machine.h"

// The job has called. If it has failed, its alert is opened, with the details of s. Else its alert is
// resolved.
void wf_heartbeat_ping(struct wf_op *op, const Wf__Actor *by, const Wf__Heartbeat *h, bool failed,
                       const Wf__Signal *s);

// The job has started: its alert opens unless a ping follows within the grace time. A start never
// postpones the deadline and resolves nothing. No effect before schema 3.
void wf_heartbeat_start(struct wf_op *op, const Wf__Heartbeat *h);

// The ping is expected, and its grace is over. If one of these ticks is late, the cluster could not
// hear the job, which gets more time (decision 0064).
void wf_heartbeat_expect(struct wf_op *op, const char *name);
void wf_heartbeat_fall_due(struct wf_op *op, const char *name);

// From schema 8, a job gets its interval and grace time again after maintenance or a silence.
// Returns that wait for an alert that has not paged yet, and that neither of these suppresses now; or NULL.
Wf__Hold *wf_heartbeat_hold(struct wf_op *op, const struct wf_alert *a);
// The silence, or with NULL the maintenance, has just ended. Postpones the deadlines of the service's jobs that are
// not missing yet. service is "" for all. Jobs beyond the steps of matching keep their deadlines.
void wf_heartbeats_resume(struct wf_op *op, const char *service, const Wf__Silence *silence);

// Returns the summary, severity and labels of its alert. what ends the summary: "is missing".
Wf__Signal wf_heartbeat_signal(struct wf_arena *a, const Wf__Heartbeat *h, const char *what);
// Returns the number of its open alert, or 0.
int64_t wf_heartbeat_alert(struct wf_op *op, const char *name);

#endif
