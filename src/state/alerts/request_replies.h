// SPDX-License-Identifier: Apache-2.0
// What a person is told after answering a request, an offer or a reminder. These have no number in a message.
#ifndef WF_STATE_ALERTS_REQUEST_REPLIES_H
#define WF_STATE_ALERTS_REQUEST_REPLIES_H

#include "state/core/machine.h"
#include "watchfire/v1/alert.pb-c.h"

// True if replies leave out the alert's number. Before schema 10, none does.
bool wf_reply_hides_number(struct wf_op *op, const Wf__Alert *m);
// Returns "ALT-4", or "the request" and the like.
const char *wf_reply_name(struct wf_op *op, const Wf__Alert *m);
// For an alert whose number is hidden. changed: the answer has counted.
const char *wf_reply_to_request(struct wf_op *op, const Wf__Alert *m, Wf__Answer answer,
                                bool changed);

#endif
