// SPDX-License-Identifier: Apache-2.0
// The commander rotation, and the five-minute rule. The rules:
//
// - The commander rotation is the schedules that an admin has marked so.
// - An alert's commander is that of its open incident, or else who is on call in the rotation; also
//   if it is that commander who calls.
// - There is one call for an alert while somebody may still come, and it ends with the alert.
//   Since schema 4, it also ends when somebody takes command of the alert's incident.
// - That call goes to one more of the rotation every five minutes until one is coming. If none is
//   left, the caller is called.
// - state/responders/command_handover.h says what follows when a commander accepts.
// - Who has acknowledged an urgent alert that has no incident is offered that call after five minutes:
//   by an update with a link, once in five minutes at most.
#ifndef WF_STATE_COMMANDERS_H
#define WF_STATE_COMMANDERS_H

#include "base/limits/alerts.h"
#include "state/escalation/escalation.h"

enum { WF_NEXT_COMMANDER_MS = 5 * 60 * 1000 };

// For wf_kind_schedule. old may be NULL.
void wf_commanders_check(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);
void wf_commanders_changed(struct wf_op *op, const void *before, const void *after);

// Lists the rotation's schedules by name, in the arena.
size_t wf_commander_schedules(struct wf_db *db, struct wf_arena *a,
                              const char *out[WF_COMMANDER_SCHEDULES_MAX]);

// Add who is on call in the rotation at that time, or everybody in its layers that have not ended.
void wf_commanders_at(struct wf_db *db, struct wf_arena *a, wf_unix_ms at, struct wf_chosen *c);
void wf_commanders_all(struct wf_op *op, struct wf_chosen *c);

// True if the alert is acknowledged, and a new call by that user would page somebody else. at 0: at
// the time of the last entry.
bool wf_commander_callable(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                           const char *caller, wf_unix_ms at);

// Checks that the caller can page a commander for this open alert of a service. Writes nothing.
bool wf_check_commander_call(struct wf_op *op, const Wf__Alert *m);
// Returns the call of the alert's commander, or NULL after refusing.
Wf__Alert *wf_commander_call(struct wf_op *op, const char *alert, const Wf__Actor *by);
void wf_commanders_call(struct wf_op *op, const Wf__CallCommanderRequest *r);
// Ends the call for a service's alert if somebody has taken command of the alert's incident since.
void wf_commander_call_follow(struct wf_op *op, const struct wf_alert *a);
// Ends the call if somebody has taken command of that incident since, or its offer of command has ended.
void wf_commander_call_settle(struct wf_op *op, struct wf_alert *call, const Wf__Incident *inc);
// Nobody comes for such a call after all. It goes on, unless it has been round.
void wf_commander_call_resume(struct wf_op *op, Wf__Alert *call);
// Chooses whom such a call goes to next, and sets its escalates_at. False: nobody is left.
bool wf_commander_next(struct wf_op *op, struct wf_alert *call, struct wf_chosen *next);

// The alert was acknowledged; and five minutes have passed since.
void wf_five_minutes_begin(struct wf_op *op, const struct wf_alert *a);
void wf_five_minutes_fall_due(struct wf_op *op, const char *alert);

#endif
