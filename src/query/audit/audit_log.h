// SPDX-License-Identifier: Apache-2.0
// Reads the audit log, which state/core/events/audit.h writes.
#ifndef WF_STATE_AUDIT_LOG_H
#define WF_STATE_AUDIT_LOG_H

#include "state/state.h"
#include "watchfire/v1/access.pb-c.h"

// A refusal quotes what its caller sent, so only admins get it with secrets and contact details.
int wf_query_audit_log(struct wf_state_reader *r, const Wf__ListAuditEntriesRequest *request,
                       ProtobufCMessage **out, struct wf_err *err);

#endif
