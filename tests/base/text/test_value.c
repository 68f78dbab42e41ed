// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "base/text/value.h"
#include "base/text/weekly.h"
#include "base/text/zone_name.h"

enum { REFUSED = -1 };

struct example {
    const char *text;
    int64_t seconds;
};

static void check_examples(bool (*parse)(const char *, int64_t *), const struct example *e)
{
    for (int64_t ms; e->text; e++)
        if ((parse(e->text, &ms) ? ms / 1000 : REFUSED) != e->seconds)
            fail_msg("wrong result for \"%s\"", e->text);
}

static void durations(void **state)
{
    static const struct example examples[] = {{"1h30m", 5400},
                                              {"90\u00A0Min ", 5400},
                                              {"1.5h", 5400},
                                              {"1,5 h", 5400},
                                              {"1h30", 5400},
                                              {"1 hour and 30 minutes", 5400},
                                              {"1H30M", 5400},
                                              {"PT90M", 5400},
                                              {"P1DT1H", 90000},
                                              {"1 week", 604800},
                                              {"2000ms", 2},
                                              {"0s", 0},
                                              {"", REFUSED},
                                              {"60", REFUSED},
                                              {"1M", REFUSED},
                                              {"P1M", REFUSED},
                                              {"1 month", REFUSED},
                                              {"1,500s", REFUSED},
                                              {"5m 6m", REFUSED},
                                              {"-1h", REFUSED},
                                              {"1:30", REFUSED},
                                              {"999999999999999y", REFUSED},
                                              {0}};
    (void)state;
    check_examples(wf_parse_duration, examples);
}

static bool parse_utc(const char *text, int64_t *ms)
{
    struct wf_datetime t;
    bool ok = wf_parse_datetime(text, &t);
    *ms = t.local_ms - t.offset_ms;
    return ok;
}

static void dates_and_times(void **state)
{
    static const struct example times[] = {
        {"9:00", 32400},   {"12am", 0},        {"12:30 PM", 45000},
        {"24:00", 86400},  {"24:01", REFUSED}, {"9", REFUSED},
        {"13pm", REFUSED}, {"9:60", REFUSED},  {0}};
    static const struct example dates[] = {{"1970-01-02", 86400},
                                           {"1970/1/1 1am UTC", 3600},
                                           {"1970-01-01T02:00+01:30", 1800},
                                           {"1970-01-01 00:00:01.5 -0100", 3601},
                                           {"1970-01-01T23:59:60Z", 86399},
                                           {"1972-02-29", 68169600},
                                           {"29.02.1972", 68169600},
                                           {"2. 1. 1970 1:00", 90000},
                                           {"2 Jan 1970 01:00", 90000},
                                           {"February 29, 1972, 12am", 68169600},
                                           {"29-FEB-1972", 68169600},
                                           {"30 Feb 1972", REFUSED},
                                           {"2 Ju 1970", REFUSED},
                                           {"2 Jan 70", REFUSED},
                                           {"04.03.27", REFUSED},
                                           {"2027-02-29", REFUSED},
                                           {"2027-04-31T09:00", REFUSED},
                                           {"01/02/2027", REFUSED},
                                           {"2027-01-01 09:00 CST", REFUSED},
                                           {0}};
    (void)state;
    check_examples(wf_parse_time_of_day, times);
    check_examples(parse_utc, dates);
}

static void numbers_and_booleans(void **state)
{
    uint64_t n;
    bool flag;
    (void)state;
    assert_true(wf_parse_uint("1,000", 1000, &n) && n == 1000);
    assert_true(wf_parse_uint("060.0", 1000, &n) && n == 60);
    assert_false(wf_parse_uint("1001", 1000, &n));
    assert_false(wf_parse_uint("1.000", 1000, &n));
    assert_false(wf_parse_uint("1,5", 1000, &n));
    assert_false(wf_parse_uint("18446744073709551616", UINT64_MAX, &n));
    assert_true(wf_parse_bool("True", &flag) && flag);
    assert_true(wf_parse_bool("OFF", &flag) && !flag);
    assert_false(wf_parse_bool("", &flag));
}

static const char *weekly(const char *text)
{
    static char out[100];
    struct wf_daily_window w[WF_WINDOWS_MAX];
    char *p = out;
    *p = '\0';
    for (size_t i = 0, n = wf_parse_weekly(text, w); i < n; i++) {
        for (size_t d = 0; d < w[i].n_days; d++)
            *p++ = (char)('0' + w[i].days[d]);
        p += snprintf(p, 16, " %.5s-%.5s;", w[i].starts, w[i].ends);
    }
    return out;
}

static void weekly_hours(void **state)
{
    static const char *const refused[] = {
        "",         "9-5",         "9:00-5:00", "1-5pm",       "9am-5",
        "mon 9:00", "24:00-06:00", "mon-",      "mon 9-mon 5", "mon 9-12, tue 13-17"};
    (void)state;
    assert_string_equal(weekly("9:00-24:00"), " 09:00-00:00;");
    assert_string_equal(weekly("Mon \u2013 Fri, 9 am to 5 pm"), "12345 09:00-17:00;");
    assert_string_equal(weekly("22-6 sat-mon,sun"), "671 22:00-06:00;");
    assert_string_equal(weekly("09:00-05:00"), " 09:00-05:00;");
    assert_string_equal(weekly("fri 17:00-mon 09:00"), "5 17:00-00:00;67 -;1 00:00-09:00;");
    assert_string_equal(weekly("fri 24:00-mon 0:00"), "67 -;");
    assert_string_equal(weekly("mon 9:00-mon 17:00"), "1 09:00-17:00;");
    assert_string_equal(weekly("sun 17:00-sun 9:00"), "7 17:00-00:00;123456 -;7 00:00-09:00;");
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++)
        assert_string_equal(weekly(refused[i]), "");
}

static void phones_zones_and_names(void **state)
{
    static const char *const phones[] = {"+44 7700 900123", "+44 (0)7700-900123",
                                         "(+44) 7700.900123", "0044 7700 900123",
                                         "\u202A+447700\u2011900123\u202C"};
    char out[WF_VALUE_SIZE], name[] = "\uFEFF Ann\u00A0\u3000Ex\u200Cample \u06CC\u200C\u0631 ";
    (void)state;
    for (size_t i = 0; i < sizeof phones / sizeof *phones; i++) {
        assert_true(wf_parse_phone(phones[i], out));
        assert_string_equal(out, "+447700900123");
    }
    assert_false(wf_parse_phone("07700 900123", out));
    assert_false(wf_parse_phone("+1 555 123 0100 x12", out));
    assert_string_equal(wf_zone_name("america/new york"), "America/New_York");
    assert_string_equal(wf_zone_name("utc"), "UTC");
    assert_null(wf_zone_name("Europe/Atlantis"));
    wf_value_tidy(name);
    assert_string_equal(name, "Ann Example \u06CC\u200C\u0631");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(durations),
        cmocka_unit_test(dates_and_times),
        cmocka_unit_test(numbers_and_booleans),
        cmocka_unit_test(weekly_hours),
        cmocka_unit_test(phones_zones_and_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
