// SPDX-License-Identifier: Apache-2.0
// What the person on call in a schedule takes over: incidents, alerts, silences and notes. It is worked out when
// it is read, for GetHandoff and for the handoff message, and reads a limited number of rows.
#ifndef WF_STATE_HANDOFF_H
#define WF_STATE_HANDOFF_H

#include "state/core/queries/reader.h"

// The result is in the arena. It is empty for an unknown schedule.
Wf__Handoff *wf_handoff_read(struct wf_db *db, struct wf_arena *a, const char *schedule,
                             wf_unix_ms at);

int wf_query_handoff(struct wf_state_reader *r, const Wf__GetHandoffRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
