// SPDX-License-Identifier: Apache-2.0
// The less common conditions of the rules of causes. tests/state/cause_mutants.py lists those that no test misses.
#include "outage_rig.h"

#include <glib.h>

#include "base/version.h"
#include "domain/pager/forward_key.h"
#include "state/core/db/marks.h"
#include "state/core/machine.h"
#include "thief.h"

#define CASE(name) static void name(__attribute__((unused)) void **state)

static void drain(void)
{
    while (next_message()) {
    }
}

static void snooze(int number)
{
    ok("sam", "snooze_alert", "'alert_id':'ALT-%d','duration':'86400s'", number);
}

static void waits_for(int number, const char *cause)
{
    assert_non_null(alert(number)->hold);
    assert_string_equal(alert(number)->hold->alert_id, cause);
}

// THIEF calls with it.
static void create_token(void)
{
    ok("tia", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

#define RESPONSE(type)                                                                             \
    wf__##type##_response__unpack(NULL, rig.w.result->response.len, rig.w.result->response.data)

// --- which alerts match -------------------------------------------------------------------------

CASE(watchfire_s_own_alert_is_neither_cause_nor_symptom)
{
    with_dependencies();
    add_service("watchfire", "chris", ",'depends_on':['db']");
    add_service("lost", "ada", ""); // she has no contact method
    change_service("shop", "dependsOn", "['watchfire']");
    raise_with("db", "db", "CRITICAL", "");
    snooze(1);
    raise_in("lost");
    until(60);
    assert_string_equal(alert(3)->service, "watchfire");
    is(3, TRIGGERED);
    act("chris", "acknowledge", 3);
    ask("chris", "hold_alerts", "'behind':'ALT-3'");
    refused(&rig.w, "NOT_A_CAUSE", "about Watchfire itself");
    recorded("");
    drain();
}

CASE(a_hotline_call_keeps_paging)
{
    answered_outage();
    raise_with("shop", "hotline/night/1", "CRITICAL",
               ",'labels':[{'name':'hotline','value':'night'}]");
    until(1);
    got("0 ricardo NTFY ALT-4");
    raise_with("db", "disk", "CRITICAL", "");
    act("sam", "acknowledge", 5);
    until(2);
    is(4, TRIGGERED);
}

CASE(a_cause_from_a_revoked_credential_releases_its_symptoms)
{
    with_dependencies();
    create_token();
    ok(THIEF, "trigger_alert", "'service':'db','signal':{'key':'a','summary':'a','severity':1}");
    got("0 sam NTFY ALT-1");
    snooze(1);
    raise_in("shop");
    is(2, SILENCED);
    revoke_at(100);
    got("100 ricardo NTFY ALT-2");
}

CASE(a_label_that_was_cut_does_not_match)
{
    g_autofree char *value = g_strnfill(4200, 'h');
    g_autofree char *label = g_strdup_printf(",'labels':[{'name':'host','value':'%s'}]", value);

    with_dependencies();
    change_service("db", "inhibitEqual", "['host']");
    raise_with("db", "db", "CRITICAL", label);
    got("0 sam NTFY ALT-1");
    raise_with("shop", "shop", "CRITICAL", label);
    got("0 ricardo NTFY ALT-2");
}

CASE(an_outsider_s_alert_holds_none_of_a_restricted_team)
{
    with_dependencies();
    ok("ada", "create_team", "'team':{'name':'sales','members':['ricardo'],'restricted':true}");
    change_service("shop", "team", "'sales'");
    ok("tia", "trigger_alert", "'service':'db','signal':{'key':'a','summary':'a','severity':1}");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    got("0 ricardo NTFY ALT-2");
}

CASE(a_cause_that_gets_worse_keeps_its_first_window)
{
    with_dependencies();
    raise_with("shop", "shop", "ERROR", "");
    raise_with("db", "db", "ERROR", "");
    until(1000);
    raise_in("db");
    act("sam", "acknowledge", 2);
    until(1001);
    waits_for(1, "ALT-2");
    drain();
}

CASE(a_moved_cause_releases_its_symptoms_at_once)
{
    answered_outage();
    add_service("cache", "sam", "");
    recover(2);
    until(100);
    ok("sam", "move_alert", "'alert_id':'ALT-1','service':'cache'");
    until(101);
    got("100 sam NTFY ALT-1");
    got("100 ricardo NTFY ALT-3");
}

CASE(a_shadow_cause_stops_no_alert_from_before_the_shadow_mode)
{
    with_dependencies();
    raise_in("web");
    got("0 tia NTFY ALT-1");
    change_service("db", "shadow", "true");
    change_service("web", "shadow", "true");
    raise_in("db");
    until(301);
    got("300 chris NTFY ALT-1");
    act("tia", "acknowledge", 1);
    ok("tia", "hold_alerts", "'behind':'ALT-2','alert_ids':['ALT-1']");
    Wf__HoldAlertsResponse *r = RESPONSE(hold_alerts);
    assert_int_equal(r->n_services, 0);
    wf__hold_alerts_response__free_unpacked(r, NULL);
}

// --- for how long they wait ---------------------------------------------------------------------

CASE(a_worse_cause_has_ten_more_minutes)
{
    with_dependencies();
    raise_with("db", "db", "ERROR", "");
    got("0 sam NTFY ALT-1");
    raise_with("shop", "shop", "ERROR", "");
    until(200);
    raise_in("db");
    got("200 sam NTFY ALT-1");
    until(801);
    got("800 ricardo NTFY ALT-2");
}

static const char *push_is_refused(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "REFUSED" : "SENT";
}

CASE(a_page_that_has_failed_holds_nothing)
{
    with_dependencies();
    change_service("db", "ackTimeout", "'300s'");
    raise_in("db");
    raise_in("shop");
    act("sam", "acknowledge", 1);
    until(299);
    rig.outcome = push_is_refused;
    until(301);
    is(2, TRIGGERED);
    recorded("");
    drain();
}

CASE(an_answer_that_expires_a_moment_late_still_pages_its_owner_first)
{
    unanswered_outage();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'1820s'");
    until(1900);
    got("1820 sam NTFY ALT-1");
    is(2, SILENCED);
}

CASE(maintenance_asks_again_in_place_of_an_expired_answer)
{
    answered_outage();
    recover(2);
    ok("ada", "update_service", "'service':{'name':'db','maintenance_ends_at':'%s'}",
       wf_rfc3339(rig.w.now + 7200000, (char[WF_RFC3339_SIZE]){0}));
    until(1);
    assert_int_equal(predicted(3), 2400);
    until(2401);
    got("1800 sam NTFY ALT-4"); // the request about the maintenance
    got("2400 ricardo NTFY ALT-3");
}

CASE(a_commander_s_action_counts_before_a_late_timer)
{
    answered_outage();
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
    until(1799);
    rig.w.now += 2000;
    ok("sam", "add_note", "'incident_id':'INC-1','text':'still restoring'");
    until(1802);
    is(1, ACKNOWLEDGED);
    drain();
}

CASE(another_cause_raises_the_limit_only_while_it_holds)
{
    without_dependencies();
    add_service("cache", "chris", "");
    change_service("web", "dependsOn", "['cache']");
    change_service("shop", "dependsOn", "['db','cache']");
    raise_in("cache");
    raise_in("web");
    raise_in("db");
    snooze(3);
    raise_in("shop");
    waits_for(4, "ALT-3");
    until(500);
    recover(2);
    until(1000);
    snooze(3);
    drain();
    until(1801);
    got("1800 ricardo NTFY ALT-4");
}

CASE(a_symptom_s_steps_count_from_its_release)
{
    unanswered_outage();
    recover(3);
    until(100);
    ok("ada", "create_silence", "'silence':{'name':'s','service':'db','ends_at':'%s'}",
       wf_rfc3339(rig.w.now + 3600000, (char[WF_RFC3339_SIZE]){0}));
    until(101);
    got("100 tia NTFY ALT-2");
    assert_int_equal(seconds_of(alert(2)->people[0]->paged_at), 100);
}

static void cause_waits_at_primary_pager(void)
{
    ok("ada", "create_primary_pager",
       "'primary_pager':{'name':'pd','type':1,'services':['db'],'forward':true}");
    ok("ada", "set_primary_pager_secret", "'name':'pd','sealed':'AQEB'");
    ok("ada", "set_primary_pager_secret", "'name':'pd','service':'db','sealed':'AgIC'");
    raise_in("db");
    raise_in("shop");
}

static void primary_pager_reports_answer(void)
{
    struct wf_arena a;

    wf_arena_init_sure(&a);
    ok(NULL, "primary_event",
       "'name':'pd','secret_hash':'dcj9BK2Rauw+PVy3akUrEWs9TQkSoKSF6fuOPSQOIQw=',"
       "'action':'PRIMARY_ACTION_ACKNOWLEDGED','key':'%s','service':'db','title':'Same',"
       "'created_ms':%lld,'at_ms':%lld",
       wf_forward_key(&a, 1, rig.began), (long long)rig.began, (long long)rig.w.now);
    wf_arena_free(&a);
}

CASE(an_answer_in_the_primary_pager_counts_for_thirty_minutes)
{
    with_dependencies();
    change_service("db", "ackTimeout", "'7200s'");
    change_service("shop", "inhibitFor", "'7200s'");
    cause_waits_at_primary_pager();
    assert_int_equal(predicted(2), 600);
    until(10);
    primary_pager_reports_answer();
    until(1000);
    raise_in("db");
    until(1811);
    got("1810 ricardo NTFY ALT-2");
    recorded("cannot reach ada"); // about the primary pager, to which the rig sends nothing
}

CASE(an_old_answer_in_the_primary_pager_counts_from_its_own_time)
{
    without_dependencies();
    change_service("db", "ackTimeout", "'7200s'");
    change_service("shop", "inhibitFor", "'7200s'");
    cause_waits_at_primary_pager();
    got("0 ricardo NTFY ALT-2");
    until(10);
    primary_pager_reports_answer();
    until(1000);
    change_service("shop", "dependsOn", "['db']");
    until(1811);
    got("1810 ricardo NTFY ALT-2");
    recorded("cannot reach ada"); // about the primary pager, to which the rig sends nothing
}

// --- late causes and recoveries -----------------------------------------------------------------

CASE(an_answer_leaves_an_alert_of_low_urgency_alone)
{
    with_dependencies();
    raise_with("shop", "shop", "INFO", ",'ticket':true");
    raise_in("db");
    act("sam", "acknowledge", 2);
    until(100);
    is(1, TRIGGERED);
    drain();
}

static void symptom_came_first(void)
{
    with_dependencies();
    raise_in("web");
    got("0 tia NTFY ALT-1");
    until(120);
    raise_in("db");
    got("120 sam NTFY ALT-2");
    until(130);
}

CASE(a_cause_that_recovers_unanswered_stops_nothing)
{
    symptom_came_first();
    recover(2);
    until(301);
    got("300 chris NTFY ALT-1");
}

CASE(a_person_who_resolves_the_cause_stops_its_symptoms)
{
    symptom_came_first();
    act("sam", "resolve", 2);
    until(131);
    is(1, SILENCED);
    until(731);
    got("730 tia NTFY ALT-1");
}

CASE(a_recovered_cause_s_page_holds_an_alert_that_was_still_waiting)
{
    with_dependencies();
    change_service("shop", "waitBeforePaging", "'120s'");
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    until(100);
    recover(1);
    until(601);
    got("600 ricardo NTFY ALT-2");
    until(1000);
}

CASE(a_dependency_that_had_paged_before_it_waited_still_pages_first)
{
    without_dependencies();
    change_service("shop", "dependsOn", "['db']");
    change_service("web", "dependsOn", "['shop']");
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    raise_in("web");
    until(60);
    raise_in("db");
    got("60 sam NTFY ALT-3");
    act("sam", "acknowledge", 3);
    until(1000);
    recover(3);
    until(2199);
    got("1600 ricardo NTFY ALT-1");
    quiet();
    until(2201);
    got("2200 tia NTFY ALT-2");
}

CASE(a_cause_without_symptoms_is_forgotten)
{
    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    recover(1);
    until(601);
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM causes", ""), 0);
}

CASE(a_merged_cause_s_repeats_do_not_extend_its_grace)
{
    answered_outage();
    add_service("cache", "sam", "");
    recover(2);
    until(100);
    raise_in("cache");
    got("100 sam NTFY ALT-4");
    ok("sam", "merge_alert", "'alert_id':'ALT-1','into':'ALT-4'");
    until(500);
    raise_in("db");
    until(701);
    got("700 ricardo NTFY ALT-3");
}

CASE(another_open_cause_takes_over_at_once)
{
    answered_outage();
    until(100);
    raise_with("db", "disk", "CRITICAL", "");
    got("100 sam NTFY ALT-4");
    until(200);
    recover(1);
    until(201);
    waits_for(2, "ALT-4");
}

CASE(a_later_alert_takes_nothing_from_an_open_cause)
{
    unanswered_outage();
    snooze(1);
    until(1700);
    raise_with("db", "disk", "CRITICAL", "");
    got("1700 sam NTFY ALT-4");
    recover(2);
    until(1801);
    got("1800 ricardo NTFY ALT-3");
}

static void cause_recovers_late(void)
{
    answered_outage();
    add_service("cache", "sam", "");
    change_service("shop", "dependsOn", "['db','cache']");
    until(1000);
    recover(1);
    recover(2);
    until(1300);
}

CASE(another_dependency_s_later_alert_takes_nothing_over)
{
    cause_recovers_late();
    raise_in("cache");
    got("1300 sam NTFY ALT-4");
    until(1601);
    got("1600 ricardo NTFY ALT-3");
}

CASE(a_later_alert_keeps_the_symptoms_after_the_first_is_forgotten)
{
    cause_recovers_late();
    raise_in("db");
    got("1300 sam NTFY ALT-4");
    until(1850);
    raise_in("shop");
    until(1901);
    got("1900 ricardo NTFY ALT-3");
}

// --- ways out -----------------------------------------------------------------------------------

CASE(a_moved_alert_of_low_urgency_does_not_wait)
{
    answered_outage();
    add_service("cache", "chris", "");
    raise_with("cache", "cache", "INFO", ",'ticket':true");
    ok("ada", "update_service", "'service':{'name':'shop','maintenance_ends_at':'%s'}",
       wf_rfc3339(rig.w.now + 100000, (char[WF_RFC3339_SIZE]){0}));
    ok("chris", "move_alert", "'alert_id':'ALT-4','service':'shop'");
    until(101);
    is(4, TRIGGERED);
    drain();
}

// ALT-1 of db is named for web's ALT-2 and shop's ALT-3, but nobody works on it.
static void named_in_vain(void)
{
    without_dependencies();
    raise_in("db");
    raise_in("web");
    raise_with("shop", "shop", "ERROR", "");
    act("tia", "acknowledge", 2);
    until(700);
    ok("tia", "hold_alerts", "'behind':'ALT-1'");
    until(710);
}

static void answer_does_not_stop_shop(void)
{
    act("sam", "acknowledge", 1);
    until(720);
    is(3, TRIGGERED);
    drain();
}

CASE(an_alert_that_is_reassigned_after_the_naming_keeps_paging)
{
    named_in_vain();
    ok("ricardo", "reassign_alert", "'alert_id':'ALT-3','targets':['chris']");
    answer_does_not_stop_shop();
}

CASE(an_alert_that_gets_worse_after_the_naming_keeps_paging)
{
    named_in_vain();
    raise_in("shop");
    answer_does_not_stop_shop();
}

CASE(a_release_takes_only_the_listed_services)
{
    answered_outage();
    until(100);
    ok("chris", "release_alerts", "'behind':'ALT-1','services':['shop']");
    Wf__ReleaseAlertsResponse *r = RESPONSE(release_alerts);
    assert_int_equal(r->released, 1);
    assert_string_equal(r->services[0], "shop");
    wf__release_alerts_response__free_unpacked(r, NULL);
    until(101);
    got("100 ricardo NTFY ALT-3");
    ok("chris", "release_alerts", "'behind':'ALT-1','services':['shop']");
    assert_int_equal(recorded("stopped the alerts of"), 1);
    recover(3);
    assert_int_equal(wf_mark(&rig.w.s->db, WF_MARK_RELEASED, "3", ""), 0);
}

CASE(a_wrong_release_is_refused)
{
    static const char *const requests[][2] = {
        {"'behind':''", "behind"},
        {"'behind':'ALT-9'", "ALT-9"},
        {"'behind':'ALT-1','team':'nobody'", "nobody"},
        {"'behind':'ALT-1','services':['nothing']", "nothing"},
        {"'behind':'ALT-1','services':['shop','shop']", "shop"}};

    answered_outage();
    for (size_t i = 0; i < G_N_ELEMENTS(requests); i++) {
        assert_int_not_equal(ask("chris", "release_alerts", "%s", requests[i][0]), WF_OK);
        assert_non_null(strstr(rig.w.result->messages[0], requests[i][1]));
    }
    until(1);
}

// --- naming -------------------------------------------------------------------------------------

CASE(a_naming_reports_each_service_once_and_what_it_skips)
{
    static const char *const reasons[] = {"already resolved", "never waits", "request for"};

    without_dependencies();
    raise_in("db");
    raise_with("shop", "a", "CRITICAL", "");
    raise_with("shop", "b", "CRITICAL", "");
    raise_in("web");
    recover(4);
    raise_with("web", "", "CRITICAL", ",'test':true");
    ok("sam", "call_people", "'targets':['chris'],'why':'Help'");
    act("sam", "acknowledge", 1);
    ok("sam", "hold_alerts",
       "'behind':'ALT-1','alert_ids':['ALT-1','ALT-2','ALT-3','ALT-4','ALT-5','ALT-6']");
    Wf__HoldAlertsResponse *r = RESPONSE(hold_alerts);
    assert_string_equal(r->cause->id, "ALT-1");
    assert_int_equal(r->n_services, 1);
    assert_int_equal(r->n_skipped, 3);
    assert_string_equal(r->skipped[0]->service, "web");
    for (size_t i = 0; i < G_N_ELEMENTS(reasons); i++)
        assert_non_null(strstr(r->skipped[i]->reason, reasons[i]));
    wf__hold_alerts_response__free_unpacked(r, NULL);
    drain();
}

CASE(a_naming_has_limits)
{
    g_autoptr(GString) ids = g_string_new("'ALT-2'");

    answered_outage();
    recover(2);
    for (int i = 1; i < 1000; i++)
        g_string_append(ids, ",'ALT-2'");
    ok("sam", "hold_alerts", "'behind':'ALT-1','alert_ids':[%s]", ids->str);
    Wf__HoldAlertsResponse *r = RESPONSE(hold_alerts);
    assert_int_equal(r->n_skipped, 100);
    wf__hold_alerts_response__free_unpacked(r, NULL);
    assert_int_equal(
        ask("sam", "hold_alerts", "'behind':'ALT-1','alert_ids':[%s,'ALT-3']", ids->str),
        WF_INVALID_ARGUMENT);
}

CASE(a_link_says_what_it_has_done)
{
    without_dependencies();
    raise_in("db");
    unsigned page = got("0 sam NTFY ALT-1")->page;
    raise_in("shop");
    raise_in("web");
    recover(3);
    drain();
    assert_int_not_equal(ask(NULL, "answer", "'page':%u,'hold':{'behind':'ALT-9'}", page), WF_OK);
    ok(NULL, "answer", "'page':%u,'hold':{'behind':'ALT-1','alert_ids':['ALT-2','ALT-3']}", page);
    assert_string_equal(answered(), "The alerts of shop wait while somebody works on ALT-1. "
                                    "Skipped: ALT-3 (web) is already resolved.");
    until(100);
    assert_int_not_equal(ask(NULL, "answer", "'page':%u,'release':{'behind':'ALT-9'}", page),
                         WF_OK);
    ok(NULL, "answer", "'page':%u,'release':{'behind':'ALT-1'}", page);
    assert_string_equal(answered(), "The alerts of shop no longer wait.");
    until(101);
    got("100 ricardo NTFY ALT-2");
}

CASE(a_naming_by_somebody_else_is_no_work_on_the_cause)
{
    without_dependencies();
    raise_in("db");
    raise_in("web");
    raise_in("shop");
    snooze(1);
    until(500);
    act("tia", "acknowledge", 2);
    ok("tia", "hold_alerts", "'behind':'ALT-1'");
    until(501);
    assert_int_equal(predicted(3), 1800);
    drain();
}

CASE(a_commander_s_naming_is_activity_in_the_incident)
{
    without_dependencies();
    raise_in("db");
    raise_in("shop");
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
    until(500);
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    assert_int_equal(seconds_of(incident(&rig.w, "INC-1")->commander_active_at), 500);
    drain();
}

CASE(a_named_cause_comes_before_a_dependency)
{
    answered_outage();
    add_service("cache", "chris", "");
    raise_in("cache");
    got("0 chris NTFY ALT-4");
    act("chris", "acknowledge", 4);
    ok("chris", "hold_alerts", "'behind':'ALT-4','alert_ids':['ALT-2']");
    until(1);
    waits_for(2, "ALT-4");
}

CASE(a_naming_outlasts_its_symptoms)
{
    without_dependencies();
    raise_in("db");
    raise_in("shop");
    act("ricardo", "acknowledge", 2);
    ok("ricardo", "hold_alerts", "'behind':'ALT-1'");
    until(100);
    recover(2);
    until(700);
    act("sam", "acknowledge", 1);
    raise_in("shop");
    waits_for(3, "ALT-1");
    drain();
}

CASE(a_revocation_releases_all_that_its_credential_has_named)
{
    without_dependencies();
    create_token();
    raise_in("db");
    raise_in("shop");
    raise_in("web");
    snooze(1);
    act("tia", "acknowledge", 3);
    ok(THIEF, "hold_alerts", "'behind':'ALT-1'");
    drain();
    revoke_at(100);
    got("100 ricardo NTFY ALT-2");
}

// --- the upgrade --------------------------------------------------------------------------------

static int open_at_schema_8(void **state)
{
    world_schema = WF_SCHEMA_8;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}
#define UPGRADE_TEST(name) cmocka_unit_test_setup_teardown(name, open_at_schema_8, rig_close)

static void migrate_at(int64_t s)
{
    until(s);
    ok(NULL, "migrate", "'schema':9");
    until(s + 1);
}

CASE(an_alert_from_before_the_upgrade_holds_new_symptoms)
{
    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    migrate_at(100);
    raise_in("shop");
    waits_for(2, "ALT-1");
}

CASE(the_upgrade_keeps_a_symptom_that_is_older_than_its_cause)
{
    with_dependencies();
    change_service("shop", "waitBeforePaging", "'60s'");
    change_service("shop", "inhibitFor", "'7200s'");
    raise_in("shop");
    raise_in("db");
    got("0 sam NTFY ALT-2");
    migrate_at(100);
    waits_for(1, "ALT-2");
    until(601);
    got("600 ricardo NTFY ALT-1");
}

CASE(the_upgrade_releases_from_a_milder_alert_that_leads_a_group)
{
    with_dependencies();
    change_service("db", "groupBy", "['service']");
    raise_with("db", "db", "ERROR", "");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    migrate_at(100);
    got("100 ricardo NTFY ALT-2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(watchfire_s_own_alert_is_neither_cause_nor_symptom),
        PAGING_TEST(a_hotline_call_keeps_paging),
        PAGING_TEST(a_cause_from_a_revoked_credential_releases_its_symptoms),
        PAGING_TEST(a_label_that_was_cut_does_not_match),
        PAGING_TEST(an_outsider_s_alert_holds_none_of_a_restricted_team),
        PAGING_TEST(a_cause_that_gets_worse_keeps_its_first_window),
        PAGING_TEST(a_moved_cause_releases_its_symptoms_at_once),
        PAGING_TEST(a_shadow_cause_stops_no_alert_from_before_the_shadow_mode),
        PAGING_TEST(a_worse_cause_has_ten_more_minutes),
        PAGING_TEST(a_page_that_has_failed_holds_nothing),
        PAGING_TEST(an_answer_that_expires_a_moment_late_still_pages_its_owner_first),
        PAGING_TEST(maintenance_asks_again_in_place_of_an_expired_answer),
        PAGING_TEST(a_commander_s_action_counts_before_a_late_timer),
        PAGING_TEST(another_cause_raises_the_limit_only_while_it_holds),
        PAGING_TEST(a_symptom_s_steps_count_from_its_release),
        PAGING_TEST(an_answer_in_the_primary_pager_counts_for_thirty_minutes),
        PAGING_TEST(an_old_answer_in_the_primary_pager_counts_from_its_own_time),
        PAGING_TEST(an_answer_leaves_an_alert_of_low_urgency_alone),
        PAGING_TEST(a_cause_that_recovers_unanswered_stops_nothing),
        PAGING_TEST(a_person_who_resolves_the_cause_stops_its_symptoms),
        PAGING_TEST(a_recovered_cause_s_page_holds_an_alert_that_was_still_waiting),
        PAGING_TEST(a_dependency_that_had_paged_before_it_waited_still_pages_first),
        PAGING_TEST(a_cause_without_symptoms_is_forgotten),
        PAGING_TEST(a_merged_cause_s_repeats_do_not_extend_its_grace),
        PAGING_TEST(another_open_cause_takes_over_at_once),
        PAGING_TEST(a_later_alert_takes_nothing_from_an_open_cause),
        PAGING_TEST(another_dependency_s_later_alert_takes_nothing_over),
        PAGING_TEST(a_later_alert_keeps_the_symptoms_after_the_first_is_forgotten),
        PAGING_TEST(a_moved_alert_of_low_urgency_does_not_wait),
        PAGING_TEST(an_alert_that_is_reassigned_after_the_naming_keeps_paging),
        PAGING_TEST(an_alert_that_gets_worse_after_the_naming_keeps_paging),
        PAGING_TEST(a_release_takes_only_the_listed_services),
        PAGING_TEST(a_wrong_release_is_refused),
        PAGING_TEST(a_naming_reports_each_service_once_and_what_it_skips),
        PAGING_TEST(a_naming_has_limits),
        PAGING_TEST(a_link_says_what_it_has_done),
        PAGING_TEST(a_naming_by_somebody_else_is_no_work_on_the_cause),
        PAGING_TEST(a_commander_s_naming_is_activity_in_the_incident),
        PAGING_TEST(a_named_cause_comes_before_a_dependency),
        PAGING_TEST(a_naming_outlasts_its_symptoms),
        PAGING_TEST(a_revocation_releases_all_that_its_credential_has_named),
        UPGRADE_TEST(an_alert_from_before_the_upgrade_holds_new_symptoms),
        UPGRADE_TEST(the_upgrade_keeps_a_symptom_that_is_older_than_its_cause),
        UPGRADE_TEST(the_upgrade_releases_from_a_milder_alert_that_leads_a_group),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
