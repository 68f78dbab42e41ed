// SPDX-License-Identifier: Apache-2.0
// Rule 6 of state/outages/causes.c, and what GetOutage shows.
#include "outage_rig.h"

#include <string.h>

#include "state/core/machine.h"

#define CASE(name) static void name(__attribute__((unused)) void **state)

static Wf__HoldAlertsResponse *held;

static int hold(const char *who, const char *json)
{
    int code = ask(who, "hold_alerts", "%s", json);

    if (held)
        wf__hold_alerts_response__free_unpacked(held, NULL);
    held = wf__hold_alerts_response__unpack(NULL, rig.w.result->response.len,
                                            rig.w.result->response.data);
    return code;
}

static void skipped(const char *id, const char *reason)
{
    assert_int_equal(held->n_skipped, 1);
    assert_string_equal(held->skipped[0]->alert_id, id);
    assert_non_null(strstr(held->skipped[0]->reason, reason));
}

// ALT-1 of web and ALT-2 of shop are critical, and ALT-3 of db is only an error.
static void three_alerts(void)
{
    without_dependencies();
    raise_in("web");
    got("0 tia NTFY ALT-1");
    raise_in("shop");
    got("0 ricardo NTFY ALT-2");
    until(60);
    raise_with("db", "db", "ERROR", "");
    got("60 sam NTFY ALT-3");
}

static void named(void)
{
    three_alerts();
    act("sam", "acknowledge", 3);
    assert_int_equal(hold("sam", "'behind':'ALT-3'"), WF_OK);
    until(61);
}

static const Wf__GetOutageResponse *outage(const char *alert_id, const char *incident_id)
{
    Wf__GetOutageRequest q = WF__GET_OUTAGE_REQUEST__INIT;

    q.alert_id = alert_id;
    q.incident_id = incident_id;
    return query(&rig.w, &q.base);
}

CASE(without_a_list_it_takes_every_urgent_alert)
{
    named();
    assert_int_equal(held->n_services, 2);
    assert_false(held->unattended);
    assert_int_equal(recorded("sam named ALT-3 as the cause of the alerts of shop and web"), 1);
    until(600);
    raise_with("web", "later", "CRITICAL", "");
    assert_true(alert(4)->symptom->named);
    recover(3);
    recover(2);
    recover(4);
    until(1201);
    got("1200 tia NTFY ALT-1");
    until(1400);
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM named_causes", ""), 0);
}

CASE(a_single_service_waits_beyond_thirty_minutes)
{
    three_alerts();
    ok("sam", "snooze_alert", "'alert_id':'ALT-3','duration':'86400s'");
    until(200);
    hold("sam", "'behind':'ALT-3','alert_ids':['ALT-1']");
    until(201);
    is(2, TRIGGERED);
    assert_int_equal(predicted(1), 2000); // naming is work too
    until(2001);
    got("2000 tia NTFY ALT-1");
}

CASE(the_caller_must_be_involved)
{
    three_alerts();
    assert_int_equal(hold("tia", "'behind':'ALT-3'"), WF_PERMISSION_DENIED);
    refused(&rig.w, "NOT_INVOLVED", "acknowledge");
    assert_int_equal(hold("ada", "'behind':'ALT-3'"), WF_PERMISSION_DENIED);
    act("tia", "acknowledge", 1);
    assert_int_equal(hold("tia", "'behind':'ALT-3','alert_ids':['ALT-2']"), WF_PERMISSION_DENIED);
    assert_int_equal(hold("vic", "'behind':'ALT-3'"), WF_PERMISSION_DENIED);
    assert_int_equal(hold("tia", "'behind':'ALT-3'"), WF_OK);
}

CASE(the_commander_may_name_it)
{
    three_alerts();
    act("sam", "acknowledge", 3);
    declare(&rig.w, "chris", "Outage");
    ok("chris", "attach_alert", "'alert_id':'ALT-3','incident_id':'INC-1'");
    assert_int_equal(hold("chris", "'behind':'ALT-3'"), WF_OK);
    until(61);
    is(1, SILENCED);
    assert_string_equal(alert(1)->symptom->incident_id, "INC-1");
}

CASE(an_unanswered_cause_keeps_paging_and_holds_for_its_ten_minutes)
{
    three_alerts();
    act("tia", "acknowledge", 1);
    until(200);
    hold("tia", "'behind':'ALT-3'");
    until(201);
    is(3, TRIGGERED);
    is(2, SILENCED);
    until(661);
    got("660 ricardo NTFY ALT-2");
}

CASE(a_neglected_cause_holds_nothing_until_it_is_answered)
{
    three_alerts();
    act("tia", "acknowledge", 1);
    until(700);
    hold("tia", "'behind':'ALT-3'");
    assert_true(held->unattended);
    until(800);
    is(2, TRIGGERED);
    act("sam", "acknowledge", 3);
    until(801);
    is(2, SILENCED);
}

CASE(it_skips_the_cause_s_service_and_its_dependencies)
{
    three_alerts();
    change_service("db", "dependsOn", "['shop']");
    act("sam", "acknowledge", 3);
    raise_with("db", "other", "CRITICAL", "");
    hold("sam", "'behind':'ALT-3'");
    skipped("ALT-2", "db depends on shop");
    hold("sam", "'behind':'ALT-3','alert_ids':['ALT-4']");
    skipped("ALT-4", "own service");
    assert_int_equal(held->n_services, 0);
    until(61);
    is(2, TRIGGERED);
}

CASE(it_skips_old_alerts)
{
    without_dependencies();
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    until(901);
    raise_in("db");
    got("901 sam NTFY ALT-2");
    act("sam", "acknowledge", 2);
    hold("sam", "'behind':'ALT-2'");
    assert_int_equal(held->n_services + held->n_skipped, 0);
    hold("sam", "'behind':'ALT-2','alert_ids':['ALT-1']");
    skipped("ALT-1", "within 15 minutes");
    raise_with("shop", "new", "CRITICAL", "");
    got("901 ricardo NTFY ALT-3");
    hold("sam", "'behind':'ALT-2'");
    until(902);
    is(1, TRIGGERED);
    is(3, SILENCED);
}

CASE(it_skips_alerts_that_the_caller_could_not_snooze)
{
    three_alerts();
    ok("ada", "create_team", "'team':{'name':'sales','members':['ricardo'],'restricted':true}");
    change_service("shop", "team", "'sales'");
    act("sam", "acknowledge", 3);
    hold("sam", "'behind':'ALT-3'");
    skipped("ALT-2", "restricted by the team sales");
    until(61);
    is(1, SILENCED);
    is(2, TRIGGERED);
}

CASE(an_outsider_is_told_only_of_the_alerts_that_they_have_held)
{
    with_dependencies();
    ok("ada", "create_team", "'team':{'name':'sales','members':['ricardo'],'restricted':true}");
    change_service("web", "team", "'sales'");
    raise_in("web");
    change_service("web", "policy", "'shop'");
    raise_with("web", "of-others", "CRITICAL", "");
    raise_in("db");
    act("tia", "acknowledge", 1);
    assert_int_equal(hold("tia", "'behind':'ALT-3','alert_ids':['ALT-1']"), WF_OK);
    assert_int_equal(held->alerts, 1);
    while (next_message()) {
    }
}

CASE(it_compares_the_cause_s_labels)
{
    three_alerts();
    change_service("db", "inhibitEqual", "['host']");
    act("sam", "acknowledge", 3);
    hold("sam", "'behind':'ALT-3','alert_ids':['ALT-1']");
    skipped("ALT-1", "differs from the cause in a label");
}

CASE(the_right_cause_replaces_a_wrong_one)
{
    named();
    until(200);
    assert_int_equal(hold("sam", "'behind':'ALT-2'"), WF_OK);
    got("200 ricardo NTFY ALT-2");
    act("ricardo", "snooze", 2);
    until(201);
    assert_string_equal(alert(3)->symptom->cause_id, "ALT-2");
    assert_null(alert(2)->ack_hold);
    assert_string_equal(alert(1)->symptom->cause_id, "ALT-2");
}

CASE(some_alerts_cannot_be_causes)
{
    three_alerts();
    act("tia", "acknowledge", 1);
    ok("tia", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    hold("tia", "'behind':'ALT-2'");
    refused(&rig.w, "NOT_A_CAUSE", "name ALT-1 as the cause");
    raise_with("db", "ticket", "CRITICAL", ",'ticket':true");
    while (next_message()) {
    }
    hold("tia", "'behind':'ALT-4'");
    refused(&rig.w, "NOT_A_CAUSE", "low urgency");
    recover(3);
    hold("tia", "'behind':'ALT-3'");
    refused(&rig.w, "ALERT_RESOLVED", "ALT-3");
    hold("tia", "'behind':'ALT-1','alert_ids':['ALT-99']");
    refused(&rig.w, "UNKNOWN_ALERT", "ALT-99");
}

CASE(three_services_are_asked_for_the_cause_also_to_correct_it)
{
    three_alerts();
    const Wf__GetOutageResponse *r = outage("ALT-2", "");
    assert_int_equal(r->n_alerting, 3);
    assert_string_equal(r->alerting[0]->alert->id, "ALT-1");
    assert_string_equal(r->alerting[2]->alert->service, "db");
    declare(&rig.w, "chris", "Outage");
    assert_int_equal(outage("", "INC-1")->n_alerting, 3);
    act("sam", "acknowledge", 3);
    hold("sam", "'behind':'ALT-3'");
    until(61);
    assert_int_equal(outage("ALT-2", "")->n_alerting, 3);
}

CASE(two_services_are_not_asked)
{
    three_alerts();
    recover(1);
    assert_int_equal(outage("ALT-2", "")->n_alerting, 0);
}

CASE(an_incident_lists_the_symptoms_by_team)
{
    answered_outage();
    ok("ada", "create_team", "'team':{'name':'zeta'}");
    change_service("web", "team", "'zeta'");
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
    raise_with("web", "b", "CRITICAL", "");
    raise_with("web", "c", "CRITICAL", "");
    recover(4);
    act("sam", "escalate", 5);
    got("0 tia NTFY ALT-5");
    const Wf__GetOutageResponse *r = outage("", "INC-1");
    assert_int_equal(r->n_outages, 1);
    assert_string_equal(r->outages[0]->worked_on_by, "sam");
    assert_int_equal(r->outages[0]->cause->symptoms->alerts, 2);
    assert_int_equal(r->outages[0]->n_services, 2);
    const Wf__ServiceSymptoms *web = r->outages[0]->services[0];
    assert_string_equal(web->team, "zeta");
    assert_int_equal(web->waiting * 100 + web->released * 10 + web->resolved, 111);
    assert_string_equal(web->alerts[0]->symptom->description, "Waiting for db (sam)");
    assert_int_equal(seconds_of(web->pages_at), 2400);
    assert_string_equal(outage("ALT-3", "")->outages[0]->cause->id, "ALT-1");
    assert_null(outage("", ""));
}

static int free_response(__attribute__((unused)) void **state)
{
    if (held)
        wf__hold_alerts_response__free_unpacked(held, NULL);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(without_a_list_it_takes_every_urgent_alert),
        PAGING_TEST(a_single_service_waits_beyond_thirty_minutes),
        PAGING_TEST(the_caller_must_be_involved),
        PAGING_TEST(the_commander_may_name_it),
        PAGING_TEST(an_unanswered_cause_keeps_paging_and_holds_for_its_ten_minutes),
        PAGING_TEST(a_neglected_cause_holds_nothing_until_it_is_answered),
        PAGING_TEST(it_skips_the_cause_s_service_and_its_dependencies),
        PAGING_TEST(it_skips_old_alerts),
        PAGING_TEST(it_skips_alerts_that_the_caller_could_not_snooze),
        PAGING_TEST(an_outsider_is_told_only_of_the_alerts_that_they_have_held),
        PAGING_TEST(it_compares_the_cause_s_labels),
        PAGING_TEST(the_right_cause_replaces_a_wrong_one),
        PAGING_TEST(some_alerts_cannot_be_causes),
        PAGING_TEST(three_services_are_asked_for_the_cause_also_to_correct_it),
        PAGING_TEST(two_services_are_not_asked),
        PAGING_TEST(an_incident_lists_the_symptoms_by_team),
    };

    return cmocka_run_group_tests(tests, NULL, free_response);
}
