// SPDX-License-Identifier: Apache-2.0
// GetReliabilityReport and ListReportIncidents: a month or quarter beside the period before.
#ifndef WF_STATE_REPORTS_RELIABILITY_H
#define WF_STATE_REPORTS_RELIABILITY_H

#include "query/reports/tally.h"

// True for the requests of these two methods.
bool wf_reliability_answers(const ProtobufCMessage *request);

// The tally must have its filter, and t->until must be the present. The user's zone is the default.
int wf_reliability_report(struct wf_tally *t, const char *user, const ProtobufCMessage *request,
                          ProtobufCMessage **out, struct wf_err *err);

#endif
