// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/moment.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/text/value.h"
#include "cli/core/input/zone_scope.h"

static const int64_t DAY = 86400000;

static wf_unix_ms from_local(int64_t local_ms)
{
    time_t seconds = (time_t)(local_ms / 1000);
    struct tm tm;
    gmtime_r(&seconds, &tm);
    tm.tm_isdst = -1;
    return (wf_unix_ms)mktime(&tm) * 1000;
}

// The process's time zone, unless the text has named an offset.
struct clock {
    bool has_offset;
    int64_t offset_ms;
};

static wf_unix_ms from_clock(struct clock clock, int64_t local_ms)
{
    return clock.has_offset ? local_ms - clock.offset_ms : from_local(local_ms);
}

// Returns what the clock shows at that time, and its fields in *tm.
static int64_t to_clock(struct clock clock, wf_unix_ms at, struct tm *tm)
{
    time_t seconds = (time_t)(at / 1000);
    localtime_r(&seconds, tm);
    int64_t local = at + (clock.has_offset ? clock.offset_ms : tm->tm_gmtoff * 1000);
    seconds = (time_t)(local / 1000);
    gmtime_r(&seconds, tm);
    return local;
}

// Removes a last word that is "utc", an offset, or an abbreviation of the process's own time zone.
static struct clock take_zone(char *text)
{
    char *space = strrchr(text, ' '), dated[2 * WF_VALUE_SIZE];
    struct wf_datetime t = {0};
    if (!space)
        return (struct clock){0};
    tzset();
    (void)snprintf(dated, sizeof dated, "2000-01-01 00:00%s", space);
    bool has_offset = wf_parse_datetime(dated, &t) && t.has_offset;
    if (has_offset || strcasecmp(space + 1, tzname[0]) == 0 ||
        strcasecmp(space + 1, tzname[1]) == 0)
        *space = '\0';
    return (struct clock){has_offset, t.offset_ms};
}

// Parses "15 jan, 17:00" or "jan 15" as a date of that year.
static bool parse_in_year(const char *text, int year, struct wf_datetime *out)
{
    char dated[2 * WF_VALUE_SIZE];
    const char *space = strchr(text, ' ');
    if (!space)
        return false;
    const char *rest = space + 1 + strcspn(space + 1, ", ");
    (void)snprintf(dated, sizeof dated, "%.*s %d%s", (int)(rest - text), text, year, rest);
    return wf_parse_datetime(dated, out);
}

// Parses the dates of our own messages, such as "fri 15 jan, 17:00". Without a year, it is the nearest such date.
// A weekday must be the date's.
static bool parse_printed(const char *text, struct clock clock, wf_unix_ms now, wf_unix_ms *out)
{
    char first[WF_VALUE_SIZE];
    struct wf_datetime t;
    struct tm tm;
    int weekday;
    size_t length = strcspn(text, ", ");
    (void)snprintf(first, sizeof first, "%.*s", (int)length, text);
    bool has_weekday = wf_parse_weekday(first, &weekday);
    if (has_weekday)
        text += length + strspn(text + length, ", ");
    int64_t local = to_clock(clock, now, &tm);
    bool found = wf_parse_datetime(text, &t), has_year = found;
    for (int year = tm.tm_year + 1900 - 1; !has_year && year <= tm.tm_year + 1900 + 1; year++) {
        struct wf_datetime other;
        if (parse_in_year(text, year, &other) &&
            (!found || llabs(other.local_ms - local) < llabs(t.local_ms - local))) {
            t = other;
            found = true;
        }
    }
    if (!found ||
        (has_weekday && (t.local_ms / DAY + 3) % 7 + 1 != weekday)) // 1970 began on a Thursday
        return false;
    *out = from_clock(t.has_offset ? (struct clock){true, t.offset_ms} : clock, t.local_ms);
    return true;
}

static bool parse_upcoming(char *text, struct clock clock, wf_unix_ms now, wf_unix_ms start,
                           wf_unix_ms *out)
{
    struct tm tm;
    int64_t time = 0; // a day alone means its beginning, as a date does
    int weekday, days = 0, period = 0;
    const char *day = *text >= 'a' ? strsep(&text, " ") : NULL;
    if (start > now && (!day || wf_parse_weekday(day, &weekday)))
        now = start;
    int64_t today = to_clock(clock, now, &tm) / DAY;
    if (text && !wf_parse_time_of_day(text, &time))
        return false;
    if (!day) {
        period = 1;
    } else if (wf_parse_weekday(day, &weekday)) {
        period = 7;
        days = (weekday - tm.tm_wday + 7) % 7;
    } else if (strcmp(day, "tomorrow") == 0) {
        days = 1;
    } else if (!text || strcmp(day, "today") != 0) {
        return false;
    }
    int64_t local = (today + days) * DAY + time;
    *out = from_clock(clock, local);
    if (*out <= now)
        *out = from_clock(clock, local + period * DAY);
    return true;
}

bool wf_cli_parse_moment(const char *text, wf_unix_ms now, wf_unix_ms *out)
{
    return wf_cli_parse_end(text, now, now, out);
}

bool wf_cli_parse_end(const char *text, wf_unix_ms now, wf_unix_ms start, wf_unix_ms *out)
{
    char folded[WF_VALUE_SIZE];
    struct wf_datetime t;
    int64_t ms = 0;
    if (wf_parse_datetime(text, &t)) {
        *out = t.has_offset ? t.local_ms - t.offset_ms : from_local(t.local_ms);
        return true;
    }
    if (!wf_value_fold(text, folded))
        return false;
    if (g_str_has_suffix(folded, ")") &&
        strstr(folded, " (")) // the CLI prints "(in 3h)" after a time
        *strstr(folded, " (") = '\0';
    const char *duration = text + (strncmp(text, "in ", 3) == 0 ? 3 : *text == '+');
    if (strcmp(folded, "now") != 0 && !wf_parse_duration(duration, &ms)) {
        struct clock clock = take_zone(folded);
        return parse_printed(folded, clock, now, out) ||
               parse_upcoming(folded, clock, now, start, out);
    }
    *out = now / 1000 * 1000 + ms;
    return ms / 1000 <= UINT32_MAX;
}

// A day needs its time here: an outage rarely begins at midnight.
static bool parse_recent(char *text, struct clock clock, wf_unix_ms now, wf_unix_ms *out)
{
    struct tm tm;
    int64_t time;
    int weekday, days = 0, period = 0;
    const char *day = *text >= 'a' ? strsep(&text, " ") : NULL;
    int64_t today = to_clock(clock, now, &tm) / DAY;
    if (!text || !wf_parse_time_of_day(text, &time))
        return false;
    if (!day) {
        period = 1;
    } else if (wf_parse_weekday(day, &weekday)) {
        period = 7;
        days = (tm.tm_wday - weekday + 7) % 7;
    } else if (strcmp(day, "yesterday") == 0) {
        days = 1;
    } else if (strcmp(day, "today") != 0) {
        return false;
    }
    int64_t local = (today - days) * DAY + time;
    *out = from_clock(clock, local);
    if (*out > now)
        *out = from_clock(clock, local - period * DAY);
    return true;
}

bool wf_cli_parse_past(const char *text, wf_unix_ms now, wf_unix_ms *out)
{
    char folded[WF_VALUE_SIZE];
    struct wf_datetime t;
    int64_t ms = 0;
    if (wf_parse_datetime(text, &t))
        return wf_cli_parse_moment(text, now, out);
    if (!wf_value_fold(text, folded))
        return false;
    if (g_str_has_suffix(folded, ")") && strstr(folded, " (")) // the CLI prints "(3h ago)"
        *strstr(folded, " (") = '\0';
    if (g_str_has_suffix(folded, " ago"))
        *strrchr(folded, ' ') = '\0';
    if (strcmp(folded, "now") != 0 && !wf_parse_duration(folded, &ms)) {
        struct clock clock = take_zone(folded);
        return parse_printed(folded, clock, now, out) || parse_recent(folded, clock, now, out);
    }
    *out = now / 1000 * 1000 - ms;
    return ms < now;
}

bool wf_cli_moment_is_local(const char *text)
{
    static const char *const zones[] = {"UTC0", "UTC1"}; // POSIX rules, which need no tzdata
    wf_unix_ms now = wf_clock_unix_ms(), read[2] = {0};
    for (size_t i = 0; i < 2; i++) {
        WF_ZONE_SCOPE(scope);
        if (wf_zone_scope_enter(&scope, zones[i]) && !wf_cli_parse_moment(text, now, &read[i]))
            (void)wf_cli_parse_past(text, now, &read[i]);
    }
    return read[0] != read[1];
}
