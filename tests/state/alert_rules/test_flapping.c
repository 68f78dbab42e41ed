// SPDX-License-Identifier: Apache-2.0
// A check that fails most of the time pages, however short its failures are.
#include "paging_rig.h"

static void waits_two_minutes(void)
{
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "update_service", "'service':{'name':'web','wait_before_paging':'120s'}");
}

static void flap(int times, int failing, int healthy)
{
    for (int i = 0; i < times; i++) {
        fire("a");
        until(i * (failing + healthy) + failing);
        intake("RESOLVE", "a");
        until((i + 1) * (failing + healthy));
    }
}

static void earlier_failures_shorten_the_wait(void **state)
{
    (void)state;
    waits_two_minutes();
    flap(2, 100, 10);
    got("140 sam NTFY ALT-2");
    assert_int_equal(recorded("ALT-2 waits 90 s less"), 1);
}

static void many_short_failures_add_up(void **state)
{
    (void)state;
    waits_two_minutes();
    flap(7, 25, 9);
    got("228 sam NTFY ALT-7");
}

static void a_check_that_fails_half_of_the_time_never_pages(void **state)
{
    (void)state;
    waits_two_minutes();
    flap(20, 110, 110);
    assert_null(alert(20)->waited_before);
}

static void a_long_failure_is_forgotten_after_the_wait(void **state)
{
    (void)state;
    waits_two_minutes();
    flap(1, 5000, 120);
    fire("a");
    until(6000);
    got("120 sam NTFY ALT-1");
    got("5240 sam NTFY ALT-2");
}

static void another_key_waits_in_full(void **state)
{
    (void)state;
    waits_two_minutes();
    flap(1, 100, 10);
    fire("b");
    until(1000);
    got("230 sam NTFY ALT-2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(earlier_failures_shorten_the_wait),
        PAGING_TEST(many_short_failures_add_up),
        PAGING_TEST(a_check_that_fails_half_of_the_time_never_pages),
        PAGING_TEST(a_long_failure_is_forgotten_after_the_wait),
        PAGING_TEST(another_key_waits_in_full),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
