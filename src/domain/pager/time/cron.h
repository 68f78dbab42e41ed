// SPDX-License-Identifier: Apache-2.0
// Cron expressions with Vixie cron's rules for days and for daylight saving time. Pure functions.
#ifndef WF_PAGER_CRON_H
#define WF_PAGER_CRON_H

#include <stdbool.h>

#include "domain/pager/time/zone.h"

// Bit n of a set stands for the value n. Sunday is 0.
struct wf_cron {
    uint64_t minutes, hours, months, weekdays;
    uint64_t days;         // bit 0: the last day of the month
    uint64_t nth_weekdays; // bit 7 * n + weekday: its nth occurrence in the month; n = 0: the last
    bool either_day;       // both day fields are restricted, and a match of either is enough
    bool fixed_time;       // neither the minute nor the hour begins with "*"
};

// Parses five fields, or a shortcut such as "@daily". Returns NULL, or a static error message.
const char *wf_cron_parse(const char *text, struct wf_cron *out);

// Returns the first run after that time. When the clock changes, a job with a fixed time runs once:
// at the end of a skipped hour, or in the first pass of a repeated hour. Other jobs follow the clock.
wf_unix_ms wf_cron_next(const struct wf_cron *cron, const struct wf_zone *zone, wf_unix_ms after);

#endif
