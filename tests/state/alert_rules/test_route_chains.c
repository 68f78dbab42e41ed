// SPDX-License-Identifier: Apache-2.0
// Routes with a wait, routes that continue at their target, and routed heartbeats.
#include "base/version.h"
#include "paging_rig.h"

// web pages sam, and db pages ada.
static void two_services(void)
{
    contact("sam", "SMS", "");
    contact("ada", "SMS", "");
    steps(STEP("sam", 9000));
    ok("ada", "create_policy", "'policy':{'name':'db','steps':[" STEP("ada", 9000) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'db'}");
}

static void route(const char *name, const char *service, const char *fields)
{
    ok("ada", "create_route", "'route':{'name':'%s','service':'%s',%s}", name, service, fields);
}

static void trigger(const char *severity, const char *labels)
{
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'key':'k','summary':'s','severity':'ALERT_SEVERITY_%s','labels':["
       "%s]}",
       severity, labels);
}

#define TWO_TEAMS "{'name':'responder','value':'a'},{'name':'responder','value':'b'}"

static void a_wait_outlasts_its_route_before_the_migration(void **state)
{
    world_schema = WF_SCHEMA_6;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    two_services();
    route("slow", "web", "'waitBeforePaging':'300s'");
    fire("k");
    fire("brief");
    until(100);
    ok("ada", "delete_route", "'name':'slow'");
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    fire("k");
    assert_int_equal(intake("RESOLVE", "brief"), WF_OK);
    until(400);
    got("300 sam SMS ALT-1");
    assert_string_equal(alert(1)->wait_route, "");
    assert_int_equal(recorded("of the route"), 0);
    rig_close(state);
}

static void a_wait_outlasts_repeats_and_names_its_route(void **state)
{
    (void)state;
    two_services();
    route("slow", "web", "'waitBeforePaging':'300s'");
    fire("k");
    assert_string_equal(alert(1)->hold->cause, "the wait before paging of the route slow");
    until(100);
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    fire("k");
    assert_string_equal(alert(1)->hold->route, "slow");
    until(400);
    got("300 sam SMS ALT-1");
}

static void deleting_a_route_ends_its_wait(void **state)
{
    (void)state;
    two_services();
    route("slow", "web", "'toService':'db','useTargetRoutes':true,'waitBeforePaging':'3600s'");
    route("policy", "db", "'policy':'p'");
    fire("k");
    until(100);
    ok("ada", "delete_route", "'name':'slow'");
    until(200);
    got("100 sam SMS ALT-1");
}

static void the_wait_of_the_service_applies_after_that_of_the_route(void **state)
{
    (void)state;
    two_services();
    ok("ada", "update_service", "'service':{'name':'web','wait_before_paging':'150s'}");
    route("slow", "web", "'waitBeforePaging':'3600s'");
    fire("k");
    until(100);
    ok("ada", "delete_route", "'name':'slow'");
    until(110);
    assert_string_equal(alert(1)->hold->cause, "the wait before paging of web");
    until(200);
    got("150 sam SMS ALT-1");
}

// The service's own wait is the same at first.
static void change_the_wait(const char *labels, int seconds, const char *page)
{
    two_services();
    ok("ada", "update_service", "'service':{'name':'web','wait_before_paging':'300s'}");
    route("slow", "web", "'waitBeforePaging':'300s'");
    trigger("ERROR", labels);
    until(100);
    ok("ada", "update_route", "'route':{'name':'slow','waitBeforePaging':'%ds'}", seconds);
    until(600);
    got(page);
}

static void a_shorter_wait_reaches_waiting_alerts(void **state)
{
    (void)state;
    change_the_wait("", 120, "120 sam SMS ALT-1");
}

static void a_longer_wait_reaches_an_alert_for_two_teams(void **state)
{
    (void)state;
    change_the_wait(TWO_TEAMS, 500, "500 sam SMS ALT-1");
}

static void worsen(const char *labels)
{
    two_services();
    route("slow", "web", "'matchers':['severity=warning'],'waitBeforePaging':'300s'");
    trigger("WARNING", labels);
    until(60);
    trigger("CRITICAL", labels);
    until(400);
    got("60 sam SMS ALT-2");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void a_worse_alert_leaves_the_wait(void **state)
{
    (void)state;
    worsen("");
}

static void a_worse_alert_for_two_teams_leaves_the_wait(void **state)
{
    (void)state;
    worsen(TWO_TEAMS);
}

static void teams_that_share_an_alert_get_the_shorter_wait(void **state)
{
    (void)state;
    two_services();
    route("a", "web", "'matchers':['responder=a'],'waitBeforePaging':'300s'");
    route("b", "web", "'matchers':['responder=b'],'waitBeforePaging':'60s'");
    trigger("ERROR", TWO_TEAMS);
    until(400);
    got("60 sam SMS ALT-1");
}

static void a_chain_skips_the_way_back(void **state)
{
    (void)state;
    two_services();
    route("there", "web", "'toService':'db','useTargetRoutes':true,'waitBeforePaging':'30s'");
    route("back", "db", "'toService':'web','useTargetRoutes':true");
    route("policy", "db", "'policy':'p'");
    fire("k");
    fire("k");
    until(60);
    got("30 sam SMS ALT-1");
    assert_string_equal(alert(1)->service, "db");
    assert_int_equal(alert(1)->count, 2);
}

static void a_chain_has_five_routes(void **state)
{
    (void)state;
    for (int i = 7; i > 0; i--) {
        ok("ada", "create_service", "'service':{'name':'s%d','shadow':true}", i);
        if (i < 7)
            ok("ada", "create_route",
               "'route':{'name':'r%d','service':'s%d','toService':'s%d','useTargetRoutes':true}", i,
               i, i + 1);
    }
    route("first", "web", "'toService':'s1','useTargetRoutes':true");
    fire("k");
    assert_string_equal(alert(1)->service, "s5");
    assert_int_equal(recorded("its service has no policy"), 1);
}

static void contradictory_routes_are_refused(void **state)
{
    static const char *const fields[] = {"'toLabel':'a','waitBeforePaging':'1s'",
                                         "'waitBeforePaging':'86401s'",
                                         "'policy':'p','toService':'web','useTargetRoutes':true",
                                         "'waitBeforePaging':'1s','useTargetRoutes':true"};
    (void)state;
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        assert_int_equal(
            ask("ada", "create_route", "'route':{'name':'r','service':'web',%s}", fields[i]),
            WF_INVALID_ARGUMENT);
}

static void a_heartbeat_takes_routes_only_if_asked(void **state)
{
    (void)state;
    two_services();
    route("sql", "web", "'matchers':['tags=sql'],'toService':'db'");
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'a','service':'web','every':'60s','tags':['eu','sql'],'useRoutes':true,"
       "'summary':'No backup'}");
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'b','service':'web','every':'70s','tags':['sql']}");
    until(200);
    got("120 ada SMS ALT-1");
    got("130 sam SMS ALT-2");
    assert_string_equal(alert(1)->signal->summary, "No backup");
    ok("ada", "update_heartbeat", "'heartbeat':{'name':'a'},'updateMask':'useRoutes'");
    assert_int_equal(intake("PING", "a"), WF_OK);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void only_admins_store_import_records(void **state)
{
    (void)state;
    for (int admin = 0; admin < 2; admin++) {
        const char *who = admin ? "ada" : "sam";
        ok(who, "stage_changes",
           "'name':'s','changes':[{'change':{'importRecord':{'source':'a','name':'b','fingerprint':"
           "1}}}]");
        assert_int_equal(ask(who, "apply_changes", "'name':'s','staged':1"),
                         admin ? WF_OK : WF_PERMISSION_DENIED);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_wait_outlasts_its_route_before_the_migration),
        PAGING_TEST(a_wait_outlasts_repeats_and_names_its_route),
        PAGING_TEST(deleting_a_route_ends_its_wait),
        PAGING_TEST(the_wait_of_the_service_applies_after_that_of_the_route),
        PAGING_TEST(a_shorter_wait_reaches_waiting_alerts),
        PAGING_TEST(a_longer_wait_reaches_an_alert_for_two_teams),
        PAGING_TEST(a_worse_alert_leaves_the_wait),
        PAGING_TEST(a_worse_alert_for_two_teams_leaves_the_wait),
        PAGING_TEST(teams_that_share_an_alert_get_the_shorter_wait),
        PAGING_TEST(a_chain_skips_the_way_back),
        PAGING_TEST(a_chain_has_five_routes),
        PAGING_TEST(contradictory_routes_are_refused),
        PAGING_TEST(a_heartbeat_takes_routes_only_if_asked),
        PAGING_TEST(only_admins_store_import_records),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
