// SPDX-License-Identifier: Apache-2.0
// Rate limits count only the messages since a person last responded.
#include <stdio.h>

#include "paging_rig.h"

static void sam_has_only_sms(void)
{
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 300) "," STEP("tia", 86400));
}

static void fire_and_expect(int number)
{
    char key[16], line[40];
    int at = 60 * (number - 1);

    until(at);
    (void)snprintf(key, sizeof key, "%d", number);
    (void)snprintf(line, sizeof line, "%d sam SMS ALT-%d", at, number);
    fire(key);
    got(line);
}

static void somebody_who_answers_everything_gets_everything(void **state)
{
    (void)state;
    sam_has_only_sms();
    for (int i = 1; i <= 30; i++) {
        fire_and_expect(i);
        until(60 * (i - 1) + 10);
        act("sam", "acknowledge", i);
    }
}

static void messages_stay_a_minute_apart(void **state)
{
    (void)state;
    sam_has_only_sms();
    fire_and_expect(1);
    until(10);
    act("sam", "acknowledge", 1);
    fire("b");
    until(100);
    got("60 sam SMS ALT-2");
}

static void an_answer_releases_a_held_page(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    for (int i = 1; i <= 5; i++)
        fire_and_expect(i);
    until(300);
    fire("held");
    until(400);
    act("tia", "acknowledge", 1); // that says nothing about sam
    until(500);
    assert_null(next_message());
    act("sam", "acknowledge", 1);
    until(510);
    got("500 sam SMS ALT-6");
}

static void a_burst_after_a_calm_time_keeps_services_apart(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    fire("old");
    got("0 sam NTFY ALT-1");
    until(1000);
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'down'}");
    until(1001);
    got("1000 sam NTFY ALT-2");
    for (int i = 0; i < 12; i++)
        ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'down'}");
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'down'}");
    until(1200);
    got("1060 sam NTFY ALT-3+11");
    got("1120 sam NTFY ALT-15");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(somebody_who_answers_everything_gets_everything),
        PAGING_TEST(messages_stay_a_minute_apart),
        PAGING_TEST(an_answer_releases_a_held_page),
        PAGING_TEST(a_burst_after_a_calm_time_keeps_services_apart),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
