// SPDX-License-Identifier: Apache-2.0
// An alert that is moved belongs to its new service, and its sender still finds it.
#include "thief.h"

#include "state/self_monitoring/owners.h"

static void two_services(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_policy",
       "'policy':{'name':'q','steps':[" STEP("tia", 600) "," STEP("chris", 86400) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q','group_by':['rack']}");
}

static void move_at(int64_t s)
{
    until(s);
    ok("sam", "move_alert", "'alert_id':'ALT-1','service':'db'");
}

static void moved(void)
{
    two_services();
    fire("a");
    got("0 sam NTFY ALT-1");
    move_at(100);
    got("100 tia NTFY ALT-1");
}

static void it_follows_the_new_policy(void **state)
{
    (void)state;
    moved();
    assert_string_equal(alert(1)->service, "db");
    until(1000);
    got("700 chris NTFY ALT-1");
}

static void repeats_and_the_recovery_find_it(void **state)
{
    (void)state;
    moved();
    world_reopen(&rig.w);
    fire("a");
    assert_int_equal(alert(1)->count, 2);
    act("tia", "acknowledge", 1);
    until(200);
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','severity':1}");
    got("200 tia NTFY ALT-1");
    intake("RESOLVE", "a");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    until(300);
    fire("a");
    got("300 sam NTFY ALT-2");
}

static void the_same_key_in_the_new_service_is_another_alert(void **state)
{
    (void)state;
    moved();
    until(200);
    ok("ada", "trigger_alert", "'service':'db','signal':{'key':'a'}");
    got("200 tia NTFY ALT-2");
}

static void a_service_that_would_page_nobody_is_refused(void **state)
{
    (void)state;
    moved();
    ok("ada", "create_service", "'service':{'name':'empty'}");
    ask("tia", "move_alert", "'alert_id':'ALT-1','service':'empty'");
    refused(&rig.w, "NOBODY_TO_PAGE", "has no escalation steps");
    ok("tia", "move_alert", "'alert_id':'ALT-1','service':'db'");
    assert_int_equal(recorded("was moved"), 1);
}

static void its_group_follows(void **state)
{
    (void)state;
    two_services();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['rack']}");
    for (int i = 0; i < 3; i++)
        ok("ada", "trigger_alert",
           "'service':'web','signal':{'key':'%d','labels':[{'name':'rack','value':'r'}]}", i);
    got("0 sam NTFY ALT-1");
    move_at(100);
    until(600);
    got("100 tia NTFY ALT-1");
    assert_string_equal(alert(3)->service, "db");
    assert_string_equal(alert(3)->hold->alert_id, "ALT-1");
}

static void the_next_firing_undoes_the_move_of_a_revoked_token(void **state)
{
    (void)state;
    steal();
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("ricardo", 86400) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    contact("ricardo", "NTFY", "");
    fire("a");
    ok(THIEF, "move_alert", "'alert_id':'ALT-1','service':'db'");
    revoke_at(100);
    until(200);
    fire("a");
    assert_string_equal(alert(2)->service, "web");
    assert_int_equal(alert(2)->step, 1);
    while (next_message())
        continue;
}

static void operators_hear_of_a_revoked_move_that_pages_nobody(void **state)
{
    (void)state;
    steal();
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("ricardo", 86400) "]}");
    ok("ada", "create_service",
       "'service':{'name':'db','policy':'q','maintenance_ends_at':'2012-07-04T00:00:00Z'}");
    contact("ada", "NTFY", "");
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','ticket':true}");
    ok(THIEF, "move_alert", "'alert_id':'ALT-1','service':'db'");
    assert_int_equal(wf_owners_find(&rig.w.s->db, "access/doubted"), 0);
    revoke_at(100);
    until(200);
    assert_int_not_equal(wf_owners_find(&rig.w.s->db, "access/doubted"), 0);
    while (next_message())
        continue;
}

static void the_reason_says_who_moved_it(void **state)
{
    (void)state;
    moved();
    assert_string_equal(alert(1)->people[1]->reason->moved_by, "sam");
    assert_int_equal(recorded("comes to tia (step 1, by name, moved by sam)"), 1);
}

// Everything that keeps a new alert of db from paging, for more than an hour.
static void quieten_db(void)
{
    ok("ada", "update_service",
       "'service':{'name':'db','maintenance_ends_at':'2012-06-30T06:18:00Z','wait_before_paging':'"
       "600s','time_zone':'UTC',"
       "'support_hours':[{'starts':'12:00','ends':'13:00'}]}},'clock':{'name':'UTC','time_zones':'"
       "a','starts':[0],'offsets':[0]");
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'db','ends_at':'2012-06-30T06:18:00Z'}");
}

static void an_urgent_alert_keeps_paging(void **state)
{
    (void)state;
    two_services();
    quieten_db();
    fire("a");
    got("0 sam NTFY ALT-1");
    move_at(100);
    until(1000);
    got("100 tia NTFY ALT-1");
    got("700 chris NTFY ALT-1");
    assert_int_equal(alert(1)->urgency, WF__URGENCY__HIGH);
}

static void a_later_silence_suppresses_it(void **state)
{
    (void)state;
    moved();
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'db','ends_at':'2012-06-30T04:18:00Z'}");
    until(3700);
    got("3600 tia NTFY ALT-1");
}

static void a_low_urgency_alert_waits_for_the_maintenance(void **state)
{
    (void)state;
    two_services();
    quieten_db();
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','ticket':true}");
    move_at(100);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    recorded("cannot reach");
    while (next_message())
        continue;
}

// web groups three alerts by a label by which db does not group.
static void group_in_web(void)
{
    two_services();
    quieten_db();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['name']}");
    for (int i = 1; i <= 3; i++)
        ok("ada", "trigger_alert",
           "'service':'web','signal':{'key':'%d','labels':[{'name':'name','value':'lag'}]}", i);
    got("0 sam NTFY ALT-1");
}

static void a_group_stays_one_group(void **state)
{
    (void)state;
    group_in_web();
    move_at(100);
    until(200);
    got("100 tia NTFY ALT-1");
    world_reopen(&rig.w);
    act("tia", "acknowledge", 1);
    until(1500);
    assert_string_equal(alert(3)->service, "db");
    assert_string_equal(alert(3)->hold->alert_id, "ALT-1");
    act("tia", "resolve", 1);
    until(1510);
    assert_int_equal(alert(3)->state, WF__ALERT_STATE__RESOLVED);
}

static void the_next_of_a_group_pages_when_the_first_recovers(void **state)
{
    (void)state;
    group_in_web();
    move_at(100);
    until(200);
    intake("RESOLVE", "1");
    until(500);
    got("100 tia NTFY ALT-1");
    got("200 tia NTFY ALT-2");
    assert_int_equal(alert(2)->urgency, WF__URGENCY__HIGH);
    assert_string_equal(alert(3)->hold->alert_id, "ALT-2");
}

static void a_group_keeps_its_acknowledgement_when_the_first_recovers(void **state)
{
    (void)state;
    group_in_web();
    move_at(100);
    until(200);
    got("100 tia NTFY ALT-1");
    act("tia", "acknowledge", 1);
    intake("RESOLVE", "1");
    until(1500);
    assert_string_equal(alert(2)->acknowledged_by, "tia");
    assert_string_equal(alert(3)->hold->alert_id, "ALT-2");
}

static void a_group_that_is_moved_one_by_one_pages_once(void **state)
{
    (void)state;
    group_in_web();
    for (int i = 3; i >= 1; i--)
        ok("sam", "move_alert", "'alert_id':'ALT-%d','service':'db'", i);
    until(500);
    got("0 tia NTFY ALT-3");
    assert_string_equal(alert(1)->hold->alert_id, "ALT-3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(it_follows_the_new_policy),
        PAGING_TEST(repeats_and_the_recovery_find_it),
        PAGING_TEST(the_same_key_in_the_new_service_is_another_alert),
        PAGING_TEST(a_service_that_would_page_nobody_is_refused),
        PAGING_TEST(its_group_follows),
        PAGING_TEST(the_next_firing_undoes_the_move_of_a_revoked_token),
        PAGING_TEST(operators_hear_of_a_revoked_move_that_pages_nobody),
        PAGING_TEST(the_reason_says_who_moved_it),
        PAGING_TEST(an_urgent_alert_keeps_paging),
        PAGING_TEST(a_later_silence_suppresses_it),
        PAGING_TEST(a_low_urgency_alert_waits_for_the_maintenance),
        PAGING_TEST(a_group_stays_one_group),
        PAGING_TEST(the_next_of_a_group_pages_when_the_first_recovers),
        PAGING_TEST(a_group_keeps_its_acknowledgement_when_the_first_recovers),
        PAGING_TEST(a_group_that_is_moved_one_by_one_pages_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
