// SPDX-License-Identifier: Apache-2.0
// ListAlerts: filters, counts and sorting. alert_words.h has its text search, and alert_fold.h its folding.
#ifndef WF_STATE_ALERT_SEARCH_H
#define WF_STATE_ALERT_SEARCH_H

#include "state/core/machine.h"

int wf_query_alerts(struct wf_state_reader *r, const Wf__ListAlertsRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

// True if the request searches the text or labels of alerts, which can take seconds.
bool wf_searches_alerts(const ProtobufCMessage *request);
// Like wf_state_query(), but fails with DEADLINE_EXCEEDED when the limit is over. A search of a few
// hundred small alerts always finishes.
int wf_state_search_alerts(struct wf_state_reader *r, const Wf__ListAlertsRequest *q,
                           const struct wf_state_limit *limit, ProtobufCMessage **out,
                           struct wf_err *err);

// True if the request can only match open alerts.
bool wf_lists_open_alerts(const Wf__ListAlertsRequest *q);

#endif
