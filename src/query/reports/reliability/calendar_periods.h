// SPDX-License-Identifier: Apache-2.0
// A calendar month or quarter in a time zone, and the period before it.
#ifndef WF_STATE_REPORTS_CALENDAR_PERIODS_H
#define WF_STATE_REPORTS_CALENDAR_PERIODS_H

#include "query/reports/tally.h"

enum { WF_PERIOD_COLUMNS_MAX = 31 };

struct wf_calendar_period {
    wf_unix_ms from, until; // the part that is counted
    Wf__ReliabilityPeriod *m;
};

struct wf_calendar_periods {
    struct wf_calendar_period current, previous;
    const char *time_zone;
    struct wf_zone zone;
    wf_unix_ms history_begins;
    // The current period's days or weeks: their dates, and their starts followed by its end.
    size_t n_columns;
    const char *dates[WF_PERIOD_COLUMNS_MAX];
    wf_unix_ms starts[WF_PERIOD_COLUMNS_MAX + 1];
};

// Reads the request's fields period and time_zone; the user's zone is the default. t->until must be the present. If
// the period is not over, the period before is cut to the same length.
int wf_calendar_periods_read(struct wf_calendar_periods *p, struct wf_tally *t, const char *user,
                             const ProtobufCMessage *request, struct wf_err *err);

#endif
