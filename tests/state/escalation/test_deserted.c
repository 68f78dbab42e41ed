// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "paging_rig.h"

#define TEAM_STEP(s) "{'teams':['t'],'wait':'" #s "s'}"
#define TRIGGER(severity)                                                                          \
    "'service':'web','signal':{'key':'k','summary':'slow','severity':'ALERT_SEVERITY_" severity "'}"

static void team(const char *verb, const char *members)
{
    ok("ada", verb, "'team':{'name':'t','members':[%s]}", members);
}

// sam is the team, and has left. The manager ada has no contact.
static void sam_has_left(const char *policy)
{
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    team("create_team", "'sam'");
    steps(policy);
    ok("ada", "revoke_role", "'name':'sam'");
}

static void an_owner(void)
{
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    contact("chris", "SMS", "");
}

static void name_failures(void)
{
    recorded("cannot reach");
    recorded("does not wait");
    recorded("no provider is left");
}

static void who_joins_after_the_last_step_is_paged(void **state)
{
    (void)state;
    sam_has_left(TEAM_STEP(60));
    fire("a");
    until(1000);
    team("update_team", "'tia'");
    until(100000);
    got("1020 tia SMS ALT-1");
    assert_int_equal(recorded("comes to tia (step 1, in team t)"), 1);
    name_failures();
}

static void the_last_step_does_not_wait_once_it_has_somebody(void **state)
{
    (void)state;
    sam_has_left(TEAM_STEP(86400));
    fire("a");
    until(40);
    team("update_team", "'tia'");
    until(1000);
    got("60 tia SMS ALT-1");
    name_failures();
}

static void a_prototype_wakes_no_operator(void **state)
{
    (void)state;
    an_owner();
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'toy','policy':'p','stage':'STAGE_PROTOTYPE'}");
    for (int i = 1; i <= 2; i++) {
        ok("ada", "trigger_alert", "'service':'toy','signal':{'summary':'down'}");
        until(1000 * i);
    }
    assert_string_equal(alert(2)->signal->key, "deserted/toy");
    assert_int_equal(alert(2)->urgency, WF__URGENCY__LOW);
    assert_null(alert(4));
    name_failures();
}

static void a_first_contact_is_paged_at_once(void **state)
{
    (void)state;
    steps(STEP("sam", 86400));
    fire("a");
    until(100);
    contact("sam", "SMS", "");
    until(1000);
    got("100 sam SMS ALT-1");
    name_failures();
}

static void who_was_paged_and_has_left_counts_no_more(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    team("create_team", "'sam'");
    steps(TEAM_STEP(60));
    fire("a");
    until(1000);
    team("update_team", "'sam','tia'");
    until(2000); // sam has heard, so the policy is over
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_VIEWER'");
    until(3000);
    got("0 sam SMS ALT-1");
    got("2000 tia SMS ALT-1");
    name_failures();
}

static void a_new_manager_is_paged(void **state)
{
    (void)state;
    sam_has_left(TEAM_STEP(60));
    fire("a");
    until(70);
    ok("ada", "update_service", "'service':{'name':'web','manager':'tia'}");
    until(1000);
    got("70 tia SMS ALT-1");
    name_failures();
}

static void a_step_does_not_wait_for_a_deleted_contact(void **state)
{
    (void)state;
    int c = contact("sam", "SMS", AFTER(100));
    contact("tia", "SMS", "");
    steps(STEP("sam", 3600) "," STEP("tia", 86400));
    fire("a");
    until(50);
    ok("sam", "delete_contact", "'contact_id':'con-%d'", c);
    until(1000);
    got("50 tia SMS ALT-1");
    assert_int_equal(recorded("cannot reach sam any more"), 1);
    assert_int_equal(recorded("does not wait"), 1);
}

static void the_owners_are_woken_until_somebody_is_reached(void **state)
{
    (void)state;
    an_owner();
    sam_has_left(TEAM_STEP(86400));
    fire("a");
    fire("b");
    until(200);
    got("30 chris SMS ALT-3");
    assert_string_equal(alert(3)->signal->key, "deserted/web");
    act("ada", "acknowledge", 1);
    until(400);
    assert_null(alert(3)->resolved_at);
    act("ada", "resolve", 2);
    until(500);
    assert_non_null(alert(3)->resolved_at);
    name_failures();
}

static const char *refuse_all(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "REFUSED";
}

static void pages_that_failed_are_tried_again(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 60));
    rig.outcome = refuse_all;
    fire("a");
    until(1000);
    rig.outcome = NULL;
    until(100000);
    got("0 sam SMS ALT-1");
    got("300 sam SMS ALT-1");
    got("600 sam SMS ALT-1");
    got("1200 sam SMS ALT-1");
    recorded("sms has failed");
    name_failures();
}

static void tries_end_a_day_after_the_last_firing(void **state)
{
    unsigned n = 0;

    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 60));
    rig.outcome = refuse_all;
    fire("a");
    until(2 * 86400);
    while (next_message())
        n++;
    assert_int_equal(n, 5 + 47);
    rig.outcome = NULL;
    fire("a");
    got("172800 sam SMS ALT-1");
    recorded("sms has failed");
    name_failures();
}

static void who_has_passed_it_on_to_nobody_is_asked_again(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    fire("a");
    until(2000);
    act("sam", "escalate", 1);
    until(4000);
    got("0 sam SMS ALT-1");
    got("3800 sam SMS ALT-1");
    name_failures();
}

static void the_owners_are_called_again_if_their_page_has_failed(void **state)
{
    (void)state;
    an_owner();
    sam_has_left(TEAM_STEP(60));
    rig.outcome = refuse_all;
    fire("a");
    until(100);
    rig.outcome = NULL;
    until(10000);
    got("30 chris SMS ALT-2");
    got("330 chris SMS ALT-2");
    recorded("sms has failed");
    name_failures();
}

static void an_owner_who_gets_a_contact_is_called(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    sam_has_left(TEAM_STEP(60));
    fire("a");
    until(100);
    contact("chris", "NTFY", "");
    until(200);
    got("100 chris NTFY ALT-2");
    name_failures();
}

static const char *only_push_works(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "SENT" : "REFUSED";
}

static void the_admins_stand_behind_the_owners_service(void **state)
{
    const struct message *m;

    (void)state;
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    contact("chris", "NTFY", "");
    contact("sam", "SMS", "");
    steps(STEP("sam", 60));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    rig.outcome = only_push_works;
    fire("a");
    until(200);
    while ((m = next_message()) && strstr(m->line, " sam SMS "))
        continue;
    assert_non_null(m);
    assert_non_null(strstr(m->line, " chris NTFY ALT-3"));
    act("ada", "resolve", 1);
    until(290);
    assert_non_null(alert(2)->resolved_at);
    assert_non_null(alert(3)->resolved_at);
    recorded("sms has failed");
    name_failures();
}

static void changes_of_a_team_do_not_put_the_owners_off(void **state)
{
    const struct message *m;

    (void)state;
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    contact("chris", "NTFY", "");
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    team("create_team", "'sam','tia'");
    steps(TEAM_STEP(10));
    rig.outcome = only_push_works;
    fire("a");
    for (int s = 1; s < 90; s++) {
        until(s);
        team("update_team", (const char *[]){"'sam'", "'tia'", "'sam','tia'"}[s % 3]);
    }
    while ((m = next_message()) && strstr(m->line, " SMS "))
        continue;
    assert_non_null(m);
    assert_non_null(strstr(m->line, " chris NTFY ALT-2"));
    recorded("sms has failed");
    name_failures();
}

static void who_heard_of_a_warning_does_not_count_when_it_is_urgent(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0) ",{'urgency':'URGENCY_LOW'}");
    contact("tia", "SMS", "");
    team("create_team", "'sam'");
    steps(TEAM_STEP(86400));
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':'ALERT_SEVERITY_CRITICAL'}");
    ok("ada", "trigger_alert", TRIGGER("WARNING"));
    until(100);
    team("update_team", "'ricardo'");
    ok("ada", "trigger_alert", TRIGGER("CRITICAL"));
    until(110);
    team("update_team", "'tia'");
    until(1000);
    got("0 sam SMS ALT-1");
    got("130 tia SMS ALT-1");
    name_failures();
}

static void nor_do_the_people_of_an_earlier_policy(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    team("create_team", "'ricardo'");
    steps(STEP("sam", 86400));
    fire("a");
    until(100);
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" TEAM_STEP(86400) "]}");
    ok("ada", "update_service", "'service':{'name':'web','policy':'q'}");
    until(110);
    team("update_team", "'tia'");
    until(1000);
    got("0 sam SMS ALT-1");
    got("130 tia SMS ALT-1");
    name_failures();
}

static void a_change_of_rules_does_not_cancel_the_first_page(void **state)
{
    (void)state;
    int c = contact("sam", "SMS", AFTER(60));
    int old = contact("tia", "SMS", AFTER(60));
    steps("{'users':['sam','tia'],'wait':'86400s'}");
    fire("a");
    until(10);
    ok("sam", "update_contact", "'contact':{'id':'con-%d','rules':[%s]}", c, AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    until(20);
    ok("tia", "delete_contact", "'contact_id':'con-%d'", old);
    until(1000);
    got("10 sam SMS ALT-1");
    got("20 tia NTFY ALT-1");
}

static void a_new_contact_is_tried_at_once_after_a_failure(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    rig.outcome = only_push_works;
    fire("a");
    until(100);
    got("0 sam SMS ALT-1");
    contact("sam", "NTFY", AFTER(0));
    until(101);
    got("100 sam SMS ALT-1");
    got("100 sam NTFY ALT-1");
    recorded("sms has failed");
    name_failures();
}

static void a_further_alert_wakes_an_owner_who_has_answered(void **state)
{
    (void)state;
    an_owner();
    sam_has_left(TEAM_STEP(60));
    fire("a");
    until(100);
    act("chris", "acknowledge", 2);
    until(1000);
    fire("b");
    until(5000);
    got("30 chris SMS ALT-2");
    got("1020 chris SMS ALT-4");
    assert_non_null(strstr(alert(4)->signal->summary, "ALT-3 of web"));
    name_failures();
}

static void further_alerts_let_the_owners_steps_go_on(void **state)
{
    (void)state;
    contact("chris", "SMS", "");
    sam_has_left(TEAM_STEP(60));
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[%s,%s]}", STEP("tia", 300),
       STEP("chris", 86400));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'q'}");
    for (int s = 0; s < 400; s += 40) {
        until(s);
        fire("");
    }
    got("30 tia SMS ALT-2");
    got("330 chris SMS ALT-2");
    name_failures();
}

static const char *sms_is_busy(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0    ? "BUSY"
           : strcmp(provider, "push") == 0 ? "SENT"
                                           : "REFUSED";
}

// Returns the next message that does not go to sam.
static const char *next_but_sams(void)
{
    const struct message *m;

    while ((m = next_message()) && strstr(m->line, " sam "))
        continue;
    return m ? m->line : "nothing";
}

static void name_failed_attempts(void)
{
    recorded("cannot take it now");
    recorded("has failed");
    recorded("dropped");
    name_failures();
}

static void a_provider_that_stays_busy_has_reached_nobody(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    contact("chris", "NTFY", "");
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "");
    team("create_team", "'sam'");
    steps(TEAM_STEP(86400));
    rig.outcome = sms_is_busy;
    fire("a");
    until(10000); // its page is given up, and made anew, several times
    assert_string_equal(next_but_sams(), "150 chris NTFY ALT-2");
    assert_string_equal(next_but_sams(), "nothing");
    assert_null(alert(2)->resolved_at);
    team("update_team", "'sam','tia'");
    until(10040);
    assert_non_null(strstr(next_but_sams(), " tia NTFY ALT-1"));
    assert_non_null(alert(2)->resolved_at);
    act("tia", "resolve", 1);
    while (next_message())
        continue;
    name_failed_attempts();
}

static void a_step_does_not_wait_for_a_provider_that_stays_busy(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 3600) "," STEP("tia", 86400));
    rig.outcome = sms_is_busy;
    fire("a");
    until(1000);
    assert_string_equal(next_but_sams(), "120 tia NTFY ALT-1");
    assert_string_equal(next_but_sams(), "nothing");
    name_failed_attempts();
}

static const char *phone_is_off(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "RECEIPT" : "SENT";
}

static void an_sms_that_is_never_delivered_has_reached_nobody(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    contact("chris", "NTFY", "");
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    rig.outcome = phone_is_off;
    fire("a");
    until(1000);
    got("0 sam SMS ALT-1");
    got("120 chris NTFY ALT-2");
    got("300 sam SMS ALT-1");
    got("600 sam SMS ALT-1");
    assert_null(alert(2)->resolved_at); // nor does a new try end the owners' alert
    recorded("no receipt came");
    name_failed_attempts();
}

static void nor_has_one_whose_lone_node_died_before_the_receipt(void **state)
{
    (void)state;
    int c = contact("sam", "SMS", AFTER(10));
    steps(STEP("sam", 86400));
    fire("a");
    long long sent = rig.began + 45000;
    rig.w.now = rig.began + 200000;
    ok(NULL, "spool",
       "'items':[{'id':20000000001,'at_ms':%lld,'region':'fra','page':{'made_ms':%lld,'alerts':[1],"
       "'page':{'key':'k','alerts':1,'kind':1,'contact':%d,'user':'sam','alert':1,"
       "'alias':30000000000,'attempts':[{'provider':'sms','node':'fra','outcome':1,'receipt':'r',"
       "'ends_ms':%lld}]}}}]",
       sent, sent, c, sent + 90000);
    until(1000);
    got("340 sam SMS ALT-1");
    name_failed_attempts();
}

static void a_short_outage_of_a_provider_wakes_no_owner(void **state)
{
    (void)state;
    an_owner();
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    rig.outcome = sms_is_busy;
    fire("a");
    until(20);
    rig.outcome = NULL;
    until(4000);
    assert_string_equal(next_but_sams(), "nothing");
    name_failed_attempts();
}

static void a_page_that_arrives_at_last_ends_the_search(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    rig.outcome = refuse_all;
    fire("a");
    until(100);
    rig.outcome = NULL;
    ok("ada", "update_provider", "'provider':{'name':'sms','url':'https://other.example.org'}");
    until(10000);
    got("0 sam SMS ALT-1");
    got("100 sam SMS ALT-1");
    assert_false(alert(1)->people[0]->unreachable);
    assert_non_null(alert(2)->resolved_at);
    name_failed_attempts();
}

static void the_last_page_is_cancelled_with_its_contact(void **state)
{
    (void)state;
    contact("sam", "VOICE", AFTER(0));
    int c = contact("sam", "SMS", AFTER(0));
    contact("tia", "NTFY", "");
    steps(STEP("sam", 3600) "," STEP("tia", 86400));
    rig.outcome = sms_is_busy;
    fire("a");
    until(50);
    ok("sam", "delete_contact", "'contact_id':'con-%d'", c);
    until(1000);
    assert_string_equal(next_but_sams(), "50 tia NTFY ALT-1");
    name_failed_attempts();
}

static void an_alert_of_low_urgency_is_left_alone(void **state)
{
    (void)state;
    an_owner();
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':'ALERT_SEVERITY_CRITICAL'}");
    steps(STEP("sam", 60));
    ok("ada", "trigger_alert", TRIGGER("WARNING"));
    until(4000);
    name_failures();
}

static void the_history_blames_no_provider_for_a_deleted_contact_method(void **state)
{
    (void)state;
    int phone = contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    steps(STEP("sam", 3600) "," STEP("tia", 3600));
    fire("a");
    until(10);
    ok("sam", "delete_contact", "'contact_id':'con-%d'", phone);
    until(20);
    got("0 sam SMS ALT-1");
    got("10 tia SMS ALT-1");
    assert_int_equal(recorded("does not wait: the people of its step cannot be paged any more"), 1);
    name_failures();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(who_joins_after_the_last_step_is_paged),
        PAGING_TEST(the_last_step_does_not_wait_once_it_has_somebody),
        PAGING_TEST(a_prototype_wakes_no_operator),
        PAGING_TEST(a_first_contact_is_paged_at_once),
        PAGING_TEST(who_was_paged_and_has_left_counts_no_more),
        PAGING_TEST(a_new_manager_is_paged),
        PAGING_TEST(a_step_does_not_wait_for_a_deleted_contact),
        PAGING_TEST(the_owners_are_woken_until_somebody_is_reached),
        PAGING_TEST(pages_that_failed_are_tried_again),
        PAGING_TEST(tries_end_a_day_after_the_last_firing),
        PAGING_TEST(who_has_passed_it_on_to_nobody_is_asked_again),
        PAGING_TEST(the_owners_are_called_again_if_their_page_has_failed),
        PAGING_TEST(an_owner_who_gets_a_contact_is_called),
        PAGING_TEST(the_admins_stand_behind_the_owners_service),
        PAGING_TEST(changes_of_a_team_do_not_put_the_owners_off),
        PAGING_TEST(who_heard_of_a_warning_does_not_count_when_it_is_urgent),
        PAGING_TEST(nor_do_the_people_of_an_earlier_policy),
        PAGING_TEST(a_change_of_rules_does_not_cancel_the_first_page),
        PAGING_TEST(a_new_contact_is_tried_at_once_after_a_failure),
        PAGING_TEST(a_further_alert_wakes_an_owner_who_has_answered),
        PAGING_TEST(further_alerts_let_the_owners_steps_go_on),
        PAGING_TEST(a_provider_that_stays_busy_has_reached_nobody),
        PAGING_TEST(a_step_does_not_wait_for_a_provider_that_stays_busy),
        PAGING_TEST(an_sms_that_is_never_delivered_has_reached_nobody),
        PAGING_TEST(nor_has_one_whose_lone_node_died_before_the_receipt),
        PAGING_TEST(a_short_outage_of_a_provider_wakes_no_owner),
        PAGING_TEST(a_page_that_arrives_at_last_ends_the_search),
        PAGING_TEST(the_last_page_is_cancelled_with_its_contact),
        PAGING_TEST(an_alert_of_low_urgency_is_left_alone),
        PAGING_TEST(the_history_blames_no_provider_for_a_deleted_contact_method),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
