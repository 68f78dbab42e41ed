// SPDX-License-Identifier: Apache-2.0
// GetServiceActivity: the open alerts of services, and who is on call for them. One call reads the open
// alerts once, and each escalation policy once.
#ifndef WF_STATE_SERVICE_ACTIVITY_H
#define WF_STATE_SERVICE_ACTIVITY_H

#include "state/core/queries/reader.h"
#include "watchfire/v1/service.pb-c.h"

int wf_query_service_activity(struct wf_state_reader *r, const Wf__GetServiceActivityRequest *q,
                              ProtobufCMessage **out, struct wf_err *err);

#endif
