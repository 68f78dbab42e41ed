// SPDX-License-Identifier: Apache-2.0
// Commands that have lain in a queue or a socket. Their senders may have given up, and have said something newer at
// another node (decision 0146). A command was said between wf_said() and wf_taken(). The rules:
//
// - What ends or quiets an alert counts as early as may be, and what pages as late as may be.
// - A source's item is left out if a newer word about its alert has overtaken it.
// - A user's command is refused if it is older than WF_COMMAND_AGE_MS.
//   The time in which it waited for its turn does not count.
//
// A spooled command is not refused, since its sender has heard that it was taken.
#ifndef WF_STATE_LATE_H
#define WF_STATE_LATE_H

#include "state/core/machine.h"

// Both are wf_when() unless that is over WF_UNSURE_MS later.
wf_unix_ms wf_said(const struct wf_op *op);
wf_unix_ms wf_taken(const struct wf_op *op);
// Like wf_said(), but a delay of less than WF_UNSURE_MS counts, too.
wf_unix_ms wf_said_earliest(const struct wf_op *op);
// True if t is after at. A time that is to come is from before the cluster's was set back, and does not count.
bool wf_is_since(const struct wf_op *op, const Google__Protobuf__Timestamp *t, wf_unix_ms at);
// Returns when the command has resolved or acknowledged the alert.
wf_unix_ms wf_quieted_at(const struct wf_op *op, const Wf__Alert *m);

// True if the answer is spooled, or a person's late one, and the alert's source has said something newer.
bool wf_answer_outdated(const struct wf_op *op, const Wf__Alert *m, const Wf__Actor *by,
                        Wf__Answer answer);
// True if the command is spooled or late, and the alert has opened or become urgent only since.
bool wf_said_before(const struct wf_op *op, const Wf__Alert *m);
// True if the user has answered the alert since this command was said, or it has wanted an answer anew.
bool wf_answer_overtaken(struct wf_op *op, const Wf__Alert *m, const char *user);
// Refuses a user's command with TOO_LATE if it is too old, or answers an alert that has changed since.
bool wf_need_in_time(struct wf_op *op);
// Refuses a delayed resolve or acknowledgement if the alert has changed meanwhile (TOO_LATE).
bool wf_need_unchanged(struct wf_op *op, const char *id, bool resolves);

// True if the item is to be left out. Ask before any item of the command is carried out.
bool wf_overtaken(struct wf_op *op, const char *service, const Wf__IntakeItem *item);
// The item is left out. A firing after such a resolve was no repeat.
void wf_leave_out(struct wf_op *op, const char *service, const Wf__IntakeItem *item);

#endif
