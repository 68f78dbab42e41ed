// SPDX-License-Identifier: Apache-2.0
// The report of on-call hours (docs/guides/on-call-hours.md).
#ifndef WF_STATE_PAYROLL_H
#define WF_STATE_PAYROLL_H

#include "query/reports/tally.h"

// True for the requests of GetOnCallHours and ListInterruptions.
bool wf_payroll_answers(const ProtobufCMessage *request);

// Answers such a request, with a tally that has counted nothing yet. Hours count until now.
int wf_payroll_report(struct wf_tally *t, const ProtobufCMessage *request, wf_unix_ms now,
                      ProtobufCMessage **out, struct wf_err *err);

#endif
