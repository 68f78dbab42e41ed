// SPDX-License-Identifier: Apache-2.0
// Writes the weekly review and the daily shadow report as emails: one sentence, short lists, and a link.
#ifndef WF_STATE_REPORTS_REPORT_EMAIL_H
#define WF_STATE_REPORTS_REPORT_EMAIL_H

#include "query/reports/tally.h"

// Sets c->text and c->notice, in the reader's arena, to the report for c->user that ends at `until`.
// Requires a tally that has counted nothing. If the report fails, c->notice is NULL, and c->text says so.
void wf_report_email(struct wf_tally *t, bool shadow, wf_unix_ms until, Wf__MailReportCommand *c);

#endif
