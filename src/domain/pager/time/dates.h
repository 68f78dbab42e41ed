// SPDX-License-Identifier: Apache-2.0
// Dates without a time zone, as days since 1970-01-01. Pure functions, any thread. The state machine
// uses them, so the texts that they accept must not change.
#ifndef WF_PAGER_DATES_H
#define WF_PAGER_DATES_H

#include <stdbool.h>
#include <stdint.h>

#include "base/clock.h"
#include "watchfire/v1/holiday.pb-c.h"

#define WF_DAY_MS (24LL * 3600 * 1000)

// Parses "2027-03-26", from 1970 on.
bool wf_date_parse(const char *text, int64_t *day);
// Writes "2027-03-26", and returns out.
char *wf_date_format(int64_t day, char out[WF_RFC3339_SIZE]);

int wf_date_year(int64_t day);
// From 1.
int wf_date_day_of_month(int64_t day);
// 1 is Monday.
int wf_date_weekday(int64_t day);

// Returns the last day of the day's month.
int64_t wf_date_month_end(int64_t day);

struct wf_holiday_days {
    int64_t first, last;
    bool yearly; // the days are those of a leap year, and only their months and days count
};

// Returns NULL, or what is wrong with the holiday's dates ("is not ...").
const char *wf_holiday_days(const Wf__Holiday *h, struct wf_holiday_days *out);

#endif
