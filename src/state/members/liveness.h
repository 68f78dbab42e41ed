// SPDX-License-Identifier: Apache-2.0
// The leaders' verdicts on members. The rules:
//
// - Each change is an event. A region whose members are all down is lost, and that is one event.
// - The owners (state/self_monitoring/owners.h) get an alert when a verdict has lasted for WF_UNWELL_MS, and again
//   each day. It is urgent for a lost region or voter, and ends with its cause.
// - From schema 5, a member that was shut down has WF_SHUTDOWN_GRACE_MS instead, and an alert names the
//   cause that the member has reported. Members with the same network or disk trouble share one alert.
// - From schema 6, a member that is down or stalled has WF_ABSENT_MS from the last change of these verdicts.
//   Its unplanned absences form a streak (state/core/streaks.h).
// - A digest that differs is an alert at once. It stays open, since the node mends itself and
//   somebody should still find out why.
// - Spares have no verdicts: their nodes need not run yet.
#ifndef WF_STATE_LIVENESS_H
#define WF_STATE_LIVENESS_H

#include "state/core/machine.h"

enum { WF_UNWELL_MS = 30000 }; // a restart wakes nobody
enum { WF_ABSENT_MS = 45000 }; // nor does a link cut of 30 s, with the time to reconnect
enum { WF_SHUTDOWN_GRACE_MS = 5 * 60 * 1000 }; // nor does a reboot

void wf_liveness_note(struct wf_op *op, const Wf__LivenessCommand *c);
void wf_liveness_fall_due(struct wf_op *op, const char *name);
// The member was removed.
void wf_liveness_forget(struct wf_op *op, const char *name);

// Returns the verdict on record, which points to name. The writer's thread.
Wf__MemberVerdict wf_liveness_of(struct wf_state *s, const char *name);
// Returns when the member's disk was last found to be rolled back; 0: never.
wf_unix_ms wf_state_rolled_back_at(struct wf_state_reader *r, const char *name);
// Returns "region fra is lost", "node fra-1 is up", and so on.
const char *wf_liveness_words(struct wf_op *op, const char *name);

#endif
