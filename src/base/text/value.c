// SPDX-License-Identifier: Apache-2.0
#include "base/text/value.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/result.h"
#include "base/text/utf8.h"

#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"
#define SECOND  INT64_C(1000)
#define MINUTE  (60 * SECOND)
#define HOUR    (60 * MINUTE)
#define DAY     (24 * HOUR)
#define LONGEST (3652500 * DAY) // the range of google.protobuf.Duration

// --- text ---

static bool is_space(uint32_t c)
{
    return c == ' ' || c == '\t' || c == 0xA0 || c == 0x1680 || (c >= 0x2000 && c <= 0x200A) ||
           c == 0x202F || c == 0x205F || c == 0x3000;
}

// Removing a line break or a right-to-left override would change how the text reads.
static bool is_ignorable(uint32_t c)
{
    return c > 0xA0 && c != 0x2028 && c != 0x2029 && c != 0x202E && wf_utf8_is_hidden(c);
}

bool wf_is_spelling_joiner(uint32_t previous, uint32_t code)
{
    return (code == 0x200C || code == 0x200D) && previous >= 0x620 && previous <= 0xDFF;
}

void wf_value_tidy(char *text)
{
    size_t size = strlen(text), used = 0;
    uint32_t previous = ' ', code;
    for (size_t i = 0, len; i < size; i += len) {
        len = wf_utf8_next(text + i, size - i, &code);
        if (is_space(code) || (code == '\r' && i + 1 == size)) {
            if (previous != ' ')
                text[used++] = ' ';
            previous = ' ';
        } else if (!is_ignorable(code) || wf_is_spelling_joiner(previous, code)) {
            memmove(text + used, text + i, len);
            used += len;
            previous = code;
        }
    }
    text[used > 0 && previous == ' ' ? used - 1 : used] = '\0';
}

bool wf_value_fold(const char *text, char out[WF_VALUE_SIZE])
{
    size_t size = strnlen(text, WF_VALUE_SIZE), used = 0;
    if (size == WF_VALUE_SIZE)
        return false;
    memcpy(out, text, size + 1);
    wf_value_tidy(out);
    size = strlen(out);
    for (size_t i = 0; i < size;) {
        uint32_t c;
        i += wf_utf8_next(out + i, size - i, &c);
        if ((c >= 0x2010 && c <= 0x2015) || c == 0x2212)
            c = '-';
        else if (c >= 0xFF01 && c <= 0xFF5E)
            c -= 0xFF01 - '!';
        if (c > '~')
            return false;
        out[used++] = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
    }
    out[used] = '\0';
    return true;
}

static bool skip(const char **p, const char *prefix)
{
    size_t len = strlen(prefix);
    bool found = strncmp(*p, prefix, len) == 0;
    *p += found ? len : 0;
    return found;
}

static bool skip_one_of(const char **p, const char *characters)
{
    bool found = **p && strchr(characters, **p);
    *p += found;
    return found;
}

// True if word[0..len) is in a space-separated list.
static bool is_listed(const char *word, size_t len, const char *list)
{
    for (size_t n; *list; list += n + (list[n] == ' ')) {
        n = strcspn(list, " ");
        if (n == len && strncmp(list, word, n) == 0)
            return true;
    }
    return false;
}

// --- numbers ---

// Reads at most max digits. False if there are fewer than min.
static bool read_digits(const char **p, int min, int max, int64_t *out)
{
    int n = 0;
    for (*out = 0; n < max && **p >= '0' && **p <= '9'; n++)
        *out = *out * 10 + (*(*p)++ - '0');
    return n >= min;
}

// Reads the digits after a decimal point, in millionths.
static bool read_fraction(const char **p, int64_t *millionths)
{
    size_t n = strspn(*p, DIGITS);
    *millionths = 0;
    for (size_t i = 0; i < 6; i++)
        *millionths = *millionths * 10 + (i < n ? (*p)[i] - '0' : 0);
    *p += n;
    return n > 0;
}

bool wf_parse_bool(const char *text, bool *out)
{
    char word[WF_VALUE_SIZE];
    if (!wf_value_fold(text, word))
        return false;
    *out = is_listed(word, strlen(word), "true yes on y 1");
    return *out || is_listed(word, strlen(word), "false no off n 0");
}

bool wf_parse_uint(const char *text, uint64_t max, uint64_t *out)
{
    char folded[WF_VALUE_SIZE], digits[WF_VALUE_SIZE];
    const char *p = folded;
    if (!wf_value_fold(text, folded))
        return false;
    bool hex = skip(&p, "0x");
    size_t n = strspn(p, hex ? DIGITS "abcdef" : DIGITS);
    bool may_group = !hex && n >= 1 && n <= 3 && *p != '0';
    memcpy(digits, p, n);
    for (p += n; may_group && *p && strchr(",_' ", *p) && strspn(p + 1, DIGITS) == 3; p += 4) {
        memcpy(digits + n, p + 1, 3);
        n += 3;
    }
    digits[n] = '\0';
    if (n == 0 || (*p && !is_listed(p, strlen(p), ".0 .00"))) // "1.000" is ambiguous
        return false;
    errno = 0;
    *out = strtoull(digits, NULL, hex ? 16 : 10);
    return errno == 0 && *out <= max;
}

// --- durations ---

// Returns the milliseconds of the unit word[0..len), or 0.
static int64_t unit_ms(const char *word, size_t len)
{
    static const struct {
        const char *names;
        int64_t ms;
    } units[] = {{"ms msec millisecond milliseconds", 1},
                 {"s sec secs second seconds", SECOND},
                 {"m min mins minute minutes", MINUTE},
                 {"h hr hrs hour hours", HOUR},
                 {"d day days", DAY},
                 {"w wk wks week weeks", 7 * DAY},
                 {"y yr yrs year years", 365 * DAY}};
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (is_listed(word, len, units[i].names))
            return units[i].ms;
    return 0;
}

// Reads "2", "1.5", ".5" or "1,5". In "1,500" the comma is ambiguous, and is left unread.
static bool read_decimal(const char **p, int64_t *whole, int64_t *millionths)
{
    bool has_whole = read_digits(p, 1, 15, whole);
    *millionths = 0;
    if (**p != '.' && !(has_whole && **p == ',' && strspn(*p + 1, DIGITS) < 3))
        return has_whole;
    ++*p;
    return read_fraction(p, millionths);
}

bool wf_parse_duration(const char *text, int64_t *ms)
{
    char folded[WF_VALUE_SIZE];
    const char *p = folded;
    int64_t previous = INT64_MAX, whole, millionths;
    if (!wf_value_fold(text, folded))
        return false;
    bool iso = skip(&p, "p");
    bool may_be_month = iso || strchr(text, 'M'); // "P1M", and "1M" as in systemd and Grafana
    for (*ms = 0;;) {
        if ((iso && skip(&p, "t")) || previous == HOUR)
            may_be_month = false;
        bool ends_in_two_digits = strlen(p) == 2 && strspn(p, DIGITS) == 2;
        if (!read_decimal(&p, &whole, &millionths))
            return false;
        skip(&p, " ");
        size_t len = iso ? strnlen(p, 1) : strspn(p, LETTERS);
        int64_t unit = unit_ms(p, len);
        if (previous == HOUR && ends_in_two_digits && whole < 60) // "1h30"
            unit = MINUTE;
        if (unit == 0 || unit >= previous || whole > LONGEST / unit ||
            (unit == MINUTE && len == 1 && may_be_month))
            return false;
        *ms += whole * unit + millionths * unit / 1000000;
        previous = unit;
        p += len;
        if (!*p)
            return *ms <= LONGEST;
        skip(&p, ",");
        skip(&p, " ");
        skip(&p, "and ");
    }
}

// --- dates and times ---

static bool read_time(const char **p, int64_t *ms)
{
    int64_t hour, minute = 0, second = 0, millionths = 0;
    if (!read_digits(p, 1, 2, &hour))
        return false;
    bool colon = skip(p, ":"), has_minutes = colon || skip(p, ".");
    if (has_minutes && !read_digits(p, colon ? 1 : 2, 2, &minute))
        return false;
    if (colon && skip(p, ":") &&
        (!read_digits(p, 2, 2, &second) || (skip(p, ".") && !read_fraction(p, &millionths))))
        return false;
    skip(p, " ");
    bool pm = skip(p, "pm") || skip(p, "p.m.");
    bool twelve_hour = pm || skip(p, "am") || skip(p, "a.m.");
    if (twelve_hour ? hour < 1 || hour > 12 : !has_minutes)
        return false;
    if (twelve_hour)
        hour = hour % 12 + (pm ? 12 : 0);
    *ms = hour * HOUR + minute * MINUTE + second * SECOND + millionths / 1000;
    return minute < 60 && second < 60 && *ms <= DAY;
}

bool wf_parse_time_of_day(const char *text, int64_t *ms)
{
    char folded[WF_VALUE_SIZE];
    const char *p = folded;
    return wf_value_fold(text, folded) && read_time(&p, ms) && !*p;
}

// "dec", "sept." or "december"
static bool read_month_name(const char **p, int64_t *month)
{
    static const char *const names[] = {"january",   "february", "march",    "april",
                                        "may",       "june",     "july",     "august",
                                        "september", "october",  "november", "december"};
    size_t n = strspn(*p, "abcdefghijklmnopqrstuvwxyz");
    for (*month = 1; n >= 3 && *month <= 12; ++*month)
        if (strncmp(*p, names[*month - 1], n) == 0) {
            *p += n;
            skip(p, ".");
            return true;
        }
    return false;
}

// "7 dec 2026", "7-dec-2026" or "december 7, 2026". Moves *text only if it has such a date.
static bool read_named_date(const char **text, int64_t *year, int64_t *month, int64_t *day)
{
    const char *p = *text;
    bool found = read_month_name(&p, month)
                     ? skip(&p, " ") && read_digits(&p, 1, 2, day)
                     : read_digits(&p, 1, 2, day) && (skip(&p, ". ") || skip_one_of(&p, " -")) &&
                           read_month_name(&p, month);
    found = found && (skip(&p, ", ") || skip_one_of(&p, " -")) && read_digits(&p, 4, 4, year);
    if (found)
        *text = p + (p[0] == ',' && p[1] == ' ');
    return found;
}

static bool read_date(const char **p, int64_t *ms)
{
    char midnight[64];
    int64_t year, month, day;
    if (read_named_date(p, &year, &month, &day)) {
        // The month's name leaves no doubt about the order.
    } else if (strcspn(*p, ".") <= 2) { // with dots, the day comes before the month: 26.03.2027
        if (!read_digits(p, 1, 2, &day) || !(skip(p, ". ") || skip(p, ".")) ||
            !read_digits(p, 1, 2, &month) || !(skip(p, ". ") || skip(p, ".")) ||
            !read_digits(p, 4, 4, &year))
            return false;
    } else if (!read_digits(p, 4, 4, &year) || !skip_one_of(p, "-/.") ||
               !read_digits(p, 1, 2, &month) || !skip_one_of(p, "-/.") ||
               !read_digits(p, 1, 2, &day)) {
        return false;
    }
    snprintf(midnight, sizeof midnight, "%04d-%02d-%02dT00:00:00Z", (int)year, (int)month,
             (int)day);
    return wf_rfc3339_parse(midnight, ms) == WF_OK;
}

// Parses "z", "utc", "+01", "-0130" or "utc+1".
static bool parse_offset(const char *p, int64_t *ms)
{
    int64_t hours, minutes = 0;
    *ms = 0;
    if (strcmp(p, "z") == 0 || ((skip(&p, "utc") || skip(&p, "gmt")) && !*p))
        return true;
    int sign = *p == '-' ? -1 : 1;
    if (!skip_one_of(&p, "+-") || !read_digits(&p, 1, 2, &hours))
        return false;
    if ((skip(&p, ":") || *p) && !read_digits(&p, 2, 2, &minutes))
        return false;
    *ms = sign * (hours * HOUR + minutes * MINUTE);
    return !*p && hours < 24 && minutes < 60;
}

bool wf_parse_datetime(const char *text, struct wf_datetime *out)
{
    char folded[WF_VALUE_SIZE];
    const char *p = folded;
    int64_t time = 0;
    *out = (struct wf_datetime){0};
    if (!wf_value_fold(text, folded) || !read_date(&p, &out->local_ms))
        return false;
    char *leap_second = strstr(folded, ":59:60");
    if (leap_second) { // our clock has none
        leap_second[4] = '5';
        leap_second[5] = '9';
    }
    if (*p && (!skip_one_of(&p, "t ") || !read_time(&p, &time)))
        return false;
    out->local_ms += leap_second ? time / SECOND * SECOND + 999 : time;
    skip(&p, " ");
    out->has_offset = *p != '\0';
    return !*p || parse_offset(p, &out->offset_ms);
}

bool wf_parse_weekday(const char *text, int *day)
{
    static const char *const names[] = {"mondays", "tuesdays",  "wednesdays", "thursdays",
                                        "fridays", "saturdays", "sundays"};
    char word[WF_VALUE_SIZE];
    if (!wf_value_fold(text, word) || strlen(word) < 2)
        return false;
    for (*day = 1; *day <= 7; ++*day)
        if (strncmp(word, names[*day - 1], strlen(word)) == 0)
            return true;
    return false;
}

// --- phone numbers ---

bool wf_parse_phone(const char *text, char out[WF_VALUE_SIZE])
{
    char folded[WF_VALUE_SIZE];
    const char *p = folded;
    size_t n = 0;
    if (!wf_value_fold(text, folded))
        return false;
    skip(&p, "tel:");
    p += strspn(p, " (");
    if (!skip(&p, "+") && !skip(&p, "00"))
        return false;
    out[n++] = '+';
    while (*p) {
        // A trunk prefix in parentheses after the country code is not dialled from abroad.
        if ((n <= 4 && skip(&p, "(0)")) || skip_one_of(&p, " -./()"))
            continue;
        if (*p < '0' || *p > '9')
            return false;
        out[n++] = *p++;
    }
    out[n] = '\0';
    return n >= 8 && n <= 16 && out[1] != '0';
}
