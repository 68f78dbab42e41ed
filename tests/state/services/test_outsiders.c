// SPDX-License-Identifier: Apache-2.0
// An outsider's alerts neither fill nor suppress a restricted service. The team "t" has tia as its member and restricts
// "web", which depends on ada's "db". chris is an outsider, and owns "sandbox". All three services page sam.
#include "paging_rig.h"

#include "base/limits/alerts.h"
#include "base/version.h"
#include "state/core/machine.h"
#include "state/core/db/rows.h"

#define SANDBOX_KEY "'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI='"
#define DB_KEY      "'AwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwM='"

enum { HALF = WF_ALERTS_OPEN_MAX / 2 };

static void restrict_web(const char *restricted)
{
    ok("ada", "update_team", "'team':{'name':'t','restricted':%s},'update_mask':'restricted'",
       restricted);
}

// Nobody has a contact method, so only an acknowledged alert can suppress others.
static int open_services(void **state)
{
    int rc = rig_open(state);

    steps(STEP("sam", 86400));
    ok("ada", "create_team", "'team':{'name':'t','members':['tia'],'restricted':true}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "create_routing_key", "'service':'db','secret_hash':" DB_KEY);
    ok("ada", "update_service",
       "'service':{'name':'web','team':'t','depends_on':['db'],'group_by':['service']}");
    ok("chris", "create_service", "'service':{'name':'sandbox','policy':'p'}");
    ok("chris", "create_routing_key", "'service':'sandbox','secret_hash':" SANDBOX_KEY);
    recorded("cannot reach");
    recorded("nobody");
    return rc;
}

static int open_at_schema_4(void **state)
{
    int newest = world_schema;

    world_schema = WF_SCHEMA_4;
    int rc = open_services(state);
    world_schema = newest;
    return rc;
}

static int newest_in(const char *service)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM alerts WHERE owner = ?", "s",
                          service);
}

static int trigger(const char *who, const char *service, const char *key, const char *severity)
{
    return ask(
        who, "trigger_alert",
        "'service':'%s','signal':{'key':'%s','summary':'test','severity':'ALERT_SEVERITY_%s'}",
        service, key, severity);
}

// labels is JSON.
static void send(const char *hash, const char *key, const char *severity, const char *labels)
{
    ok(NULL, "intake",
       "'key_hash':%s,'items':[{'action':'INTAKE_ACTION_TRIGGER','signal':{'key':'%s',"
       "'summary':'real','severity':'ALERT_SEVERITY_%s','labels':[%s]}}]",
       hash, key, severity, labels);
}

#define TO_WEB "{'name':'to','value':'web'}"

static void route(const char *who, const char *from, const char *fields)
{
    ok(who, "create_route", "'route':{'name':'r','service':'%s',%s}", from, fields);
}

// Acknowledges the service's newest alert, and asserts the state of a new alert from web's own key.
static void assert_after_ack(const char *service, Wf__AlertState wanted)
{
    assert_int_not_equal(newest_in(service), 0);
    act("chris", "acknowledge", newest_in(service));
    send(KEY, "own", "CRITICAL", "");
    assert_int_equal(alert(newest_in("web"))->state, wanted);
}

// --- suppression --------------------------------------------------------------------------------

static void a_trigger_in_a_dependency_suppresses_nothing(void **state)
{
    (void)state;
    assert_int_equal(trigger("chris", "db", "", "CRITICAL"), WF_OK);
    assert_after_ack("db", WF__ALERT_STATE__TRIGGERED);
}

static void schema_4_keeps_its_rule(void **state)
{
    (void)state;
    assert_int_equal(trigger("chris", "db", "", "CRITICAL"), WF_OK);
    assert_after_ack("db", WF__ALERT_STATE__SILENCED);
}

static void a_raised_alert_of_a_dependency_suppresses_nothing(void **state)
{
    (void)state;
    send(DB_KEY, "k", "INFO", "");
    assert_int_equal(trigger("chris", "db", "k", "CRITICAL"), WF_OK);
    assert_after_ack("db", WF__ALERT_STATE__TRIGGERED);
}

static void an_alert_routed_to_a_dependency_suppresses_nothing(void **state)
{
    (void)state;
    route("chris", "sandbox", "'to_service':'db'");
    send(SANDBOX_KEY, "", "CRITICAL", "");
    assert_after_ack("db", WF__ALERT_STATE__TRIGGERED);
}

static void a_heartbeat_in_a_dependency_suppresses_nothing(void **state)
{
    (void)state;
    ok("chris", "create_heartbeat", "'heartbeat':{'name':'h','service':'db','every':'60s'}");
    until(600);
    assert_after_ack("db", WF__ALERT_STATE__TRIGGERED);
}

static void the_dependencys_own_alert_still_suppresses(void **state)
{
    (void)state;
    assert_int_equal(trigger("chris", "db", "", "CRITICAL"), WF_OK);
    act("chris", "acknowledge", newest_in("db"));
    send(DB_KEY, "k", "CRITICAL", "");
    assert_after_ack("db", WF__ALERT_STATE__SILENCED);
}

static void a_members_trigger_still_suppresses(void **state)
{
    (void)state;
    assert_int_equal(trigger("tia", "web", "k", "CRITICAL"), WF_OK);
    assert_after_ack("web", WF__ALERT_STATE__SILENCED);
}

static void a_trigger_leads_no_group(void **state)
{
    (void)state;
    assert_int_equal(trigger("chris", "web", "", "CRITICAL"), WF_OK);
    assert_after_ack("web", WF__ALERT_STATE__TRIGGERED);
}

static void routed_alerts_group_only_each_other(void **state)
{
    (void)state;
    route("chris", "sandbox", "'to_label':'to'");
    send(SANDBOX_KEY, "a", "CRITICAL", TO_WEB);
    assert_after_ack("web", WF__ALERT_STATE__TRIGGERED);
    send(SANDBOX_KEY, "b", "CRITICAL", TO_WEB);
    assert_int_equal(alert(newest_in("web"))->state, WF__ALERT_STATE__SILENCED);
}

static void a_new_restriction_releases_suppressed_alerts(void **state)
{
    (void)state;
    restrict_web("false");
    assert_int_equal(trigger("chris", "db", "", "CRITICAL"), WF_OK);
    assert_after_ack("db", WF__ALERT_STATE__SILENCED);
    restrict_web("true");
    until(1);
    assert_int_equal(alert(newest_in("web"))->state, WF__ALERT_STATE__TRIGGERED);
}

// --- deduplication ------------------------------------------------------------------------------

static void a_real_firing_replaces_an_alert_with_its_key_once(void **state)
{
    (void)state;
    assert_int_equal(trigger("chris", "web", "own", "CRITICAL"), WF_OK);
    int number = newest_in("web");
    act("chris", "acknowledge", number);
    assert_int_equal(trigger("chris", "web", "own", "CRITICAL"), WF_OK);
    assert_int_equal(alert(number)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    assert_after_ack("web", WF__ALERT_STATE__TRIGGERED);
    assert_string_equal(alert(number)->signal->summary, "real");

    act("tia", "acknowledge", number);
    assert_int_equal(trigger("chris", "web", "own", "CRITICAL"), WF_OK);
    send(KEY, "own", "CRITICAL", "");
    assert_int_equal(alert(number)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void a_missing_heartbeat_replaces_an_alert_with_its_key(void **state)
{
    (void)state;
    ok("tia", "create_heartbeat", "'heartbeat':{'name':'h','service':'web','every':'60s'}");
    assert_int_equal(trigger("chris", "web", "heartbeat/h", "CRITICAL"), WF_OK);
    act("chris", "acknowledge", newest_in("web"));
    until(600);
    assert_int_equal(alert(newest_in("web"))->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_key_does_not_keep_an_alert_from_its_route(void **state)
{
    (void)state;
    route("ada", "db", "'to_label':'to'");
    assert_int_equal(trigger("chris", "db", "k", "CRITICAL"), WF_OK);
    send(DB_KEY, "k", "CRITICAL", TO_WEB);
    assert_int_not_equal(newest_in("web"), 0);
}

// --- room ---------------------------------------------------------------------------------------

static int64_t open_in_web(void)
{
    return wf_mark(&rig.w.s->db, WF_MARK_OPEN, "web", "");
}

// Sets the count, which is all that the limits read.
static void fill_web(int64_t n)
{
    wf_mark_set(&rig.w.s->db, WF_MARK_OPEN, "web", "", n);
}

static void routes_leave_room_for_the_services_own_alerts(void **state)
{
    (void)state;
    route("chris", "sandbox", "'to_label':'team'");
    fill_web(HALF - 1);
    send(SANDBOX_KEY, "a", "INFO", "{'name':'team','value':'web'}");
    send(SANDBOX_KEY, "b", "INFO", "{'name':'team','value':'web'}");
    assert_int_equal(open_in_web(), HALF);
    assert_string_equal(alert(newest_in("sandbox"))->signal->key, "b");
    ok("chris", "update_route", "'route':{'name':'r','to_label':'responder'}");
    send(SANDBOX_KEY, "c", "INFO", "{'name':'responder','value':'web','more_values':['db']}");
    assert_int_not_equal(newest_in("db"), 0);
    assert_int_equal(open_in_web(), HALF);
    send(KEY, "own", "INFO", "");
    assert_int_equal(open_in_web(), HALF + 1);
}

static void triggers_leave_room_too(void **state)
{
    (void)state;
    route("ada", "db", "'to_service':'web'");
    fill_web(HALF);
    assert_int_equal(trigger("chris", "web", "", "INFO"), WF_RESOURCE_EXHAUSTED);
    refused(&rig.w, "TOO_MANY", "web is restricted");
    assert_int_equal(trigger("chris", "db", "", "INFO"), WF_OK);
    assert_int_equal(open_in_web(), HALF);
    assert_int_equal(trigger("chris", "web", "", "CRITICAL"), WF_OK);
    fill_web(HALF + WF_ALERTS_OPEN_MAX / 10);
    assert_int_equal(trigger("chris", "web", "", "CRITICAL"), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(trigger("tia", "web", "", "INFO"), WF_OK);
    send(DB_KEY, "k", "INFO", ""); // an admin's service
    assert_int_equal(open_in_web(), HALF + WF_ALERTS_OPEN_MAX / 10 + 2);
}

static void a_second_outsider_is_no_real_firing(void **state)
{
    (void)state;
    send(KEY, "own", "ERROR", "");
    int number = newest_in("web");
    assert_int_equal(trigger("chris", "web", "own", "CRITICAL"), WF_OK);
    act("tia", "acknowledge", number);
    assert_int_equal(trigger("ricardo", "web", "own", "INFO"), WF_OK);
    assert_int_equal(alert(number)->signal->severity, WF__ALERT_SEVERITY__CRITICAL);
    assert_int_equal(alert(number)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    send(KEY, "own", "CRITICAL", "");
    assert_int_equal(alert(number)->state, WF__ALERT_STATE__TRIGGERED);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_services, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_trigger_in_a_dependency_suppresses_nothing),
        cmocka_unit_test_setup_teardown(schema_4_keeps_its_rule, open_at_schema_4, rig_close),
        TEST(a_raised_alert_of_a_dependency_suppresses_nothing),
        TEST(an_alert_routed_to_a_dependency_suppresses_nothing),
        TEST(a_heartbeat_in_a_dependency_suppresses_nothing),
        TEST(the_dependencys_own_alert_still_suppresses),
        TEST(a_members_trigger_still_suppresses),
        TEST(a_trigger_leads_no_group),
        TEST(routed_alerts_group_only_each_other),
        TEST(a_new_restriction_releases_suppressed_alerts),
        TEST(a_real_firing_replaces_an_alert_with_its_key_once),
        TEST(a_second_outsider_is_no_real_firing),
        TEST(a_missing_heartbeat_replaces_an_alert_with_its_key),
        TEST(a_key_does_not_keep_an_alert_from_its_route),
        TEST(routes_leave_room_for_the_services_own_alerts),
        TEST(triggers_leave_room_too),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
