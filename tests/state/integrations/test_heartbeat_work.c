// SPDX-License-Identifier: Apache-2.0
// A job gets its interval and grace time again after maintenance or a silence. Time begins at 03:18 UTC.
#include "paging_rig.h"

static void job(int every)
{
    steps(STEP("sam", 86400));
    contact("sam", "NTFY", "");
    ok("sam", "create_heartbeat",
       "'heartbeat':{'name':'cron','service':'web','every':'%ds','grace':'60s'}", every);
    intake("PING", "cron");
}

static void maintenance_until(int s)
{
    char end[WF_RFC3339_SIZE];

    ok("ada", "update_service",
       "'service':{'name':'web','maintenance_ends_at':'%s'},'update_mask':'maintenanceEndsAt'",
       wf_rfc3339(rig.began + (int64_t)s * 1000, end));
}

static void silence_until(int s, const char *matcher)
{
    char end[WF_RFC3339_SIZE];

    ok("ada", "create_silence", "'silence':{'name':'s','matchers':['%s'],'ends_at':'%s'}", matcher,
       wf_rfc3339(rig.began + (int64_t)s * 1000, end));
}

static void a_job_that_resumes_in_time_pages_nobody(void **state)
{
    (void)state;
    job(600);
    maintenance_until(3000);
    until(3650);
    intake("PING", "cron");
    until(4000);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void a_job_that_stays_away_pages(void **state)
{
    (void)state;
    job(600);
    silence_until(3000, "heartbeat=cron");
    until(4000);
    got("3660 sam NTFY ALT-1");
}

static void a_failure_pages_when_the_work_ends(void **state)
{
    (void)state;
    job(600);
    maintenance_until(300);
    intake("PING_FAILED", "cron");
    until(400);
    got("300 sam NTFY ALT-1");
}

static void work_that_ends_before_the_deadline_postpones_it(void **state)
{
    (void)state;
    job(600);
    maintenance_until(630);
    until(1400);
    got("1290 sam NTFY ALT-1");
}

static void a_deleted_silence_postpones_it(void **state)
{
    (void)state;
    job(600);
    silence_until(3000, "heartbeat=cron");
    until(500);
    ok("ada", "delete_silence", "'name':'s'");
    until(1400);
    got("1160 sam NTFY ALT-1");
}

static void a_silence_of_other_alerts_changes_nothing(void **state)
{
    (void)state;
    job(600);
    silence_until(630, "heartbeat=other");
    until(700);
    got("660 sam NTFY ALT-1");
}

static void short_work_does_not_postpone_a_daily_job(void **state)
{
    (void)state;
    job(86400);
    until(40000);
    maintenance_until(40300);
    until(86500);
    got("86460 sam NTFY ALT-1");
}

static void a_nightly_silence_does_not_hide_a_nightly_job_for_ever(void **state)
{
    (void)state;
    job(86400);
    until(10000);
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'web','time_zone':'UTC','hours':[{'starts':'03:00','ends':"
       "'04:18'}]}},'clock':{'name':'UTC','time_zones':'a','starts':[0],'offsets':[0]");
    until(180000);
    got("176400 sam NTFY ALT-1");
}

static void frequent_deploys_do_not_hide_a_dead_job(void **state)
{
    (void)state;
    job(600);
    for (int s = 500; s <= 2000; s += 500) {
        until(s);
        maintenance_until(s + 10);
    }
    got("1670 sam NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_job_that_resumes_in_time_pages_nobody),
        PAGING_TEST(a_job_that_stays_away_pages),
        PAGING_TEST(a_failure_pages_when_the_work_ends),
        PAGING_TEST(work_that_ends_before_the_deadline_postpones_it),
        PAGING_TEST(a_deleted_silence_postpones_it),
        PAGING_TEST(a_silence_of_other_alerts_changes_nothing),
        PAGING_TEST(short_work_does_not_postpone_a_daily_job),
        PAGING_TEST(frequent_deploys_do_not_hide_a_dead_job),
        PAGING_TEST(a_nightly_silence_does_not_hide_a_nightly_job_for_ever),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
