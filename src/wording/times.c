// SPDX-License-Identifier: Apache-2.0
#include "wording/times.h"

#include <string.h>
#include <time.h>

static bool find_offset(const struct wf_audience *to, wf_unix_ms at, int64_t *offset,
                        char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    return to->zone.name && to->zone.lookup &&
           to->zone.lookup(to->zone.name, at, offset, abbreviation);
}

const char *wf_zone_in_use(const struct wf_audience *to)
{
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE];
    int64_t offset;

    return find_offset(to, 0, &offset, abbreviation) ? to->zone.name : "UTC";
}

const char *wf_describe_time(struct wf_audience *to, wf_unix_ms at, enum wf_time_style style)
{
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE], weekday[8], month[8];
    int64_t offset = 0;
    struct tm tm = {0};
    bool local = find_offset(to, at, &offset, abbreviation);
    const char *zone = local ? abbreviation : "UTC";
    const char *prefix = *zone == '+' || *zone == '-' ? "UTC" : ""; // some zones have only "-05"

    gmtime_r(&(time_t){(at + (local ? offset : 0)) / 1000}, &tm);
    strftime(weekday, sizeof weekday, "%a", &tm);
    strftime(month, sizeof month, "%b", &tm);
    to->has_time = true;
    if (style == WF_TIME_DAY)
        return wf_arena_printf(to->arena, "%d %s", tm.tm_mday, month);
    if (style == WF_TIME_CLOCK)
        return wf_arena_printf(to->arena, "%02d:%02d %s%s", tm.tm_hour, tm.tm_min, prefix, zone);
    return wf_arena_printf(to->arena, "%s %d %s, %02d:%02d %s%s", weekday, tm.tm_mday, month,
                           tm.tm_hour, tm.tm_min, prefix, zone);
}

const char *wf_describe_days(struct wf_audience *to, wf_unix_ms from, wf_unix_ms until)
{
    const char *first = wf_describe_time(to, from, WF_TIME_DAY);
    const char *last = wf_describe_time(to, until > from ? until - 1 : from, WF_TIME_DAY);

    if (!first || !last || strcmp(first, last) == 0)
        return first;
    size_t day = strcspn(first, " ");
    bool same_month = strcmp(first + day, last + strcspn(last, " ")) == 0;
    return wf_arena_printf(to->arena, "%.*s to %s", (int)(same_month ? day : strlen(first)), first,
                           last);
}
