// SPDX-License-Identifier: Apache-2.0
// Reads the reason that a client has given for a write (proto/change_reason.h). Front thread.
#ifndef WF_API_CHANGE_REASON_H
#define WF_API_CHANGE_REASON_H

#include "api/core/rule.h"
#include "proto/change_reason.h"

// Writes the reason, or "". Its secrets are hidden, because every viewer can read the event log. INVALID_ARGUMENT if
// the header is malformed. It is ignored for alerts and incidents, which it must not hold up, and before schema 9.
int wf_call_change_reason(struct wf_call *call, const struct wf_rule *rule, int schema,
                          char out[WF_CHANGE_REASON_MAX + 1], struct wf_err *err);

#endif
