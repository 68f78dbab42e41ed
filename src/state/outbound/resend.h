// SPDX-License-Identifier: Apache-2.0
// After a merge in which an incident's posts have conflicted, brings its stakeholders, webhooks and chat channel to
// the current state, and reports superseded posts. See wf_resend_later().
#ifndef WF_STATE_OUTBOUND_RESEND_H
#define WF_STATE_OUTBOUND_RESEND_H

#include "state/core/machine.h"

// The handler of WF_DUE_RESEND.
void wf_resend_fall_due(struct wf_op *op, const char *incident);

#endif
