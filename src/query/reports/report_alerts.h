// SPDX-License-Identifier: Apache-2.0
// ListReportAlerts: the alerts behind a report's figure. It runs the report's own tally, so the
// number of rows always equals the figure.
#ifndef WF_STATE_REPORT_ALERTS_H
#define WF_STATE_REPORT_ALERTS_H

#include "query/reports/tally.h"

// The tally has its end and its chosen services, and has counted nothing yet.
int wf_report_alerts(struct wf_tally *t, const Wf__ListReportAlertsRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
