// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/cron.h"

#include <stdio.h>
#include <string.h>

#include "check.h"

enum { HOUR_MS = 3600000 };

static wf_unix_ms utc(const char *text)
{
    wf_unix_ms time;
    assert_int_equal(wf_local_parse(text, &time), 0);
    return time;
}

static void expect(const struct wf_zone *zone, const char *text, const char *after,
                   const char *next)
{
    char found[WF_RFC3339_SIZE];
    struct wf_cron cron;
    assert_null(wf_cron_parse(text, &cron));
    wf_rfc3339(wf_cron_next(&cron, zone, utc(after)), found);
    found[strlen(next)] = '\0';
    assert_string_equal(found, next);
}

static void finds_the_next_run(void **state)
{
    static const char *const cases[][2] = {{"* * * * *", "2027-01-01T12:01"},
                                           {"0 12 * * *", "2027-01-02T12:00"},
                                           {" 5/20\t09-17  * * ? ", "2027-01-01T12:05"},
                                           {"0 0 * * MON-fri", "2027-01-04T00:00"},
                                           {"0 0 * * 7", "2027-01-03T00:00"},
                                           {"0 0 * * sat-sun", "2027-01-02T00:00"},
                                           {"0 0 13 * 5", "2027-01-08T00:00"},
                                           {"0 0 */2 * 5", "2027-01-15T00:00"},
                                           {"0 0 L feb,jul *", "2027-02-28T00:00"},
                                           {"0 0 29 2 *", "2028-02-29T00:00"},
                                           {"0 0 * * 5L", "2027-01-29T00:00"},
                                           {"0 0 * * tue#2", "2027-01-12T00:00"},
                                           {"@monthly", "2027-02-01T00:00"},
                                           {"@Weekly ", "2027-01-03T00:00"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) // from a Friday
        expect(&(struct wf_zone){.n = 1}, cases[i][0], "2027-01-01T12:00", cases[i][1]);
}

static void follows_daylight_saving_time(void **state)
{
    const struct wf_zone prague = {3,
                                   {{0, HOUR_MS},
                                    {utc("2027-03-28T01:00"), INT64_C(2) * HOUR_MS},
                                    {utc("2027-10-31T01:00"), HOUR_MS}}};
    (void)state;
    expect(&prague, "0 9 * * *", "2027-03-27T08:00", "2027-03-28T07:00");
    // 02:30 is skipped in March, and occurs twice in October.
    expect(&prague, "30 2 * * *", "2027-03-27T01:30", "2027-03-28T01:00");
    expect(&prague, "30 2 * * *", "2027-03-28T01:00", "2027-03-29T00:30");
    expect(&prague, "30 2 * * *", "2027-10-30T00:30", "2027-10-31T00:30");
    expect(&prague, "30 2 * * *", "2027-10-31T00:30", "2027-11-01T01:30");
    expect(&prague, "30 2 * * *", "2027-10-31T01:10", "2027-11-01T01:30");
    expect(&prague, "30 * * * *", "2027-03-28T00:30", "2027-03-28T01:30");
    expect(&prague, "0 * * * *", "2027-10-31T00:00", "2027-10-31T01:00");
    expect(&prague, "*/30 2 * * *", "2027-03-27T01:30", "2027-03-29T00:00");
}

static void errors_name_the_field(void **state)
{
    static const char *const cases[][2] = {{"", "five"},
                                           {"* * * *", "five"},
                                           {"0 0 0 * * *", "the day"},
                                           {"* * * * * backup", "five"},
                                           {"@reboot", "five"},
                                           {"60 * * * *", "the minute"},
                                           {"*/0 * * * *", "the minute"},
                                           {"1, * * * *", "the minute"},
                                           {"0 22-2 * * *", "the hour"},
                                           {"0 0 1 99999999999 *", "the month"},
                                           {"0 0 * * 1#6", "the weekday"},
                                           {"0 0 30 2 *", "no date"}};
    struct wf_cron cron;
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *error = wf_cron_parse(cases[i][0], &cron);
        assert_true(error && strstr(error, cases[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(finds_the_next_run),
        cmocka_unit_test(follows_daylight_saving_time),
        cmocka_unit_test(errors_name_the_field),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
