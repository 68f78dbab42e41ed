// SPDX-License-Identifier: Apache-2.0
#include "pager/hours.h"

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

bool wf_hours_within(Wf__Hours *const *hours, size_t n, const struct wf_zone *zone, wf_unix_ms at,
                     wf_unix_ms *until)
{
    int64_t starts[WF_HOURS_MAX], ends[WF_HOURS_MAX], today = wf_zone_shows(zone, at) / DAY;
    wf_unix_ms end = at, next = at + (DAYS_AHEAD - 1) * DAY;

    n = n < WF_HOURS_MAX ? n : WF_HOURS_MAX;
    for (size_t i = 0; i < n; i++) {
        wf_hour_parse(hours[i]->starts, &starts[i]);
        wf_hour_parse(hours[i]->ends, &ends[i]);
        ends[i] += ends[i] <= starts[i] ? DAY : 0;
    }
    for (int64_t day = today - DAYS_BEFORE; day <= today + DAYS_AHEAD;) {
        wf_unix_ms before = end;
        for (size_t i = 0; i < n; i++) {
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
