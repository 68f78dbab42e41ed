// SPDX-License-Identifier: Apache-2.0
// Commands that have lain in a queue or a socket. Their senders may have given up, and have said something newer at
// another node (decision 0146). A command was said between its said_ms and its entry's time. The rules:
//
// - What ends or quiets an alert counts as early as may be, and what pages as late as may be.
// - A source's command is refused if a newer word about one of its alerts has overtaken it.
// - A user's command is refused if it is older than WF_COMMAND_AGE_MS.
//
// A spooled command is not refused, since its sender has heard that it was taken.
#ifndef WF_STATE_LATE_H
#define WF_STATE_LATE_H

#include "state/machine.h"

// Returns the earliest time at which the command was said. It is wf_when() unless the command is late.
wf_unix_ms wf_said(const struct wf_op *op);
// Returns when the command has resolved the alert.
wf_unix_ms wf_resolved_at(const struct wf_op *op, const Wf__Alert *m);

// These refuse with TOO_LATE.
bool wf_need_in_time(struct wf_op *op);
bool wf_need_not_overtaken(struct wf_op *op, const char *service, const Wf__IntakeCommand *c);

#endif
