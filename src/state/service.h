// SPDX-License-Identifier: Apache-2.0
// Services: a kind of thing (state/things.h), and what their settings mean for an alert.
#ifndef WF_STATE_SERVICE_H
#define WF_STATE_SERVICE_H

#include "state/machine.h"

enum { WF_ACK_MAX_S = 7 * 86400 };

// Returns when an alert that comes at that time begins to page: then, or after the maintenance.
wf_unix_ms wf_service_pages_from(const Wf__Service *s, wf_unix_ms at);

Wf__Urgency wf_service_urgency(const Wf__Service *s, Wf__AlertSeverity severity);

// Returns how long an acknowledgement holds.
int64_t wf_service_ack_ms(const Wf__Service *s);

#endif
