// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/cron.h"

#include <string.h>
#include <strings.h>
#include <time.h>

enum { MINUTE, HOUR, DAY, MONTH, WEEKDAY, FIELDS };
enum { MINUTE_MS = 60000, DAY_MINUTES = 1440, DAY_S = 86400 };
enum { SEARCH_DAYS = 41 * 366 }; // February 29 can take 40 years to return to a weekday

static const char blanks[] = " \t";
static const char five_fields[] =
    "expected five fields (minute, hour, day, month, weekday), such as \"30 2 * * *\"";

static const struct field {
    int min, max;
    const char *names; // three letters each
    const char *error;
} fields[FIELDS] = {
    {0, 59, "", "the minute must be 0 to 59, such as 5, 0,30 or */10"},
    {0, 23, "", "the hour must be 0 to 23, such as 2, 9-17 or */6"},
    {1, 31, "", "the day must be 1 to 31, or L for the last day"},
    {1, 12, "janfebmaraprmayjunjulaugsepoctnovdec", "the month must be 1 to 12, or jan to dec"},
    {0, 7, "sunmontuewedthufrisat", "the weekday must be 0 to 7, or sun to sat"},
};

static bool has(uint64_t set, int value)
{
    return set >> value & 1;
}

// --- the next run --------------------------------------------------------------------------------

static struct tm date_of(int64_t day)
{
    struct tm date = {0};
    time_t noon = day * DAY_S + DAY_S / 2;
    gmtime_r(&noon, &date);
    return date;
}

static bool runs_on(const struct wf_cron *c, int64_t day, const struct tm *date)
{
    bool by_day = has(c->days, date->tm_mday) || (has(c->days, 0) && date_of(day + 1).tm_mday == 1);
    bool by_weekday =
        has(c->weekdays, date->tm_wday) ||
        has(c->nth_weekdays, (date->tm_mday + 6) / 7 * 7 + date->tm_wday) ||
        (has(c->nth_weekdays, date->tm_wday) && date_of(day + 7).tm_mon != date->tm_mon);
    return c->either_day ? by_day || by_weekday : by_day && by_weekday;
}

// Advances to the next matching minute. False if there is none; *time is then decades later.
static bool advance(const struct wf_cron *c, wf_local_ms *time)
{
    int64_t start = *time < 0 ? 0 : *time / MINUTE_MS + 1, first = start / DAY_MINUTES;

    for (int64_t day = first; day < first + SEARCH_DAYS; day++) {
        struct tm date = date_of(day);
        if (!has(c->months, date.tm_mon + 1)) {
            day += date.tm_mday < 28 ? 28 - date.tm_mday : 0;
            continue;
        }
        if (!runs_on(c, day, &date))
            continue;
        for (int m = day == first ? (int)(start % DAY_MINUTES) : 0; m < DAY_MINUTES; m++)
            if (has(c->hours, m / 60) && has(c->minutes, m % 60)) {
                *time = (day * DAY_MINUTES + m) * MINUTE_MS;
                return true;
            }
    }
    *time = (first + SEARCH_DAYS) * DAY_S * 1000;
    return false;
}

wf_unix_ms wf_cron_next(const struct wf_cron *cron, const struct wf_zone *zone, wf_unix_ms after)
{
    if (cron->fixed_time) {
        wf_local_ms local = wf_zone_shows(zone, after);
        do
            advance(cron, &local);
        while (wf_zone_when(zone, local) <= after);
        return wf_zone_when(zone, local);
    }
    for (unsigned i = 0;; i++) {
        wf_unix_ms end = i + 1 < zone->n ? zone->parts[i + 1].from : INT64_MAX;
        if (after >= end)
            continue;
        wf_local_ms local = after + zone->parts[i].offset;
        advance(cron, &local);
        if (local - zone->parts[i].offset < end)
            return local - zone->parts[i].offset;
        after = end - 1;
    }
}

// --- parsing -------------------------------------------------------------------------------------

// Skips the next character if it is one of these.
static bool take(const char **at, const char *characters)
{
    bool found = **at && strchr(characters, **at);
    *at += found;
    return found;
}

static bool read_number(const char **at, int min, int max, int *out)
{
    const char *start = *at;
    for (*out = 0; **at >= '0' && **at <= '9' && *out <= max; ++*at)
        *out = *out * 10 + (**at - '0');
    return *at > start && *out >= min && *out <= max;
}

static bool read_value(const char **at, const struct field *f, int *out)
{
    *out = f->min;
    for (const char *name = f->names; *name; name += 3, ++*out)
        if (strncasecmp(*at, name, 3) == 0) {
            *at += 3;
            return true;
        }
    return read_number(at, f->min, f->max, out);
}

// Reads one item of a list: "*", "5", "1-5", any of them with "/2", or "L", "5L" or "5#2".
static bool read_item(const char **at, int field, uint64_t *set, uint64_t *nth_weekdays)
{
    const struct field *f = &fields[field];
    int first = f->min, last = f->max, step = 1, nth = 0;

    if (field == DAY && take(at, "Ll")) {
        *set |= 1;
        return true;
    }
    if (!take(at, "*?")) {
        if (!read_value(at, f, &first))
            return false;
        if (field == WEEKDAY && take(at, "Ll#")) {
            if ((*at)[-1] == '#' && !read_number(at, 1, 5, &nth))
                return false;
            *nth_weekdays |= UINT64_C(1) << (7 * nth + first % 7);
            return true;
        }
        last = **at == '/' ? f->max : first;
        if (take(at, "-") && !read_value(at, f, &last))
            return false;
    }
    if (field == WEEKDAY && last == 0 && first > 0) // "fri-sun"
        last = 7;
    if (take(at, "/") && !read_number(at, 1, DAY_MINUTES, &step))
        return false;
    for (int value = first; value <= last; value += step)
        *set |= UINT64_C(1) << (field == WEEKDAY ? value % 7 : value);
    return first <= last;
}

static const char *expand_shortcut(const char *text)
{
    static const char *const shortcuts[][2] = {{"@hourly", "0 * * * *"},   {"@daily", "0 0 * * *"},
                                               {"@midnight", "0 0 * * *"}, {"@weekly", "0 0 * * 0"},
                                               {"@monthly", "0 0 1 * *"},  {"@yearly", "0 0 1 1 *"},
                                               {"@annually", "0 0 1 1 *"}};

    for (size_t i = 0; i < sizeof shortcuts / sizeof *shortcuts; i++) {
        size_t n = strlen(shortcuts[i][0]);
        if (strncasecmp(text, shortcuts[i][0], n) == 0 && !text[n + strspn(text + n, blanks)])
            return shortcuts[i][1];
    }
    return text;
}

const char *wf_cron_parse(const char *text, struct wf_cron *out)
{
    uint64_t *sets[] = {&out->minutes, &out->hours, &out->days, &out->months, &out->weekdays};
    const char *at = expand_shortcut(text + strspn(text, blanks));
    bool wildcard[FIELDS];

    *out = (struct wf_cron){0};
    for (int i = 0; i < FIELDS; i++) {
        if (!*at || *at == '@')
            return five_fields;
        wildcard[i] = *at == '*' || *at == '?';
        do {
            if (!read_item(&at, i, sets[i], &out->nth_weekdays))
                return fields[i].error;
        } while (take(&at, ","));
        if (*at && !take(&at, blanks))
            return fields[i].error;
        at += strspn(at, blanks);
    }
    if (*at)
        return five_fields;
    out->either_day = !wildcard[DAY] && !wildcard[WEEKDAY];
    out->fixed_time = !wildcard[MINUTE] && !wildcard[HOUR];
    return advance(out, &(wf_local_ms){0}) ? NULL : "no date matches the day and the month";
}
