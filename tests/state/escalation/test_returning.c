// SPDX-License-Identifier: Apache-2.0
// An answer holds, and then the alert returns to whoever has it. Time begins on a Saturday at 03:18 UTC.
#include "paging_rig.h"

#define HOURS(json)                                                                                \
    ok("ada", "update_service",                                                                    \
       "'service':{'name':'web','time_zone':'UTC','support_hours':[{'starts':'03:00','ends':"      \
       "'03:28'}]" json "}},'clock':{'name':'UTC','time_zones':'a','starts':[0],'offsets':[0]")

enum { NEXT_HOURS = 86400 - 18 * 60 };

static int phone_of_sam, phone_of_chris;

static void three_people(const char *policy)
{
    phone_of_sam = contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    phone_of_chris = contact("chris", "NTFY", "");
    steps(policy);
}

static void sam_is_paged(void)
{
    three_people(STEP("sam", 600) "," STEP("tia", 86400));
    fire("a");
    got("0 sam NTFY ALT-1");
}

static void chris_gets_it(void)
{
    sam_is_paged();
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['chris']");
    got("0 chris NTFY ALT-1");
}

static void it_returns_to_the_colleague_and_the_policy_follows(void **state)
{
    (void)state;
    chris_gets_it();
    act("chris", "acknowledge", 1);
    until(3000);
    got("1800 chris NTFY ALT-1");
    got("2100 sam NTFY ALT-1");
    got("2700 tia NTFY ALT-1");
}

static void it_returns_again_after_each_answer(void **state)
{
    (void)state;
    chris_gets_it();
    act("chris", "snooze", 1);
    until(3700);
    got("3600 chris NTFY ALT-1");
    assert_true(alert(1)->people[1]->reason->returned);
    act("chris", "acknowledge", 1);
    until(5600);
    got("5500 chris NTFY ALT-1");
}

static void somebody_elses_snooze_leaves_it_with_the_colleague(void **state)
{
    (void)state;
    chris_gets_it();
    act("sam", "snooze", 1);
    until(3700);
    got("3600 chris NTFY ALT-1");
}

static void an_acknowledgement_takes_it_back(void **state)
{
    (void)state;
    chris_gets_it();
    act("sam", "acknowledge", 1);
    until(2399);
    got("1800 sam NTFY ALT-1");
}

static void it_returns_to_a_later_step(void **state)
{
    (void)state;
    sam_is_paged();
    until(600);
    got("600 tia NTFY ALT-1");
    act("tia", "acknowledge", 1);
    until(2700);
    got("2400 tia NTFY ALT-1");
    got("2700 sam NTFY ALT-1");
}

static void it_does_not_move_on_to_the_next_turn(void **state)
{
    (void)state;
    three_people("{'users':['sam','tia'],'round_robin':true,'wait':'600s'}");
    fire("a");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    until(2000);
    got("1800 sam NTFY ALT-1");
}

static void the_policy_starts_at_once_after_the_shift(void **state)
{
    (void)state;
    int now = (int)(rig.began / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['tia','chris'],'unit':1,"
       "'first_handover':'2012-01-01T00:18'}]}},'plan':{'time_zones':'a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[20,220],'users':[1,2]}]",
       now, now + 240);
    three_people(STEP("sam", 600) ",{'schedules':['ops'],'wait':'86400s'}");
    fire("a");
    until(600);
    got("0 sam NTFY ALT-1");
    got("600 tia NTFY ALT-1");
    act("tia", "acknowledge", 1);
    until(2500);
    got("2400 sam NTFY ALT-1");
}

static void the_policy_starts_at_once_if_the_colleague_cannot_be_paged(void **state)
{
    (void)state;
    chris_gets_it();
    act("chris", "acknowledge", 1);
    ok("chris", "delete_contact", "'contact_id':'con-%d'", phone_of_chris);
    until(1900);
    got("1800 sam NTFY ALT-1");
}

static void it_stays_with_the_colleague_during_a_silence(void **state)
{
    (void)state;
    chris_gets_it();
    act("chris", "acknowledge", 1);
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'web','ends_at':'2012-06-30T04:18:00Z'}");
    until(3700);
    got("3600 chris NTFY ALT-1");
}

static void a_worse_alert_starts_at_the_first_step(void **state)
{
    (void)state;
    chris_gets_it();
    act("chris", "acknowledge", 1);
    until(100);
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','severity':1}");
    got("100 sam NTFY ALT-1");
}

static void an_answer_waits_for_the_support_hours(void **state)
{
    (void)state;
    HOURS("");
    chris_gets_it();
    act("chris", "acknowledge", 1);
    assert_non_null(alert(1)->ack_hold);
    until(5000);
    fire("a");
    until(NEXT_HOURS + 10);
    got("85320 chris NTFY ALT-1");
    assert_int_equal(alert(1)->urgency, WF__URGENCY__HIGH);
}

static void a_severity_that_is_always_urgent_does_not_wait(void **state)
{
    (void)state;
    HOURS(",'always_urgent_from':2");
    sam_is_paged();
    act("sam", "acknowledge", 1);
    until(1900);
    got("1800 sam NTFY ALT-1");
}

static void a_higher_severity_ends_the_wait_for_the_hours(void **state)
{
    (void)state;
    HOURS("");
    sam_is_paged();
    act("sam", "acknowledge", 1);
    until(5000);
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','severity':1}");
    got("5000 sam NTFY ALT-1");
}

static void removing_the_hours_ends_the_wait(void **state)
{
    (void)state;
    HOURS("");
    sam_is_paged();
    act("sam", "acknowledge", 1);
    until(5000);
    ok("ada", "update_service", "'service':{'name':'web'},'update_mask':'supportHours'");
    until(5010);
    got("5000 sam NTFY ALT-1");
}

static void a_reassignment_drops_the_news_of_the_acknowledgement(void **state)
{
    (void)state;
    sam_is_paged();
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       phone_of_sam);
    until(60);
    fire("b");
    got("60 sam NTFY ALT-2");
    act("ada", "acknowledge", 1);
    until(100);
    assert_non_null(next_message());
    act("ada", "acknowledge", 2); // updates are three minutes apart
    ok("ada", "reassign_alert", "'alert_id':'ALT-2','targets':['chris']");
    until(300);
    got("100 chris NTFY ALT-2");
}

static void a_reassignment_ends_an_acknowledgement_and_a_merge(void **state)
{
    (void)state;
    sam_is_paged();
    until(60);
    fire("b");
    got("60 sam NTFY ALT-2");
    ok("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    ok("sam", "reassign_alert", "'alert_id':'ALT-2','targets':['chris']");
    got("60 chris NTFY ALT-2");
    assert_string_equal(alert(2)->acknowledged_by, "");
    act("sam", "resolve", 1);
    until(70);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_volunteer_gets_it_back_first(void **state)
{
    (void)state;
    sam_is_paged();
    act("chris", "acknowledge", 1);
    until(2200);
    got("1800 chris NTFY ALT-1");
    got("2100 sam NTFY ALT-1");
    assert_int_equal(recorded("comes to chris (volunteered for it, still has it)"), 1);
}

static void a_volunteer_gets_it_back_after_a_snooze(void **state)
{
    (void)state;
    sam_is_paged();
    act("chris", "snooze", 1);
    until(3700);
    got("3600 chris NTFY ALT-1");
}

static void a_volunteer_who_cannot_be_paged_leaves_it_with_the_colleague(void **state)
{
    (void)state;
    chris_gets_it();
    act("ricardo", "acknowledge", 1);
    until(1900);
    got("1800 chris NTFY ALT-1");
}

static void somebody_who_has_moved_it_away_can_volunteer(void **state)
{
    (void)state;
    sam_is_paged();
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("chris", 600) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    ok("sam", "move_alert", "'alert_id':'ALT-1','service':'db'");
    got("0 chris NTFY ALT-1");
    act("sam", "acknowledge", 1);
    until(1900);
    got("1800 sam NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(it_returns_to_the_colleague_and_the_policy_follows),
        PAGING_TEST(it_returns_again_after_each_answer),
        PAGING_TEST(somebody_elses_snooze_leaves_it_with_the_colleague),
        PAGING_TEST(an_acknowledgement_takes_it_back),
        PAGING_TEST(it_returns_to_a_later_step),
        PAGING_TEST(it_does_not_move_on_to_the_next_turn),
        PAGING_TEST(the_policy_starts_at_once_after_the_shift),
        PAGING_TEST(the_policy_starts_at_once_if_the_colleague_cannot_be_paged),
        PAGING_TEST(it_stays_with_the_colleague_during_a_silence),
        PAGING_TEST(a_worse_alert_starts_at_the_first_step),
        PAGING_TEST(an_answer_waits_for_the_support_hours),
        PAGING_TEST(a_severity_that_is_always_urgent_does_not_wait),
        PAGING_TEST(a_higher_severity_ends_the_wait_for_the_hours),
        PAGING_TEST(removing_the_hours_ends_the_wait),
        PAGING_TEST(a_reassignment_drops_the_news_of_the_acknowledgement),
        PAGING_TEST(a_reassignment_ends_an_acknowledgement_and_a_merge),
        PAGING_TEST(a_volunteer_gets_it_back_first),
        PAGING_TEST(a_volunteer_gets_it_back_after_a_snooze),
        PAGING_TEST(a_volunteer_who_cannot_be_paged_leaves_it_with_the_colleague),
        PAGING_TEST(somebody_who_has_moved_it_away_can_volunteer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
