// SPDX-License-Identifier: Apache-2.0
// An alert under maintenance is a cause, for which its planner is paged.
#include "place_rig.h"

static const char *time_at(int64_t second)
{
    static char text[WF_RFC3339_SIZE];

    return wf_rfc3339(rig.began + second * 1000, text);
}

static const char *no_outcome(const char *, const char *)
{
    return NULL;
}

// db is in maintenance until that second, and has ALT-1.
static void planned_by(const char *planner, int64_t ends)
{
    with_dependencies();
    steps(STEP("tia", 86400));
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','manager':'%s','services':['db'],'ends_at':'%s'}", planner,
       time_at(ends));
    raise_at("db", "db", EU);
    is(1, SILENCED);
    until(60);
}

// ALT-2 of web waits, and ALT-3 asks chris.
static void asked(int64_t ends)
{
    planned_by("chris", ends);
    raise_at("web", "web", EU);
    until(60);
    assert_int_equal(paged("chris", 3), 60);
}

CASE(without_a_symptom_nobody_is_paged)
{
    planned_by("chris", 3600);
    until(3000);
    quiet();
}

CASE(the_planner_gets_one_page_and_the_dependents_wait_ten_minutes)
{
    planned_by("chris", 3600);
    assert_int_equal(simulated_in("web", "eu"), 660);
    raise_at("db", "replica", EU);
    raise_at("web", "web", EU);
    until(100);
    assert_int_equal(alert(4)->kind, WF__ALERT_KIND__MAINTENANCE_CAUSE);
    assert_int_equal(paged("chris", 4), 60);
    assert_string_equal(alert(3)->symptom->maintenance, "m");
    raise_at("shop", "shop", EU);
    assert_int_equal(predicted(5), 660);
    until(2000);
    assert_true(paged("tia", 3) == 660 && paged("ricardo", 5) == 660);
    is(raise_at("shop", "later", EU), TRIGGERED);
    until(2100);
    assert_int_equal(nth_told("chris", "ALT-", 1), NEVER);
    act("chris", "acknowledge", 4);
    until(2101);
    is(3, SILENCED);
}

CASE(an_answer_lasts_until_the_window_ends_and_then_the_cause_pages)
{
    asked(5000);
    act("chris", "acknowledge", 3);
    until(4000);
    assert_string_equal(alert(2)->symptom->description,
                        "Waiting for the maintenance of db (Chris Stolt)");
    assert_int_equal(predicted(2), 5600);
    is(raise_at("shop", "late", EU), SILENCED);
    until(6000);
    assert_int_equal(paged("sam", 1), 5000);
    assert_int_equal(paged("tia", 2), 5600);
    is(3, RESOLVED);
}

CASE(a_single_dependent_has_its_limit_again_once_somebody_takes_the_cause)
{
    asked(5000);
    act("chris", "acknowledge", 3);
    until(1000);
    act("sam", "acknowledge", 1);
    until(2000);
    assert_int_equal(paged("tia", 2), 1860);
}

CASE(after_two_hours_the_planner_is_asked_again)
{
    asked(20000);
    act("chris", "acknowledge", 3);
    until(7300);
    assert_int_equal(paged("chris", 4), 7260);
    is(3, RESOLVED);
    is(2, SILENCED);
    until(8000);
    assert_int_equal(paged("tia", 2), 7860);
}

CASE(declining_pages_the_dependents)
{
    asked(3600);
    until(100);
    act("chris", "escalate", 3);
    recorded("ALT-3");
    until(200);
    assert_int_equal(paged("tia", 2), 100);
    is(raise_at("shop", "shop", EU), TRIGGERED);
}

CASE(without_a_planner_the_service_s_responder_is_asked)
{
    planned_by("ada", 3600);
    raise_at("web", "web", EU);
    until(100);
    assert_int_equal(paged("sam", 3), 60);
    is(2, SILENCED);
}

CASE(if_nobody_can_be_asked_the_dependents_page)
{
    planned_by("ada", 3600);
    ok("ada", "update_policy", "'policy':{'name':'db','steps':[" STEP("ada", 300) "]}");
    raise_at("web", "web", EU);
    until(100);
    assert_int_equal(paged("tia", 2), 60);
}

CASE(an_undelivered_page_holds_for_30_seconds)
{
    planned_by("chris", 3600);
    rig.outcome = no_outcome;
    raise_at("web", "web", EU);
    until(89);
    is(2, SILENCED);
    until(91);
    is(2, TRIGGERED);
    recorded("");
}

CASE(another_place_or_a_worse_alert_pages)
{
    planned_by("chris", 3600);
    is(raise_at("web", "web", US), TRIGGERED);
    recover(1);
    raise_with("db", "mild", "ERROR", "");
    is(raise_at("shop", "shop", ""), TRIGGERED);
    until(100);
    assert_int_equal(told("chris", ""), NEVER);
}

CASE(a_recovery_has_its_grace_and_a_relapse_asks_nobody)
{
    asked(3600);
    act("chris", "acknowledge", 3);
    until(100);
    recover(1);
    is(3, RESOLVED);
    assert_int_equal(predicted(2), 700);
    until(200);
    raise_at("db", "db", EU);
    until(3000);
    is(2, SILENCED);
    assert_int_equal(last_alert(), 4);
}

CASE(ending_the_maintenance_early_pages_the_cause)
{
    asked(3600);
    act("chris", "acknowledge", 3);
    until(100);
    ok("ada", "delete_maintenance", "'name':'m'");
    until(800);
    assert_true(paged("sam", 1) == 100 && paged("tia", 2) == 700);
}

CASE(the_teams_are_told_of_the_maintenance)
{
    planned_by("chris", 3600);
    with_notices();
    raise_at("web", "web", EU);
    until(61);
    act("chris", "acknowledge", 3);
    until(100);
    assert_int_equal(told("tia", "during planned maintenance, and Chris Stolt is working on it"),
                     65);
}

CASE(the_upgrade_makes_an_alert_under_maintenance_a_cause)
{
    planned_by("chris", 3600);
    ok(NULL, "migrate", "'schema':10");
    until(70);
    is(raise_at("web", "web", EU), SILENCED);
}

CASE(the_request_lasts_while_any_of_its_causes_does)
{
    asked(3600);
    raise_at("db", "replica", EU);
    until(100);
    recover(1);
    until(200);
    is(3, TRIGGERED);
}

CASE(resolving_the_request_is_an_answer)
{
    asked(3600);
    act("chris", "resolve", 3);
    until(3000);
    is(2, SILENCED);
}

CASE(a_planner_who_may_no_longer_answer_is_not_asked)
{
    planned_by("chris", 3600);
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_VIEWER'");
    raise_at("web", "web", EU);
    until(100);
    assert_int_equal(paged("sam", last_alert()), 60);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PLACE_TEST(without_a_symptom_nobody_is_paged),
        PLACE_TEST(the_planner_gets_one_page_and_the_dependents_wait_ten_minutes),
        PLACE_TEST(an_answer_lasts_until_the_window_ends_and_then_the_cause_pages),
        PLACE_TEST(a_single_dependent_has_its_limit_again_once_somebody_takes_the_cause),
        PLACE_TEST(after_two_hours_the_planner_is_asked_again),
        PLACE_TEST(declining_pages_the_dependents),
        PLACE_TEST(without_a_planner_the_service_s_responder_is_asked),
        PLACE_TEST(if_nobody_can_be_asked_the_dependents_page),
        PLACE_TEST(an_undelivered_page_holds_for_30_seconds),
        PLACE_TEST(another_place_or_a_worse_alert_pages),
        PLACE_TEST(a_recovery_has_its_grace_and_a_relapse_asks_nobody),
        PLACE_TEST(ending_the_maintenance_early_pages_the_cause),
        PLACE_TEST(the_teams_are_told_of_the_maintenance),
        UPGRADE_TEST(the_upgrade_makes_an_alert_under_maintenance_a_cause),
        PLACE_TEST(the_request_lasts_while_any_of_its_causes_does),
        PLACE_TEST(resolving_the_request_is_an_answer),
        PLACE_TEST(a_planner_who_may_no_longer_answer_is_not_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
