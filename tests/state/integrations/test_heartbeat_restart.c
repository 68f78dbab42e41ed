// SPDX-License-Identifier: Apache-2.0
// A restart that may have lost a ping gives the job its interval and grace again.
#include "paging_rig.h"

#include "base/limits/alerts.h"

static void job(const char *schedule)
{
    steps(STEP("sam", 86400));
    contact("sam", "NTFY", "");
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'job','service':'web',%s,'grace':'60s'}",
       schedule);
    intake("PING", "job");
}

static void down_between(int64_t from, int64_t to)
{
    until(from);
    wf_state_set_started(rig.w.s, rig.began + to * 1000);
    stall_until(to);
}

static void a_ping_lost_at_its_time_is_forgiven(void **state)
{
    (void)state;
    job("'every':'600s'");
    down_between(598, 601);
    until(1200);
    intake("PING", "job");
    until(2000);
    got("1860 sam NTFY ALT-1");
}

static void a_dead_job_is_missing_one_interval_after_the_restart(void **state)
{
    (void)state;
    job("'every':'600s'");
    down_between(620, 625);
    until(2000);
    got("1285 sam NTFY ALT-1");
}

static void a_restart_may_end_just_after_the_deadline(void **state)
{
    (void)state;
    job("'every':'600s'");
    down_between(655, 662);
    until(2000);
    got("1322 sam NTFY ALT-1");
}

static void a_restart_long_before_the_ping_changes_nothing(void **state)
{
    (void)state;
    job("'every':'600s'");
    down_between(400, 405);
    until(700);
    got("660 sam NTFY ALT-1");
}

// The tests begin at 03:18.
static void a_cron_job_gets_its_next_run(void **state)
{
    (void)state;
    job("'cron':'*/10 * * * *'");
    down_between(125, 128);
    until(1000);
    got("780 sam NTFY ALT-1");
}

static void the_lost_end_of_a_run_is_forgiven(void **state)
{
    (void)state;
    job("'every':'600s'");
    until(100);
    intake("PING_STARTED", "job");
    down_between(110, 115);
    until(1000);
    got("775 sam NTFY ALT-1");
}

static void repeated_restarts_do_not_hide_a_dead_job(void **state)
{
    (void)state;
    job("'every':'600s'");
    for (int i = 1; i <= WF_SPARED_MAX + 1; i++)
        down_between(i * 600 - 2, i * 600 + 1);
    until(3000);
    got("2461 sam NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_ping_lost_at_its_time_is_forgiven),
        PAGING_TEST(a_dead_job_is_missing_one_interval_after_the_restart),
        PAGING_TEST(a_restart_may_end_just_after_the_deadline),
        PAGING_TEST(a_restart_long_before_the_ping_changes_nothing),
        PAGING_TEST(a_cron_job_gets_its_next_run),
        PAGING_TEST(the_lost_end_of_a_run_is_forgiven),
        PAGING_TEST(repeated_restarts_do_not_hide_a_dead_job),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
