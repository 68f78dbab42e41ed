// SPDX-License-Identifier: Apache-2.0
// Slack user groups that follow schedules.
#include "state/chat/slack_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/streaks.h"

// sam has the first hour if `first` is 1, and tia if it is 2. Then they alternate.
static void schedule(const char *name, int first)
{
    int minute = (int)(rig.began / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'%s','time_zone':'UTC','chat_group':'S1','layers':[{'users':['sam','tia'"
       "],'unit':1,"
       "'first_handover':'2012-01-01T00:18'}]}},'plan':{'time_zones':'2026a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[60,60,60,60],'users':[%d,%d,%d,%d]}]",
       name, minute, minute + 240, first, 3 - first, first, 3 - first);
}

static void with_members(void)
{
    connect_slack("");
    contact("sam", "SLACK", "");
    contact("tia", "SLACK", "");
}

static int64_t refusals(void)
{
    return wf_streak_count(&rig.w.s->db, WF_STREAK_CHAT_GROUP, "S1");
}

CASE(a_group_has_the_people_of_all_its_schedules)
{
    with_members();
    schedule("primary", 1);
    until(10);
    schedule("secondary", 2);
    until(3700);
    ok("ada", "delete_schedule", "'name':'secondary'");
    until(3800);
    got("0 S1 group: Us");
    got("10 S1 group: Us,Ut");
    got("3600 S1 group: Ut,Us");
    got("3700 S1 group: Ut");
    ok("ada", "delete_schedule", "'name':'primary'");
    rig.shows_routine = true;
    drain("");
    until(9000);
}

CASE(schedules_from_schema_8_share_their_group_after_the_upgrade)
{
    open_at_schema_8(state);
    with_members();
    schedule("primary", 1);
    until(10);
    schedule("secondary", 2);
    until(20);
    got("0 S1 group: Us");
    got("10 S1 group: Ut");
    ok(NULL, "migrate", "'schema':9");
    until(30);
    got("20 S1 group: Us,Ut");
    rig_close(state);
}

CASE(a_new_member_id_joins_at_once)
{
    connect_slack("");
    contact("sam", "SLACK", "");
    schedule("primary", 1);
    schedule("secondary", 2);
    until(10);
    got("0 S1 group: Us");
    contact("tia", "SLACK", "");
    until(20);
    got("10 S1 group: Us,Ut");
}

CASE(a_group_is_written_every_ten_minutes_without_filling_the_log)
{
    with_members();
    schedule("primary", 1);
    until(10);
    got("0 S1 group: Us");
    uint64_t events = wf_state_last_seq(rig.w.s);
    int64_t pages = wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM pages", "");
    rig.shows_routine = true;
    until(3010);
    assert_int_equal(drain("S1 group: Us"), 5);
    assert_int_equal(wf_state_last_seq(rig.w.s), events);
    assert_true(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM pages", "") <= pages + 1);
}

CASE(a_refusal_is_the_groups_until_a_retry_works)
{
    with_members();
    fault.passage = "group";
    fault.outcome = "REFUSED','detail':'permission_denied";
    schedule("primary", 1);
    until(10);
    assert_false(slack_is_failing());
    ok("sam", "test_contact", " ");
    until(130);
    assert_int_equal(refusals(), 3);
    fault.passage = NULL;
    until(190);
    assert_int_equal(refusals(), 0);
    assert_int_equal(recorded("permission_denied") + recorded("no provider is left"), 2);
    drain("");
}

CASE(a_refusal_ends_with_the_last_schedule)
{
    with_members();
    fault.passage = "group";
    fault.outcome = "REFUSED','detail':'no_such_subteam";
    schedule("primary", 1);
    until(10);
    assert_int_equal(refusals(), 1);
    ok("ada", "update_schedule", "'schedule':{'name':'primary'},'update_mask':'chatGroup'");
    until(20);
    assert_int_equal(refusals(), 0);
    assert_int_equal(recorded("no_such_subteam") + recorded("no provider is left"), 2);
    drain("");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_group_has_the_people_of_all_its_schedules),
        cmocka_unit_test(schedules_from_schema_8_share_their_group_after_the_upgrade),
        PAGING_TEST(a_new_member_id_joins_at_once),
        PAGING_TEST(a_group_is_written_every_ten_minutes_without_filling_the_log),
        PAGING_TEST(a_refusal_is_the_groups_until_a_retry_works),
        PAGING_TEST(a_refusal_ends_with_the_last_schedule),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
