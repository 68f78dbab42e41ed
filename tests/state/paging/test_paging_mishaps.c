// SPDX-License-Identifier: Apache-2.0
// Answers that cross with pages, and contacts that fail or go while an alert needs them.
#include "paging_rig.h"

#include <string.h>

static int sam_by_sms(void)
{
    steps(STEP("sam", 86400));
    return contact("sam", "SMS", "");
}

static const char *sms_is_refused(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "REFUSED" : "SENT";
}

static const char *sms_is_busy(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "BUSY" : "SENT";
}

static const char *no_word_of_sms(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? NULL : "SENT";
}

static void a_late_code_does_not_close_the_next_alert(void **state)
{
    (void)state;
    sam_by_sms();
    fire("a");
    intake("RESOLVE", "a");
    until(60);
    fire("b");
    sms_from("sam", "1c");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-2");
    assert_non_null(strstr(next_message()->line, "ALT-1 is already resolved"));
    until(3601);
    fire("c");
    assert_int_equal(got("3601 sam SMS ALT-3")->code, 1);
}

static void a_bare_answer_means_a_page_that_has_left(void **state)
{
    (void)state;
    sam_by_sms();
    fire("a");
    until(60);
    rig.outcome = sms_is_busy;
    fire("b");
    rig.outcome = NULL;
    sms_from("sam", "close");
    until(100);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-2");
    got("60 sam SMS ALT-1 is resolved");
    got("62 sam SMS ALT-2");
    assert_int_equal(recorded("cannot take it now"), 1);
}

static void an_alerts_name_is_no_code(void **state)
{
    (void)state;
    sam_by_sms();
    ok("ada", "create_service", "'service':{'name':'zoo'}");
    ok("ada", "trigger_alert", "'service':'zoo'");
    assert_int_equal(recorded("has no policy"), 1);
    fire("a");
    assert_int_equal(got("0 sam SMS ALT-2")->code, 1);
    sms_from("sam", "close ALT-1");
    got("0 sam SMS Nothing was done: no such alert was sent to this phone in the last day");
}

static void a_word_of_another_language_is_no_answer(void **state)
{
    (void)state;
    sam_by_sms();
    fire("a");
    got("0 sam SMS ALT-1");
    sms_from("sam", "Sí");
    assert_non_null(strstr(next_message()->line, "Not understood"));
    sms_from("sam", "«ack» 👍");
    got("0 sam SMS ALT-1 is acknowledged");
}

static void who_passes_on_to_nobody_is_told(void **state)
{
    (void)state;
    sam_by_sms();
    fire("a");
    until(10);
    sms_from("sam", "1e");
    got("0 sam SMS ALT-1");
    got("10 sam SMS NOBODY else was paged for ALT-1: find somebody yourself");
    assert_int_equal(recorded("cannot reach ada"), 1);
}

static void what_waits_for_a_contact_that_goes_is_passed_on(void **state)
{
    (void)state;
    int c = sam_by_sms();
    contact("sam", "VOICE", AFTER(80000));
    fire("a");
    fire("b");
    ok("sam", "delete_contact", "'contact_id':'con-%d'", c);
    until(1000);
    got("0 sam SMS ALT-1");
    got("0 sam VOICE ALT-2");
}

static void a_page_under_way_is_passed_on_after_stop(void **state)
{
    (void)state;
    sam_by_sms();
    contact("sam", "VOICE", AFTER(80000));
    rig.outcome = no_word_of_sms;
    fire("a");
    fire("b");
    sms_from("sam", "stop");
    until(1000);
    got("0 sam SMS ALT-1");
    got("0 sam VOICE ALT-1+1");
}

static void a_mail_does_not_stand_in_for_a_phone(void **state)
{
    (void)state;
    sam_by_sms();
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    contact("sam", "EMAIL", "");
    contact("sam", "VOICE", AFTER(80000));
    rig.outcome = sms_is_refused;
    fire("a");
    until(1000);
    got("0 sam SMS ALT-1");
    got("0 sam EMAIL ALT-1");
    got("0 sam VOICE ALT-1");
    assert_int_equal(recorded("sms has failed") + recorded("no provider is left"), 2);
}

static void pages_that_never_left_use_up_no_limit(void **state)
{
    (void)state;
    sam_by_sms();
    ok("ada", "update_provider", "'provider':{'name':'sms','disabled':true}");
    for (int i = 1; i <= 5; i++) {
        fire("");
        act("ada", "resolve", i); // or it would be tried again
        until(i * 60);
    }
    assert_int_equal(recorded("no provider is left"), 5);
    ok("ada", "update_provider", "'provider':{'name':'sms'},'update_mask':'disabled'");
    fire("");
    until(1000);
    got("300 sam SMS ALT-6");
}

static void a_turn_of_low_urgency_goes_to_who_can_get_it(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "{'urgency':'URGENCY_LOW'}");
    steps("{'users':['sam','tia'],'round_robin':true}");
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':1}");
    fire("a");
    got("0 tia NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_late_code_does_not_close_the_next_alert),
        PAGING_TEST(a_bare_answer_means_a_page_that_has_left),
        PAGING_TEST(an_alerts_name_is_no_code),
        PAGING_TEST(a_word_of_another_language_is_no_answer),
        PAGING_TEST(who_passes_on_to_nobody_is_told),
        PAGING_TEST(what_waits_for_a_contact_that_goes_is_passed_on),
        PAGING_TEST(a_page_under_way_is_passed_on_after_stop),
        PAGING_TEST(a_mail_does_not_stand_in_for_a_phone),
        PAGING_TEST(pages_that_never_left_use_up_no_limit),
        PAGING_TEST(a_turn_of_low_urgency_goes_to_who_can_get_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
