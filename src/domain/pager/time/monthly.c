// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/monthly.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "domain/pager/time/dates.h"

enum { WEEKS = 4, WEEK_DAYS = 7, MONTH_DAYS = 31, MONTHS_AHEAD = 4 };

static const char *const ordinals[WEEKS + 1] = {"last", "first", "second", "third", "fourth"};
static const char *const weekdays[WEEK_DAYS + 1] = {"day",      "monday", "tuesday",  "wednesday",
                                                    "thursday", "friday", "saturday", "sunday"};

// Returns the index of the word that text[0..len) is, or -1.
static int find(const char *const *words, int n, const char *text, size_t len)
{
    while (n-- > 0 && (strlen(words[n]) != len || memcmp(words[n], text, len) != 0))
        continue;
    return n;
}

bool wf_monthly_parse(const char *text, struct wf_monthly *out)
{
    const char *second = strchr(text, ' ');

    if (!second++)
        return false;
    if (strncmp(text, "day ", strlen("day ")) == 0) {
        size_t digits = strspn(second, "0123456789");
        if (digits == 0 || digits > 2 || second[digits] || *second == '0')
            return false;
        *out = (struct wf_monthly){.nth = (int)strtol(second, NULL, 10)};
        return out->nth <= MONTH_DAYS;
    }
    out->nth = find(ordinals, WEEKS + 1, text, (size_t)(second - 1 - text));
    out->weekday = find(weekdays, WEEK_DAYS + 1, second, strlen(second));
    return out->nth >= 0 && out->weekday >= (out->nth > 0);
}

// Returns the number in "second", "2nd" or "2"; 0 for "last"; or -1.
static int read_ordinal(const char *word)
{
    static const char *const suffixes[] = {"", "st", "nd", "rd", "th", "."};
    char *suffix;
    long n = strtol(word, &suffix, 10);

    if (n >= 1 && n <= MONTH_DAYS &&
        find(suffixes, sizeof suffixes / sizeof *suffixes, suffix, strlen(suffix)) >= 0)
        return (int)n;
    return find(ordinals, WEEKS + 1, word, strlen(word));
}

bool wf_monthly_normalize(const char *text, char out[WF_VALUE_SIZE])
{
    static const char *const fillers[] = {"on",    "the",   "of",      "each",
                                          "every", "month", "monthly", "day"};
    char folded[WF_VALUE_SIZE], *rest;
    int nth = -1, weekday = 0;

    if (!wf_value_fold(text, folded))
        return false;
    for (char *word = strtok_r(folded, " _-", &rest); word; word = strtok_r(NULL, " _-", &rest)) {
        if (find(fillers, sizeof fillers / sizeof *fillers, word, strlen(word)) >= 0)
            continue;
        if (nth < 0 ? (nth = read_ordinal(word)) < 0 : weekday || !wf_parse_weekday(word, &weekday))
            return false;
    }
    // "every second tuesday" is every other week.
    if (nth < 0 || (weekday && nth > WEEKS) ||
        (strcasestr(text, "every") && !strcasestr(text, "month")))
        return false;
    if (weekday || nth == 0)
        snprintf(out, WF_VALUE_SIZE, "%s %s", ordinals[nth], weekdays[weekday]);
    else
        snprintf(out, WF_VALUE_SIZE, "day %d", nth);
    return true;
}

// Returns the rule's day in the month of another day.
static int64_t day_in_month(struct wf_monthly rule, int64_t day)
{
    int64_t first = day + 1 - wf_date_day_of_month(day), last = wf_date_month_end(day);

    if (rule.weekday == 0)
        return rule.nth == 0 ? last : MIN(first + rule.nth - 1, last);
    if (rule.nth == 0)
        return last - (wf_date_weekday(last) - rule.weekday + WEEK_DAYS) % WEEK_DAYS;
    return first + (rule.weekday - wf_date_weekday(first) + WEEK_DAYS) % WEEK_DAYS +
           (int64_t)(rule.nth - 1) * WEEK_DAYS;
}

bool wf_monthly_within(struct wf_monthly rule, Wf__Hours *const *hours, size_t n,
                       const struct wf_zone *zone, wf_unix_ms at, wf_unix_ms *until)
{
    Wf__Hours whole_day = WF__HOURS__INIT, *only = &whole_day;
    struct wf_holidays others = {.first_day = wf_holidays_first_day(at), .days = UINT64_MAX};
    int64_t end = others.first_day + WF_HOLIDAYS_WINDOW;

    for (int64_t month = others.first_day; month < end; month = wf_date_month_end(month) + 1) {
        int64_t day = day_in_month(rule, month);
        if (day >= others.first_day && day < end)
            others.days &= ~(1ULL << (day - others.first_day));
    }
    return wf_hours_within_except(n > 0 ? hours : &only, MAX(n, 1), others, zone, at, until);
}

bool wf_monthly_window(struct wf_monthly rule, const Wf__Hours *hours, const struct wf_zone *zone,
                       wf_unix_ms after, wf_unix_ms *starts, wf_unix_ms *ends)
{
    int64_t from = 0, until = 0, month = wf_zone_shows(zone, after) / WF_DAY_MS - 1;

    if (hours) {
        wf_hour_parse(hours->starts, &from);
        wf_hour_parse(hours->ends, &until);
    }
    until += until <= from ? WF_DAY_MS : 0;
    for (int i = 0; i < MONTHS_AHEAD; i++, month = wf_date_month_end(month) + 1) {
        wf_local_ms midnight = day_in_month(rule, month) * WF_DAY_MS;
        *starts = wf_zone_when(zone, midnight + from);
        *ends = wf_zone_when(zone, midnight + until);
        if (*ends > after && *ends > *starts)
            return true;
    }
    return false;
}
