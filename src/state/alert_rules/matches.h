// SPDX-License-Identifier: Apache-2.0
// MatchAlerts: the open alerts that a silence or a route would match now.
#ifndef WF_STATE_MATCHES_H
#define WF_STATE_MATCHES_H

#include "state/core/machine.h"

// Unless the request is for a route, leaves out the services that this silence skips.
int wf_query_matches(struct wf_state_reader *r, const Wf__MatchAlertsRequest *q,
                     const Wf__Silence *silence, ProtobufCMessage **out, struct wf_err *err);

// Checks matchers as users type them, and replaces the list by their stored form.
int wf_read_matchers(struct wf_arena *a, const char ***matchers, size_t *n, struct wf_err *err);

#endif
