// SPDX-License-Identifier: Apache-2.0
// An email holds no step whose people should have been woken.
#include <string.h>

#include "base/version.h"
#include "paging_rig.h"

#define BOTH_RULES "{'urgency':'URGENCY_HIGH'},{'urgency':'URGENCY_LOW'}"

static const char *sms_is_refused(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "REFUSED" : "SENT";
}

static int setup(void **state)
{
    rig_open(state);
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL',"
       "'url':'smtps://mail.example','sender':'pager@example.org'}");
    contact("chris", "NTFY", "");
    return 0;
}

static int setup_schema_6(void **state)
{
    world_schema = WF_SCHEMA_6;
    setup(state);
    world_schema = WF_SCHEMA_VERSION;
    return 0;
}

static void fire_without_sms(void)
{
    rig.outcome = sms_is_refused;
    fire("a");
}

static void expect_failed_sms(void)
{
    assert_int_equal(recorded("has failed"), 1);
    assert_int_equal(recorded("no provider is left to try"), 1);
}

static void fire_with_failing_sms(void)
{
    contact("sam", "SMS", "");
    contact("sam", "EMAIL", BOTH_RULES);
    steps(STEP("sam", 1800) "," STEP("chris", 1800));
    fire_without_sms();
    until(10);
    got("0 sam SMS ALT-1");
    got("0 sam EMAIL ALT-1");
    expect_failed_sms();
}

static void a_failed_sms_ends_the_step_although_an_email_arrived(void **state)
{
    (void)state;
    fire_with_failing_sms();
    got("0 chris NTFY ALT-1");
    assert_int_equal(recorded("does not wait"), 1);
}

static void schema_6_waits_for_the_email(void **state)
{
    (void)state;
    fire_with_failing_sms();
    until(1800);
    got("1800 chris NTFY ALT-1");
}

static void people_who_never_had_more_than_email_keep_their_step(void **state)
{
    (void)state;
    contact("sam", "EMAIL", "");
    steps(STEP("sam", 300) "," STEP("chris", 300));
    fire("a");
    until(400);
    got("0 sam EMAIL ALT-1");
    got("300 chris NTFY ALT-1");
}

static void somebody_with_only_email_left_gets_it_and_holds_no_step(void **state)
{
    (void)state;
    int phone = contact("sam", "NTFY", "");
    contact("sam", "EMAIL", "");
    ok("sam", "delete_contact", "'contact_id':'con-%d'", phone);
    steps(STEP("sam", 300) "," STEP("chris", 300));
    fire("a");
    until(10);
    got("0 sam EMAIL ALT-1");
    got("0 chris NTFY ALT-1");
    assert_int_equal(recorded("have only email left"), 1);
}

static void a_colleagues_email_does_not_hold_the_step(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "EMAIL", "");
    steps("{'users':['sam','tia']}," STEP("chris", 300));
    fire_without_sms();
    until(10);
    got("0 sam SMS ALT-1");
    got("0 tia EMAIL ALT-1");
    got("0 chris NTFY ALT-1");
    expect_failed_sms();
    assert_int_equal(recorded("does not wait"), 1);
}

// tia's step is her own, so it waits. Nobody was woken, so the admin is.
static void the_operators_are_paged_if_only_emails_arrived(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "EMAIL", "");
    contact("ada", "NTFY", "");
    steps(STEP("sam", 1800) "," STEP("tia", 1800));
    fire_without_sms();
    until(100);
    got("0 sam SMS ALT-1");
    got("0 tia EMAIL ALT-1");
    got("30 ada NTFY ALT-2");
    assert_int_equal(alert(2)->urgency, WF__URGENCY__HIGH);
    expect_failed_sms();
    assert_int_equal(recorded("does not wait"), 1);
}

static void the_preview_names_who_will_be_woken(void **state)
{
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;

    (void)state;
    contact("sam", "NTFY", "");
    contact("tia", "VOICE", "");
    ok("ada", "delete_provider", "'name':'voice'");
    steps(STEP("sam", 300) "," STEP("tia", 300) "," STEP("chris", 300));
    fire("a");
    got("0 sam NTFY ALT-1");
    q.alert_id = "ALT-1";
    q.escalated_by = "sam";
    const Wf__GetAlertResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_escalates_to, 1);
    assert_string_equal(r->escalates_to[0], "chris");
    assert_int_equal(r->n_escalation_skips, 1);
    assert_string_equal(r->escalation_skips[0], "tia");
    act("sam", "escalate", 1);
    until(10);
    got("0 chris NTFY ALT-1");
    assert_int_equal(recorded("no provider is left"), 2);
}

static void low_urgency_rules_use_no_limit_of_urgent_pages(void **state)
{
    (void)state;
    contact("sam", "SMS", BOTH_RULES);
    steps(STEP("sam", 3000));
    for (int64_t minute = 0; minute < 5; minute++) {
        until(60 * minute);
        ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'slow','ticket':true}");
        assert_non_null(next_message());
    }
    until(245);
    fire("a");
    got("245 sam SMS ALT-6");
}

static const char *sms_is_busy(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "BUSY" : "SENT";
}

// Pages that a provider refused together retry 1.5 seconds apart.
static void low_urgency_messages_take_no_turn_of_urgent_retries(void **state)
{
    (void)state;
    contact("tia", "SMS", BOTH_RULES);
    contact("ada", "SMS", BOTH_RULES);
    contact("sam", "SMS", "");
    steps("{'users':['tia','ada','sam']}");
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("sam", 300) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    rig.outcome = sms_is_busy;
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'slow','ticket':true}");
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'down'}");
    while (next_message())
        continue;
    rig.outcome = NULL;
    until(2);
    bool retried = false;
    for (const struct message *m; (m = next_message());)
        retried |= strcmp(m->line, "2 sam SMS ALT-2") == 0;
    assert_true(retried);
    assert_true(recorded("cannot take it now") > 0 && recorded("no contact for low urgency") > 0);
}

// The second rule's message is under two minutes old when the first has failed for good.
static void a_second_rule_does_not_reopen_a_failing_phone(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0) "," AFTER(100));
    steps(STEP("sam", 1800) "," STEP("chris", 1800));
    rig.outcome = sms_is_busy;
    fire("a");
    until(130);
    assert_int_equal(alert(1)->step, 2);
    while (next_message())
        continue;
    assert_true(recorded("cannot take it now") > 0 && recorded("does not wait") > 0);
}

static void a_later_email_does_not_stop_the_retry_of_a_failed_sms(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("sam", "EMAIL", AFTER(0) "," AFTER(100));
    steps(STEP("sam", 1800));
    fire_without_sms();
    until(110);
    got("0 sam SMS ALT-1");
    got("0 sam EMAIL ALT-1");
    got("100 sam EMAIL ALT-1");
    rig.outcome = NULL;
    until(390);
    got("300 sam SMS ALT-1");
    got("300 sam EMAIL ALT-1");
    expect_failed_sms();
    assert_int_equal(recorded("ALT-2 cannot reach ada"), 1); // the operators' alert
}

static void the_operators_hear_why_the_sms_failed_although_an_email_came_later(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("sam", "EMAIL", BOTH_RULES);
    steps(STEP("sam", 1800));
    rig.outcome_fields = ",'detail':'number blocked'";
    fire_without_sms();
    until(60);
    got("0 sam SMS ALT-1");
    got("0 sam EMAIL ALT-1");
    assert_string_equal(alert(2)->worded_from->detail, "sms: number blocked");
    recorded("has failed");
    recorded("no provider is left");
    recorded("cannot reach");
    while (next_message())
        continue;
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, rig_close)
    const struct CMUnitTest tests[] = {
        TEST(a_failed_sms_ends_the_step_although_an_email_arrived),
        cmocka_unit_test_setup_teardown(schema_6_waits_for_the_email, setup_schema_6, rig_close),
        TEST(people_who_never_had_more_than_email_keep_their_step),
        TEST(somebody_with_only_email_left_gets_it_and_holds_no_step),
        TEST(a_colleagues_email_does_not_hold_the_step),
        TEST(the_operators_are_paged_if_only_emails_arrived),
        TEST(the_preview_names_who_will_be_woken),
        TEST(low_urgency_rules_use_no_limit_of_urgent_pages),
        TEST(low_urgency_messages_take_no_turn_of_urgent_retries),
        TEST(a_second_rule_does_not_reopen_a_failing_phone),
        TEST(a_later_email_does_not_stop_the_retry_of_a_failed_sms),
        cmocka_unit_test_setup_teardown(
            the_operators_hear_why_the_sms_failed_although_an_email_came_later, setup, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
