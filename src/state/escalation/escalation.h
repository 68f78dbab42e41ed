// SPDX-License-Identifier: Apache-2.0
// What happens to an alert. The rules:
//
// - An alert comes to the people of its policy's steps, one step after the other. Times count from
//   when a step was meant, unless it is very late (state/escalation/steps.h). A step that reaches nobody does not
//   wait, unless it is the last. After the last repeat the service's manager is paged.
// - An urgent alert that reaches nobody goes on looking for somebody (state/escalation/deserted.h).
// - From then on each person's own rules say which contact is paged when (state/outbox/waiting.h).
// - An acknowledgement stops the steps and everybody's rules. On a step that wants everybody it stops
//   only the rules of who gave it, until all have answered. When it ends, the alert returns to whoever has
//   it (state/escalation/returning.h), and the steps begin again. An incident, maintenance or the support hours
//   postpone that (state/escalation/ack_hold.h).
// - An alert of low urgency stops at the first step that reaches somebody. It begins again, as an
//   urgent one, when its source repeats it with a severity that is urgent.
// - An alert that gets worse pages again (state/alerts/worsening.h).
// - An alert that is held back (state/alert_rules/holds.h) pages nobody, and begins again afterwards.
// - A test (Signal.test) takes one step, and is resolved once it is acknowledged, or after 15 minutes.
// - A call by hand is an alert without service and steps, which wants everybody. A call with
//   escalates_at wants one commander (state/responders/commanders.h).
#ifndef WF_STATE_ESCALATION_H
#define WF_STATE_ESCALATION_H

#include "state/alerts/alerts.h"
#include "state/policies/policy.h"

// Opens an alert, or repeats the open one with the signal's key, and returns it.
Wf__Alert *wf_alert_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                           const Wf__Signal *s);
// The same for the open alert with that number; 0: a new one.
Wf__Alert *wf_alert_signal_to(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                              const Wf__Signal *s, int64_t number);

// The alert's firing at that time was no repeat. It pages, unless somebody has heard of the alert since or will.
void wf_alert_fire_anew(struct wf_op *op, struct wf_alert *a, wf_unix_ms at);

// Assigns the alert to these people at the time meant, and returns how many of them can be paged.
// needed: it waits for each of them to acknowledge.
size_t wf_alert_come_to(struct wf_op *op, struct wf_alert *a, const struct wf_chosen *c,
                        bool needed, wf_unix_ms meant);

// Pages these people for a new call, and stores it.
void wf_alert_call(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                   const struct wf_chosen *c);

// Carries out an answer, and stores the alert. snooze_ms is for SNOOZE; 0: WF_SNOOZE_S. False if it
// changes nothing.
enum { WF_SNOOZE_S = 3600 };
bool wf_alert_answer(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, Wf__Answer answer,
                     int64_t snooze_ms);

// Records what the pager does by itself: "ALT-4 " and the words.
void wf_alert_note(struct wf_op *op, const struct wf_alert *a, int action, const char *words);
// Puts a sentence on the alert's record. action is WF__PAGER_ACTION__....
void wf_alert_say(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by, int action,
                  const char *sentence);
// Makes the first step due now. why is for the record.
void wf_alert_rewind(struct wf_op *op, struct wf_alert *a, const char *why);
// Makes the first step of a service's alert due at that time. During maintenance, the alert is suppressed instead.
void wf_alert_restart(struct wf_op *op, struct wf_alert *a, wf_unix_ms at, const char *why);
// Stops the steps and everybody's pages.
void wf_alert_hush(struct wf_op *op, struct wf_alert *a);

// Each of these stores an alert that was open: after doing what is due; at its first step; resolved; or
// given to these people by the caller. why is for the record. In an entry that has done its
// share of work, the first one leaves what is due to the next tick. at_once: also during maintenance.
void wf_alert_go_on(struct wf_op *op, struct wf_alert *a);
void wf_alert_begin_again(struct wf_op *op, struct wf_alert *a, const char *why, bool at_once);
void wf_alert_end(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const char *why);
void wf_alert_give(struct wf_op *op, struct wf_alert *a, const struct wf_chosen *c);
// Lets the alert page for its incident whatever holds it back, and stores it.
void wf_alert_insist(struct wf_op *op, struct wf_alert *a);

void wf_alert_fall_due(struct wf_op *op, const char *number);

#endif
