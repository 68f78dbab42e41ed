// SPDX-License-Identifier: Apache-2.0
// Rules 1 to 5 of state/outages/causes.c. test_named_causes.c has rule 6.
#include "outage_rig.h"

#include <string.h>

#include "state/core/machine.h"

#define CASE(name) static void name(__attribute__((unused)) void **state)
#define HOST(name) ",'labels':[{'name':'host','value':'" name "'}]"

static void symptoms_page_at(int64_t s)
{
    char web[40], shop[40];

    snprintf(web, sizeof web, "%lld tia NTFY ALT-2", (long long)s);
    snprintf(shop, sizeof shop, "%lld ricardo NTFY ALT-3", (long long)s);
    if (rig.w.now < rig.began + s * 1000)
        until(s - 1);
    quiet();
    until(s + 1);
    const struct message *first = next_message();
    assert_non_null(first);
    assert_true(strcmp(first->line, web) == 0 || strcmp(first->line, shop) == 0);
    got(strcmp(first->line, web) == 0 ? shop : web);
}

static void declare_from_cause(void)
{
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
}

static void commander_acts_at(int64_t s)
{
    until(s);
    ok("sam", "add_note", "'incident_id':'INC-1','text':'still restoring'");
}

static void snoozed_cause(const char *severity, const char *more)
{
    raise_with("db", "db", severity, more);
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
}

// --- 1. Match -----------------------------------------------------------------------------------

CASE(an_indirect_dependency_holds_and_other_services_page)
{
    without_dependencies();
    add_service("api", "chris", ",'depends_on':['db']");
    change_service("web", "dependsOn", "['api']");
    snoozed_cause("CRITICAL", "");
    raise_in("web");
    is(2, SILENCED);
    assert_string_equal(alert(2)->hold->alert_id, "ALT-1");
    raise_in("shop");
    got("0 ricardo NTFY ALT-3");
}

CASE(a_milder_alert_hides_nothing)
{
    with_dependencies();
    snoozed_cause("WARNING", "");
    raise_with("shop", "slow", "WARNING", "");
    is(2, SILENCED);
    raise_with("web", "down", "ERROR", "");
    got("0 tia NTFY ALT-3");
}

CASE(the_window_ends_after_fifteen_minutes)
{
    with_dependencies();
    snoozed_cause("CRITICAL", "");
    until(900);
    raise_in("web");
    is(2, SILENCED);
    until(901);
    raise_in("shop");
    got("901 ricardo NTFY ALT-3");
}

CASE(an_alert_from_long_before_the_cause_keeps_paging)
{
    with_dependencies();
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    until(1);
    raise_with("shop", "other", "CRITICAL", "");
    until(901);
    got("60 ricardo NTFY ALT-2");
    raise_in("db");
    got("901 sam NTFY ALT-3");
    act("sam", "acknowledge", 3);
    until(902);
    is(1, TRIGGERED);
    is(2, SILENCED);
}

CASE(a_cause_that_gets_worse_has_a_new_window)
{
    with_dependencies();
    snoozed_cause("WARNING", "");
    until(3000);
    raise_in("db");
    got("3000 sam NTFY ALT-1");
    until(3300);
    raise_in("web");
    assert_int_equal(predicted(2), 3600);
}

CASE(a_host_holds_only_its_own_alerts)
{
    with_dependencies();
    change_service("db", "inhibitEqual", "['host']");
    snoozed_cause("CRITICAL", HOST("h1"));
    raise_with("web", "a", "CRITICAL", HOST("h1"));
    is(2, SILENCED);
    raise_with("web", "b", "CRITICAL", HOST("h2"));
    got("0 tia NTFY ALT-3");
    raise_in("shop");
    got("0 ricardo NTFY ALT-4");
}

CASE(a_label_that_both_lack_does_not_match)
{
    with_dependencies();
    change_service("db", "inhibitEqual", "['host']");
    snoozed_cause("CRITICAL", "");
    raise_in("web");
    got("0 tia NTFY ALT-2");
}

CASE(a_new_inhibit_equal_releases_other_hosts)
{
    with_dependencies();
    snoozed_cause("CRITICAL", HOST("h1"));
    raise_with("shop", "a", "CRITICAL", HOST("h2"));
    until(100);
    change_service("db", "inhibitEqual", "['host']");
    until(101);
    got("100 ricardo NTFY ALT-2");
}

CASE(a_removed_dependency_releases_its_symptoms)
{
    answered_outage();
    until(100);
    change_service("shop", "dependsOn", "[]");
    until(101);
    got("100 ricardo NTFY ALT-3");
}

CASE(a_renamed_service_keeps_its_symptoms)
{
    answered_outage();
    until(100);
    ok("ada", "rename_service", "'name':'db','new_name':'postgres'");
    ok("ada", "rename_service", "'name':'web','new_name':'site'");
    until(200);
    assert_string_equal(alert(2)->symptom->cause_service, "postgres");
    recover(1);
    symptoms_page_at(800);
}

CASE(a_low_urgency_alert_is_no_cause)
{
    with_dependencies();
    raise_with("db", "db", "CRITICAL", ",'ticket':true");
    while (next_message()) {
    }
    act("sam", "acknowledge", 1);
    raise_in("shop");
    is(2, TRIGGERED);
    got("0 ricardo NTFY ALT-2");
}

CASE(a_test_is_neither_cause_nor_symptom)
{
    with_dependencies();
    raise_with("db", "", "CRITICAL", ",'test':true");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    got("0 ricardo NTFY ALT-2");
    raise_in("db");
    got("0 sam NTFY ALT-3");
    raise_with("web", "", "CRITICAL", ",'test':true");
    got("0 tia NTFY ALT-4");
}

CASE(a_shadow_cause_holds_only_shadow_alerts)
{
    with_dependencies();
    change_service("db", "shadow", "true");
    change_service("web", "shadow", "true");
    change_service("web", "inhibitFor", "'7200s'");
    raise_in("db");
    raise_in("web");
    raise_in("shop");
    got("0 ricardo NTFY ALT-3");
    until(7100);
    is(2, SILENCED);
}

CASE(a_silenced_cause_releases_its_symptoms)
{
    unanswered_outage();
    until(100);
    ok("ada", "create_silence", "'silence':{'name':'s','service':'db','ends_at':'%s'}",
       wf_rfc3339(rig.w.now + 3600000, (char[WF_RFC3339_SIZE]){0}));
    symptoms_page_at(100);
}

// --- 2. Somebody is awake -----------------------------------------------------------------------

CASE(a_delivered_page_counts_for_ten_minutes)
{
    unanswered_outage();
    assert_int_equal(predicted(2), 600);
    symptoms_page_at(600);
}

CASE(further_steps_do_not_restart_the_ten_minutes)
{
    with_dependencies();
    ok("ada", "update_policy",
       "'policy':{'name':'db','steps':[" STEP("sam", 400) "," STEP("sam", 86400) "]}");
    raise_in("db");
    raise_in("web");
    raise_in("shop");
    until(401);
    got("0 sam NTFY ALT-1");
    got("400 sam NTFY ALT-1");
    symptoms_page_at(600);
}

CASE(a_first_symptom_finds_a_page_that_has_arrived)
{
    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    until(500);
    raise_in("web");
    raise_in("shop");
    symptoms_page_at(600);
}

static const char *sms_awaits_receipt(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "RECEIPT" : "SENT";
}

CASE(a_page_that_is_being_sent_counts_for_thirty_seconds)
{
    with_dependencies();
    contact("ada", "SMS", "");
    ok("ada", "update_policy", "'policy':{'name':'db','steps':[" STEP("ada", 86400) "]}");
    rig.outcome = sms_awaits_receipt;
    raise_in("db");
    got("0 ada SMS ALT-1");
    raise_in("web");
    raise_in("shop");
    assert_int_equal(predicted(2), 600);
    symptoms_page_at(30);
}

static void only_by(const char *channel)
{
    with_dependencies();
    ok("ada", "create_provider",
       "'provider':{'name':'other','channel':'CHANNEL_%s','account':'a','sender':'a@example.org'%"
       "s}",
       channel, strcmp(channel, "EMAIL") == 0 ? ",'url':'smtp://mail.example.org'" : "");
    contact("ada", channel, AFTER(0));
    ok("ada", "update_policy", "'policy':{'name':'db','steps':[" STEP("ada", 86400) "]}");
    raise_in("db");
    assert_non_null(next_message());
    raise_in("web");
    got("0 tia NTFY ALT-2");
}

CASE(an_email_is_no_work)
{
    only_by("EMAIL");
}

CASE(a_chat_message_is_no_work)
{
    only_by("SLACK");
}

CASE(an_integration_s_acknowledgement_is_no_answer)
{
    without_dependencies();
    change_service("shop", "dependsOn", "['web']");
    fire("a");
    got("0 tia NTFY ALT-1");
    intake("ACKNOWLEDGE", "a");
    raise_with("shop", "shop", "INFO", "");
    until(601);
    got("600 ricardo NTFY ALT-2");
}

CASE(an_expired_answer_pages_its_owner_before_any_symptom)
{
    answered_outage();
    assert_int_equal(predicted(2), 2400);
    until(1801);
    got("1800 sam NTFY ALT-1");
    symptoms_page_at(2400);
}

CASE(a_stall_does_not_let_symptoms_overtake_the_owner)
{
    answered_outage();
    stall_until(1900);
    until(1901);
    got("1900 sam NTFY ALT-1");
    symptoms_page_at(2500);
}

CASE(a_snooze_counts_for_thirty_minutes)
{
    unanswered_outage();
    until(100);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    assert_int_equal(predicted(3), 1900);
    symptoms_page_at(1900);
    is(1, ACKNOWLEDGED);
}

CASE(an_active_commander_holds_until_thirty_minutes_of_silence)
{
    answered_outage();
    declare_from_cause();
    commander_acts_at(1200);
    commander_acts_at(2400);
    until(2401);
    assert_int_equal(predicted(2), 4800);
    until(4199);
    is(1, ACKNOWLEDGED);
    until(4700);
    for (const struct message *m; (m = next_message());) // also reminders of the sitrep
        assert_non_null(strstr(m->line, " sam "));
    is(1, TRIGGERED);
    is(2, SILENCED);
    symptoms_page_at(4800);
}

CASE(a_silent_commander_keeps_a_cause_without_symptoms)
{
    with_dependencies();
    raise_in("db");
    declare_from_cause();
    until(3000);
    is(1, ACKNOWLEDGED);
    while (next_message()) {
    }
}

CASE(one_service_s_symptoms_wait_for_thirty_minutes)
{
    with_dependencies();
    snoozed_cause("CRITICAL", "");
    until(100);
    raise_in("shop");
    raise_with("web", "ticket", "INFO", ",'ticket':true"); // it does not count as a second service
    until(1000);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    assert_int_equal(predicted(2), 1900);
    until(1901);
    got("1900 ricardo NTFY ALT-2");
}

CASE(inhibit_for_replaces_both_limits)
{
    answered_outage();
    change_service("shop", "inhibitFor", "'120s'");
    until(121);
    got("120 ricardo NTFY ALT-3");
    is(2, SILENCED);
}

CASE(nothing_waits_for_more_than_a_day)
{
    unanswered_outage();
    for (int64_t s = 0; s < LATE; s += 1500) {
        until(s);
        ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    }
    assert_int_equal(seconds_of(alert(2)->hold->ends_at), LATE);
    symptoms_page_at(LATE);
}

// --- 3. Late cause ------------------------------------------------------------------------------

static void symptom_came_first(void)
{
    with_dependencies();
    raise_in("web");
    got("0 tia NTFY ALT-1");
    until(120);
    raise_in("db");
    got("120 sam NTFY ALT-2");
    raise_in("shop");
}

CASE(an_answer_stops_symptoms_that_came_first)
{
    symptom_came_first();
    act("sam", "acknowledge", 2);
    until(1000);
    is(1, SILENCED);
    recover(2);
    recover(3);
    until(1601);
    got("1600 tia NTFY ALT-1");
}

CASE(a_page_alone_stops_nothing)
{
    symptom_came_first();
    until(301);
    got("300 chris NTFY ALT-1");
}

CASE(an_answer_stops_symptoms_that_it_was_too_late_for)
{
    unanswered_outage();
    symptoms_page_at(600);
    until(700);
    act("sam", "acknowledge", 1);
    until(1000);
    is(2, SILENCED);
}

CASE(an_acknowledged_symptom_does_not_expire)
{
    symptom_came_first();
    act("chris", "acknowledge", 1);
    until(1000);
    act("sam", "acknowledge", 2);
    until(2000);
    while (next_message()) {
    }
    is(1, ACKNOWLEDGED);
    recover(2);
    recover(3);
    assert_int_equal(predicted(1), 2600);
    until(2599);
    is(1, ACKNOWLEDGED);
    until(2601);
    is(1, TRIGGERED);
    assert_non_null(next_message());
}

CASE(a_symptom_returns_to_whoever_has_it)
{
    symptom_came_first();
    until(301);
    got("300 chris NTFY ALT-1");
    act("chris", "acknowledge", 1);
    act("sam", "acknowledge", 2);
    until(2000);
    recover(2);
    recover(3);
    until(2601);
    got("2600 chris NTFY ALT-1");
}

CASE(the_deepest_answered_cause_takes_the_symptoms)
{
    without_dependencies();
    change_service("shop", "dependsOn", "['db']");
    change_service("web", "dependsOn", "['shop']");
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    raise_in("web");
    assert_string_equal(alert(2)->hold->alert_id, "ALT-1");
    act("ricardo", "acknowledge", 1);
    raise_in("db");
    got("0 sam NTFY ALT-3");
    until(10);
    raise_in("web");
    assert_string_equal(alert(2)->hold->alert_id, "ALT-1");
    act("sam", "acknowledge", 3);
    until(11);
    assert_string_equal(alert(2)->hold->alert_id, "ALT-3");
}

// --- 4. Recovery --------------------------------------------------------------------------------

CASE(symptoms_have_ten_minutes_to_recover)
{
    answered_outage();
    until(1000);
    recover(1);
    assert_int_equal(predicted(2), 1600);
    until(1599);
    recover(2);
    until(1601);
    got("1600 ricardo NTFY ALT-3");
    until(2000);
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM causes", ""), 0);
}

CASE(an_unanswered_cause_keeps_only_its_remaining_time)
{
    unanswered_outage();
    until(400);
    recover(1);
    symptoms_page_at(600);
}

CASE(a_person_who_resolves_has_answered)
{
    unanswered_outage();
    until(400);
    act("sam", "resolve", 1);
    symptoms_page_at(1000);
}

CASE(a_cause_that_nobody_worked_on_has_no_grace)
{
    with_dependencies();
    change_service("shop", "waitBeforePaging", "'1500s'");
    snoozed_cause("CRITICAL", "");
    until(500);
    raise_in("shop");
    until(1900);
    recover(1);
    until(2001);
    got("2000 ricardo NTFY ALT-2");
}

CASE(an_alert_that_opens_after_the_recovery_pages)
{
    with_dependencies();
    change_service("web", "waitBeforePaging", "'120s'");
    snoozed_cause("CRITICAL", "");
    raise_in("web");
    until(60);
    recover(1);
    until(61);
    raise_in("shop");
    got("61 ricardo NTFY ALT-3");
    until(661);
    got("660 tia NTFY ALT-2");
}

static void cause_recovers_after_forty_minutes(void)
{
    unanswered_outage();
    for (int64_t s = 0; s <= 2400; s += 1200) {
        until(s);
        ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    }
    recover(1);
    until(2700);
}

CASE(a_later_alert_takes_the_symptoms_over)
{
    cause_recovers_after_forty_minutes();
    raise_in("db");
    got("2700 sam NTFY ALT-4");
    until(2701);
    assert_string_equal(alert(2)->hold->alert_id, "ALT-4");
    assert_int_equal(seconds_of(alert(2)->symptom->held_at), 0);
    symptoms_page_at(3300);
}

CASE(a_milder_later_alert_takes_nothing_over)
{
    cause_recovers_after_forty_minutes();
    raise_with("db", "lag", "WARNING", "");
    got("2700 sam NTFY ALT-4");
    symptoms_page_at(3000);
}

CASE(a_merged_cause_passes_its_symptoms_on)
{
    answered_outage();
    until(1000);
    raise_with("db", "disk", "CRITICAL", "");
    got("1000 sam NTFY ALT-4");
    ok("sam", "snooze_alert", "'alert_id':'ALT-4','duration':'86400s'");
    ok("sam", "merge_alert", "'alert_id':'ALT-1','into':'ALT-4'");
    until(1001);
    assert_string_equal(alert(2)->hold->alert_id, "ALT-4");
    symptoms_page_at(2800);
}

CASE(dependencies_page_first)
{
    without_dependencies();
    change_service("shop", "dependsOn", "['db']");
    change_service("web", "dependsOn", "['shop']");
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("web");
    raise_in("shop");
    until(1000);
    got("600 ricardo NTFY ALT-3");
    assert_string_equal(alert(2)->hold->alert_id, "ALT-3");
}

// --- 5. Way out ---------------------------------------------------------------------------------

static void stays_released(void)
{
    until(200);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    raise_with("db", "second", "CRITICAL", "");
    got("200 sam NTFY ALT-4");
    act("sam", "acknowledge", 4);
    until(210);
    is(3, TRIGGERED);
    assert_true(alert(3)->symptom->released);
    ok("sam", "hold_alerts", "'behind':'ALT-4','alert_ids':['ALT-3']");
    until(220);
    is(3, TRIGGERED);
}

CASE(escalating_releases)
{
    answered_outage();
    act("sam", "escalate", 3);
    got("0 ricardo NTFY ALT-3");
    stays_released();
}

CASE(reassigning_releases)
{
    answered_outage();
    ok("sam", "reassign_alert", "'alert_id':'ALT-3','targets':['chris']");
    got("0 chris NTFY ALT-3");
    stays_released();
}

CASE(moving_releases)
{
    answered_outage();
    ok("sam", "move_alert", "'alert_id':'ALT-3','service':'web'");
    got("0 tia NTFY ALT-3");
    stays_released();
}

CASE(unacknowledging_releases)
{
    answered_outage();
    act("chris", "acknowledge", 3);
    act("chris", "unacknowledge", 3);
    got("0 ricardo NTFY ALT-3");
    stays_released();
}

CASE(worsening_releases)
{
    with_dependencies();
    snoozed_cause("CRITICAL", "");
    raise_in("web");
    raise_with("shop", "shop", "WARNING", "");
    is(3, SILENCED);
    raise_in("shop");
    got("0 ricardo NTFY ALT-3");
    stays_released();
}

CASE(a_team_s_request_releases)
{
    answered_outage();
    ok("ada", "create_team", "'team':{'name':'sales'}");
    change_service("shop", "team", "'sales'");
    ok("chris", "release_alerts", "'behind':'ALT-1','team':'sales'");
    until(1);
    got("0 ricardo NTFY ALT-3");
    is(2, SILENCED);
    assert_int_equal(recorded("Chris Stolt stopped the alerts of shop from waiting for ALT-1"), 1);
    stays_released();
}

CASE(an_alert_that_was_escalated_before_the_cause_keeps_paging)
{
    symptom_came_first();
    act("tia", "escalate", 1);
    got("120 chris NTFY ALT-1");
    act("sam", "acknowledge", 2);
    until(200);
    is(1, TRIGGERED);
    ok("sam", "hold_alerts", "'behind':'ALT-2'");
    until(201);
    is(1, SILENCED);
}

CASE(a_paging_alert_that_gets_worse_after_the_cause_keeps_paging)
{
    with_dependencies();
    raise_with("shop", "shop", "WARNING", "");
    got("0 ricardo NTFY ALT-1");
    until(100);
    raise_in("db");
    got("100 sam NTFY ALT-2");
    until(110);
    raise_in("shop");
    got("110 ricardo NTFY ALT-1");
    act("sam", "acknowledge", 2);
    until(200);
    is(1, TRIGGERED);
}

CASE(an_alert_that_got_worse_before_the_cause_stops)
{
    with_dependencies();
    raise_with("shop", "shop", "WARNING", "");
    got("0 ricardo NTFY ALT-1");
    until(100);
    raise_in("shop");
    got("100 ricardo NTFY ALT-1");
    until(110);
    raise_in("db");
    got("110 sam NTFY ALT-2");
    act("sam", "acknowledge", 2);
    until(200);
    is(1, SILENCED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_indirect_dependency_holds_and_other_services_page),
        PAGING_TEST(a_milder_alert_hides_nothing),
        PAGING_TEST(the_window_ends_after_fifteen_minutes),
        PAGING_TEST(an_alert_from_long_before_the_cause_keeps_paging),
        PAGING_TEST(a_cause_that_gets_worse_has_a_new_window),
        PAGING_TEST(a_host_holds_only_its_own_alerts),
        PAGING_TEST(a_label_that_both_lack_does_not_match),
        PAGING_TEST(a_new_inhibit_equal_releases_other_hosts),
        PAGING_TEST(a_removed_dependency_releases_its_symptoms),
        PAGING_TEST(a_renamed_service_keeps_its_symptoms),
        PAGING_TEST(a_low_urgency_alert_is_no_cause),
        PAGING_TEST(a_test_is_neither_cause_nor_symptom),
        PAGING_TEST(a_shadow_cause_holds_only_shadow_alerts),
        PAGING_TEST(a_silenced_cause_releases_its_symptoms),
        PAGING_TEST(a_delivered_page_counts_for_ten_minutes),
        PAGING_TEST(further_steps_do_not_restart_the_ten_minutes),
        PAGING_TEST(a_first_symptom_finds_a_page_that_has_arrived),
        PAGING_TEST(a_page_that_is_being_sent_counts_for_thirty_seconds),
        PAGING_TEST(an_email_is_no_work),
        PAGING_TEST(a_chat_message_is_no_work),
        PAGING_TEST(an_integration_s_acknowledgement_is_no_answer),
        PAGING_TEST(an_expired_answer_pages_its_owner_before_any_symptom),
        PAGING_TEST(a_stall_does_not_let_symptoms_overtake_the_owner),
        PAGING_TEST(a_snooze_counts_for_thirty_minutes),
        PAGING_TEST(an_active_commander_holds_until_thirty_minutes_of_silence),
        PAGING_TEST(a_silent_commander_keeps_a_cause_without_symptoms),
        PAGING_TEST(one_service_s_symptoms_wait_for_thirty_minutes),
        PAGING_TEST(inhibit_for_replaces_both_limits),
        PAGING_TEST(nothing_waits_for_more_than_a_day),
        PAGING_TEST(an_answer_stops_symptoms_that_came_first),
        PAGING_TEST(a_page_alone_stops_nothing),
        PAGING_TEST(an_answer_stops_symptoms_that_it_was_too_late_for),
        PAGING_TEST(an_acknowledged_symptom_does_not_expire),
        PAGING_TEST(a_symptom_returns_to_whoever_has_it),
        PAGING_TEST(the_deepest_answered_cause_takes_the_symptoms),
        PAGING_TEST(symptoms_have_ten_minutes_to_recover),
        PAGING_TEST(an_unanswered_cause_keeps_only_its_remaining_time),
        PAGING_TEST(a_person_who_resolves_has_answered),
        PAGING_TEST(a_cause_that_nobody_worked_on_has_no_grace),
        PAGING_TEST(an_alert_that_opens_after_the_recovery_pages),
        PAGING_TEST(a_later_alert_takes_the_symptoms_over),
        PAGING_TEST(a_milder_later_alert_takes_nothing_over),
        PAGING_TEST(a_merged_cause_passes_its_symptoms_on),
        PAGING_TEST(dependencies_page_first),
        PAGING_TEST(escalating_releases),
        PAGING_TEST(reassigning_releases),
        PAGING_TEST(moving_releases),
        PAGING_TEST(unacknowledging_releases),
        PAGING_TEST(worsening_releases),
        PAGING_TEST(a_team_s_request_releases),
        PAGING_TEST(an_alert_that_was_escalated_before_the_cause_keeps_paging),
        PAGING_TEST(a_paging_alert_that_gets_worse_after_the_cause_keeps_paging),
        PAGING_TEST(an_alert_that_got_worse_before_the_cause_stops),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
