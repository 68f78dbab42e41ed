// SPDX-License-Identifier: Apache-2.0
// MatchAlerts: the open alerts that a silence or a route would match now.
#ifndef WF_STATE_MATCHES_H
#define WF_STATE_MATCHES_H

#include "state/core/machine.h"

int wf_query_matches(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
