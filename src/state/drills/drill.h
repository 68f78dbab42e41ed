// SPDX-License-Identifier: Apache-2.0
// Drills: incidents that are played. The rules:
//
// - The mark never goes. The title, each announcement and each call begin with WF_DRILL_MARK, and each
//   event of the incident has the flag.
// - A drill calls only those who take part. It has no real alerts, and is merged with nothing.
// - Its director is its awaited commander, so whoever claims the command has it at once.
// - The cluster plays the cues, so a drill outlives its director's terminal and a leader. Resolving
//   the incident ends it.
// - The report is counted while the events are appended.
#ifndef WF_STATE_DRILL_H
#define WF_STATE_DRILL_H

#include "state/alerts/alerts.h"
#include "state/policies/policy.h"

void wf_drill_start(struct wf_op *op, const Wf__StartDrillRequest *r);
void wf_drill_stop(struct wf_op *op, const Wf__StopDrillRequest *r);
bool wf_check_drill_stop(struct wf_op *op, const Wf__Incident *inc); // writes nothing
void wf_drill_fall_due(struct wf_op *op, const char *incident);

// Looks s->may_have.drills up.
void wf_drills_load(struct wf_state *s);

// Marks and counts an event that is about to be appended, if its incident is a drill.
void wf_drill_mark(struct wf_op *op, uint64_t incident, Wf__Event *e);
// Somebody is coming for a call of a drill.
void wf_drill_acknowledged(struct wf_op *op, const struct wf_alert *call);

// True if the incident may call the user: it is real, or they take part.
bool wf_drill_may_call(struct wf_op *op, const Wf__Incident *inc, const char *user);
// Leaves those whom the incident may call. False after refusing, if that is nobody.
bool wf_drill_choose(struct wf_op *op, const Wf__Incident *inc, struct wf_chosen *c);

// Returns the seconds from one sitrep to the next, unless its poster says otherwise.
int64_t wf_drill_sitrep_s(struct wf_op *op, const Wf__Incident *inc);
// The same for readers.
int64_t wf_first_sitrep_interval_s(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc);

int wf_query_drill(struct wf_state_reader *r, const Wf__GetDrillRequest *q, ProtobufCMessage **out,
                   struct wf_err *err);
int wf_query_drills(struct wf_state_reader *r, const Wf__ListDrillsRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

#endif
