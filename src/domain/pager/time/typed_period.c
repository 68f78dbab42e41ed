// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/typed_period.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/time/dates.h"

#define BLANKS " \t\r\n"
#define DIGITS "0123456789"

enum { WORD_SIZE = 16, WEEK = 7, NOON = 12, HOURS = 24, MINUTES = 60, MINUTE_MS = 60000 };
enum { DECIMAL = 10, NONE = -1, RECENT_DAYS = 31 };

struct word {
    char text[WORD_SIZE]; // empty if it is too long
    const char *next;
};

struct moment {
    int64_t day, time; // each may be NONE
};

static struct word word_at(const char *p)
{
    size_t n = strcspn(p, "," BLANKS);
    struct word w = {.next = p + n + strspn(p + n, "," BLANKS)};

    if (n < sizeof w.text)
        memcpy(w.text, p, n);
    return w;
}

// Returns the word's place in the list from 1 on, and skips it; or 0.
static int take_among(const char **p, const char *words)
{
    const struct word w = word_at(*p);
    int place = *w.text ? wf_word_among(w.text, words) : 0;

    *p = place ? w.next : *p;
    return place;
}

static int take_month(const char **p)
{
    int month = take_among(p, "jan feb mar apr may jun jul aug sep oct nov dec");

    return month ? month
                 : take_among(p, "january february march april may june july august september "
                                 "october november december");
}

// Takes "2", "2." or "2nd". Returns 0 for any other word.
static int take_day_of_month(const char **p)
{
    const struct word w = word_at(*p);
    size_t digits = strspn(w.text, DIGITS);

    if (digits < 1 || digits > 2 ||
        (w.text[digits] && !wf_word_among(w.text + digits, ". st nd rd th")))
        return 0;
    *p = w.next;
    return (int)strtol(w.text, nullptr, DECIMAL);
}

// Takes "2027-08-02", "2 Aug" or "Aug 2". Without a year, a day of the last month is not next year's: it is a slip, or
// the start of a period that has begun.
static int64_t take_date(const char **text, int64_t base)
{
    const char *p = *text;
    int64_t day;

    if (wf_date_parse(word_at(p).text, &day)) {
        *text = word_at(p).next;
        return day;
    }
    int month = take_month(&p), of_month = take_day_of_month(&p);
    month = month ? month : take_month(&p);
    for (int year = wf_date_year(base) - 1; month && year <= wf_date_year(base) + 1; year++) {
        char date[3 * WORD_SIZE];
        (void)snprintf(date, sizeof date, "%04d-%02d-%02d", year, month, of_month);
        if (wf_date_parse(date, &day) && day >= base - RECENT_DAYS) {
            *text = p;
            return day;
        }
    }
    return NONE;
}

// A weekday is the first one from base on. Before a date, as in "Mon 2 Aug", it must fit that date.
static int64_t take_day(const char **text, int64_t today, int64_t base)
{
    const char *p = *text;
    int ahead = take_among(text, "today tomorrow");

    if (ahead)
        return today + ahead - 1;
    int weekday = take_among(&p, "mon tue wed thu fri sat sun");
    if (!weekday)
        weekday = take_among(&p, "monday tuesday wednesday thursday friday saturday sunday");
    int64_t day = take_date(&p, base);
    if (weekday && day == NONE)
        day = base + (weekday - wf_date_weekday(base) + WEEK) % WEEK;
    if (day == NONE || (weekday && weekday != wf_date_weekday(day)))
        return NONE;
    *text = p;
    return day;
}

// Takes "18:00", "6pm" or "6:30 pm", and returns the time since midnight.
static int64_t take_time(const char **text)
{
    const char *p = *text;

    (void)take_among(&p, "at");
    const struct word w = word_at(p);
    size_t digits = strspn(w.text, DIGITS);
    const char *rest = w.text + digits;
    bool has_minutes = *rest == ':' && strspn(rest + 1, DIGITS) == 2;
    if (digits < 1 || digits > 2)
        return NONE;
    int64_t hour = strtol(w.text, nullptr, DECIMAL);
    int64_t minute = has_minutes ? strtol(rest + 1, nullptr, DECIMAL) : 0;
    rest += has_minutes ? strlen(":00") : 0;
    p = w.next;
    int half = *rest ? wf_word_among(rest, "am pm") : take_among(&p, "am pm");
    if (minute >= MINUTES ||
        (half ? hour < 1 || hour > NOON : *rest || !has_minutes || hour >= HOURS))
        return NONE;
    if (half)
        hour = hour % NOON + (half == 2 ? NOON : 0);
    *text = p;
    return (hour * MINUTES + minute) * MINUTE_MS;
}

static bool take_moment(const char **p, int64_t today, int64_t base, struct moment *m)
{
    m->day = take_day(p, today, base);
    m->time = take_time(p);
    if (m->day == NONE && m->time != NONE)
        m->day = take_day(p, today, base);
    return m->day != NONE || m->time != NONE;
}

// Takes "to ..." or "until ...", and sets the period's end.
static bool take_end(const char **text, int64_t today, struct wf_local_period *out)
{
    enum { EXCLUSIVE_WORDS = 2 };
    const char *p = *text;
    int64_t first = out->from / WF_DAY_MS;
    int word = take_among(&p, "until till to through - –");
    const char *moment = p;
    struct moment end;

    // "until Monday", typed on a Monday, is a week. So the second try looks from the next day on.
    for (int64_t base = first; word && base <= first + 1; base++) {
        p = moment;
        if (!take_moment(&p, today, base, &end))
            return false;
        int64_t time = end.time != NONE ? end.time : word > EXCLUSIVE_WORDS ? WF_DAY_MS : 0;
        out->until = (end.day == NONE ? base : end.day) * WF_DAY_MS + time;
        if (out->until > out->from)
            break;
    }
    *text = p;
    return word != 0;
}

size_t wf_period_read(const char *text, wf_local_ms now, struct wf_local_period *out)
{
    int64_t today = now / WF_DAY_MS;
    const char *p = text;
    struct moment start = {NONE, NONE};

    (void)take_among(&p, "from on");
    *out = (struct wf_local_period){.from = now};
    out->starts_now = take_among(&p, "now") || !take_moment(&p, today, today, &start);
    if (!out->starts_now)
        out->from = (start.day == NONE ? today : start.day) * WF_DAY_MS +
                    (start.time == NONE ? 0 : start.time);
    out->has_end = take_end(&p, today, out);
    if (!out->has_end)
        out->until = (out->from / WF_DAY_MS + 1) * WF_DAY_MS;
    return out->starts_now && !out->has_end ? 0 : (size_t)(p - text);
}
