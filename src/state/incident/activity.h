// SPDX-License-Identifier: Apache-2.0
// When each person last did something in an open incident. Requires schema 9.
//
// An action is any event of the incident that a person causes, adding responders to it, or responding to one of its
// alerts or requests. Incident.commander_active_at is this time for the current commander.
#ifndef WF_STATE_INCIDENT_ACTIVITY_H
#define WF_STATE_INCIDENT_ACTIVITY_H

#include "state/core/machine.h"

// A person counts as working in an incident for this long after an action.
enum { WF_ACTIVE_MS = 30 * 60 * 1000 };

// Records an action of the current command. Does nothing unless the actor is a person and the incident is open.
void wf_activity_note(struct wf_op *op, uint64_t incident, const Wf__Actor *by);
// Records the event of an incident as its actor's action.
void wf_activity_note_event(struct wf_op *op, uint64_t incident, const Wf__Event *e);

// Returns until when the user counts as working in the incident. That is in the past if they do not.
wf_unix_ms wf_active_until(struct wf_db *db, const Wf__Incident *inc, const char *user);

// Sets commander_active_at of an open incident. A resolved incident keeps its last value.
void wf_activity_fill(struct wf_db *db, struct wf_arena *a, Wf__Incident *inc);
// Call when a resolved incident is stored.
void wf_activity_forget(struct wf_op *op, const Wf__Incident *inc);
// The cluster's time was set back by so many milliseconds. Call before the incidents are stored again.
void wf_activity_set_back(struct wf_op *op, int64_t by);

#endif
