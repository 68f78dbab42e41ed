// SPDX-License-Identifier: Apache-2.0
// A workplace chat message holds a step only among people who have never had more.
#include <string.h>

#include "paging_rig.h"

static const char *sms_is_refused(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "REFUSED" : "SENT";
}

static void with_slack(const char *user, const char *policy)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact(user, "SLACK", "");
    contact("chris", "NTFY", "");
    steps(policy);
    rig.outcome = sms_is_refused;
}

static void expect_failed_sms(void)
{
    assert_int_equal(recorded("has failed"), 1);
    assert_int_equal(recorded("no provider is left to try"), 1);
}

static void a_failed_sms_ends_the_step_although_chat_arrived(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    with_slack("sam", STEP("sam", 1800) "," STEP("chris", 1800));
    fire("a");
    until(10);
    got("0 sam SMS ALT-1");
    got("0 sam SLACK ALT-1");
    got("0 chris NTFY ALT-1");
    expect_failed_sms();
    assert_int_equal(recorded("does not wait"), 1);
}

static void a_colleagues_chat_does_not_stand_in_for_a_failed_sms(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    with_slack("tia", "{'users':['sam','tia'],'wait':'1800s'}," STEP("chris", 1800));
    fire("a");
    until(10);
    got("0 sam SMS ALT-1");
    got("0 tia SLACK ALT-1");
    got("0 chris NTFY ALT-1");
    expect_failed_sms();
    assert_int_equal(recorded("does not wait"), 1);
}

static void somebody_who_never_had_more_keeps_the_wait(void **state)
{
    (void)state;
    with_slack("sam", STEP("sam", 1800) "," STEP("chris", 1800));
    fire("a");
    until(1800);
    got("0 sam SLACK ALT-1");
    got("1800 chris NTFY ALT-1");
}

static void somebody_who_has_lost_their_phone_does_not(void **state)
{
    (void)state;
    int phone = contact("sam", "NTFY", "");

    with_slack("sam", STEP("sam", 1800) "," STEP("chris", 1800));
    ok("sam", "delete_contact", "'contact_id':'con-%d'", phone);
    fire("a");
    until(10);
    got("0 sam SLACK ALT-1");
    got("0 chris NTFY ALT-1");
    assert_int_equal(recorded("only chat and email left"), 1);
}

static void nothing_hides_that_nobody_was_woken(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    with_slack("sam", STEP("sam", 86400));
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("chris", 86400) "]}");
    ok("ada", "create_service",
       "'service':{'name':'watchfire','policy':'q','maintenance_ends_at':'2012-06-30T04:18:00Z'}");
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'watchfire','ends_at':'2012-06-30T04:18:00Z'}");
    fire("a");
    until(60);
    got("0 sam SMS ALT-1");
    got("0 sam SLACK ALT-1");
    got("30 chris NTFY ALT-2");
    expect_failed_sms();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_failed_sms_ends_the_step_although_chat_arrived),
        PAGING_TEST(a_colleagues_chat_does_not_stand_in_for_a_failed_sms),
        PAGING_TEST(somebody_who_never_had_more_keeps_the_wait),
        PAGING_TEST(somebody_who_has_lost_their_phone_does_not),
        PAGING_TEST(nothing_hides_that_nobody_was_woken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
