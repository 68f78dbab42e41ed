// SPDX-License-Identifier: Apache-2.0
// An edit of an escalation policy restarts no open alert.
#include "paging_rig.h"

#define EVERYBODY(users) "{'users':[" users "],'everybody':true,'wait':'600s'}"

static void start(const char *policy)
{
    static const char *const people[] = {"sam", "tia", "chris", "ricardo", "ada"};

    for (size_t i = 0; i < sizeof people / sizeof *people; i++)
        contact(people[i], "NTFY", "");
    steps(policy);
    fire("a");
    got("0 sam NTFY ALT-1");
}

static void at_step_2(void)
{
    start(STEP("sam", 100) "," STEP("tia", 600));
    until(200);
    got("100 tia NTFY ALT-1");
}

static void out_of_steps(void)
{
    at_step_2();
    until(1000);
    got("700 ada NTFY ALT-1");
}

static void other_waits_page_nobody(void **state)
{
    (void)state;
    out_of_steps();
    steps(STEP("sam", 60) "," STEP("tia", 60));
    until(5000);
    assert_int_equal(recorded("is at its first step"), 0);
}

static void an_appended_step_follows_the_running_wait(void **state)
{
    (void)state;
    at_step_2();
    steps(STEP("sam", 100) "," STEP("tia", 30) "," STEP("chris", 86400));
    until(5000);
    got("700 chris NTFY ALT-1");
}

static void only_new_people_of_due_steps_are_paged(void **state)
{
    (void)state;
    at_step_2();
    steps("{'users':['sam','chris'],'wait':'100s'}," STEP("tia", 600) "," STEP("ricardo", 86400));
    until(5000);
    got("200 chris NTFY ALT-1");
    got("700 ricardo NTFY ALT-1");
}

static void reordered_steps_page_nobody_again(void **state)
{
    (void)state;
    at_step_2();
    steps(STEP("tia", 100) "," STEP("sam", 600));
    until(699);
    assert_int_equal(alert(1)->step, 2);
}

static void somebody_who_has_joined_a_team_since_is_not_new(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t','members':['sam']}");
    start("{'teams':['t'],'wait':'600s'}");
    ok("ada", "update_team", "'team':{'name':'t','members':['tia']}");
    steps("{'teams':['t'],'wait':'900s'}");
    until(599);
    assert_int_equal(alert(1)->n_people, 1);
}

static void a_round_robin_step_has_had_its_turn(void **state)
{
    (void)state;
    start("{'users':['sam','tia'],'round_robin':true,'wait':'600s'}");
    steps("{'users':['sam','tia','chris'],'round_robin':true,'wait':'600s'}");
    until(100);
    steps("{'users':['ricardo','ada'],'round_robin':true,'wait':'600s'}");
    until(599);
    got("100 ricardo NTFY ALT-1");
}

static void a_step_that_is_appended_after_the_end_is_due(void **state)
{
    (void)state;
    out_of_steps();
    steps(STEP("sam", 100) "," STEP("tia", 600) "," STEP("chris", 60));
    until(5000);
    got("1000 chris NTFY ALT-1");
}

static void a_step_in_front_pages_only_its_own_people(void **state)
{
    (void)state;
    out_of_steps();
    steps(STEP("chris", 60) "," STEP("sam", 100) "," STEP("tia", 600));
    until(5000);
    got("1000 chris NTFY ALT-1");
}

static const char *sms_is_refused(const char *node, const char *provider)
{
    (void)node;
    return provider[0] == 's' ? "REFUSED" : "SENT";
}

static void a_new_persons_failure_does_not_end_the_step(void **state)
{
    (void)state;
    ok("ada", "grant_role", "'name':'blake','role':'ROLE_RESPONDER'");
    contact("blake", "SMS", "");
    rig.outcome = sms_is_refused;
    start(STEP("sam", 600) "," STEP("tia", 86400));
    until(100);
    steps("{'users':['sam','blake'],'wait':'600s'}," STEP("tia", 86400));
    until(700);
    got("100 blake SMS ALT-1");
    got("600 tia NTFY ALT-1");
    recorded("has failed");
    recorded("no provider is left");
}

static void an_acknowledged_alert_keeps_its_step(void **state)
{
    (void)state;
    at_step_2();
    act("tia", "acknowledge", 1);
    steps("{'users':['sam','ricardo'],'wait':'100s'}," STEP("tia", 600) "," STEP("chris", 86400));
    until(300);
    act("tia", "escalate", 1);
    got("300 chris NTFY ALT-1");
}

static void a_reassigned_alert_stays_with_the_colleague(void **state)
{
    (void)state;
    start(STEP("sam", 600) "," STEP("tia", 86400));
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['chris']");
    steps("{'users':['sam','ricardo'],'wait':'600s'}," STEP("tia", 86400));
    until(1000);
    got("0 chris NTFY ALT-1");
    got("300 tia NTFY ALT-1");
}

static void a_step_no_longer_waits_for_somebody_who_was_removed(void **state)
{
    (void)state;
    start(EVERYBODY("'sam','tia'") "," STEP("chris", 86400));
    got("0 tia NTFY ALT-1");
    act("sam", "acknowledge", 1);
    steps(EVERYBODY("'sam'") "," STEP("chris", 86400));
    until(1000);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void an_alert_whose_step_is_gone_starts_again(void **state)
{
    (void)state;
    at_step_2();
    steps(STEP("sam", 86400));
    until(300);
    got("200 sam NTFY ALT-1");
    assert_int_equal(recorded("its policy has changed"), 1);
}

static void another_policy_starts_at_step_1_even_if_it_began_as_a_copy(void **state)
{
    (void)state;
    at_step_2();
    ok("ada", "create_policy",
       "'policy':{'name':'q','steps':[" STEP("sam", 100) "," STEP("tia", 600) "]}");
    ok("ada", "update_policy",
       "'policy':{'name':'q','steps':[" STEP("sam", 900) "," STEP("tia", 600) "]}");
    ok("ada", "update_service", "'service':{'name':'web','policy':'q'}");
    until(300);
    got("200 sam NTFY ALT-1");
}

static void the_first_steps_of_a_policy_page_for_waiting_alerts(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    fire("a");
    until(100);
    steps(STEP("sam", 86400));
    until(110);
    got("100 sam NTFY ALT-1");
    recorded("pages nobody");
    recorded("cannot reach");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(other_waits_page_nobody),
        PAGING_TEST(an_appended_step_follows_the_running_wait),
        PAGING_TEST(only_new_people_of_due_steps_are_paged),
        PAGING_TEST(reordered_steps_page_nobody_again),
        PAGING_TEST(somebody_who_has_joined_a_team_since_is_not_new),
        PAGING_TEST(a_round_robin_step_has_had_its_turn),
        PAGING_TEST(a_step_that_is_appended_after_the_end_is_due),
        PAGING_TEST(a_step_in_front_pages_only_its_own_people),
        PAGING_TEST(a_new_persons_failure_does_not_end_the_step),
        PAGING_TEST(an_acknowledged_alert_keeps_its_step),
        PAGING_TEST(a_reassigned_alert_stays_with_the_colleague),
        PAGING_TEST(a_step_no_longer_waits_for_somebody_who_was_removed),
        PAGING_TEST(an_alert_whose_step_is_gone_starts_again),
        PAGING_TEST(another_policy_starts_at_step_1_even_if_it_began_as_a_copy),
        PAGING_TEST(the_first_steps_of_a_policy_page_for_waiting_alerts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
