// SPDX-License-Identifier: Apache-2.0
// A job that reports its start must end within the heartbeat's grace time.
#include "paging_rig.h"

static void daily_job(void)
{
    steps(STEP("sam", 86400));
    contact("sam", "SMS", "");
    ok("sam", "create_heartbeat",
       "'heartbeat':{'name':'cron','service':'web','every':'86400s','grace':'300s'}");
}

static void a_second_start_neither_postpones_nor_resolves(void **state)
{
    (void)state;
    daily_job();
    intake("PING_STARTED", "cron");
    until(200);
    intake("PING_STARTED", "cron");
    world_reopen(&rig.w);
    until(1000);
    got("300 sam SMS ALT-1");
    intake("PING_STARTED", "cron");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_string_equal(alert(1)->signal->summary, "Heartbeat cron started but did not finish");
}

static void an_end_restores_the_interval(void **state)
{
    (void)state;
    daily_job();
    intake("PING_STARTED", "cron");
    until(200);
    intake("PING", "cron");
    until(87000);
    got("86900 sam SMS ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Heartbeat cron is missing");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_second_start_neither_postpones_nor_resolves),
        PAGING_TEST(an_end_restores_the_interval),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
