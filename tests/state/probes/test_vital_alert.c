// SPDX-License-Identifier: Apache-2.0
#include "base/version.h"
#include "paging_rig.h"

#define PUSH(value) ok("sam", "push_vital", "'name':'queue','value':'" #value "'")
#define IS(n, s)    assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)

static void queue(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
    ok("sam", "create_vital",
       "'vital':{'name':'queue','source':'VITAL_SOURCE_PUSHED','unit':'jobs',"
       "'warnAbove':'10','badAbove':'100','service':'web'}");
}

static void a_warning_is_a_ticket_and_a_bad_value_pages(void **state)
{
    (void)state;
    queue();
    PUSH(11);
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    until(100);
    assert_int_equal(recorded("no contact for low urgency"), 1);
    PUSH(101);
    PUSH(102);
    until(1000);
    got("100 sam SMS ALT-1");
    assert_string_equal(alert(1)->signal->summary, "queue is 101 jobs, above 100");
    IS(1, TRIGGERED); // although the value is stale
    PUSH(10);
    IS(1, RESOLVED);
    assert_int_equal(recorded("no contact for low urgency"), 2);
}

static void the_alert_follows_edits(void **state)
{
    (void)state;
    queue();
    PUSH(20);
    ok("sam", "update_vital", "'vital':{'name':'queue','warnAbove':'50'}");
    IS(1, RESOLVED);
    PUSH(60);
    IS(2, TRIGGERED);
    ok("sam", "delete_vital", "'name':'queue'");
    IS(2, RESOLVED);
    assert_int_equal(recorded("no contact for low urgency"), 2);
}

static void failures_in_one_region_do_not_page(void **state)
{
    (void)state;
    queue();
    ok("sam", "create_probe", "'probe':{'name':'shop','url':'https://shop/'}");
    ok("sam", "create_vital",
       "'vital':{'name':'http','source':'VITAL_SOURCE_AVAILABILITY','probes':['shop'],'badBelow':'"
       "70','service':'web'}");
    int revision = (int)newest_event(&rig.w)->config->vital->revision;
    ok(NULL, "vital_measured", "'name':'http','revision':%d,'value':66600000,'one_region':true",
       revision);
    until(100);
    assert_int_equal(recorded("no contact for low urgency"), 1);
    ok(NULL, "vital_measured", "'name':'http','revision':%d,'value':33300000", revision);
    got("100 sam SMS ALT-1");
}

static void a_metric_that_stops_arriving_opens_a_ticket_until_the_next_value(void **state)
{
    (void)state;
    queue();
    until(1000); // a job that has not started has not stopped
    PUSH(1);
    until(1300);
    assert_int_equal(recorded("no contact for low urgency"), 0);
    until(1301);
    assert_string_equal(alert(1)->signal->summary, "queue has had no new value for over 5m");
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    act("sam", "resolve", 1);
    until(5000);
    IS(2, TRIGGERED);
    PUSH(101);
    IS(2, RESOLVED);
    got("5000 sam SMS ALT-3");
    assert_int_equal(recorded("no contact for low urgency"), 2);
}

static void the_ticket_for_a_stale_value_follows_edits(void **state)
{
    (void)state;
    queue();
    PUSH(1);
    until(400);
    ok("sam", "update_vital", "'vital':{'name':'queue','freshFor':'1000s'}");
    IS(1, RESOLVED);
    until(1100);
    IS(2, TRIGGERED);
    ok("sam", "update_vital", "'vital':{'name':'queue','onBad':'PROBE_ACTION_NOTE'}");
    IS(2, RESOLVED);
    until(10000);
    assert_int_equal(recorded("no contact for low urgency"), 2);
}

static void an_outage_of_the_cluster_leaves_time_for_the_next_push(void **state)
{
    (void)state;
    queue();
    PUSH(1);
    stall_until(1000);
    until(1299);
    assert_int_equal(recorded("no contact for low urgency"), 0);
    until(1301);
    assert_int_equal(recorded("no contact for low urgency"), 1);
}

static int open_at_schema_8(void **state)
{
    world_schema = 8;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void a_value_from_schema_8_is_watched_after_the_migration(void **state)
{
    (void)state;
    queue();
    PUSH(1);
    until(1000);
    assert_int_equal(recorded("no contact for low urgency"), 0);
    ok(NULL, "migrate", "'schema':9");
    until(1010);
    assert_int_equal(recorded("no contact for low urgency"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(failures_in_one_region_do_not_page),
        PAGING_TEST(a_warning_is_a_ticket_and_a_bad_value_pages),
        PAGING_TEST(the_alert_follows_edits),
        PAGING_TEST(a_metric_that_stops_arriving_opens_a_ticket_until_the_next_value),
        PAGING_TEST(the_ticket_for_a_stale_value_follows_edits),
        PAGING_TEST(an_outage_of_the_cluster_leaves_time_for_the_next_push),
        cmocka_unit_test_setup_teardown(a_value_from_schema_8_is_watched_after_the_migration,
                                        open_at_schema_8, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
