// SPDX-License-Identifier: Apache-2.0
// Runs commands about private incidents. Their texts become placeholders before the rule sees them, so no
// rule can copy them anywhere. wf_need_incident() refuses a private incident to every command that has not
// come this way, such as a chat command, a merge, or a method that is added later.
#ifndef WF_STATE_PRIVATE_WRITES_H
#define WF_STATE_PRIVATE_WRITES_H

#include "state/core/machine.h"

// Runs the rule of op->cmd. For a private incident, first checks that the caller is a member, and hides the texts.
void wf_run_with_privacy(struct wf_op *op, void (*rule)(struct wf_op *op));

// Refuses an assistant's command about a private incident. Call it before looking up the request ID: an assistant
// shares its owner's IDs, and a retry would confirm a guessed text.
bool wf_need_no_assistant_in_private(struct wf_op *op);

// Replaces the request's texts with placeholders of op->private_incident. False after refusing.
bool wf_hide_request(struct wf_op *op, ProtobufCMessage *request);
// True if wf_run_with_privacy() does that for the command.
bool wf_hides_request(const struct wf_op *op);

// Refuses a caller who is not a member of that incident, if it is private (NOT_INCIDENT_MEMBER).
bool wf_need_incident_member(struct wf_op *op, uint64_t incident);
// Refuses as wf_run_with_privacy() and wf_need_incident() would refuse op->cmd about that incident, and sets
// op->private_incident. It writes nothing.
bool wf_check_privacy(struct wf_op *op, uint64_t incident);

// Refuses a private incident other than op->private_incident (PRIVATE_INCIDENT).
bool wf_need_not_private(struct wf_op *op, const char *field, uint64_t incident);

// Returns the private incident that wf_run_with_privacy() would hide the command's texts for, or 0.
uint64_t wf_private_incident_of(struct wf_db *db, const Wf__Command *c);

// If the command pages somebody for a private incident, removes its message and returns that. Otherwise NULL.
// A spool stores the two apart, so that whatever quotes a spooled command has nothing private to quote.
Wf__PrivatePage *wf_private_page_split(struct wf_db *db, struct wf_arena *a, const Wf__Command *c);

// Returns the message that was taken from a page for a private incident, once that incident is open to everyone.
// NULL until then, and for other alerts.
const char *wf_private_page_message(struct wf_db *db, struct wf_arena *a, const Wf__Alert *page);

#endif
