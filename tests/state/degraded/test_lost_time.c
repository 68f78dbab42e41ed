// SPDX-License-Identifier: Apache-2.0
// What a restored cluster sends.
#include "state/degraded/lost_time.h"

#include <openssl/evp.h>
#include <stdlib.h>
#include <string.h>

#include "paging_rig.h"

static void recorded_as(int incarnation)
{
    ok(NULL, "members",
       "'incarnation':%d,'configuration':1,'restored':true,"
       "'members':[{'name':'fra','region':'fra','address':'fra:1','role':3}]",
       incarnation);
}

static void what_was_due_meanwhile_may_be_a_repeat(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(100) "," AFTER(3000));
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'zoo','policy':'p'}");
    fire("a");
    ok("tia", "trigger_alert", "'service':'zoo'");
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    stall_until(1000); // the first tick comes before the record says so
    recorded_as(2);
    until(3000);
    assert_string_equal(got("1000 sam SMS ALT-1")->way, "fra sms repeat");
    assert_string_equal(got("1060 sam SMS ALT-2")->way, "fra sms repeat");
    assert_string_equal(got("3000 sam SMS ALT-1")->way, "fra sms");
}

static void a_code_of_the_lost_time_answers_nothing(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    fire("a");
    recorded_as(2);
    assert_int_equal(got("0 sam SMS ALT-1")->code, 201);
    sms_from("sam", "1c");
    got("0 sam SMS Nothing was done: no such alert was sent to this phone in the last day");
    sms_from("sam", "201c");
    got("0 sam SMS ALT-1 is resolved");
    until(100);
    recorded_as(3);
    fire("b");
    assert_int_equal(got("100 sam SMS ALT-2")->code, 401);
    act("sam", "resolve", 2);
    until(90000);
    fire("c");
    assert_int_equal(got("90000 sam SMS ALT-3")->code, 1);
}

static void a_spooled_answer_does_not_go_to_the_heir_of_a_number(void **state)
{
    (void)state;
    Wf__ResolveAlertRequest resolve = WF__RESOLVE_ALERT_REQUEST__INIT;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    fire("in the backup");
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    fire("the heir");
    until(20);
    recorded_as(2);
    for (int i = 1; i <= 2; i++) {
        size_t len;
        unsigned char text[400];
        resolve.alert_id = i == 1 ? "ALT-1" : "ALT-2";
        uint8_t *packed = world_pack(&rig.w, "sam", &resolve.base, &len);
        EVP_EncodeBlock(text, packed, (int)len);
        free(packed);
        ok(NULL, "spool",
           "'items':[{'id':1234567890%d,'at_ms':%lld,'region':'fra','command':'%s'}]", i,
           (long long)rig.began + 10000, text);
    }
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(recorded("has lost what it answers"), 1);
    while (next_message())
        continue;
}

static void a_resolve_of_the_lost_time_hides_no_next_firing(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    stall_until(1000);
    recorded_as(2);
    until(2000);
    fire("a");
    got("2000 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    until(2100);
    fire("a"); // only a repeat
    until(2500);
}

static int spool_at_500(struct wf_bytes command)
{
    unsigned char text[400];

    rig.elsewhere = NULL;
    EVP_EncodeBlock(text, command.data, (int)command.len);
    return ask(NULL, "spool",
               "'items':[{'id':12345678901,'at_ms':%lld,'region':'fra','command':'%s'}]",
               (long long)rig.began + 500000, text);
}

static void nor_one_that_was_spooled_before_the_recovery(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    stall_until(1000);
    recorded_as(2);
    rig.elsewhere = spool_at_500;
    fire("a");
    until(1100);
    assert_non_null(strstr(next_message()->line, "sam NTFY ALT-1"));
}

static void sam_snoozes(const char *command, const char *json)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'zoo','policy':'p'}");
    ok("ada", command, "%s", json);
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
}

static void recover_at_1000(void)
{
    stall_until(1000);
    recorded_as(2);
    until(1100);
}

static void nor_one_that_was_routed(void **state)
{
    (void)state;
    sam_snoozes(
        "create_route",
        "'route':{'name':'r','service':'web','matchers':['severity!=info'],'to_service':'zoo'}");
    recover_at_1000();
    fire("a");
    got("1100 sam NTFY ALT-1");
}

static void nor_one_that_was_merged(void **state)
{
    (void)state;
    sam_snoozes("update_service", "'service':{'name':'web','display_name':'Web'}");
    fire("b");
    ok("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    recover_at_1000();
    fire("b");
    got("1100 sam NTFY ALT-2");
}

static void an_old_acknowledgement_holds_no_group_back(void **state)
{
    (void)state;
    sam_snoozes("update_service", "'service':{'name':'web','group_by':['service']}");
    fire("b");
    recover_at_1000();
    got("1000 sam NTFY ALT-2");
}

static void nor_what_depends_on_it_until_somebody_answers_anew(void **state)
{
    (void)state;
    sam_snoozes("update_service", "'service':{'name':'zoo','depends_on':['web']}");
    stall_until(700); // a symptom opens within 15 minutes of its cause
    recorded_as(2);
    until(800);
    ok("tia", "trigger_alert", "'service':'zoo'");
    got("800 sam NTFY ALT-2");
    act("sam", "snooze", 1);
    ok("tia", "trigger_alert", "'service':'zoo'");
    assert_int_equal(alert(3)->state, WF__ALERT_STATE__SILENCED);
}

static void a_firing_pages_that_comes_before_the_tick_of_its_time_out(void **state)
{
    (void)state;
    sam_snoozes("update_service", "'service':{'name':'web','idle_timeout':'400s'}");
    rig.w.now += 520000;
    rig.elsewhere = spool_at_500;
    fire("a");
    until(600);
    got("520 sam NTFY ALT-1");
}

static void fires_since(int s)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER','lease_seconds':240,"
       "'began_ms':%lld,'signal':{'key':'a'}}]",
       (long long)rig.began + s * 1000);
}

static void so_does_a_new_start_after_a_lease_that_came_late(void **state)
{
    (void)state;
    sam_snoozes("update_service", "'service':{'name':'web','display_name':'Web'}");
    fires_since(0);
    stall_until(1000);
    fires_since(0);
    until(1100);
    fires_since(1050);
    got("1100 sam NTFY ALT-1");
}

static void also_if_it_comes_before_the_tick(void **state)
{
    (void)state;
    sam_snoozes("update_service", "'service':{'name':'web','display_name':'Web'}");
    fires_since(0);
    rig.w.now += 1000000;
    fires_since(900);
    got("1000 sam NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(what_was_due_meanwhile_may_be_a_repeat),
        PAGING_TEST(a_spooled_answer_does_not_go_to_the_heir_of_a_number),
        PAGING_TEST(a_resolve_of_the_lost_time_hides_no_next_firing),
        PAGING_TEST(nor_one_that_was_spooled_before_the_recovery),
        PAGING_TEST(a_code_of_the_lost_time_answers_nothing),
        PAGING_TEST(nor_one_that_was_routed),
        PAGING_TEST(nor_one_that_was_merged),
        PAGING_TEST(an_old_acknowledgement_holds_no_group_back),
        PAGING_TEST(nor_what_depends_on_it_until_somebody_answers_anew),
        PAGING_TEST(a_firing_pages_that_comes_before_the_tick_of_its_time_out),
        PAGING_TEST(so_does_a_new_start_after_a_lease_that_came_late),
        PAGING_TEST(also_if_it_comes_before_the_tick),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
