// SPDX-License-Identifier: Apache-2.0
// Silences, routes, groups, dependencies, support hours and leases. Time begins on Saturday,
// 2012-06-30, at 03:18 UTC.
#include "paging_rig.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "state/core/machine.h"
#include "state/core/db/rows.h"
#include "state/paging.h"

#define IN_AN_HOUR "'ends_at':'2012-06-30T04:18:00Z'"
#define HOST(h)    "'labels':[{'name':'host','value':'" h "'}]"
#define PRAGUE(version, offset)                                                                    \
    "'name':'Europe/Prague','time_zones':'" version "','starts':[0],'offsets':[" #offset "]"
// Ends a request, and adds the clock that a front would.
#define IN_PRAGUE     "'time_zone':'Europe/Prague'}},'clock':{" PRAGUE("2012b", 7200)
#define silence(json) ask("sam", "create_silence", "'silence':{'name':'s'," json "}")
#define set_web(json) ok("ada", "update_service", "'service':{'name':'web'," json "}")
#define is(n, s)      assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)

// sam is paged for web, and tia for db.
static void two_services(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 86400) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
}

static void trigger(const char *service, const char *key, const char *json)
{
    ok("ada", "trigger_alert", "'service':'%s','signal':{'key':'%s',%s}", service, key, json);
}

static void lease(const char *action)
{
    ok(NULL, "intake",
       "'key_hash':" KEY
       ",'items':[{'action':'INTAKE_ACTION_%s','lease_seconds':240,'signal':{'key':'a'}}]",
       action);
}

// --- silences -----------------------------------------------------------------------------------

static void b12_a_silence_stops_what_matches_and_it_begins_again(void **state)
{
    (void)state;
    two_services();
    steps(STEP("sam", 300) "," STEP("tia", 86400));
    trigger("web", "running", HOST("db1"));
    got("0 sam NTFY ALT-1");
    assert_int_equal(silence("'matchers':['host=~db[0-9]']," IN_AN_HOUR), WF_OK);
    until(100);
    is(1, SILENCED);
    world_reopen(&rig.w);
    trigger("web", "goes", HOST("db2"));
    trigger("db", "other", HOST("db22"));
    got("100 tia NTFY ALT-3");
    intake("RESOLVE", "goes");
    until(4000);
    got("3600 sam NTFY ALT-1");
    got("3900 tia NTFY ALT-1");
    assert_int_equal(recorded("is held back by the silence s until 2012-06-30T04:18:00Z"), 2);
    act("sam", "resolve", 1);
    act("sam", "resolve", 3);
    until(90000);
    assert_int_equal(recorded("The silence s has ended, and is deleted"), 1);
}

static void escalating_overrules_a_silence_and_deleting_ends_it(void **state)
{
    (void)state;
    two_services();
    silence("'service':'web'," IN_AN_HOUR);
    fire("a");
    fire("b");
    act("tia", "escalate", 1);
    got("0 sam NTFY ALT-1");
    until(100);
    is(1, TRIGGERED);
    ok("sam", "delete_silence", "'name':'s'");
    until(4000);
    got("100 sam NTFY ALT-2");
}

static void a_silence_recurs_by_the_newest_clock(void **state)
{
    (void)state;
    two_services();
    ok("sam", "create_silence",
       "'silence':{'name':'s','service':'web','hours':[{'starts':'04:00','ends':'06:00'}]"
       "," IN_PRAGUE);
    fire("a");
    until(86400);
    got("2520 sam NTFY ALT-1");
    is(1, SILENCED);
    assert_string_equal(wf_state_clock_wanted(rig.w.r, "", "2012c", 0), "Europe/Prague");
    ok(NULL, "renew_clock", PRAGUE("2012c", 9000));
    ok(NULL, "renew_clock", PRAGUE("2012a", 0));
    assert_null(wf_state_clock_wanted(rig.w.r, "", "2012c", 0));
    until(100000);
    got("87120 sam NTFY ALT-1");
}

static void a_silence_must_end_and_be_readable(void **state)
{
    (void)state;
    silence("'service':'web'");
    refused(&rig.w, "REQUIRED", "needs an end");
    ask("sam", "create_silence", "'silence':{'name':'s','service':'web','hours':[{}]," IN_PRAGUE);
    refused(&rig.w, "REQUIRED", "leave a gap");
    silence("'service':'web','ends_at':'2014-01-01T00:00:00Z'");
    refused(&rig.w, "OUT_OF_RANGE", "366 days");
    silence("'matchers':['a!=b']," IN_AN_HOUR);
    refused(&rig.w, "BAD_MATCHER", "every alert");
    silence("'matchers':['a=~(']," IN_AN_HOUR);
    refused(&rig.w, "BAD_MATCHER", "a ) is missing");
    silence("'service':'web','time_zone':'Europe/Prague'," IN_AN_HOUR);
    refused(&rig.w, "UNKNOWN_TIME_ZONE", "Prague");
}

static void costly_alerts(int n)
{
    ok("sam", "create_service", "'service':{'name':'slow'}");
    for (int i = 0; i < n; i++)
        ok("sam", "trigger_alert", "'service':'slow','signal':{'summary':'%01000d'}", 0);
    recorded("pages nobody");
    silence("'service':'slow','matchers':['summary=~(.*){300}']," IN_AN_HOUR);
}

static void costly_alerts_let_other_services_go_first(void **state)
{
    (void)state;
    two_services();
    steps(STEP("sam", 1) "," STEP("tia", 86400));
    fire("a");
    costly_alerts(60);
    world_tick(&rig.w);
    rig.w.now += 2000;
    world_tick(&rig.w);
    assert_int_equal(alert(1)->step, 2);
    until(2);
    got("0 sam NTFY ALT-1");
    got("2 tia NTFY ALT-1");
    assert_int_equal(recorded("take too long to match"), 60);
}

static void one_entry_matches_few_of_the_alerts_that_it_attaches(void **state)
{
    enum { N = 6 };
    Wf__AttachAlertRequest r = WF__ATTACH_ALERT_REQUEST__INIT;
    struct wf_bytes commands[N], results[N];

    (void)state;
    declare(&rig.w, "ada", "one");
    declare(&rig.w, "ada", "two");
    costly_alerts(1);
    r.alert_id = "ALT-1";
    for (int i = 0; i < N; i++) {
        r.incident_id = i % 2 ? "INC-1" : "INC-2";
        commands[i].data = world_pack(&rig.w, "sam", &r.base, &commands[i].len);
    }
    assert_int_equal(world_batch(&rig.w, commands, N, results), WF_OK);
    for (int i = 0; i < N; i++)
        free((void *)(uintptr_t)commands[i].data);
    assert_int_equal(recorded("attached ALT-1"), N);
    assert_int_equal(recorded("take too long to match"), 4);
}

static void steps_that_reach_nobody_count_as_work(void **state)
{
#define FOUR(x) x "," x "," x "," x
#define ITEMS   FOUR(FOUR("{'action':'INTAKE_ACTION_TRIGGER','signal':{}}"))
    (void)state;
    steps(FOUR(FOUR("{'commanders':true}")));
    ok(NULL, "intake", "'key_hash':" KEY ",'items':[" ITEMS "]");
    assert_int_equal(alert(16)->step, 0);
    until(0);
    assert_int_equal(recorded("there is no commander rotation"), 16 * 16);
}

static void rules_that_take_too_long_let_the_alert_page(void **state)
{
    (void)state;
    two_services();
    silence("'service':'web','matchers':['summary=~(.*){300}']," IN_AN_HOUR);
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['summary=~(.*){300}'],'to_service':'db'}");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'%01000d'}", 0);
    got("0 sam NTFY ALT-1");
    assert_int_equal(recorded("take too long to match"), 2);
}

// --- routes -------------------------------------------------------------------------------------

#define ROUTE "'route':{'name':'r%d','service':'web','position':2,'to_label':'host'}"

static void b32_a_routed_alert_keeps_its_key(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_route", ROUTE, 1);
    trigger("web", "a", HOST("db"));
    got("0 tia NTFY ALT-1");
    trigger("web", "b", HOST("unknown"));
    got("0 sam NTFY ALT-2");
    ok("ada", "create_route", "'route':{'name':'z','service':'web','to_service':'web'}");
    trigger("web", "c", HOST("db"));
    assert_string_equal(alert(3)->service, "web");
    ok("ada", "delete_route", "'name':'r1'");
    ok("ada", "delete_route", "'name':'z'");
    world_reopen(&rig.w);
    fire("a");
    assert_int_equal(alert(1)->count, 2);
    intake("RESOLVE", "a");
    is(1, RESOLVED);
    fire("a");
    assert_string_equal(alert(4)->service, "web");
    assert_int_equal(recorded("came from web by the route r1"), 1);
}

static void a_route_gives_no_power_over_the_targets_own_alerts(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_route", "'route':{'name':'r','service':'web','to_service':'db'}");
    trigger("db", "before", HOST("x"));
    got("0 tia NTFY ALT-1");
    fire("before");
    intake("RESOLVE", "before");
    is(1, TRIGGERED);
    is(2, RESOLVED);
    fire("after");
    intake("ACKNOWLEDGE", "after");
    trigger("db", "after", HOST("x"));
    is(3, ACKNOWLEDGED);
    is(4, TRIGGERED);
}

static void routes_are_their_services_managers_and_limited(void **state)
{
    (void)state;
    ask("sam", "create_route", ROUTE, 0);
    refused(&rig.w, "NOT_MANAGER", "service web");
    for (int i = 0; i < WF_ROUTES_MAX; i++)
        ok("ada", "create_route", ROUTE, i);
    ask("ada", "create_route", ROUTE, WF_ROUTES_MAX);
    refused(&rig.w, "TOO_MANY", "256 routes");
}

// --- groups and dependencies --------------------------------------------------------------------

static void one_alert_pages_for_its_group(void **state)
{
    (void)state;
    two_services();
    set_web("'group_by':['host']");
    trigger("web", "a", HOST("x"));
    trigger("web", "b", HOST("x"));
    trigger("web", "c", HOST("x"));
    until(100);
    trigger("web", "worse", HOST("x") ",'severity':1");
    until(200);
    trigger("web", "other", HOST("y"));
    until(700);
    trigger("web", "late", HOST("x"));
    until(800);
    intake("RESOLVE", "a");
    until(900);
    assert_string_equal(alert(3)->hold->alert_id, "ALT-2");
    act("sam", "resolve", 2);
    until(2000);
    assert_string_equal(alert(3)->resolved_by, "sam");
    got("0 sam NTFY ALT-1");
    got("100 sam NTFY ALT-4");
    got("200 sam NTFY ALT-5");
    got("700 sam NTFY ALT-6");
    got("800 sam NTFY ALT-2");
}

static void a_dependency_inhibits_for_a_while(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_service", "'service':{'name':'api','depends_on':['db']}");
    set_web("'depends_on':['api']");
    world_reopen(&rig.w);
    until(0);
    trigger("api", "reaches nobody", HOST("x"));
    assert_int_equal(recorded("pages nobody"), 1);
    trigger("db", "a", HOST("x"));
    fire("a");
    until(5000);
    got("0 tia NTFY ALT-2");
    recorded("ALT-4 cannot reach ada"); // it says that api has no steps
    got("600 sam NTFY ALT-3");
    assert_int_equal(recorded("is held back by ALT-2 of its dependency db"), 1);
    ask("ada", "update_service", "'service':{'name':'db','depends_on':['web']}");
    refused(&rig.w, "DEPENDENCY_CYCLE", "db > web > api > db");
    ask("ada", "delete_service", "'name':'db'");
    refused(&rig.w, "STILL_USED", "service api");
}

static void what_only_a_key_has_acknowledged_inhibits_nothing(void **state)
{
    (void)state;
    two_services();
    ok("ada", "update_service", "'service':{'name':'db','depends_on':['web']}");
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':["
       "{'action':'INTAKE_ACTION_TRIGGER','signal':{'key':'a'}},"
       "{'action':'INTAKE_ACTION_ACKNOWLEDGE','signal':{'key':'a'}}]");
    trigger("db", "a", HOST("x"));
    got("0 tia NTFY ALT-2");
}

static void a_silenced_alert_inhibits_nothing(void **state)
{
    (void)state;
    two_services();
    set_web("'depends_on':['db']");
    trigger("db", "a", HOST("x"));
    fire("a");
    until(100);
    silence("'service':'db'," IN_AN_HOUR);
    until(200);
    got("0 tia NTFY ALT-1");
    got("100 sam NTFY ALT-2");
}

static void an_alert_that_was_escalated_becomes_urgent_with_the_hours(void **state)
{
    (void)state;
    two_services();
    contact("sam", "SMS", "{'urgency':'URGENCY_LOW'}");
    contact("tia", "SMS", "{'urgency':'URGENCY_LOW'}");
    steps(STEP("sam", 86400) "," STEP("tia", 86400));
    ok("ada", "update_service",
       "'service':{'name':'web','support_hours':[{'starts':'09:00','ends':'17:00'}]," IN_PRAGUE);
    fire("a");
    act("sam", "acknowledge", 1);
    until(600);
    act("sam", "escalate", 1);
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    until(20000);
    assert_int_equal(alert(1)->urgency, WF__URGENCY__HIGH);
    while (next_message())
        continue;
}

static void an_alert_waits_for_the_support_hours(void **state)
{
    (void)state;
    two_services();
    contact("sam", "SMS", "{'urgency':'URGENCY_LOW'}");
    ok("ada", "update_service",
       "'service':{'name':'web','always_urgent_from':1,'support_hours':[{'starts':'09:00','ends':'"
       "17:00'}]," IN_PRAGUE);
    fire("a");
    fire("seen");
    act("sam", "acknowledge", 2);
    trigger("web", "bad", "'severity':1");
    until(14000);
    fire("seen");
    until(80000);
    got("0 sam SMS ALT-1");
    got("0 sam NTFY ALT-3");
    got("13320 sam NTFY ALT-1");
    assert_int_equal(recorded("until the support hours begin at 2012-06-30T07:00:00Z"), 2);
}

// --- leases and heartbeats ----------------------------------------------------------------------

// Returns what a front would log of a repeat now; 0: nothing.
static int news(void)
{
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT, *items = &item;
    Wf__Signal s = WF__SIGNAL__INIT;
    uint8_t hash[WF_HASH_SIZE];
    size_t n = 1;

    memset(hash, 1, sizeof hash);
    s.key = "a";
    item.signal = &s;
    item.action = WF__INTAKE_ACTION__TRIGGER;
    item.lease_seconds = 240;
    assert_int_equal(wf_state_news(rig.w.r, hash, rig.w.now, &items, &n, NULL), WF_OK);
    return n > 0 ? (int)item.action : 0;
}

static void a_lease_is_renewed_before_half_of_it_is_gone(void **state)
{
    (void)state;
    two_services();
    set_web("'idle_timeout':'60s'");
    lease("TRIGGER");
    got("0 sam NTFY ALT-1");
    until(120);
    assert_int_equal(news(), 0);
    until(180);
    assert_int_equal(news(), WF__INTAKE_ACTION__RENEW);
    lease("RENEW");
    until(659);
    is(1, TRIGGERED);
    until(660);
    is(1, RESOLVED);
    assert_int_equal(news(), WF__INTAKE_ACTION__TRIGGER);
}

static void a_lease_outlasts_a_lost_quorum(void **state)
{
    (void)state;
    two_services();
    lease("TRIGGER");
    got("0 sam NTFY ALT-1");
    stall_until(475);
    until(900);
    stall_until(5000);
    until(5479);
    is(1, TRIGGERED);
    until(5480);
    is(1, RESOLVED);
}

static const Wf__HeartbeatCondition *condition(void)
{
    Wf__ListHeartbeatsRequest q = WF__LIST_HEARTBEATS_REQUEST__INIT;

    return ((Wf__ListHeartbeatsResponse *)query(&rig.w, &q.base))->heartbeats[0]->condition;
}

static void b35_a_ping_that_nobody_could_hear_is_not_missing(void **state)
{
    (void)state;
    two_services();
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'web','every':'600s'}");
    assert_int_equal(condition()->state, WF__HEARTBEAT_STATE__WAITING);
    stall_until(650); // the quorum is back before the deadline, but after the ping
    until(1200);
    intake("PING", "cron");
    assert_int_equal(condition()->state, WF__HEARTBEAT_STATE__WELL);
    stall_until(5000);
    until(6000);
    got("5660 sam NTFY ALT-1");
    assert_int_equal(condition()->state, WF__HEARTBEAT_STATE__MISSING);
    assert_int_equal(wf_timestamp_ms(condition()->pinged_at), rig.began + 1200000);
}

static void a_cluster_that_is_always_late_still_misses_a_heartbeat(void **state)
{
    (void)state;
    two_services();
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'web','every':'600s'}");
    for (int i = 1; i <= WF_SPARED_MAX + 1; i++)
        stall_until(i * 1000);
    got("4000 sam NTFY ALT-1");
}

static void idle_time_begins_when_a_hold_ends(void **state)
{
    (void)state;
    two_services();
    set_web("'idle_timeout':'600s'");
    silence("'service':'web'," IN_AN_HOUR);
    fire("a");
    fire("b");
    until(1000);
    act("tia", "escalate", 2);
    until(9000);
    got("1000 sam NTFY ALT-2");
    got("3600 sam NTFY ALT-1");
    assert_int_equal(wf_timestamp_ms(alert(2)->resolved_at), rig.began + 1600000);
    assert_int_equal(wf_timestamp_ms(alert(1)->resolved_at), rig.began + 4200000);
}

#define FOR_DB "{'action':1,'signal':{" HOST("db") "}}"

static void a_full_service_takes_what_it_routes_away(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_route", ROUTE, 1);
    wf_mark_set(&rig.w.s->db, WF_MARK_OPEN, "web", "", WF_ALERTS_OPEN_MAX);
    wf_mark_set(&rig.w.s->db, WF_MARK_OPEN, "db", "", WF_ALERTS_OPEN_MAX - 2);
    trigger("web", "a", HOST("db"));
    got("0 tia NTFY ALT-1");
    fire("a");
    trigger("web", "a", "'severity':1"); // no route matches now, and web has no room for it
    assert_int_equal(alert(1)->count, 3);
    assert_int_equal(intake("TRIGGER", "stays"), WF_RESOURCE_EXHAUSTED);
    ask(NULL, "intake", "'key_hash':" KEY ",'items':[" FOR_DB "," FOR_DB "]");
    refused(&rig.w, "TOO_MANY", "open alerts");
    ok(NULL, "intake", "'key_hash':" KEY ",'items':[" FOR_DB "]");
    assert_string_equal(alert(2)->service, "db");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(b12_a_silence_stops_what_matches_and_it_begins_again),
        PAGING_TEST(escalating_overrules_a_silence_and_deleting_ends_it),
        PAGING_TEST(a_silence_recurs_by_the_newest_clock),
        PAGING_TEST(a_silence_must_end_and_be_readable),
        PAGING_TEST(costly_alerts_let_other_services_go_first),
        PAGING_TEST(one_entry_matches_few_of_the_alerts_that_it_attaches),
        PAGING_TEST(steps_that_reach_nobody_count_as_work),
        PAGING_TEST(rules_that_take_too_long_let_the_alert_page),
        PAGING_TEST(b32_a_routed_alert_keeps_its_key),
        PAGING_TEST(a_route_gives_no_power_over_the_targets_own_alerts),
        PAGING_TEST(routes_are_their_services_managers_and_limited),
        PAGING_TEST(one_alert_pages_for_its_group),
        PAGING_TEST(a_dependency_inhibits_for_a_while),
        PAGING_TEST(what_only_a_key_has_acknowledged_inhibits_nothing),
        PAGING_TEST(a_silenced_alert_inhibits_nothing),
        PAGING_TEST(an_alert_waits_for_the_support_hours),
        PAGING_TEST(an_alert_that_was_escalated_becomes_urgent_with_the_hours),
        PAGING_TEST(a_lease_is_renewed_before_half_of_it_is_gone),
        PAGING_TEST(a_lease_outlasts_a_lost_quorum),
        PAGING_TEST(b35_a_ping_that_nobody_could_hear_is_not_missing),
        PAGING_TEST(a_cluster_that_is_always_late_still_misses_a_heartbeat),
        PAGING_TEST(idle_time_begins_when_a_hold_ends),
        PAGING_TEST(a_full_service_takes_what_it_routes_away),
    };
    if (argc > 1)
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
