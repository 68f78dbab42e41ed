// SPDX-License-Identifier: Apache-2.0
// Applies the fields service, team, teams and manager of a report's request. A service counts for the teams that it
// had at the time of each event.
#ifndef WF_STATE_REPORTS_REPORT_FILTER_H
#define WF_STATE_REPORTS_REPORT_FILTER_H

#include "query/reports/tally.h"

// Chooses the tally's rows and terms. Fails with NOT_FOUND for an unknown name, which must not look like a quiet week.
int wf_report_filter(struct wf_tally *t, const ProtobufCMessage *request, struct wf_err *err);

#endif
