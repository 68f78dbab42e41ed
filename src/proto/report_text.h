// SPDX-License-Identifier: Apache-2.0
// Reports as text for 80 columns, the same in a terminal and in a mail, and as CSV. Pure functions, any
// thread. report is a GetPagerReportResponse or GetShadowReportResponse.
#ifndef WF_PROTO_REPORT_TEXT_H
#define WF_PROTO_REPORT_TEXT_H

#include "base/buf.h"
#include "watchfire/v1/report.pb-c.h"

// The first line sums the report up. Lists of teams, services and people end after so many rows.
void wf_report_text(struct wf_buf *out, const ProtobufCMessage *report, size_t rows);

void wf_report_csv(struct wf_buf *out, const Wf__GetPagerReportResponse *report);

// Writes a cell and a comma, so that a spreadsheet takes the cell as text.
void wf_csv_cell(struct wf_buf *out, const char *text);

// Writes a header and a line for each person, in hours with two decimals.
void wf_hours_csv(struct wf_buf *out, const Wf__GetOnCallHoursResponse *report);
// Writes a duration as hours with two decimals.
void wf_put_hours(struct wf_buf *out, const Google__Protobuf__Duration *d);

#endif
