// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/dates.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/result.h"
#include "domain/pager/time/zone.h"

enum { DATE_LENGTH = 10, YEARLY_LENGTH = 5 };

bool wf_date_parse(const char *text, int64_t *day)
{
    char midnight[WF_RFC3339_SIZE];
    wf_local_ms ms;

    snprintf(midnight, sizeof midnight, "%.11sT00:00", text);
    if (wf_local_parse(midnight, &ms) != WF_OK || ms < 0)
        return false;
    *day = ms / WF_DAY_MS;
    return true;
}

char *wf_date_format(int64_t day, char out[WF_RFC3339_SIZE])
{
    wf_rfc3339(day * WF_DAY_MS, out);
    out[DATE_LENGTH] = '\0';
    return out;
}

static struct tm fields_of(int64_t day)
{
    // Noon, because gmtime_r() counts leap seconds in some time zone setups.
    time_t seconds = (time_t)((day * WF_DAY_MS + WF_DAY_MS / 2) / 1000);
    struct tm tm = {0};

    gmtime_r(&seconds, &tm);
    return tm;
}

int wf_date_year(int64_t day)
{
    return fields_of(day).tm_year + 1900;
}

int wf_date_day_of_month(int64_t day)
{
    return fields_of(day).tm_mday;
}

int wf_date_weekday(int64_t day)
{
    return (int)((day % 7 + 10) % 7) + 1; // 1970-01-01 was a Thursday
}

int64_t wf_date_month_end(int64_t day)
{
    int64_t in_next_month = day - wf_date_day_of_month(day) + 32;

    return in_next_month - wf_date_day_of_month(in_next_month);
}

static bool parse_in_year(const char *year, const char *date, int64_t *day)
{
    char text[WF_RFC3339_SIZE];

    snprintf(text, sizeof text, "%s%.11s", year, date);
    return wf_date_parse(text, day);
}

const char *wf_holiday_days(const Wf__Holiday *h, struct wf_holiday_days *out)
{
    const char *last = *h->last_date ? h->last_date : h->date;

    out->yearly = strlen(h->date) == YEARLY_LENGTH;
    const char *year = out->yearly ? "2000-" : "";
    if (!parse_in_year(year, h->date, &out->first))
        return "is not a date: write 2027-03-26, or 12-25 for every year";
    if (!parse_in_year(year, last, &out->last))
        return "has a last date that is not written like its first date";
    if (out->yearly && out->last < out->first) // it spans New Year
        out->first -= 366;
    if (out->last < out->first)
        return "ends before it begins";
    _Static_assert(WF_HOLIDAY_DAYS_MAX == 92, "the message has this number");
    return out->last - out->first < WF_HOLIDAY_DAYS_MAX ? NULL : "is longer than 92 days: split it";
}
