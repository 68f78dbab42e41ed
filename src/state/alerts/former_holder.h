// SPDX-License-Identifier: Apache-2.0
// Whoever has had an alert that was moved or reassigned still has its pages. Their answers to those change nothing,
// unless they choose to take the alert back. Requires schema 10.
#ifndef WF_STATE_FORMER_HOLDER_H
#define WF_STATE_FORMER_HOLDER_H

#include "state/core/machine.h"

// True if the open alert of a service has gone from that user to others. m may be NULL.
bool wf_is_former_holder(const struct wf_op *op, const Wf__Alert *m, const char *user);

// Returns a sentence such as "ALT-4 is now with Eve Adams", without a full stop.
const char *wf_who_has_alert(struct wf_op *op, const Wf__Alert *m);
// Returns the reply to a former holder's answer.
const char *wf_former_holder_reply(struct wf_op *op, const Wf__Alert *m);
// Sends that reply as a quiet message, for an answer that has no reply of its own.
void wf_former_holder_tell(struct wf_op *op, const Wf__Alert *m, const char *user);

#endif
