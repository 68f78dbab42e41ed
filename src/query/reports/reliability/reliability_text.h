// SPDX-License-Identifier: Apache-2.0
// The words and the CSV of the reliability report. Results are in the arena.
#ifndef WF_STATE_REPORTS_RELIABILITY_TEXT_H
#define WF_STATE_REPORTS_RELIABILITY_TEXT_H

#include "proto/arena.h"
#include "watchfire/v1/report.pb-c.h"

// Returns a row without values, with the figure's label, description and unit. figure must be a known value.
Wf__ReliabilityRow *wf_reliability_row(struct wf_arena *a, Wf__ReliabilityFigure figure);

// Returns "3", "2 h 5 min" or "99.95%".
const char *wf_reliability_value_text(struct wf_arena *a, Wf__ReliabilityUnit unit, double value);
// Returns the text of ReportIncident.value.
const char *wf_reliability_share_text(struct wf_arena *a, const Wf__ReliabilityRow *row,
                                      double value);

// Returns NULL if memory runs out.
const char *wf_reliability_csv(struct wf_arena *a, const Wf__GetReliabilityReportResponse *report);

#endif
