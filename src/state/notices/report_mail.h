// SPDX-License-Identifier: Apache-2.0
// Reports by mail. The leader finds by the managers' clocks which one is due, and writes it
// (query/reports/report.h). The state makes it a page to the manager's first email contact method, or else to their
// login email address, once. If every provider fails, it makes another page after a pause.
#ifndef WF_STATE_REPORT_MAIL_H
#define WF_STATE_REPORT_MAIL_H

#include "state/core/machine.h"

void wf_report_mail(struct wf_op *op, const Wf__MailReportCommand *c);

// Returns where the user's reports go, or NULL.
const Wf__Contact *wf_report_mailbox(struct wf_db *db, struct wf_arena *a, const char *user);
// Returns the subject of the pages that carry this report to this user.
const char *wf_report_subject(struct wf_arena *a, const char *name, const char *user);
// True if the report has no page yet. From schema 9, also if its last page was given up, and a pause has passed.
bool wf_report_is_unsent(struct wf_db *db, struct wf_arena *a, const char *subject, wf_unix_ms now);

#endif
