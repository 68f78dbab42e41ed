// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/time/hours.h"

static const int64_t HOUR = 3600000, MONDAY = 11 * 24 * 3600000;

static void hours_join_and_follow_the_clock(void **state)
{
    (void)state;
    const struct wf_zone zone = {2, {{0, 0}, {MONDAY + 26 * HOUR, HOUR}}};
    Wf__Hours night = WF__HOURS__INIT, evening = WF__HOURS__INIT, *both[] = {&night, &evening};
    Wf__Weekday monday = WF__WEEKDAY__MONDAY;
    wf_unix_ms until;

    evening.starts = "18:00";
    evening.ends = night.starts = "22:00";
    night.ends = "06:00";
    night.weekdays = &monday;
    night.n_weekdays = 1;
    assert_true(wf_hours_within(both, 2, &zone, MONDAY + 18 * HOUR, &until));
    assert_int_equal(until, MONDAY + 29 * HOUR);
    assert_false(wf_hours_within(both, 1, &zone, until, &until));
    assert_int_equal(until, MONDAY + (7 * 24 + 21) * HOUR);
    evening.starts = "06:00";
    assert_false(wf_hours_endless(both, 2));
    night.n_weekdays = 0;
    assert_true(wf_hours_endless(both, 2));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hours_join_and_follow_the_clock),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
