// SPDX-License-Identifier: Apache-2.0
// Causes and symptoms when things happen late, at once, or are taken back: receipts, stalls, slices, clocks and revocations.
#include "outage_rig.h"

#include <string.h>

#include "base/version.h"
#include "state/core/machine.h"
#include "thief.h"

#define CASE(name) static void name(__attribute__((unused)) void **state)
#define HOST(name) ",'labels':[{'name':'host','value':'" name "'}]"

static void drain(void)
{
    while (next_message()) {
    }
}

static const char *sms_awaits_receipt(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "RECEIPT" : "SENT";
}

// Returns the number of the SMS that pages ada for ALT-1.
static unsigned cause_awaits_receipt(void)
{
    contact("ada", "SMS", "");
    ok("ada", "update_policy", "'policy':{'name':'db','steps':[" STEP("ada", 86400) "]}");
    rig.outcome = sms_awaits_receipt;
    raise_in("db");
    return got("0 ada SMS ALT-1")->page;
}

static void receipt(unsigned page, const char *outcome)
{
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_%s'", page, outcome);
}

// web has one dependency more than shop, so it is looked at a millisecond later.
CASE(a_receipt_during_the_release_holds_the_rest_for_ten_minutes)
{
    with_dependencies();
    add_service("api", "chris", ",'depends_on':['db']");
    change_service("web", "dependsOn", "['api']");
    unsigned page = cause_awaits_receipt();
    raise_in("web");
    raise_in("shop");
    until(30);
    got("30 ricardo NTFY ALT-3");
    receipt(page, "DELIVERED");
    until(599);
    is(2, SILENCED);
    until(601);
    got("600 tia NTFY ALT-2");
}

CASE(a_late_receipt_holds_new_symptoms)
{
    with_dependencies();
    unsigned page = cause_awaits_receipt();
    until(60);
    receipt(page, "DELIVERED");
    raise_in("shop");
    assert_int_equal(predicted(2), 600);
    until(601);
    got("600 ricardo NTFY ALT-2");
}

CASE(a_late_receipt_counts_also_after_the_recovery)
{
    with_dependencies();
    change_service("shop", "waitBeforePaging", "'120s'");
    unsigned page = cause_awaits_receipt();
    raise_in("shop");
    until(60);
    receipt(page, "DELIVERED");
    recover(1);
    until(599);
    drain();
    is(2, SILENCED);
    until(601);
    got("600 ricardo NTFY ALT-2");
}

CASE(a_forecast_does_not_wait_for_a_page_that_is_overdue)
{
    Wf__SimulateAlertRequest q = WF__SIMULATE_ALERT_REQUEST__INIT;
    Google__Protobuf__Timestamp at;

    with_dependencies();
    cause_awaits_receipt();
    until(60);
    wf_timestamp_init(q.at = &at, rig.w.now);
    q.service = "shop";
    const Wf__SimulateAlertResponse *r = query(&rig.w, &q.base);
    assert_int_equal(seconds_of(r->people[0]->paged_at), 60);
}

CASE(an_outage_stays_widespread_after_its_first_cause_is_forgotten)
{
    without_dependencies();
    change_service("shop", "dependsOn", "['db']");
    change_service("web", "dependsOn", "['shop']");
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("web");
    raise_in("shop");
    act("sam", "acknowledge", 1);
    until(1500);
    recover(1);
    until(2300);
    got("2100 ricardo NTFY ALT-3");
    raise_in("web");
    assert_int_equal(predicted(2), 2700);
}

// The symptom's own timer, for the limit of a single service, comes before the cause's.
CASE(a_stall_over_two_timers_pages_only_the_owner)
{
    unanswered_outage();
    until(60);
    act("sam", "acknowledge", 1);
    until(61);
    raise_with("shop", "late", "CRITICAL", "");
    ok("ada", "update_service", "'service':{'name':'web','ack_timeout':'1790s'}");
    until(62);
    act("tia", "acknowledge", 2);
    stall_until(1900);
    until(1901);
    got("1900 sam NTFY ALT-1");
    is(2, ACKNOWLEDGED);
}

CASE(a_page_counts_before_its_slices_are_done)
{
    with_dependencies();
    rig.w.s->slicing = (struct wf_slicing){.alerts = 1, .pause_ms = 900000};
    change_service("db", "inhibitEqual", "['host']");
    raise_with("db", "a", "ERROR", "");
    got("0 sam NTFY ALT-1");
    raise_with("db", "b", "ERROR", "");
    raise_with("db", "c", "ERROR", "");
    raise_with("db", "d", "ERROR", "");
    raise_with("db", "e", "ERROR", HOST("h1"));
    until(120);
    got("60 sam NTFY ALT-2+3");
    raise_with("shop", "shop", "ERROR", HOST("h1"));
    assert_int_equal(predicted(6), 660);
    rig.w.s->slicing = (struct wf_slicing){0};
    until(661);
    got("660 ricardo NTFY ALT-6");
    until(2000);
}

static void set_clock_back(int64_t s)
{
    assert_int_equal(world_tick(&rig.w), WF_OK);
    rig.w.now -= s * 1000;
    rig.began -= s * 1000; // so that the tests' times go on
    assert_int_equal(world_tick(&rig.w), WF_OK);
}

CASE(a_clock_that_is_set_back_pages_the_symptoms)
{
    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    until(100);
    set_clock_back(7200);
    until(110);
    got("105 ricardo NTFY ALT-2"); // after the wait for spools
    raise_in("web");
    assert_int_equal(predicted(3), 600);
    until(601);
    got("600 tia NTFY ALT-3");
}

CASE(a_page_from_before_the_clock_was_set_back_is_no_work)
{
    with_dependencies();
    change_service("db", "ackTimeout", "'300s'");
    raise_in("db");
    got("0 sam NTFY ALT-1");
    until(10);
    act("sam", "acknowledge", 1);
    until(100);
    set_clock_back(7200);
    raise_in("shop");
    until(311);
    got("310 sam NTFY ALT-1");
    until(911);
    got("910 ricardo NTFY ALT-2");
}

CASE(an_attached_symptom_has_the_grace_after_its_incident)
{
    answered_outage();
    change_service("shop", "ackTimeout", "'300s'");
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
    act("ricardo", "acknowledge", 3);
    ok("ricardo", "attach_alert", "'alert_id':'ALT-3','incident_id':'INC-1'");
    until(1000);
    recover(1);
    recover(2);
    ok("sam", "change_incident_state", "'incident_id':'INC-1','to':'INCIDENT_STATE_RESOLVED'");
    until(1599);
    is(3, ACKNOWLEDGED);
    drain();
    until(1601);
    got("1600 ricardo NTFY ALT-3");
}

CASE(a_renamed_service_is_still_a_single_service)
{
    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_with("shop", "a", "CRITICAL", "");
    raise_with("shop", "b", "CRITICAL", "");
    recover(2);
    ok("ada", "rename_service", "'name':'shop','new_name':'store'");
    until(500);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    until(1801);
    got("1800 ricardo NTFY ALT-3");
}

// THIEF calls with it.
static void create_token(void)
{
    ok("tia", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

CASE(a_revoked_credential_s_naming_ends)
{
    without_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    got("0 ricardo NTFY ALT-2");
    raise_in("web");
    got("0 tia NTFY ALT-3");
    act("sam", "acknowledge", 1);
    ok("sam", "hold_alerts", "'behind':'ALT-1','alert_ids':['ALT-3']");
    create_token();
    act(THIEF, "acknowledge", 2);
    ok(THIEF, "hold_alerts", "'behind':'ALT-1','alert_ids':['ALT-2']");
    revoke_at(100);
    until(101);
    is(2, TRIGGERED);
    is(3, SILENCED);
    got("100 ricardo NTFY ALT-2");
}

CASE(a_revoked_answer_pages_the_owner_before_any_symptom)
{
    unanswered_outage();
    create_token();
    act(THIEF, "acknowledge", 1);
    revoke_at(1000);
    until(1599);
    got("1000 sam NTFY ALT-1");
    recover(2);
    until(1601);
    got("1600 ricardo NTFY ALT-3");
}

CASE(a_simulation_gives_the_time_of_the_page)
{
    Wf__SimulateAlertRequest q = WF__SIMULATE_ALERT_REQUEST__INIT;
    Google__Protobuf__Timestamp at;

    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("web");
    act("sam", "acknowledge", 1);
    wf_timestamp_init(q.at = &at, rig.w.now);
    q.service = "shop";
    const Wf__SimulateAlertResponse *r = query(&rig.w, &q.base);
    assert_int_equal(seconds_of(r->people[0]->paged_at), 2400);
    assert_non_null(strstr(r->notes[0], "waits for ALT-1 of db until"));
}

CASE(the_holds_survive_a_restart)
{
    unanswered_outage();
    world_reopen(&rig.w);
    recover(2);
    until(601);
    got("600 ricardo NTFY ALT-3");
}

static int open_at_schema_8(void **state)
{
    world_schema = WF_SCHEMA_8;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

CASE(the_upgrade_keeps_symptoms_and_releases_the_rest)
{
    with_dependencies();
    raise_with("db", "db", "ERROR", "");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    raise_with("web", "web", "ERROR", "");
    raise_in("shop");
    is(3, SILENCED);
    until(100);
    ok(NULL, "migrate", "'schema':9");
    until(1000);
    got("100 ricardo NTFY ALT-3");
    recover(1);
    until(1601);
    got("1600 tia NTFY ALT-2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_receipt_during_the_release_holds_the_rest_for_ten_minutes),
        PAGING_TEST(a_late_receipt_holds_new_symptoms),
        PAGING_TEST(a_late_receipt_counts_also_after_the_recovery),
        PAGING_TEST(a_forecast_does_not_wait_for_a_page_that_is_overdue),
        PAGING_TEST(an_outage_stays_widespread_after_its_first_cause_is_forgotten),
        PAGING_TEST(a_stall_over_two_timers_pages_only_the_owner),
        PAGING_TEST(a_page_counts_before_its_slices_are_done),
        PAGING_TEST(a_clock_that_is_set_back_pages_the_symptoms),
        PAGING_TEST(a_page_from_before_the_clock_was_set_back_is_no_work),
        PAGING_TEST(an_attached_symptom_has_the_grace_after_its_incident),
        PAGING_TEST(a_renamed_service_is_still_a_single_service),
        PAGING_TEST(a_revoked_credential_s_naming_ends),
        PAGING_TEST(a_revoked_answer_pages_the_owner_before_any_symptom),
        PAGING_TEST(a_simulation_gives_the_time_of_the_page),
        PAGING_TEST(the_holds_survive_a_restart),
        cmocka_unit_test_setup_teardown(the_upgrade_keeps_symptoms_and_releases_the_rest,
                                        open_at_schema_8, rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
