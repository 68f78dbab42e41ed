// SPDX-License-Identifier: Apache-2.0
// Commands that reach the log after newer ones.
#include <stdio.h>
#include <string.h>

#include "domain/pager/delivery/way.h"
#include "paging_rig.h"
#include "proto/time.h"
#include "state/contact_methods/contacts.h"

#define SAID(s)  (rig.said = rig.began + (wf_unix_ms)((s)*1000))
#define is(n, s) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)

static void too_late(int code)
{
    assert_int_equal(code, WF_UNAVAILABLE);
    refused(&rig.w, "TOO_LATE", "nothing was done");
}

static void left_out(int code)
{
    assert_int_equal(code, WF_OK);
    assert_true(rig.w.result->overtaken);
}

static int begin(void **state)
{
    rig_open(state);
    contact("sam", "NTFY", "{'urgency':'URGENCY_HIGH','after':'3000s'}");
    steps(STEP("sam", 86400));
    until(0);
    return 0;
}

static void an_old_word_quiets_no_newer_firing(void **state)
{
    (void)state;
    fire("a");
    until(5);
    fire("a");
    until(6);
    left_out((SAID(3), intake("RESOLVE", "a")));
    left_out((SAID(3), intake("ACKNOWLEDGE", "a")));
    is(1, TRIGGERED);
}

static void one_that_nothing_has_overtaken_counts_at_its_time(void **state)
{
    (void)state;
    fire("a");
    until(100);
    assert_int_equal((SAID(3), intake("RESOLVE", "a")), WF_OK);
    assert_int_equal(wf_timestamp_ms(alert(1)->resolved_at), rig.began + 3000);
    assert_int_equal((SAID(4), intake("TRIGGER", "a")), WF_OK);
    assert_int_equal((SAID(0), intake("TRIGGER", "b")), WF_OK);
    is(2, TRIGGERED);
    is(3, TRIGGERED);
}

static void nodes_times_may_differ_a_little(void **state)
{
    (void)state;
    until(5);
    fire("a");
    assert_int_equal((SAID(4.5), intake("RESOLVE", "a")), WF_OK);
    is(1, RESOLVED);
    assert_int_equal((SAID(4.5), intake("TRIGGER", "a")), WF_OK);
    assert_int_equal((SAID(9), intake("RESOLVE", "a")), WF_OK);
    assert_int_equal(wf_timestamp_ms(alert(2)->resolved_at), rig.began + 5000);
}

static void an_old_firing_opens_nothing_that_is_over(void **state)
{
    (void)state;
    until(4);
    fire("a");
    until(5);
    intake("RESOLVE", "a");
    left_out((SAID(3), intake("TRIGGER", "a")));
}

static void unless_it_is_worse_or_may_be_new(void **state)
{
    (void)state;
    fire("a");
    fire("b");
    until(5);
    intake("RESOLVE", "a");
    intake("RESOLVE", "b");
    until(9);
    rig.waited = 3000;
    SAID(3);
    fire("a");
    is(3, TRIGGERED);
    SAID(3);
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':1,'signal':{'key':'b','severity':1}}]");
    is(4, TRIGGERED);
}

static void the_other_items_count(void **state)
{
    (void)state;
    until(5);
    fire("a");
    SAID(3);
    left_out(ask(NULL, "intake",
                 "'key_hash':" KEY ",'items':[{'action':3,'signal':{'key':'a'}},"
                 "{'action':1,'signal':{'key':'b'}},{'action':1,'signal':{'key':'c'}},"
                 "{'action':3,'signal':{'key':'c'}}]"));
    is(1, TRIGGERED);
    is(2, TRIGGERED);
    is(3, RESOLVED);
}

static void a_firing_after_an_overtaken_resolve_is_no_repeat(void **state)
{
    (void)state;
    fire("a");
    act("sam", "acknowledge", 1);
    until(5);
    fire("a");
    left_out((SAID(3), intake("RESOLVE", "a")));
    is(1, TRIGGERED);
}

static void a_late_firing_keeps_no_later_resolve_from_counting(void **state)
{
    (void)state;
    until(6);
    SAID(1);
    fire("a");
    assert_int_equal((SAID(3), intake("RESOLVE", "a")), WF_OK);
    is(1, RESOLVED);
}

static void a_renewal_with_a_new_start_is_a_firing(void **state)
{
    (void)state;
    for (int i = 0; i < 2; i++) {
        until(5 * i);
        ok(NULL, "intake",
           "'key_hash':" KEY
           ",'items':[{'action':'INTAKE_ACTION_%s','began_ms':%lld,'signal':{'key':'a'}}]",
           i ? "RENEW" : "TRIGGER", (long long)rig.w.now);
    }
    left_out((SAID(3), intake("RESOLVE", "a")));
}

static void a_word_from_before_a_set_back_may_have_any_age(void **state)
{
    (void)state;
    until(100);
    ok(NULL, "tick", " ");
    world_pass(&rig.w, -60);
    fire("a");
    left_out((SAID(99), intake("RESOLVE", "a")));
}

static unsigned first_page;

// ada gets an SMS for ALT-1 in second 0, and one for ALT-2 in second 70.
static void two_pages(void)
{
    contact("ada", "SMS", AFTER(0));
    steps(STEP("ada", 86400));
    fire("a");
    first_page = got("0 ada SMS ALT-1")->page;
    until(70);
    fire("b");
    got("70 ada SMS ALT-2");
    until(72);
}

static void a_bare_reply_that_a_page_has_crossed_does_nothing(void **state)
{
    (void)state;
    two_pages();
    SAID(68);
    sms_from("ada", "close");
    assert_non_null(strstr(next_message()->line, "has crossed your reply"));
    is(1, TRIGGERED);
    is(2, TRIGGERED);
}

static void an_old_stop_undoes_no_start(void **state)
{
    (void)state;
    two_pages();
    until(200);
    sms_from("ada", "START");
    SAID(195);
    sms_from("ada", "STOP");
    fire("c");
    got("200 ada SMS ALT-3");
}

static void a_person_ends_no_newer_firing(void **state)
{
    (void)state;
    two_pages();
    fire("a");
    too_late((SAID(69), ask("ada", "resolve_alert", "'alert_id':'ALT-1'")));
    SAID(69);
    sms_from("ada", "close 1");
    assert_non_null(strstr(next_message()->line, "ALT-1 has changed since"));
    is(1, TRIGGERED);
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", first_page);
    is(1, RESOLVED);
}

static void nor_undoes_an_escalation(void **state)
{
    (void)state;
    two_pages();
    act("sam", "escalate", 1);
    recorded("nobody came");
    too_late((SAID(69), ask("ada", "acknowledge_alert", "'alert_id':'ALT-1'")));
    SAID(69);
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE'", first_page);
    is(1, TRIGGERED);
}

static void also_if_the_next_step_has_her_again(void **state)
{
    (void)state;
    contact("tia", "NTFY", AFTER(3000));
    steps(STEP("sam", 86400) "," STEP("tia", 1) "," STEP("sam", 86400));
    fire("a");
    until(5);
    act("sam", "escalate", 1);
    until(7);
    too_late((SAID(3), ask("sam", "acknowledge_alert", "'alert_id':'ALT-1'")));
}

static void a_late_acknowledgement_hides_no_new_firing(void **state)
{
    (void)state;
    steps(STEP("sam", 86400) "," STEP("sam", 86400));
    fire("a");
    fire("b");
    until(4);
    fire("a");
    fire("b");
    until(6);
    SAID(1);
    act("sam", "acknowledge", 1);
    left_out((SAID(2), intake("RESOLVE", "a")));
    is(1, TRIGGERED);
    left_out((SAID(2), intake("RESOLVE", "b")));
    too_late((SAID(1), ask("sam", "acknowledge_alert", "'alert_id':'ALT-2'")));
}

static void a_call_that_has_waited_for_its_turn_is_old_but_not_too_old(void **state)
{
    (void)state;
    fire("a");
    fire("b");
    until(5);
    fire("a");
    until(20);
    rig.waited = rig.queued = 19000;
    too_late((SAID(1), ask("sam", "resolve_alert", "'alert_id':'ALT-1'")));
    rig.waited = rig.queued = 19000;
    SAID(1);
    act("sam", "resolve", 2);
}

static const char *no_word(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

// Each "sent" is committed only after its attempt's end.
static void a_page_waits_for_the_receipt_of_a_late_report(void **state)
{
    static const char report[] =
        "'page':%u,'attempt':%d,'outcome':'OUTCOME_%s','receipt':'r','receipt_seconds':120";
    (void)state;
    contact("ada", "VOICE", AFTER(0));
    steps(STEP("ada", 86400));
    rig.outcome = no_word;
    fire("a");
    unsigned page = got("0 ada VOICE ALT-1")->page;
    until(12);
    ok(NULL, "outcome", report, page, 1, "SENT");
    until(21);
    got("10 ada VOICE ALT-1");
    ok(NULL, "outcome", report, page, 2, "SENT");
    until(60);
    assert_int_equal(recorded("no provider is left"), 0);
    ok(NULL, "outcome", report, page, 1, "BUSY");
    ok(NULL, "outcome", report, page, 2, "BUSY");
    until(65);
    got("64 ada VOICE ALT-1");
    assert_int_equal(recorded("no word"), 2);
    assert_int_equal(recorded("cannot take it now"), 2);
}

static void late_words_keep_their_order(void **state)
{
    (void)state;
    until(6);
    for (int i = 0; i < 3; i++) {
        SAID(1 + i * 0.5);
        assert_int_equal(intake(i == 1 ? "RESOLVE" : "TRIGGER", "a"), WF_OK);
    }
    is(1, RESOLVED);
    is(2, TRIGGERED);
}

static void a_chat_command_has_an_age(void **state)
{
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", "{'urgency':'URGENCY_HIGH','after':'3000s'}");
    const Wf__Contact *c =
        wf_contact_read(&rig.w.s->db, &rig.w.s->arena,
                        wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM contacts", ""));
    char member[80];
    snprintf(member, sizeof member, "%s", c->address);
    until(20);
    fire("a");
#define ACK(id)                                                                                    \
    ask(NULL, "chat", "'provider':'slack','member':'%s','id':'" id "','text':'ack'", member)
    too_late((SAID(5), ACK("1")));
    assert_int_equal((SAID(17), ACK("2")), WF_INVALID_ARGUMENT);
    is(1, TRIGGERED);
    assert_int_equal(ACK("3"), WF_OK);
    is(1, ACKNOWLEDGED);
}

static void an_old_ping_ends_no_newer_failure(void **state)
{
    (void)state;
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'3600s'}");
    until(5);
    intake("PING_FAILED", "job");
    left_out((SAID(3), intake("PING", "job")));
    is(1, TRIGGERED);
}

static void a_call_has_ten_seconds(void **state)
{
    (void)state;
    until(11);
    rig.request_id = "r";
    too_late((SAID(0), ask("ada", "create_service", "'service':{'name':'db'}")));
    rig.request_id = "r";
    assert_int_equal((SAID(1), ask("ada", "create_service", "'service':{'name':'db'}")), WF_OK);
    rig.request_id = "r"; // it was done, and must not hear that it was not
    assert_int_equal((SAID(0), ask("ada", "create_service", "'service':{'name':'db'}")), WF_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, rig_close)

static void a_delayed_escalation_counts_although_a_colleague_has_escalated_since(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    steps(STEP("sam", 3600) "," STEP("tia", 3600) "," STEP("chris", 3600));
    fire("a");
    until(20);
    act("ada", "escalate", 1);
    until(25);
    SAID(15);
    act("sam", "escalate", 1);
    got("0 sam NTFY ALT-1");
    got("20 tia NTFY ALT-1");
    got("25 chris NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_old_word_quiets_no_newer_firing),
        TEST(one_that_nothing_has_overtaken_counts_at_its_time),
        TEST(nodes_times_may_differ_a_little),
        TEST(an_old_firing_opens_nothing_that_is_over),
        TEST(unless_it_is_worse_or_may_be_new),
        TEST(the_other_items_count),
        TEST(a_firing_after_an_overtaken_resolve_is_no_repeat),
        TEST(a_late_firing_keeps_no_later_resolve_from_counting),
        TEST(a_renewal_with_a_new_start_is_a_firing),
        TEST(a_word_from_before_a_set_back_may_have_any_age),
        TEST(a_bare_reply_that_a_page_has_crossed_does_nothing),
        TEST(an_old_stop_undoes_no_start),
        TEST(a_person_ends_no_newer_firing),
        TEST(nor_undoes_an_escalation),
        TEST(also_if_the_next_step_has_her_again),
        TEST(a_late_acknowledgement_hides_no_new_firing),
        TEST(a_call_that_has_waited_for_its_turn_is_old_but_not_too_old),
        TEST(late_words_keep_their_order),
        TEST(a_page_waits_for_the_receipt_of_a_late_report),
        TEST(a_chat_command_has_an_age),
        TEST(an_old_ping_ends_no_newer_failure),
        TEST(a_call_has_ten_seconds),
        PAGING_TEST(a_delayed_escalation_counts_although_a_colleague_has_escalated_since),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
