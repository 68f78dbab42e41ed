// SPDX-License-Identifier: Apache-2.0
// Reads whose answers depend on who asks: GetAlert and MatchAlerts once a team is restricted, and ListEvents and
// GetBrief for an assistant's token. The reads of a redaction show private incidents only to their members.
#ifndef WF_STATE_CALLER_READS_H
#define WF_STATE_CALLER_READS_H

#include "state/state.h"

// True if that caller may get another answer than others do, so that no cache may share it. who NULL: any caller.
bool wf_state_depends_on_caller(struct wf_state_reader *r, const struct wf_principal *who,
                                const ProtobufCMessage *request);

// Like wf_state_query(), with what the restrictions mean for that caller.
int wf_state_query_for(struct wf_state_reader *r, const struct wf_principal *who,
                       const ProtobufCMessage *request, ProtobufCMessage **response,
                       struct wf_err *err);

#endif
