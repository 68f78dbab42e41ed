// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/hours.h"

#include <stdio.h>
#include <string.h>

#include "base/result.h"

static const int64_t DAY = 24 * 3600000;
enum { DAYS_BEFORE = 2, DAYS_AHEAD = 9 };

const char *wf_hours_fault(Wf__Hours *const *hours, size_t n)
{
    int64_t ms;

    for (size_t i = 0; i < n; i++) {
        const Wf__Hours *h = hours[i];
        if (wf_hour_parse(h->starts, &ms) != WF_OK || wf_hour_parse(h->ends, &ms) != WF_OK)
            return "has no time of day: write it like \"09:00\"";
        for (size_t d = 0; d < h->n_weekdays; d++)
            if (h->weekdays[d] < WF__WEEKDAY__MONDAY || h->weekdays[d] > WF__WEEKDAY__SUNDAY ||
                h->n_weekdays > WF__WEEKDAY__SUNDAY)
                return "has no list of weekdays: MONDAY to SUNDAY, each once";
    }
    return NULL;
}

bool wf_hours_on_day(const Wf__Hours *h, int64_t day)
{
    int weekday = (int)((day + 3) % 7) + 1; // day 0, 1970-01-01, was a Thursday

    for (size_t i = 0; i < h->n_weekdays; i++)
        if ((int)h->weekdays[i] == weekday)
            return true;
    return h->n_weekdays == 0;
}

bool wf_holiday_is_valid(const char *date)
{
    char text[WF_RFC3339_SIZE];
    wf_local_ms ms;

    // 2000 was a leap year.
    snprintf(text, sizeof text, "%s%.11sT00:00", strlen(date) == strlen("12-25") ? "2000-" : "",
             date);
    return wf_local_parse(text, &ms) == WF_OK;
}

int64_t wf_holidays_first_day(wf_unix_ms at)
{
    _Static_assert(WF_HOLIDAYS_WINDOW > DAYS_BEFORE + 4 * DAYS_AHEAD + 2, "in any time zone");
    return at / DAY - DAYS_BEFORE - 1;
}

static bool is_holiday(struct wf_holidays holidays, int64_t day)
{
    char date[WF_RFC3339_SIZE];

    if (day >= holidays.first_day && day < holidays.first_day + WF_HOLIDAYS_WINDOW &&
        holidays.days >> (day - holidays.first_day) & 1)
        return true;
    if (holidays.n == 0)
        return false;
    wf_rfc3339(day * DAY, date);
    date[strlen("2027-03-26")] = '\0';
    for (size_t i = 0; i < holidays.n; i++)
        if (strcmp(holidays.dates[i], date) == 0 ||
            strcmp(holidays.dates[i], date + strlen("2027-")) == 0)
            return true;
    return false;
}

bool wf_hours_within(Wf__Hours *const *hours, size_t n, const struct wf_zone *zone, wf_unix_ms at,
                     wf_unix_ms *until)
{
    return wf_hours_within_except(hours, n, (struct wf_holidays){0}, zone, at, until);
}

bool wf_hours_within_except(Wf__Hours *const *hours, size_t n, struct wf_holidays holidays,
                            const struct wf_zone *zone, wf_unix_ms at, wf_unix_ms *until)
{
    // A company may close for weeks.
    int64_t ahead = holidays.n > 0 || holidays.days ? 4 * DAYS_AHEAD : DAYS_AHEAD;
    int64_t starts[WF_HOURS_MAX], ends[WF_HOURS_MAX], today = wf_zone_shows(zone, at) / DAY;
    wf_unix_ms end = at, next = at + (ahead - 1) * DAY;

    n = n < WF_HOURS_MAX ? n : WF_HOURS_MAX;
    for (size_t i = 0; i < n; i++) {
        wf_hour_parse(hours[i]->starts, &starts[i]);
        wf_hour_parse(hours[i]->ends, &ends[i]);
        ends[i] += ends[i] <= starts[i] ? DAY : 0;
    }
    for (int64_t day = today - DAYS_BEFORE; day <= today + ahead;) {
        wf_unix_ms before = end;
        if (day > today + DAYS_AHEAD && (end > at || next < at + (ahead - 1) * DAY))
            break;
        bool holiday = is_holiday(holidays, day);
        for (size_t i = 0; i < n && !holiday; i++) {
            if (!wf_hours_on_day(hours[i], day))
                continue;
            wf_unix_ms a = wf_zone_when(zone, day * DAY + starts[i]);
            wf_unix_ms b = wf_zone_when(zone, day * DAY + ends[i]);
            if (a <= end && end < b)
                end = b;
            if (at < a && a < b && a < next)
                next = a;
        }
        day += end == before; // else other hours of this day may join on
    }
    *until = end > at ? end : next;
    return end > at;
}

bool wf_hours_endless(Wf__Hours *const *hours, size_t n)
{
    static const struct wf_zone utc = {.n = 1};
    wf_unix_ms until;

    return wf_hours_within(hours, n, &utc, 7 * DAY, &until) && until >= 14 * DAY;
}
