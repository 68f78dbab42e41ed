// SPDX-License-Identifier: Apache-2.0
// What the files that implement state/escalation/escalation.h share. Unless it says so, a function here
// changes the loaded alert and leaves storing it to the caller.
#ifndef WF_STATE_PAGING_ALERTS_ESCALATION_PARTS_H
#define WF_STATE_PAGING_ALERTS_ESCALATION_PARTS_H

#include "state/escalation/escalation.h"

static inline wf_unix_ms wf_earlier(wf_unix_ms a, wf_unix_ms b)
{
    return a < b ? a : b;
}

// --- alert_events.c ---

// Returns a new record about the alert, for wf_ledger_put().
Wf__PagerRecord *wf_alert_record(struct wf_op *op, const struct wf_alert *a, int action,
                                 wf_unix_ms meant);
// Like wf_alert_note(), for something that was due at the time meant.
void wf_alert_note_at(struct wf_op *op, const struct wf_alert *a, int action, wf_unix_ms meant,
                      const char *words);
// Records what somebody did, and returns the sentence: "Ada acknowledged ALT-4".
const char *wf_alert_note_by(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                             int action, const char *did);
void wf_alert_note_trigger(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by);
// Of the alert's last n people, records those who can be paged, or those who cannot. Returns their number.
size_t wf_alert_note_people(struct wf_op *op, const struct wf_alert *a, size_t n, bool reached,
                            wf_unix_ms meant);

// --- assignees.c ---

// Fires the notification rules that are due. Returns when the next rule is due, or INT64_MAX.
wf_unix_ms wf_alert_follow_rules(struct wf_op *op, const struct wf_alert *a);
// Stops paging everybody whose acknowledgement is not needed. True if that is everybody.
bool wf_alert_stop_unneeded(struct wf_op *op, const struct wf_alert *a);
// Stops paging one person. p may be NULL.
void wf_alert_stop_person(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p);
// The alert no longer waits for any particular person's acknowledgement.
void wf_alert_need_nobody(Wf__Alert *m);

// --- escalation.c ---

// Makes the first step due at that time.
void wf_alert_reset_steps(struct wf_op *op, struct wf_alert *a, wf_unix_ms at);
// Lets the alert page, whatever suppresses it.
void wf_alert_overrule_holds(struct wf_op *op, Wf__Alert *m);
// True if nobody is paged for the alert yet. For one in a group, the first one pages.
bool wf_alert_is_unheard(const Wf__Alert *m);
// Does what is due for an open alert, and stores it. Unlike wf_alert_go_on(), it leaves nothing to a later tick.
void wf_alert_catch_up(struct wf_op *op, struct wf_alert *a);

// --- expiry.c ---

// Returns when the alert is resolved by its idle timeout, or because it is a test; or INT64_MAX.
wf_unix_ms wf_alert_expires_at(struct wf_op *op, const struct wf_alert *a);

// --- responses.c ---

// Resolves the alert, and stores it.
void wf_alert_resolve_by(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by);

#endif
