// SPDX-License-Identifier: Apache-2.0
// The low-urgency fallback, and self-monitoring alerts that avoid a broken channel.
#include <stdio.h>
#include <string.h>

#include "base/version.h"
#include "paging_rig.h"
#include "proto/command.h"

#define LOW_RULE "{'urgency':'URGENCY_LOW'}"

static const char *broken, *failure;

static const char *outcome(const char *node, const char *provider)
{
    (void)node;
    return strstr(broken, provider) ? failure : "SENT";
}

static void break_providers(const char *names, const char *result)
{
    broken = names;
    failure = result;
    rig.outcome = outcome;
}

static void fail_health_check(const char *provider)
{
    Wf__SoundingCommand found = WF__SOUNDING_COMMAND__INIT;
    WF_SCOPED_BUF(packed, 1024);
    struct wf_command c;

    found.provider = provider;
    found.state = WF__SOUNDING_STATE__FAILING;
    wf_command_by_node(&c, "fra", "", WF__COMMAND__REQUEST_SOUNDING, &found);
    wf_command_append(&c, &packed);
    assert_int_equal(world_apply(&rig.w, packed.data, packed.len), WF_OK);
}

static void add_email(const char *user, const char *rules)
{
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL',"
       "'url':'smtps://mail.example','sender':'pager@example.org'}");
    contact(user, "EMAIL", rules);
}

static void fire_low(const char *service)
{
    ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'slow','ticket':true}", service);
}

// The alert has low urgency, and opens immediately.
static void report_divergence(void)
{
    ok(NULL, "liveness",
       "'members':[{'name':'iad','health':'MEMBER_HEALTH_UP','digest_differs':true}]");
}

static void opt_out(const char *user)
{
    ok(user, "update_user", "'user':{'name':'%s','no_low_urgency_fallback':true}", user);
}

static void expect_failed_pages(unsigned n)
{
    assert_int_equal(recorded("has failed"), n);
    assert_int_equal(recorded("no provider is left"), n);
}

static void a_rule_comes_before_email_and_email_before_push(void **state)
{
    (void)state;
    steps(STEP("sam", 300));
    contact("sam", "VOICE", "");
    contact("sam", "NTFY", AFTER(600));
    fire_low("web");
    got("0 sam NTFY ALT-1");
    until(100);
    add_email("sam", AFTER(0));
    fire_low("web");
    got("100 sam EMAIL ALT-2");
    until(200);
    contact("sam", "SMS", "{'urgency':'URGENCY_LOW','after':'60s'}");
    fire_low("web");
    until(3600);
    got("260 sam SMS ALT-3");
}

static void phones_and_people_who_opted_out_are_skipped(void **state)
{
    (void)state;
    steps(STEP("sam", 300) "," STEP("tia", 300) "," STEP("chris", 300));
    contact("sam", "VOICE", "");
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    opt_out("tia");
    fire_low("web");
    got("0 chris NTFY ALT-1");
    assert_int_equal(recorded("no contact for low urgency"), 2);
}

static void fallback_messages_delay_no_urgent_page(void **state)
{
    (void)state;
    steps(STEP("sam", 3000));
    contact("sam", "NTFY", "");
    for (int64_t minute = 0; minute < 3; minute++) {
        until(60 * minute);
        fire_low("web");
        assert_non_null(next_message());
    }
    for (char name[] = "a"; *name < 'f'; ++*name) { // enough services for a storm
        ok("ada", "create_service", "'service':{'name':'%s','policy':'p'}", name);
        fire_low(name);
    }
    for (int i = 0; i < 4; i++) {
        char line[40];
        until(121 + 60 * i);
        snprintf(line, sizeof line, "%d sam NTFY ALT-%d", 121 + 60 * i, 9 + i);
        fire(line);
        got(line);
    }
    until(1000);
    got("781 sam NTFY ALT-4+4");
}

static void a_failed_fallback_moves_on_but_not_to_a_phone(void **state)
{
    (void)state;
    steps(STEP("sam", 300));
    contact("sam", "SMS", "");
    contact("sam", "NTFY", "");
    add_email("sam", AFTER(0));
    break_providers("mail push", "REFUSED");
    fire_low("web");
    until(3600);
    got("0 sam EMAIL ALT-1");
    got("0 sam NTFY ALT-1");
    expect_failed_pages(2);
}

static void a_low_urgency_address_does_not_delay_the_next_step(void **state)
{
    (void)state;
    steps(STEP("sam", 300) "," STEP("tia", 300));
    add_email("sam", LOW_RULE);
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "");
    break_providers("sms", "REFUSED");
    fire("a");
    until(1);
    got("0 sam SMS ALT-1");
    got("0 sam EMAIL ALT-1");
    got("0 tia NTFY ALT-1");
    assert_int_equal(recorded("has failed"), 1);
    assert_int_equal(recorded("no provider is left"), 2); // for the page, and for the person
}

static void low_self_monitoring_tries_everything_but_a_call(void **state)
{
    (void)state;
    contact("ada", "VOICE", "");
    contact("ada", "SMS", "");
    contact("ada", "NTFY", AFTER(600));
    add_email("ada", "");
    break_providers("mail push sms", "REFUSED");
    report_divergence();
    until(3600);
    got("0 ada EMAIL ALT-1");
    got("0 ada NTFY ALT-1");
    got("0 ada SMS ALT-1");
    expect_failed_pages(3);
}

static void a_delivered_message_ends_the_rerouting(void **state)
{
    (void)state;
    add_email("ada", "");
    contact("ada", "NTFY", LOW_RULE);
    contact("ada", "SMS", "");
    break_providers("push", "REFUSED");
    report_divergence();
    until(3600);
    got("0 ada EMAIL ALT-1");
    got("0 ada NTFY ALT-1");
    expect_failed_pages(1);
}

static void rerouting_respects_the_opt_out(void **state)
{
    (void)state;
    add_email("ada", "");
    contact("ada", "NTFY", "");
    opt_out("ada");
    break_providers("mail", "REFUSED");
    report_divergence();
    until(3600);
    got("0 ada EMAIL ALT-1");
    expect_failed_pages(1);
}

static void a_health_check_alone_sends_no_low_urgency_sms(void **state)
{
    (void)state;
    add_email("ada", "");
    contact("ada", "SMS", "");
    fail_health_check("mail");
    report_divergence();
    until(60);
    got("0 ada EMAIL ALT-1");
}

static void only_self_monitoring_skips_the_wait_for_a_failing_channel(void **state)
{
    (void)state;
    steps(STEP("ada", 300));
    contact("ada", "SMS", "");
    add_email("ada", LOW_RULE);
    break_providers("sms", "RECEIPT");
    fail_health_check("sms");
    fire("a");
    until(60);
    got("0 ada SMS ALT-1");
    act("ada", "resolve", 1);
    ok(NULL, "liveness", "'members':[{'name':'iad','health':'MEMBER_HEALTH_DOWN'}]");
    until(115);
    got("105 ada SMS ALT-2");
    got("105 ada EMAIL ALT-2");
    ok(NULL, "distress", "'text':'No quorum'");
    got("115 ada SMS No quorum");
    got("115 ada EMAIL No quorum");
}

static void the_fallback_starts_with_the_migration(void **state)
{
    world_schema = WF_SCHEMA_4;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    steps(STEP("sam", 300));
    contact("sam", "NTFY", "");
    fire_low("web");
    assert_true(recorded("no contact for low urgency") > 0);
    ok(NULL, "migrate", "'schema':5");
    until(100);
    fire_low("web");
    got("100 sam NTFY ALT-2");
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_rule_comes_before_email_and_email_before_push),
        PAGING_TEST(phones_and_people_who_opted_out_are_skipped),
        PAGING_TEST(fallback_messages_delay_no_urgent_page),
        PAGING_TEST(a_failed_fallback_moves_on_but_not_to_a_phone),
        PAGING_TEST(a_low_urgency_address_does_not_delay_the_next_step),
        PAGING_TEST(low_self_monitoring_tries_everything_but_a_call),
        PAGING_TEST(a_delivered_message_ends_the_rerouting),
        PAGING_TEST(rerouting_respects_the_opt_out),
        PAGING_TEST(a_health_check_alone_sends_no_low_urgency_sms),
        PAGING_TEST(only_self_monitoring_skips_the_wait_for_a_failing_channel),
        cmocka_unit_test(the_fallback_starts_with_the_migration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
