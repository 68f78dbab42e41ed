// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/time/monthly.h"

// Berlin in 2027.
static const struct wf_zone berlin = {
    3, {{0, 3600000}, {1806195600000, 7200000}, {1824944400000, 3600000}}};

static void typed_rules_get_their_stored_form(void **state)
{
    static const char *const cases[][2] = {{"second tuesday", "second tuesday"},
                                           {" 2nd Tue ", "second tuesday"},
                                           {"the Last Friday of every month", "last friday"},
                                           {"15th", "day 15"},
                                           {"Day 31", "day 31"},
                                           {"first day", "day 1"},
                                           {"last day of the month", "last day"},
                                           {"every second tuesday", NULL},
                                           {"5th tuesday", NULL},
                                           {"day 32", NULL},
                                           {"tuesday", NULL},
                                           {"first monday tuesday", NULL}};
    char text[WF_VALUE_SIZE];
    struct wf_monthly rule;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(wf_monthly_normalize(cases[i][0], text), cases[i][1] != NULL);
        if (cases[i][1])
            assert_string_equal(text, cases[i][1]);
        assert_int_equal(wf_monthly_parse(cases[i][1] ? text : cases[i][0], &rule),
                         cases[i][1] != NULL);
    }
}

static void windows_follow_the_month_and_the_clock(void **state)
{
    static const char *const cases[][4] = {
        // rule, after, start, end
        {"second tuesday", "2027-01-01T00:00:00Z", "2027-01-12T21:00:00Z", "2027-01-13T03:00:00Z"},
        {"first monday", "2027-01-06T00:00:00Z", "2027-02-01T21:00:00Z", "2027-02-02T03:00:00Z"},
        {"day 31", "2027-02-01T03:00:00Z", "2027-02-28T21:00:00Z", "2027-03-01T03:00:00Z"},
        {"last day", "2027-03-01T02:59:59Z", "2027-02-28T21:00:00Z", "2027-03-01T03:00:00Z"},
        {"last saturday", "2027-03-01T00:00:00Z", "2027-03-27T21:00:00Z", "2027-03-28T02:00:00Z"},
        {"last saturday", "2027-10-01T00:00:00Z", "2027-10-30T20:00:00Z", "2027-10-31T03:00:00Z"}};
    Wf__Hours hours = WF__HOURS__INIT, *list = &hours;
    char text[WF_RFC3339_SIZE];
    wf_unix_ms after, starts, ends, until;
    struct wf_monthly rule;

    (void)state;
    hours.starts = "22:00";
    hours.ends = "04:00";
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_true(wf_monthly_parse(cases[i][0], &rule));
        assert_int_equal(wf_rfc3339_parse(cases[i][1], &after), 0);
        assert_true(wf_monthly_window(rule, &hours, &berlin, after, &starts, &ends));
        assert_string_equal(wf_rfc3339(starts, text), cases[i][2]);
        assert_string_equal(wf_rfc3339(ends, text), cases[i][3]);
        assert_int_equal(wf_monthly_within(rule, &list, 1, &berlin, after, &until),
                         starts <= after);
        assert_int_equal(until, starts <= after ? ends : starts);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(typed_rules_get_their_stored_form),
        cmocka_unit_test(windows_follow_the_month_and_the_clock),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
