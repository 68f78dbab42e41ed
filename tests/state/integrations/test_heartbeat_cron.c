// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>

enum { DAY_S = 86400 };

static void the_deadline_follows_the_schedule_and_not_the_last_ping(void **state)
{
    int midnight = DAY_S - (int)(rig.w.now / 1000 % DAY_S);
    char page[64];
    (void)state;
    steps(STEP("sam", 86400));
    contact("sam", "SMS", "");
    ok("sam", "create_heartbeat",
       "'heartbeat':{'name':'cron','service':'web','cron':'@daily','grace':'300s'}");
    until(midnight - 1); // the job's clock is ahead
    intake("PING", "cron");
    until(midnight + DAY_S + 299);
    intake("PING", "cron");
    world_reopen(&rig.w);
    until(midnight + 2 * DAY_S + 400);
    snprintf(page, sizeof page, "%d sam SMS ALT-1", midnight + 2 * DAY_S + 300);
    got(page);
    intake("PING", "cron");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void a_longer_grace_time_does_not_skip_an_overdue_run(void **state)
{
    int midnight = DAY_S - (int)(rig.w.now / 1000 % DAY_S);
    char page[64];
    (void)state;
    steps(STEP("sam", 86400));
    contact("sam", "SMS", "");
    ok("sam", "create_heartbeat",
       "'heartbeat':{'name':'cron','service':'web','cron':'@daily','grace':'300s'}");
    until(midnight + 200);
    ok("sam", "update_heartbeat", "'heartbeat':{'name':'cron','grace':'600s'}");
    until(midnight + 700);
    snprintf(page, sizeof page, "%d sam SMS ALT-1", midnight + 600);
    got(page);
}

static void invalid_schedules_are_refused(void **state)
{
    static const char *const cases[][3] = {
        {"'cron':'0 24 * * *'", "MALFORMED", "the hour"},
        {"'cron':'@daily','every':'60s'", "OUT_OF_RANGE", "exclude"},
        {"'cron':'@daily','grace':'0s'", "OUT_OF_RANGE", "grace"},
        {"'cron':'@daily','time_zone':'Mars/Base'", "UNKNOWN_TIME_ZONE", "Mars"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        ask("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'web',%s}",
            cases[i][0]);
        refused(&rig.w, cases[i][1], cases[i][2]);
    }
}

static void an_early_ping_counts_where_the_schedule_leaves_room(void **state)
{
    static const struct {
        const char *cron;
        int grace, early, due; // seconds, before and after midnight
    } cases[] = {{"@daily", 3600, 30, DAY_S + 3600},
                 {"@daily", 60, 90, DAY_S + 60},
                 {"@daily", 3600, 91, 3600},
                 {"*/5 * * * *", 60, 45, 360},
                 {"* * * * *", 10, 30, 10}};
    Wf__GetHeartbeatRequest q = WF__GET_HEARTBEAT_REQUEST__INIT;
    int64_t midnight = DAY_S - rig.w.now / 1000 % DAY_S;
    (void)state;
    q.name = "cron";
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++, midnight += DAY_S) {
        until(midnight - cases[i].early);
        ok("sam", "create_heartbeat",
           "'heartbeat':{'name':'cron','service':'web','cron':'%s','grace':'%ds'}", cases[i].cron,
           cases[i].grace);
        intake("PING", "cron");
        const Wf__GetHeartbeatResponse *r = query(&rig.w, &q.base);
        assert_int_equal(r->heartbeat->condition->due_at->seconds - rig.began / 1000 - midnight,
                         cases[i].due);
        ok("sam", "delete_heartbeat", "'name':'cron'");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_early_ping_counts_where_the_schedule_leaves_room),
        PAGING_TEST(the_deadline_follows_the_schedule_and_not_the_last_ping),
        PAGING_TEST(invalid_schedules_are_refused),
        PAGING_TEST(a_longer_grace_time_does_not_skip_an_overdue_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
