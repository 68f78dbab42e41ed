// SPDX-License-Identifier: Apache-2.0
// Nothing waits across environments or places by itself, and a person holds only what they saw. Also the longer wait for a
// recovery.
#include "place_rig.h"

static void answered_in(const char *labels)
{
    with_dependencies();
    raise_at("db", "db", labels);
    act("sam", "acknowledge", 1);
}

static bool waits_behind(const char *cause, const char *symptom, const char *equal)
{
    rig_open_in_memory();
    with_dependencies();
    if (*equal)
        change_service("db", "inhibitEqual", equal);
    raise_at("db", "db", cause);
    act("sam", "acknowledge", 1);
    bool waits = alert(raise_at("web", "web", symptom))->state == WF__ALERT_STATE__SILENCED;
    rig_discard();
    return waits;
}

static void a_dependency_holds_only_its_environment_and_place([[maybe_unused]] void **state)
{
    static const struct {
        const char *cause, *symptom, *equal;
        bool waits;
    } cases[] = {
        {"", "", "", true},
        {"env=staging", "env=prod", "", false},
        {"env=prod", "env=staging", "", false},
        {"env=staging", "", "", false},
        {"env=staging", "stage=Staging", "", true},
        {"env=prod", "", "", true},
        {"", "env=staging", "", true},
        {"Environment=PRODUCTION", "env=prd", "", true},
        {"stage=live", "env=prod", "", true},
        {"env=prod stage=canary", "env=prod", "", true},
        {EU, US, "", false},
        {EU, "Region=us", "", false},
        {EU, "REGION=EU", "", true},
        {EU, "", "", true},
        {"", US, "", true},
        {"cluster=a", "cluster=b", "", false},
        {"datacenter=a", "datacenter=b", "", false},
        {"dc=a", "dc=b", "", false},
        {"dc=a", "datacenter=b", "", true},
        {EU " cluster=a", EU " cluster=b", "", false},
        {EU, EU " " US, "", false},
        {EU " zone=a", EU " zone=b", "", true},
        {"availability_zone=a", "availability_zone=b", "", true},
        {"env=prod " EU, "environment=production " US, "['env']", true},
        {EU, US, "['env']", true},
        {"env=prod " EU, US, "['env']", false},
        {"env=prod", "env=staging", "['env']", false},
        {"env=staging host=a", "env=prod host=a", "['host']", false},
        {EU " host=a", US " host=a", "['host']", true},
    };

    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
        if (waits_behind(cases[i].cause, cases[i].symptom, cases[i].equal) != cases[i].waits)
            fail_msg("cause {%s}, alert {%s}, inhibit_equal %s: it should %s", cases[i].cause,
                     cases[i].symptom, cases[i].equal, cases[i].waits ? "wait" : "page");
}

CASE(many_causes_elsewhere_do_not_hide_the_right_one)
{
    with_dependencies();
    for (int i = 0; i < 15; i++)
        act("sam", "acknowledge", raise_at("db", (char[]){(char)('a' + i), 0}, US));
    act("sam", "acknowledge", raise_at("db", "db", EU));
    assert_string_equal(alert(raise_at("web", "web", EU))->hold->alert_id, "ALT-16");
}

CASE(a_simulation_knows_the_places)
{
    answered_in(EU);
    until(100);
    assert_int_equal(simulated_in("web", "us"), 100);
    assert_int_equal(simulated_in("web", "eu"), 1900);
}

CASE(a_repeat_from_another_place_pages)
{
    answered_in(EU);
    raise_at("web", "web", EU);
    until(100);
    raise_at("web", "web", EU " pod=b");
    is(2, SILENCED);
    raise_at("web", "web", US);
    assert_int_equal(paged("tia", 2), 100);
}

CASE(the_cause_offers_to_hold_a_dependent_from_another_place)
{
    answered_in(EU);
    raise_at("web", "web", US);
    const Wf__GetOutageResponse *r = outage_of("ALT-1");
    assert_string_equal(r->proposed_cause->id, "ALT-1");
    assert_int_equal(r->n_alerting, 2);
    assert_true(r->alerting[1]->kept_apart && r->alerting[1]->selectable);
    assert_false(r->alerting[1]->selected);
    assert_string_equal(r->alerting[1]->place, "us");
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    until(10);
    is(2, TRIGGERED);
    ok("sam", "hold_alerts", "'behind':'ALT-1','alert_ids':['ALT-2']");
    until(20);
    is(2, SILENCED);
}

// ALT-1 of db, which sam has, is named as the cause of ALT-2 of web and ALT-3 of shop.
static void named_in(const char *cause, const char *others)
{
    without_dependencies();
    act("sam", "acknowledge", raise_at("db", "db", cause));
    raise_at("web", "web", others);
    raise_at("shop", "shop", others);
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
}

CASE(a_naming_holds_only_the_places_that_it_saw)
{
    named_in("", EU " zone=a");
    const Wf__HoldAlertsResponse *r = response_of(&wf__hold_alerts_response__descriptor);
    assert_int_equal(r->alerts, 2);
    until(60);
    is(raise_at("web", "same", EU " zone=a"), SILENCED);
    is(raise_at("web", "zone", EU " zone=b"), TRIGGERED);
    is(raise_at("web", "region", US " zone=a"), TRIGGERED);
    is(raise_at("web", "nowhere", ""), TRIGGERED);
}

CASE(the_rows_start_from_the_alert_on_the_screen)
{
    without_dependencies();
    raise_at("db", "backup", EU);
    raise_at("db", "primary", EU);
    raise_at("web", "a", EU);
    raise_at("web", "b", EU);
    raise_at("web", "c", US);
    raise_at("shop", "d", "env=staging");
    const Wf__GetOutageResponse *r = outage_of("ALT-2");
    assert_string_equal(r->proposed_cause->id, "ALT-2");
    assert_int_equal(r->n_alerting, 4);
    assert_string_equal(r->alerting[0]->alert->id, "ALT-2");
    assert_false(r->alerting[0]->selectable);
    assert_true(r->alerting[1]->selected);
    assert_int_equal(r->alerting[1]->alerts, 2);
    assert_false(r->alerting[2]->selected || r->alerting[2]->kept_apart);
    assert_string_equal(r->alerting[2]->reason, "is in another place than the cause");
    assert_true(r->alerting[3]->selected);
}

CASE(a_symptom_is_not_proposed_as_the_cause)
{
    named_in(EU, EU);
    until(10);
    assert_null(outage_of("ALT-2")->proposed_cause);
    ok("tia", "declare_incident", "'alert_id':'ALT-2'");
    until(20);
    assert_null(outage_of("INC-1")->proposed_cause);
    ok("tia", "attach_alert", "'alert_id':'ALT-1','incident_id':'INC-1'");
    assert_string_equal(outage_of("INC-1")->proposed_cause->id, "ALT-1");
}

CASE(undo_pages_what_was_held_and_allows_the_right_cause)
{
    named_in(EU, EU);
    until(60);
    forget_messages();
    ok("tia", "release_alerts", "'behind':'ALT-1','undo':true");
    const Wf__ReleaseAlertsResponse *r = response_of(&wf__release_alerts_response__descriptor);
    assert_int_equal(r->released, 2);
    until(61);
    assert_int_equal(paged("tia", 2), 60);
    assert_int_equal(paged("ricardo", 3), 60);
    is(raise_at("shop", "later", EU), TRIGGERED);
    act("tia", "acknowledge", 2);
    ok("tia", "hold_alerts", "'behind':'ALT-2'");
    until(62);
    assert_string_equal(alert(3)->hold->alert_id, "ALT-2");
}

CASE(undo_takes_back_only_the_listed_services)
{
    named_in(EU, EU);
    until(60);
    ok("sam", "release_alerts", "'behind':'ALT-1','undo':true,'services':['shop']");
    until(61);
    is(2, SILENCED);
    is(3, TRIGGERED);
}

CASE(an_alert_that_has_outlasted_a_cause_waits_again_only_if_chosen)
{
    named_in(EU, EU);
    until(10);
    recover(1);
    recover(3);
    until(700);
    is(2, TRIGGERED);
    int cause = raise_at("db", "again", EU), fresh = raise_at("web", "fresh", EU);
    act("sam", "acknowledge", cause);
    ok("sam", "hold_alerts", "'behind':'ALT-%d'", cause);
    until(710);
    is(fresh, SILENCED);
    is(2, TRIGGERED);
    ok("sam", "hold_alerts", "'behind':'ALT-%d','alert_ids':['ALT-2']", cause);
    until(720);
    is(2, SILENCED);
}

CASE(naming_from_an_old_link_takes_no_alert_back)
{
    without_dependencies();
    raise_at("web", "web", "");
    unsigned page = got("0 tia NTFY ALT-1")->page;
    raise_at("shop", "shop", "");
    act("tia", "acknowledge", 2);
    ok("tia", "reassign_alert", "'alert_id':'ALT-1','targets':['sam']");
    ok(NULL, "answer", "'page':%u,'hold':{'behind':'ALT-1'}", page);
    is(1, TRIGGERED);
}

// --- a longer wait for the recovery -------------------------------------------------------------

// sam commands INC-1. Its cause ALT-1 recovers after 100 seconds, and ALT-2 of web does not.
static void recovered_cause(void)
{
    answered_in("");
    with_notices();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    raise_in("web");
    until(100);
    recover(1);
}

CASE(the_commander_is_told_what_is_left_and_can_keep_it_waiting)
{
    recovered_cause();
    until(600);
    assert_int_equal(told("sam", "1 alert in web will page at"), 105);
    assert_int_equal(seconds_of(outage_of("INC-1")->outages[0]->waits_until), 700);
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    const Wf__HoldAlertsResponse *r = response_of(&wf__hold_alerts_response__descriptor);
    assert_int_equal(seconds_of(r->waits_until), 2400);
    assert_int_equal(r->alerts, 1);
    assert_int_equal(predicted(2), 2400);
    until(2300);
    assert_int_equal(told("tia", "will not page you before"), 605);
    assert_int_equal(nth_told("sam", "will page at", 1), 1800);
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    until(4200);
    assert_int_equal(nth_told("tia", "will not page you before", 1), 2305);
    assert_int_equal(paged("tia", 2), 4100);
}

CASE(a_longer_wait_holds_no_new_alert)
{
    recovered_cause();
    until(200);
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    is(raise_at("shop", "new", ""), TRIGGERED);
}

CASE(only_the_commander_keeps_waiting_and_only_in_time)
{
    recovered_cause();
    assert_int_equal(ask("tia", "hold_alerts", "'behind':'ALT-1'"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "hold_alerts", "'behind':'ALT-1'"), WF_PERMISSION_DENIED);
    until(701);
    assert_int_equal(paged("tia", 2), 700);
    assert_int_equal(ask("sam", "hold_alerts", "'behind':'ALT-1'"), WF_FAILED_PRECONDITION);
    refused(&rig.w, "ALERT_RESOLVED", "nothing waits for it");
}

CASE(a_cause_without_an_incident_cannot_be_kept)
{
    answered_outage();
    recover(1);
    assert_int_equal(ask("sam", "hold_alerts", "'behind':'ALT-1'"), WF_FAILED_PRECONDITION);
    refused(&rig.w, "ALERT_RESOLVED", "Only the commander");
}

// --- the upgrade --------------------------------------------------------------------------------

CASE(the_upgrade_pages_what_waits_across_places)
{
    answered_in(EU);
    raise_at("web", "web", US);
    raise_at("shop", "shop", EU);
    until(100);
    is(2, SILENCED);
    ok(NULL, "migrate", "'schema':10");
    until(200);
    assert_int_equal(paged("tia", 2), 100);
    is(3, SILENCED);
}

CASE(the_upgrade_narrows_a_naming_to_the_places_that_it_holds)
{
    named_in(EU, EU);
    until(100);
    ok(NULL, "migrate", "'schema':10");
    until(200);
    is(2, SILENCED);
    is(raise_at("web", "same", EU), SILENCED);
    is(raise_at("web", "other", US), TRIGGERED);
}

CASE(a_milder_repeat_from_another_place_keeps_the_severity)
{
    answered_in(EU);
    raise_at("web", "web", EU);
    until(100);
    raise_with("web", "web", "INFO", ",'labels':[{'name':'region','value':'us'}]");
    assert_int_equal(paged("tia", 2), 100);
    assert_int_equal(alert(2)->signal->severity, WF__ALERT_SEVERITY__CRITICAL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dependency_holds_only_its_environment_and_place),
        PLACE_TEST(many_causes_elsewhere_do_not_hide_the_right_one),
        PLACE_TEST(a_simulation_knows_the_places),
        PLACE_TEST(a_repeat_from_another_place_pages),
        PLACE_TEST(the_cause_offers_to_hold_a_dependent_from_another_place),
        PLACE_TEST(a_naming_holds_only_the_places_that_it_saw),
        PLACE_TEST(the_rows_start_from_the_alert_on_the_screen),
        PLACE_TEST(a_symptom_is_not_proposed_as_the_cause),
        PLACE_TEST(undo_pages_what_was_held_and_allows_the_right_cause),
        PLACE_TEST(undo_takes_back_only_the_listed_services),
        PLACE_TEST(an_alert_that_has_outlasted_a_cause_waits_again_only_if_chosen),
        PLACE_TEST(naming_from_an_old_link_takes_no_alert_back),
        PLACE_TEST(the_commander_is_told_what_is_left_and_can_keep_it_waiting),
        PLACE_TEST(a_longer_wait_holds_no_new_alert),
        PLACE_TEST(only_the_commander_keeps_waiting_and_only_in_time),
        PLACE_TEST(a_cause_without_an_incident_cannot_be_kept),
        UPGRADE_TEST(the_upgrade_pages_what_waits_across_places),
        UPGRADE_TEST(the_upgrade_narrows_a_naming_to_the_places_that_it_holds),
        PLACE_TEST(a_milder_repeat_from_another_place_keeps_the_severity),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
