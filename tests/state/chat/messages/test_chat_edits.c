// SPDX-License-Identifier: Apache-2.0
// Cards and direct messages follow their alerts, within the limits of Slack.
#include "state/chat/slack_rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "state/core/streaks.h"

#define LIMITED                                                                                    \
    "BUSY','detail':'HTTP 429','node_specific':true,'retry_after_seconds':30,'receipt':'"

static void with_card(void)
{
    connect_slack(",'chat_channel':'#all'");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    fire("a");
    until(5);
    got("0 sam NTFY ALT-1");
    got("0 #all card ALT-1");
}

static void with_direct_message(void)
{
    connect_slack("");
    contact("sam", "SLACK", "");
    contact("tia", "SLACK", "");
    steps(STEP("sam", 86400));
    fire("a");
    until(5);
    got("0 sam SLACK ALT-1");
}

static void report(const char *summary)
{
    ok(NULL, "intake",
       "'key_hash':" KEY
       ",'items':[{'action':'INTAKE_ACTION_TRIGGER','signal':{'key':'a','summary':'%s'}}]",
       summary);
}

// --- cards --------------------------------------------------------------------------------------

CASE(a_card_follows_the_text_every_20_seconds)
{
    char summary[32];

    with_card();
    for (int s = 10; s < 45; s++) {
        until(s);
        (void)snprintf(summary, sizeof summary, "%d hosts are down", s);
        report(summary);
    }
    until(100);
    report(summary);
    until(200);
    got("30 #all edit ALT-1");
    got("50 #all edit ALT-1");
}

CASE(a_new_text_gets_no_second_card_from_a_webhook)
{
    connect_slack(",'chat_channel':'#all'");
    fault.passage = "#all";
    fault.outcome = "SENT";
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    fire("a");
    until(5);
    report("14 hosts are down");
    until(100);
    assert_int_equal(drain("#all"), 1);
}

CASE(a_limited_edit_holds_up_no_card_and_follows_later)
{
    with_card();
    fault.passage = "edit";
    fault.outcome = LIMITED;
    act("sam", "acknowledge", 1);
    until(10);
    fault.passage = NULL;
    assert_false(slack_is_failing());
    fire("b");
    until(100);
    got("5 #all edit ALT-1");
    assert_string_equal(next_with("#all"), "10 #all card ALT-2");
    assert_string_equal(next_with("#all"), "35 #all edit ALT-1");
    assert_int_equal(drain("#all"), 0);
    assert_int_equal(recorded("HTTP 429"), 1);
}

CASE(before_schema_9_a_limited_edit_held_up_cards)
{
    open_at_schema_8(state);
    with_card();
    fault.passage = "edit";
    fault.outcome = LIMITED;
    act("sam", "acknowledge", 1);
    until(10);
    fault.passage = NULL;
    assert_true(slack_is_failing());
    fire("b");
    until(100);
    assert_string_equal(next_with("card"), "36 #all card ALT-2");
    drain("");
    recorded("HTTP 429");
    rig_close(state);
}

CASE(an_edit_that_is_limited_for_hours_goes_back_in_the_queue)
{
    with_card();
    fault.passage = "edit";
    fault.outcome = LIMITED;
    act("sam", "resolve", 1);
    until(7200);
    assert_true(drain("edit ALT-1") > WF_ATTEMPTS_MAX);
    fault.passage = NULL;
    until(9000);
    assert_int_equal(drain("edit ALT-1"), 1);
    assert_true(recorded("HTTP 429") && recorded("no provider is left"));
}

CASE(a_card_follows_a_snooze_by_whoever_has_acknowledged)
{
    with_card();
    act("sam", "acknowledge", 1);
    until(100);
    assert_int_equal(drain("edit ALT-1"), 1);
    act("sam", "snooze", 1);
    until(200);
    assert_int_equal(drain("edit ALT-1"), 1);
}

CASE(a_deleted_card_fails_neither_provider_nor_channel)
{
    with_card();
    fault.passage = "edit";
    fault.outcome = "REFUSED','detail':'message_not_found";
    act("sam", "acknowledge", 1);
    until(10);
    assert_false(slack_is_failing());
    assert_int_equal(wf_streak_count(&rig.w.s->db, WF_STREAK_CHAT, "slack:#all"), 0);
    act("sam", "resolve", 1);
    until(20);
    got("5 #all edit ALT-1");
    got("10 #all card ALT-1");
    assert_int_equal(recorded("message_not_found") + recorded("no provider is left"), 2);
}

CASE(an_edit_does_not_end_the_refusal_of_a_channel)
{
    with_card();
    fault.passage = "card";
    fault.outcome = "REFUSED','recipient_specific':true,'detail':'restricted_action";
    fire("b");
    until(10);
    act("sam", "resolve", 1);
    until(20);
    assert_int_equal(drain("#all edit ALT-1"), 1);
    assert_int_equal(wf_streak_count(&rig.w.s->db, WF_STREAK_CHAT, "slack:#all"), 1);
    assert_int_equal(recorded("restricted_action") + recorded("no provider is left"), 2);
}

CASE(a_storm_that_ends_gets_50_edits_a_minute_in_all_channels)
{
    enum { ALERTS = 60, START = 200 };
    int at[2 * ALERTS], n = 0;

    connect_slack(",'chat_channel':'#all'");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_team", "'team':{'name':'t','chat_channel':'#web'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    for (int i = 0; i < ALERTS; i++) {
        fire("");
        until(2 * i + 2);
    }
    until(START);
    drain("");
    for (int i = 1; i <= ALERTS; i++)
        act("sam", "resolve", i);
    until(START + 5);
    fire("new");
    until(START + 6);
    assert_int_equal(
        wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM chat_cards WHERE message <> ''", ""), 2);
    until(START + 600);
    for (const struct message *m; (m = next_message());)
        if (strstr(m->line, " edit ") && n < 2 * ALERTS)
            at[n++] = (int)strtol(m->line, NULL, 10);
    assert_int_equal(n, 2 * ALERTS);
    for (int i = 50; i < n; i++)
        assert_true(at[i] - at[i - 50] >= 60);
}

// --- direct messages ----------------------------------------------------------------------------

CASE(a_direct_message_follows_its_alert)
{
    with_direct_message();
    act("ricardo", "acknowledge", 1);
    until(10);
    fire("a");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'600s'");
    until(20);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    until(30);
    got("5 sam edit: Acknowledged by Ricardo");
    got("10 sam edit: Snoozed by sam");
    got("20 sam edit: Resolved");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM chat_pages", ""), 0);
}

CASE(a_direct_message_says_that_its_alert_was_reassigned)
{
    with_direct_message();
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['tia']");
    until(10);
    got("5 tia SLACK ALT-1");
    got("5 sam edit: Reassigned to somebody else");
}

CASE(a_message_about_several_alerts_counts_them)
{
    with_direct_message();
    fire("b");
    fire("c");
    until(100);
    got("60 sam SLACK ALT-2+1");
    act("sam", "resolve", 3);
    until(110);
    got("100 sam edit: Of 2 alerts: 0 acknowledged, 1 resolved");
    act("sam", "resolve", 2);
    until(120);
    got("110 sam edit: All 2 are resolved");
}

CASE(a_message_calls_no_expired_alert_resolved)
{
    with_direct_message();
    fire("b");
    fire("c");
    ok("ada", "update_service",
       "'service':{'name':'web','idle_timeout':'600s'},'update_mask':'idleTimeout'");
    until(100);
    got("60 sam SLACK ALT-2+1");
    until(700);
    bool single = false, bundle = false;
    for (const struct message *m; (m = next_message());) {
        single |= strstr(m->line, "edit: Expired: its source stopped repeating it") != NULL;
        bundle |= strstr(m->line, "0 resolved, 2 ended without a sign of recovery") != NULL;
    }
    assert_true(single);
    assert_true(bundle);
}

CASE(a_request_changes_only_for_whoever_has_answered)
{
    connect_slack("");
    contact("sam", "SLACK", "");
    contact("tia", "SLACK", "");
    ok("ricardo", "call_people", "'targets':['sam','tia'],'why':'come'");
    until(5);
    assert_int_equal(drain("SLACK ALT-1"), 2);
    act("sam", "acknowledge", 1);
    until(10);
    got("5 sam edit: You accepted");
    act("tia", "escalate", 1);
    until(15);
    got("10 tia edit: You declined");
    act("ricardo", "resolve", 1);
    until(20);
    assert_int_equal(drain("edit: Closed"), 2);
}

CASE(a_message_that_arrives_after_the_answer_is_edited)
{
    connect_slack("");
    contact("sam", "SLACK", "");
    steps(STEP("sam", 86400));
    fault.passage = "SLACK ALT-1";
    fault.outcome = NULL;
    fire("a");
    until(1);
    unsigned page = got("0 sam SLACK ALT-1")->page;
    act("ricardo", "resolve", 1);
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_SENT','message':'D1 1.5'", page);
    until(5);
    got("1 sam edit: Resolved by Ricardo");
}

CASE(somebody_who_has_lost_access_gets_no_edit)
{
    with_direct_message();
    steps(STEP("tia", 86400));
    ok("ada", "revoke_role", "'name':'sam'");
    until(10);
    act("ricardo", "resolve", 1);
    until(20);
    assert_int_equal(drain("sam edit"), 0);
    recorded("cannot reach sam any more");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_card_follows_the_text_every_20_seconds),
        PAGING_TEST(a_new_text_gets_no_second_card_from_a_webhook),
        PAGING_TEST(a_limited_edit_holds_up_no_card_and_follows_later),
        cmocka_unit_test(before_schema_9_a_limited_edit_held_up_cards),
        PAGING_TEST(an_edit_that_is_limited_for_hours_goes_back_in_the_queue),
        PAGING_TEST(a_card_follows_a_snooze_by_whoever_has_acknowledged),
        PAGING_TEST(a_deleted_card_fails_neither_provider_nor_channel),
        PAGING_TEST(an_edit_does_not_end_the_refusal_of_a_channel),
        PAGING_TEST(a_storm_that_ends_gets_50_edits_a_minute_in_all_channels),
        PAGING_TEST(a_direct_message_follows_its_alert),
        PAGING_TEST(a_direct_message_says_that_its_alert_was_reassigned),
        PAGING_TEST(a_message_about_several_alerts_counts_them),
        PAGING_TEST(a_message_calls_no_expired_alert_resolved),
        PAGING_TEST(a_request_changes_only_for_whoever_has_answered),
        PAGING_TEST(a_message_that_arrives_after_the_answer_is_edited),
        PAGING_TEST(somebody_who_has_lost_access_gets_no_edit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
