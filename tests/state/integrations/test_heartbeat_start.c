// SPDX-License-Identifier: Apache-2.0
// A job that reports its start must end within the heartbeat's grace time or, without one, before its next run.
#include "paging_rig.h"

#include <stdio.h>

#include "base/version.h"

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

static void job_without_grace(const char *schedule)
{
    steps(STEP("sam", 86400));
    contact("sam", "SMS", "");
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'web',%s}", schedule);
}

static void without_a_grace_time_a_job_may_run_for_its_interval(void **state)
{
    (void)state;
    job_without_grace("'every':'3600s'");
    until(3500);
    intake("PING_STARTED", "cron");
    until(7000);
    intake("PING_STARTED", "cron"); // it has crashed, and starts again
    until(7200);
    got("7100 sam SMS ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Heartbeat cron started but did not finish");
}

static void a_scheduled_job_may_run_until_its_next_run(void **state)
{
    int midnight = 86400 - (int)(rig.w.now / 1000 % 86400);
    char page[64];

    (void)state;
    job_without_grace("'cron':'@daily'");
    until(midnight - 30); // the job's clock is ahead
    intake("PING_STARTED", "cron");
    until(midnight + 86400 + 100);
    snprintf(page, sizeof page, "%d sam SMS ALT-1", midnight + 86400);
    got(page);
}

static void it_has_a_minute_at_schema_9(void **state)
{
    rig_close(state);
    world_schema = 9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    job_without_grace("'every':'3600s'");
    intake("PING_STARTED", "cron");
    until(100);
    got("60 sam SMS ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_second_start_neither_postpones_nor_resolves),
        PAGING_TEST(an_end_restores_the_interval),
        PAGING_TEST(without_a_grace_time_a_job_may_run_for_its_interval),
        PAGING_TEST(a_scheduled_job_may_run_until_its_next_run),
        PAGING_TEST(it_has_a_minute_at_schema_9),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
