// SPDX-License-Identifier: Apache-2.0
// Hours that come again each week, by the clock of a place. Pure functions, any thread.
#ifndef WF_PAGER_HOURS_H
#define WF_PAGER_HOURS_H

#include <stdbool.h>

#include "domain/pager/time/zone.h"
#include "watchfire/v1/schedule.pb-c.h"

// Returns what is wrong with them ("has no ..."), or NULL.
const char *wf_hours_fault(Wf__Hours *const *hours, size_t n);

// True if they begin on that day since 1970.
bool wf_hours_on_day(const Wf__Hours *h, int64_t day);

// True if a time is within the first WF_HOURS_MAX hours. That stays so before *until, which is later
// than at, and at least a week later if nothing changes.
bool wf_hours_within(Wf__Hours *const *hours, size_t n, const struct wf_zone *zone, wf_unix_ms at,
                     wf_unix_ms *until);

// The days on which no hours begin.
struct wf_holidays {
    const char *const *dates; // such as "2027-03-26", or "12-25" for every year
    size_t n;
    int64_t first_day; // from wf_holidays_first_day()
    uint64_t days;     // further days: bit n is first_day + n, for n < WF_HOLIDAYS_WINDOW
};
enum { WF_HOLIDAYS_WINDOW = 44 };
// Returns the first of the days that wf_hours_within_except() looks at for that time.
int64_t wf_holidays_first_day(wf_unix_ms at);
bool wf_holiday_is_valid(const char *date);

// Like wf_hours_within(), but no hours begin on a holiday.
bool wf_hours_within_except(Wf__Hours *const *hours, size_t n, struct wf_holidays holidays,
                            const struct wf_zone *zone, wf_unix_ms at, wf_unix_ms *until);

// True if they leave no gap in the week.
bool wf_hours_endless(Wf__Hours *const *hours, size_t n);

#endif
