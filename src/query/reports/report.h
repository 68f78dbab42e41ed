// SPDX-License-Identifier: Apache-2.0
// Reports, counted from the record (docs/guides/reports.md). They take the longer the more has happened: make
// them on the pool, with a reader of their own. What they return stays until the reader's next call.
#ifndef WF_STATE_REPORT_H
#define WF_STATE_REPORT_H

#include "domain/pager/time/zone.h"
#include "state/state.h"

struct wf_report_ask {
    const char *user; // whose zone the report has
    wf_unix_ms now;
    struct wf_state_limit limit;
    // Reads a place's clock. The state has no time zones of its own.
    int (*zone)(const char *name, wf_unix_ms from, wf_unix_ms until, struct wf_zone *out,
                struct wf_err *err);
};

// Answers a request for any report of ReportService, or for a list behind its figures.
// DEADLINE_EXCEEDED if the limit is over.
int wf_state_report(struct wf_state_reader *r, const struct wf_report_ask *ask,
                    const ProtobufCMessage *request, ProtobufCMessage **response,
                    struct wf_err *err);

// How often the leader looks for reports that are due.
enum { WF_REPORT_ROUND_MS = 5 * 60 * 1000 };

// True if somebody has a mail address. Quick, for any reader.
bool wf_state_has_mail(struct wf_state_reader *r);
// Writes a report that is due and was not mailed yet; *out is NULL if there is none. ask->user is not
// used.
int wf_state_report_due(struct wf_state_reader *r, const struct wf_report_ask *ask,
                        Wf__MailReportCommand **out, struct wf_err *err);

#endif
