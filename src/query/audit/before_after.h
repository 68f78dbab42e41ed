// SPDX-License-Identifier: Apache-2.0
// The values before and after a change. An event has only the resource as it is afterwards, so the earlier values come
// from the resource's previous event. Nothing more is stored, and a redaction has no copy to miss.
#ifndef WF_STATE_AUDIT_BEFORE_AFTER_H
#define WF_STATE_AUDIT_BEFORE_AFTER_H

#include "query/audit/history.h"

// Sets the entry's description, changes and reason, in the scratch arena.
void wf_audit_history_explain(struct wf_audit_history *h, const struct wf_past_change *c);

#endif
