// SPDX-License-Identifier: Apache-2.0
// An alert stays with whoever has it, from schema 8. Alert.returns_to lists these people:
//
// - A reassignment gives it to its people. An acknowledgement gives it to its author: before schema 9, only if the
//   alert had paged them. A snooze does that only if nobody else has it.
// - It is theirs until its policy takes a step, somebody escalates, moves or unacknowledges it, or it gets worse.
// - When it pages again after a pause, they are paged first. The policy starts WF_RETURN_MS later, or at once if
//   nobody is left whose shift lasts and who can be paged.
#ifndef WF_STATE_PAGING_ALERTS_RETURNING_H
#define WF_STATE_PAGING_ALERTS_RETURNING_H

#include "state/core/actors.h"
#include "state/alerts/alerts.h"

enum { WF_RETURN_MS = 5 * 60 * 1000 };

// The alert is reassigned to these people.
void wf_returning_note_reassignment(struct wf_op *op, Wf__Alert *m, const struct wf_chosen *c);
// The person, who may be NULL, has acknowledged or snoozed a service's alert. was_needed: their step wants everybody.
void wf_returning_note_answer(struct wf_op *op, struct wf_alert *a, Wf__PagedPerson *p,
                              bool was_needed);

// Call when a step is due. Returns true if the alert has returned to its people instead.
bool wf_alert_return(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                     wf_unix_ms meant);

#endif
