// SPDX-License-Identifier: Apache-2.0
// Parses weekly hours as people type them. The rules of base/text/value.h apply. Pure; any thread.
#ifndef WF_BASE_WEEKLY_H
#define WF_BASE_WEEKLY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define WF_WEEKLY_EXAMPLES "\"mon-fri 09:00-17:00\" or \"fri 17:00-mon 09:00\""

enum { WF_WEEK_DAYS = 7, WF_WINDOWS_MAX = 3, WF_HHMM_SIZE = 6 };

// At most 24 hours on each of some days, like watchfire.v1.Hours.
struct wf_daily_window {
    char starts[WF_HHMM_SIZE], ends[WF_HHMM_SIZE]; // both empty: the whole day
    int days[WF_WEEK_DAYS];                        // 1 is Monday
    size_t n_days;                                 // 0: every day
};

// Parses days, a time range, both, or a span such as "fri 17:00-mon 09:00", which is split at midnight.
// Returns the number of windows; 0 if the text is invalid or ambiguous ("9-5").
size_t wf_parse_weekly(const char *text, struct wf_daily_window out[WF_WINDOWS_MAX]);

// Parses days without times: "mon", "mon-fri,sun", "weekends".
bool wf_parse_weekdays(const char *text, struct wf_daily_window *out);

// Writes a time of day as "09:00". The end of the day is "00:00".
void wf_format_hhmm(int64_t ms, char out[WF_HHMM_SIZE]);

#endif
