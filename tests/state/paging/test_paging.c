// SPDX-License-Identifier: Apache-2.0
// The pager's behaviours, by their numbers. More of them stand in test_paging_*.c:
// `paging_mutants.py --list` says where.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/delivery.h"

// sam is paged by SMS, and has a day for it.
static int only_sam(const char *rules)
{
    steps(STEP("sam", 86400));
    return contact("sam", "SMS", rules);
}

static void sam_then_tia(void)
{
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    steps(STEP("sam", 300) "," STEP("tia", 86400));
}

// --- reaching people ----------------------------------------------------------------------------

static void b01_rules_fire_once_each(void **state)
{
    (void)state;
    only_sam("");
    contact("sam", "VOICE", AFTER(0) "," AFTER(1800));
    fire("a");
    got("0 sam SMS ALT-1"); // without a tick: in the entry that brought the alert
    got("0 sam VOICE ALT-1");
    until(80000);
    got("1800 sam VOICE ALT-1");
}

static void b02_an_empty_step_holds_up_nobody(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    fire("a");
    assert_int_equal(recorded("ALT-1 pages nobody: its policy has no steps"), 1);
    act("sam", "resolve", 1);
    ok("ada", "create_team", "'team':{'name':'none'}");
    ok("ada", "create_team", "'team':{'name':'two','members':['sam','tia']}");
    steps("{},{'teams':['none']},{'users':['chris']},{'teams':['two'],'users':['sam']}");
    fire("a");
    got("0 sam SMS ALT-2");
    got("0 tia SMS ALT-2");
    assert_int_equal(recorded("at step 1: it names nobody"), 1);
    assert_int_equal(recorded("at step 2: nobody is in team none"), 1);
    assert_int_equal(recorded("cannot reach chris (step 3, by name)"), 1);
}

static void b03_an_alert_without_a_summary_rings(void **state)
{
    (void)state;
    only_sam("");
    ok("tia", "trigger_alert", "'service':'web'");
    got("0 sam SMS ALT-1");
    assert_string_equal(alert(1)->signal->summary, "(no summary was given)");
}

// --- escalation ---------------------------------------------------------------------------------

static void b05_the_six_steps_to_the_second(void **state)
{
    (void)state;
    static const char *const people[] = {"monkey", "sam", "tia", "ada", "ricardo", "chris"};
    set_user(&rig.w, "ada", "monkey", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
    for (int i = 0; i < 6; i++)
        contact(people[i], "SMS", "");
    ok("ada", "create_team", "'team':{'name':'ops'}");
    steps("{'users':['monkey'],'wait':'120s'},{'users':['sam']},{'users':['tia']},"
          "{'managers_of':['ops']},{'users':['ricardo']},{'users':['chris']}");
    fire("a");
    until(1619);
    got("0 monkey SMS ALT-1");
    got("120 sam SMS ALT-1");
    got("420 tia SMS ALT-1");
    got("720 ada SMS ALT-1");
    got("1020 ricardo SMS ALT-1");
    got("1320 chris SMS ALT-1");
}

static void b06_escalating_undoes_an_acknowledgement(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    act("sam", "acknowledge", 1);
    until(400);
    act("sam", "escalate", 1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    until(9000);
    got("0 sam SMS ALT-1");
    got("400 tia SMS ALT-1");
}

static void b07_cycles_repeat_and_then_the_manager_hears(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0) "," AFTER(600));
    contact("ada", "SMS", "");
    ok("ada", "update_policy", "'policy':{'name':'p','repeats':1,'steps':[%s]}", STEP("sam", 600));
    fire("a");
    until(90000);
    got("0 sam SMS ALT-1");
    got("600 sam SMS ALT-1"); // the first cycle's rule and the second cycle
    got("1200 sam SMS ALT-1");
    got("1200 ada SMS ALT-1");
    assert_int_equal(recorded("comes to ada (nobody came, manager of web)"), 1);
}

static void b08_another_policy_begins_at_once(void **state)
{
    (void)state;
    sam_then_tia();
    contact("chris", "SMS", "");
    fire("a");
    until(70);
    ok("ada", "update_policy", "'policy':{'name':'p','display_name':'Only words'}");
    until(100);
    steps(STEP("chris", 300) "," STEP("tia", 86400));
    until(1000);
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[%s]}", STEP("sam", 86400));
    ok("ada", "update_service", "'service':{'name':'web','policy':'q'}");
    until(2000);
    got("0 sam SMS ALT-1");
    got("100 chris SMS ALT-1");
    got("300 tia SMS ALT-1");
    got("1000 sam SMS ALT-1");
}

static void b09_a_step_that_wants_everybody(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0) "," AFTER(100));
    contact("tia", "SMS", AFTER(100) "," AFTER(200));
    steps("{'users':['sam','tia'],'everybody':true},{'users':['sam']}");
    fire("a");
    act("sam", "acknowledge", 1);
    assert_non_null(alert(1)->escalates_at);
    until(150);
    act("tia", "acknowledge", 1);
    until(1500);
    got("0 sam SMS ALT-1");
    got("100 tia SMS ALT-1");
    assert_int_equal(recorded(" acknowledged ALT-1"), 2);
}

static void b10_an_acknowledgement_silences_its_alert_only(void **state)
{
    (void)state;
    sam_then_tia();
    contact("sam", "VOICE", AFTER(30));
    fire("a");
    fire("b");
    fire("c");
    act("sam", "acknowledge", 1);
    act("sam", "acknowledge", 2);
    fire("a");
    until(1000);
    got("0 sam SMS ALT-1");
    got("30 sam VOICE ALT-3");
    got("60 sam SMS ALT-3");
    got("300 tia SMS ALT-3");
}

static void b11_a_forgotten_acknowledgement_pages_again(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    act("sam", "acknowledge", 1);
    until(1900);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'5000s'");
    until(7000);
    act("tia", "resolve", 1);
    until(200000);
    got("0 sam SMS ALT-1");
    got("1800 sam SMS ALT-1");
    got("6900 sam SMS ALT-1");
}

static void b12_maintenance(void **state)
{
    (void)state;
    sam_then_tia();
    fire("running");
    ok("ada", "update_service",
       "'service':{'name':'web','maintenance_ends_at':'2012-06-30T04:18:00Z'}");
    fire("stays");
    fire("goes");
    until(3000);
    intake("RESOLVE", "goes");
    until(3700);
    got("0 sam SMS ALT-1");
    got("300 tia SMS ALT-1");
    got("3600 sam SMS ALT-2");
}

// --- a person's own rules -----------------------------------------------------------------------

static void b13_a_new_rule_does_not_fire_for_the_past(void **state)
{
    (void)state;
    int c = only_sam("");
    fire("a");
    until(600);
    ok("sam", "update_contact", "'contact':{'id':'con-%d','rules':[%s,%s]}", c, AFTER(300),
       AFTER(900));
    until(2000);
    got("0 sam SMS ALT-1");
    got("900 sam SMS ALT-1");
}

static void b14_one_message_after_a_stall(void **state)
{
    (void)state;
    only_sam(AFTER(100) "," AFTER(200));
    for (int i = 0; i < 250; i++) // more than one tick settles
        fire("");
    stall_until(1000);
    until(5000);
    got("1000 sam SMS ALT-1+249");
}

static void b15_a_restart_and_a_new_leader_change_nothing(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    until(100);
    world_reopen(&rig.w);
    rig.leader = "syd";
    until(1000);
    assert_string_equal(got("0 sam SMS ALT-1")->way, "fra sms");
    assert_string_equal(got("300 tia SMS ALT-1")->way, "syd sms");
}

// --- load ---------------------------------------------------------------------------------------

static void b16_a_noisy_service_does_not_delay_another(void **state)
{
    (void)state;
    only_sam("");
    ok("ada", "create_service", "'service':{'name':'zoo','policy':'p'}");
    for (int i = 0; i < 300; i++)
        fire("");
    until(5);
    ok("tia", "trigger_alert", "'service':'zoo'");
    until(1000);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-301");
    got("120 sam SMS ALT-2+298");
}

static void b17_one_reply_answers_a_bundle(void **state)
{
    (void)state;
    only_sam(AFTER(10));
    for (int i = 0; i < 4; i++)
        fire("");
    until(10);
    unsigned page = got("10 sam SMS ALT-1+3")->page;
    sms_from("sam", "1a");
    got("10 sam SMS 4 alerts are acknowledged");
    assert_int_equal(recorded("sam acknowledged"), 4);
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", page);
    assert_int_equal(recorded("sam resolved"), 4);
}

static void b18_a_disabled_contact_gets_nothing(void **state)
{
    (void)state;
    int c = only_sam("");
    contact("sam", "NTFY", "");
    fire("a");
    fire("b");
    ok("sam", "update_contact", "'contact':{'id':'con-%d','disabled':true}", c);
    until(1000);
    got("0 sam SMS ALT-1");
    got("0 sam NTFY ALT-1");
    got("60 sam NTFY ALT-2");
}

// --- answers ------------------------------------------------------------------------------------

static void b19_b20_replies_and_their_codes(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    fire("b");
    until(60);
    assert_int_equal(got("0 sam SMS ALT-1")->code, 1);
    assert_int_equal(got("60 sam SMS ALT-2")->code, 2);
    sms_from("sam", "1 C ");
    got("60 sam SMS ALT-1 is resolved");
    fire("c");
    until(120);
    assert_int_equal(got("120 sam SMS ALT-3")->code, 1);
    sms_from("sam", "Ack");
    got("120 sam SMS ALT-3 is acknowledged");
    until(300);
    assert_int_equal(got("300 tia SMS ALT-2")->code, 1);
    sms_from("tia", "ack2");
    got("300 tia SMS ALT-2 is acknowledged");
    sms_from("sam", "2a");
    got("300 sam SMS ALT-2 is already acknowledged by tia");
    sms_from("tia", "close 3");
    got("300 tia SMS Nothing was done: no such alert was sent to this phone in the last day");
}

static void b21_strangers_nonsense_and_stop(void **state)
{
    (void)state;
    only_sam("");
    contact("sam", "VOICE", "");
    sms_from("vic", "ack");
    for (int i = 0; i < 10; i++)
        sms_from("sam", "I am driving");
    for (int i = 0; i < 5; i++)
        assert_non_null(strstr(next_message()->line, "Not understood"));
    sms_from("sam", "STOP");
    fire("a");
    got("0 sam VOICE ALT-1");
    until(100);
    sms_from("sam", "start");
    ok("ada", "update_provider", "'provider':{'name':'sms','one_way':true}");
    fire("b");
    assert_int_equal(got("100 sam SMS ALT-2")->code, 0);
    got("100 sam VOICE ALT-2");
}

static void b23_a_page_is_answered_once_and_not_for_ever(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    unsigned sams = got("0 sam SMS ALT-1")->page;
    for (int i = 0; i < 2; i++)
        ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ESCALATE'", sams);
    unsigned tias = got("0 tia SMS ALT-1")->page;
    ok("chris", "snooze_alert", "'alert_id':'ALT-1','duration':'200000s'");
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ESCALATE'", tias);
    assert_string_equal(answered(), "ALT-1 is already acknowledged by Chris Stolt");
    set_user(&rig.w, "ada", "tia", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER);
    ask(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", tias);
    refused(&rig.w, "PAGE_EXPIRED", "");
    until(86400);
    ask(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", sams);
    refused(&rig.w, "PAGE_EXPIRED", "");
}

// --- contacts -----------------------------------------------------------------------------------

static void b24_a_contact_needs_its_code(void **state)
{
    (void)state;
    int good = only_sam(""), c = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("sam", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_NTFY','address':'x'}}");
    assert_non_null(next_message());
    fire("a");
    got("0 sam SMS ALT-1");
    for (int i = 0; i <= WF_CODE_TRIES; i++) {
        ask("sam", "verify_contact", "'contact_id':'con-%d','code':'%d'", c,
            i < WF_CODE_TRIES ? i : 123456);
        refused(&rig.w, "WRONG_CODE", "");
    }
    until(3600);
    ask("sam", "test_contact", "'contact_id':'con-%d'", c);
    refused(&rig.w, "UNKNOWN_CONTACT", "");
    ask("ada", "test_contact", "'contact_id':'con-%d'", good);
    refused(&rig.w, "NOT_OWNER", "only sam");
    ok("sam", "test_contact", "'contact_id':'con-%d'", good);
    got("3600 sam SMS This is the test that you asked for.");
}

static const char *sms_fails(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0    ? "REFUSED"
           : strcmp(provider, "sms2") == 0 ? "RECEIPT"
                                           : "DELIVERED";
}

static void b25_the_next_provider_and_then_the_next_contact(void **state)
{
    (void)state;
    only_sam("");
    contact("sam", "VOICE", AFTER(80000));
    ok("ada", "create_provider",
       "'provider':{'name':'sms2','channel':'CHANNEL_SMS','account':'a','sender':'s'}");
    rig.outcome = sms_fails;
    fire("a");
    until(5000);
    assert_string_equal(got("0 sam SMS ALT-1")->way, "fra sms");
    assert_string_equal(got("0 sam SMS ALT-1")->way, "fra sms2");
    got("90 sam VOICE ALT-1");
    assert_int_equal(recorded("sms has failed"), 1);
    assert_int_equal(recorded("no receipt came"), 1);
    assert_int_equal(recorded("by SMS: no provider is left"), 1);
}

static void b26_who_was_woken_hears_the_end(void **state)
{
    (void)state;
    int sams = contact("sam", "SMS", ""), tias = contact("tia", "SMS", "");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", sams);
    ok("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", tias);
    steps("{'users':['sam','tia']}");
    fire("a");
    act("sam", "acknowledge", 1);
    until(10);
    intake("RESOLVE", "a");
    until(1000);
    got("0 sam SMS ALT-1");
    got("0 tia SMS ALT-1");
    got("0 tia SMS sam acknowledged ALT-1: down");
    got("10 sam SMS The integration resolved ALT-1: down");
    got("180 tia SMS The integration resolved ALT-1: down");
    fire("b");
    got("1000 sam SMS ALT-2");
    got("1000 tia SMS ALT-2");
    until(1000 + 7 * 86400);
    intake("RESOLVE", "b");
    assert_int_equal(recorded("cannot reach ada"), 1);
}

// --- intake -------------------------------------------------------------------------------------

static void b32_b33_one_key_is_one_alert(void **state)
{
    (void)state;
    only_sam(AFTER(10));
    ok("ada", "create_service", "'service':{'name':'zoo','policy':'p'}");
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    assert_null(alert(1));
    fire("a");
    ok("tia", "trigger_alert", "'service':'web','signal':{'key':'a'}");
    ok("tia", "trigger_alert", "'service':'zoo','signal':{'key':'a'}");
    assert_int_equal(alert(1)->count, 2);
    intake("RESOLVE", "a");
    fire("a");
    until(100);
    got("10 sam SMS ALT-3");
    got("70 sam SMS ALT-2");
}

static void b35_heartbeats(void **state)
{
    (void)state;
    only_sam("");
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'web','every':'600s'}");
    until(500);
    intake("PING", "cron");
    until(1000);
    world_reopen(&rig.w);
    until(3000);
    got("1160 sam SMS ALT-1");
    intake("PING", "cron");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    ok("sam", "update_heartbeat", "'heartbeat':{'name':'cron','paused':true}");
    intake("PING_FAILED", "cron");
    until(90000);
}

// --- the record ---------------------------------------------------------------------------------

static Wf__ProveAlertResponse *prove(int64_t at)
{
    Wf__ProveAlertRequest q = WF__PROVE_ALERT_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(&now, rig.began + at * 1000);
    q.alert_id = "ALT-1";
    q.at = &now;
    return query(&rig.w, &q.base);
}

static void b36_b41_a_late_step_shows_and_makes_no_other_late(void **state)
{
    (void)state;
    sam_then_tia();
    steps(STEP("sam", 300) "," STEP("tia", 300) "," STEP("sam", 86400));
    fire("a");
    assert_null(prove(310)->overdue_at);
    assert_int_equal(wf_timestamp_ms(prove(311)->overdue_at), rig.began + 300000);
    stall_until(320);
    until(700);
    got("0 sam SMS ALT-1");
    got("320 tia SMS ALT-1");
    got("600 sam SMS ALT-1");
    const Wf__ProveAlertResponse *p = prove(700);
    assert_int_equal(p->n_lines, 10);
    assert_string_equal(p->lines[4]->text, "ALT-1 comes to tia (step 2, by name)");
    assert_string_equal(p->lines[5]->text, "ALT-1 to tia by SMS: fra sends through sms");
    for (size_t i = 0; i < p->n_lines; i++)
        assert_int_equal(p->lines[i]->fault, i == 4 || i == 6); // the step and its message
}

static void b37_idle_alerts_end_by_a_setting(void **state)
{
    (void)state;
    only_sam("");
    fire("a");
    got("0 sam SMS ALT-1");
    until(5000);
    fire("a");
    ok("ada", "update_service", "'service':{'name':'web','idle_timeout':'600s'}");
    until(9000);
    assert_int_equal(wf_timestamp_ms(alert(1)->resolved_at), rig.began + 5600000);
}

// --- faults -------------------------------------------------------------------------------------

static const char *fra_is_silent(const char *node, const char *provider)
{
    (void)provider;
    return strcmp(node, "fra") == 0 ? NULL : "SENT";
}

static void b39_b42_another_region_sends_a_labelled_repeat(void **state)
{
    (void)state;
    only_sam("");
    rig.outcome = fra_is_silent;
    fire("a");
    rig.leader = "syd";
    until(100);
    const struct message *first = got("0 sam SMS ALT-1"), *second = got("10 sam SMS ALT-1");
    assert_string_equal(second->way, "syd sms repeat");
    assert_string_equal(first->key, second->key);
    assert_int_equal(recorded("no word from fra"), 1);
    rig.leader = "fra"; // the next page does not wait for it again
    fire("b");
    assert_string_equal(got("100 sam SMS ALT-2")->way, "iad sms");
}

static void b43_a_storm(void **state)
{
    (void)state;
    only_sam("");
    for (int i = 0; i < 200; i++)
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p'}", i);
    for (int i = 0; i < 10000; i++) { // for three minutes
        until(i * 180 / 10000);
        ok("ada", "trigger_alert", "'service':'s%d','signal':{'severity':%d}", i % 200,
           i == 77 ? 1 : 3);
    }
    until(1000);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-78+3332");
    got("120 sam SMS ALT-3335+3332");
    got("600 sam SMS ALT-6668+3332");
    sms_from("sam", "2c");
    got("1000 sam SMS 3333 alerts are resolved");
    until(1001);
    assert_int_equal(recorded("sam resolved"), 3333);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(b01_rules_fire_once_each),
        PAGING_TEST(b02_an_empty_step_holds_up_nobody),
        PAGING_TEST(b03_an_alert_without_a_summary_rings),
        PAGING_TEST(b05_the_six_steps_to_the_second),
        PAGING_TEST(b06_escalating_undoes_an_acknowledgement),
        PAGING_TEST(b07_cycles_repeat_and_then_the_manager_hears),
        PAGING_TEST(b08_another_policy_begins_at_once),
        PAGING_TEST(b09_a_step_that_wants_everybody),
        PAGING_TEST(b10_an_acknowledgement_silences_its_alert_only),
        PAGING_TEST(b11_a_forgotten_acknowledgement_pages_again),
        PAGING_TEST(b12_maintenance),
        PAGING_TEST(b13_a_new_rule_does_not_fire_for_the_past),
        PAGING_TEST(b14_one_message_after_a_stall),
        PAGING_TEST(b15_a_restart_and_a_new_leader_change_nothing),
        PAGING_TEST(b16_a_noisy_service_does_not_delay_another),
        PAGING_TEST(b17_one_reply_answers_a_bundle),
        PAGING_TEST(b18_a_disabled_contact_gets_nothing),
        PAGING_TEST(b19_b20_replies_and_their_codes),
        PAGING_TEST(b21_strangers_nonsense_and_stop),
        PAGING_TEST(b23_a_page_is_answered_once_and_not_for_ever),
        PAGING_TEST(b24_a_contact_needs_its_code),
        PAGING_TEST(b25_the_next_provider_and_then_the_next_contact),
        PAGING_TEST(b26_who_was_woken_hears_the_end),
        PAGING_TEST(b32_b33_one_key_is_one_alert),
        PAGING_TEST(b35_heartbeats),
        PAGING_TEST(b36_b41_a_late_step_shows_and_makes_no_other_late),
        PAGING_TEST(b37_idle_alerts_end_by_a_setting),
        PAGING_TEST(b39_b42_another_region_sends_a_labelled_repeat),
        PAGING_TEST(b43_a_storm),
    };
    if (argc > 1) // paging_mutants.py
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
