// SPDX-License-Identifier: Apache-2.0
#include "base/text/weekly.h"

#include <stdio.h>
#include <string.h>

#include "base/text/value.h"

enum { MINUTE = 60000, HOUR = 60 * MINUTE, DAY = 24 * HOUR, TOKENS_MAX = 32 };

struct token {
    int first_day, last_day;
    int64_t ms;
    bool has_am_pm;
    bool may_be_pm; // "5" and "5:00", but not "05:00"
};

struct tokens {
    char kinds[TOKENS_MAX + 1]; // 'd': a day, 'g': a group of days, 't': a time, '-'
    struct token at[TOKENS_MAX];
};

void wf_format_hhmm(int64_t ms, char out[WF_HHMM_SIZE])
{
    unsigned minutes = (unsigned)(ms / MINUTE);
    snprintf(out, WF_HHMM_SIZE, "%02u:%02u", minutes / 60 % 24, minutes % 60);
}

static bool read_time(const char *word, struct token *t)
{
    uint64_t hour;
    if (wf_parse_uint(word, 24, &hour) && strlen(word) <= 2)
        t->ms = (int64_t)hour * HOUR;
    else if (!wf_parse_time_of_day(word, &t->ms))
        return false;
    t->has_am_pm = strchr(word, 'm') != NULL;
    t->may_be_pm = !t->has_am_pm && *word != '0' && t->ms / HOUR < 12 &&
                   strlen(word) != strlen("10:00") && strlen(word) != strlen("10:00:00");
    return t->ms % MINUTE == 0;
}

// Returns the token's kind, or 0.
static char read_token(const char *word, struct token *t)
{
    static const struct {
        const char *name;
        int first, last;
    } groups[] = {{"weekdays", 1, 5}, {"weekend", 6, 7}, {"weekends", 6, 7}, {"daily", 1, 7}};
    if (strcmp(word, "-") == 0 || strcmp(word, "to") == 0)
        return '-';
    for (size_t i = 0; i < sizeof groups / sizeof *groups; i++)
        if (strcmp(word, groups[i].name) == 0) {
            *t = (struct token){.first_day = groups[i].first, .last_day = groups[i].last};
            return 'g';
        }
    if (!wf_parse_weekday(word, &t->first_day))
        return read_time(word, t) ? 't' : 0;
    t->last_day = t->first_day;
    return 'd';
}

static bool tokenize(const char *text, struct tokens *out)
{
    char folded[WF_VALUE_SIZE], word[WF_VALUE_SIZE];
    size_t n = 0;
    if (!wf_value_fold(text, folded))
        return false;
    for (const char *p = folded; *p; n++) {
        size_t len = *p == '-' ? 1 : strcspn(p, ", -");
        if (p[len] == ' ' && (p[len + 1] == 'a' || p[len + 1] == 'p')) // "5 pm"
            len += 1 + strcspn(p + len + 1, ", -");
        snprintf(word, sizeof word, "%.*s", (int)len, p);
        if (n == TOKENS_MAX || !(out->kinds[n] = read_token(word, &out->at[n])))
            return false;
        p += len + strspn(p + len, ", ");
    }
    return n > 0;
}

static int days_between(int first, int last)
{
    return (last - first + WF_WEEK_DAYS) % WF_WEEK_DAYS;
}

static void add_days(struct wf_daily_window *w, int first, int count)
{
    for (int i = 0; i < count; i++) {
        int day = (first - 1 + i) % WF_WEEK_DAYS + 1;
        size_t at = 0;
        while (at < w->n_days && w->days[at] != day)
            at++;
        if (at == w->n_days)
            w->days[w->n_days++] = day;
    }
}

static void set_times(struct wf_daily_window *w, int64_t from, int64_t to)
{
    wf_format_hhmm(from, w->starts);
    wf_format_hhmm(to, w->ends);
}

// "9-5" and "1-5pm" probably do not mean what they would on a 24-hour clock.
static bool is_ambiguous(const struct token *from, const struct token *to)
{
    return (to->may_be_pm && from->ms / HOUR <= 12 && to->ms <= from->ms) ||
           (to->may_be_pm && from->has_am_pm) ||
           (from->may_be_pm && to->has_am_pm && (to->ms - from->ms + DAY) % DAY / HOUR >= 12);
}

// t is DAY TIME - DAY TIME.
static size_t split_span(const struct token *t, struct wf_daily_window *out)
{
    int day = t[0].first_day, nights = days_between(day, t[3].first_day);
    int64_t from = t[1].ms, to = t[4].ms;
    size_t n = 0;
    if (nights == 0 && to <= from)
        nights = WF_WEEK_DAYS;
    if (nights == WF_WEEK_DAYS && to != from && is_ambiguous(&t[1], &t[4]))
        return 0;
    if (from < DAY) {
        add_days(&out[n], day, 1);
        set_times(&out[n++], from, nights == 0 ? to : DAY);
    }
    if (nights > 1)
        add_days(&out[n++], day + 1, nights - 1);
    if (nights > 0 && to > 0) {
        add_days(&out[n], day + nights, 1);
        set_times(&out[n++], 0, to);
    }
    return n;
}

size_t wf_parse_weekly(const char *text, struct wf_daily_window out[WF_WINDOWS_MAX])
{
    struct tokens tokens = {0};
    memset(out, 0, WF_WINDOWS_MAX * sizeof *out);
    if (!tokenize(text, &tokens))
        return 0;
    if (strcmp(tokens.kinds, "dt-dt") == 0)
        return split_span(tokens.at, out);
    for (const char *kind = tokens.kinds; *kind; kind++) {
        const struct token *t = &tokens.at[kind - tokens.kinds];
        if (strncmp(kind, "t-t", 3) == 0) {
            if (*out->starts || t->ms == DAY || is_ambiguous(t, &t[2]))
                return 0;
            set_times(out, t->ms, t[2].ms);
            kind += 2;
        } else if (strncmp(kind, "d-d", 3) == 0) {
            add_days(out, t->first_day, days_between(t->first_day, t[2].first_day) + 1);
            kind += 2;
        } else if (*kind == 'd' || *kind == 'g') {
            add_days(out, t->first_day, days_between(t->first_day, t->last_day) + 1);
        } else {
            return 0;
        }
    }
    return 1;
}

bool wf_parse_weekdays(const char *text, struct wf_daily_window *out)
{
    struct wf_daily_window windows[WF_WINDOWS_MAX];
    size_t n = wf_parse_weekly(text, windows);
    *out = windows[0];
    return n == 1 && !*out->starts;
}
