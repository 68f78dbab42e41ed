// SPDX-License-Identifier: Apache-2.0
#include "base/text/date.h"
#include "domain/wording/times.h"
#include "proto/time.h"

#include <string.h>

struct wf_zoned_time wf_time_in_zone(const struct wf_time_zone *zone, wf_unix_ms at)
{
    struct wf_zoned_time t = {.known = true};
    int64_t offset = 0;

    if (!zone->name || !zone->lookup || !zone->lookup(zone->name, at, &offset, t.abbreviation))
        return (struct wf_zoned_time){.shifted = at, .abbreviation = "UTC", .prefix = ""};
    t.shifted = at + offset;
    t.prefix = *t.abbreviation == '+' || *t.abbreviation == '-' ? "UTC" : "";
    return t;
}

const char *wf_zone_in_use(const struct wf_audience *to)
{
    return wf_time_in_zone(&to->zone, 0).known ? to->zone.name : "UTC";
}

const char *wf_describe_time(struct wf_audience *to, wf_unix_ms at, enum wf_time_style style)
{
    struct wf_zoned_time t = wf_time_in_zone(&to->zone, at);

    to->has_time = true;
    if (style == WF_TIME_DAY)
        return wf_arena_printf(to->arena, "%s", WF_UTC_TEXT(t.shifted, "%-d %b"));
    const char *format = style == WF_TIME_CLOCK ? "%H:%M" : "%a %-d %b, %H:%M";
    return wf_arena_printf(to->arena, "%s %s%s", WF_UTC_TEXT(t.shifted, format), t.prefix,
                           t.abbreviation);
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

const char *wf_describe_shifts(struct wf_audience *to, const Wf__ShiftSeries *s)
{
    wf_unix_ms from = wf_timestamp_ms(s->starts_at), until = wf_timestamp_ms(s->ends_at);
    int64_t length = s->daily_minutes * INT64_C(60000);
    struct wf_zoned_time first = wf_time_in_zone(&to->zone, from);
    wf_unix_ms last = wf_time_in_zone(&to->zone, until - length).shifted;
    bool same_month = strcmp(WF_UTC_TEXT(first.shifted, "%b"), WF_UTC_TEXT(last, "%b")) == 0;
    const char *start = wf_describe_time(to, from, WF_TIME_FULL);
    const char *end = wf_describe_time(to, until, WF_TIME_FULL);

    if (length == 0)
        return start && end
                   ? wf_arena_printf(to->arena, "%d shifts, %s to %s", s->count, start, end)
                   : NULL;
    return wf_arena_printf(to->arena, "%d shifts, %s to %s, %s to %s (%s%s)", s->count,
                           WF_UTC_TEXT(first.shifted, "%H:%M"),
                           WF_UTC_TEXT(first.shifted + length, "%H:%M"),
                           WF_UTC_TEXT(first.shifted, same_month ? "%a %-d" : "%a %-d %b"),
                           WF_UTC_TEXT(last, "%a %-d %b"), first.prefix, first.abbreviation);
}
