// SPDX-License-Identifier: Apache-2.0
// Dry runs warn when critical alerts stop waking anybody, and simulations say when people are woken.
#include "preview_rig.h"
#include "proto/time.h"

#define OFFICE_HOURS "'timeZone':'UTC','supportHours':[{'starts':'09:00','ends':'17:00'}]"

static Wf__PreviewChangesResponse *update_shop(const char *fields)
{
    return preview_call("Service/UpdateService", TEXT("'service':{'name':'shop',%s}", fields));
}

static void add_service(const char *name, const char *fields)
{
    must("Service/CreateService", TEXT("'service':{'name':'%s',%s}", name, fields));
}

static void add_quiet_service(void)
{
    add_service("quiet", "'policy':'ops','neverUrgent':true");
}

static const char *route(const char *name, const char *service, const char *fields)
{
    return TEXT("'route':{'name':'%s','service':'%s',%s}", name, service, fields);
}

static const char *daily_silence(const char *name, const char *starts, const char *ends)
{
    return TEXT("'silence':{'name':'%s','service':'shop','timeZone':'UTC',"
                "'hours':[{'starts':'%s','ends':'%s'}]}",
                name, starts, ends);
}

static void never_urgent(void **state)
{
    (void)state;
    const Wf__PreviewChangesResponse *r = update_shop("'neverUrgent':true");
    expect(r, "URGENCY_LOST shop!, RULES_CHANGED shop");
    assert_string_equal(
        r->consequences[0]->description,
        "Critical alerts of service shop will wake nobody: they will have low urgency.");
    assert_string_equal(r->consequences[1]->description,
                        "This changes settings of service shop: never_urgent.");

    must("User/UpdateUser", "'user':{'name':'cy','noLowUrgencyFallback':true}");
    expect(update_shop("'neverUrgent':true"), "URGENCY_LOST shop!*, RULES_CHANGED shop");
    // The forecast ends outside one of these two, which must not look like never being urgent again.
    expect(update_shop(OFFICE_HOURS), "URGENCY_LOST shop!, RULES_CHANGED shop");
    expect(update_shop("'timeZone':'UTC','supportHours':[{'starts':'17:00','ends':'09:00'}]"),
           "URGENCY_LOST shop!, RULES_CHANGED shop");

    must("Service/UpdateService", "'service':{'name':'shop','neverUrgent':true}");
    expect(update_shop("'ackTimeout':'60s'"), "RULES_CHANGED shop");
}

static void support_hours(void **state)
{
    (void)state;
    const Wf__PreviewChangesResponse *r = update_shop(OFFICE_HOURS);
    expect(r, "URGENCY_LOST shop!, RULES_CHANGED shop");
    assert_int_equal(wf_timestamp_ms(r->consequences[0]->ends_at) % DAY_MS, 9 * HOUR_MS);
    assert_true(r->consequences[0]->recurrence->daily);
    expect(update_shop(OFFICE_HOURS ",'alwaysUrgentFrom':'ALERT_SEVERITY_CRITICAL'"),
           "RULES_CHANGED shop");

    must("Service/UpdateService", "'service':{'name':'shop'," OFFICE_HOURS "}");
    expect(update_shop("'supportHours':[{'starts':'08:00','ends':'18:00'}]"), "RULES_CHANGED shop");
    expect(update_shop(TEXT("'holidays':['%.10s']", timestamp(9 * DAY_MS))), "RULES_CHANGED shop");
    expect(preview_call("Silence/CreateSilence", daily_silence("night", "02:00", "04:00")),
           "RULES_CHANGED night");
}

static void ordinary_changes_get_no_warning(void **state)
{
    const char *soon = timestamp(2 * HOUR_MS);

    (void)state;
    expect(update_shop(TEXT("'maintenanceEndsAt':'%s'", soon)), "RULES_CHANGED shop");
    expect(update_shop("'urgentFrom':'ALERT_SEVERITY_CRITICAL'"), "RULES_CHANGED shop");
    must("Silence/CreateSilence", "'silence':{'name':'all','matchers':['severity=critical'],"
                                  "'timeZone':'UTC','hours':[{'starts':'02:00','ends':'04:00'}]}");
    expect(preview_call("Silence/CreateSilence",
                        TEXT("'silence':{'name':'q','service':'shop','endsAt':'%s'}", soon)),
           "RULES_CHANGED q");
    expect(preview_call("Service/CreateService",
                        "'service':{'name':'new','policy':'ops','neverUrgent':true}"),
           "");
    add_service("shadow", "'policy':'ops','shadow':true");
    add_service("trial", "'policy':'ops','stage':'STAGE_PROTOTYPE'");
    expect(preview_both(
               call("Service/UpdateService", "'service':{'name':'shadow','neverUrgent':true}"),
               call("Service/UpdateService", "'service':{'name':'trial','neverUrgent':true}")),
           "RULES_CHANGED shadow, RULES_CHANGED trial");
}

static void repeating_silences(void **state)
{
    const char *most = daily_silence("most", "01:00", "00:00");

    (void)state;
    const Wf__PreviewChangesResponse *r = preview_call("Silence/CreateSilence", most);
    expect(r, "LONG_SUPPRESSION most!");
    assert_has(r->consequences[0]->description, "(shop) will wake nobody");
    assert_has(r->consequences[0]->description, "(every day, ");

    must("Silence/CreateSilence", most);
    expect(preview_call("Silence/UpdateSilence", daily_silence("most", "02:00", "00:00")),
           "RULES_CHANGED most");
    expect(preview_call("Silence/CreateSilence", daily_silence("rest", "00:00", "01:00")),
           "LONG_SUPPRESSION rest!*");
}

static void extending_maintenance_beyond_a_week(void **state)
{
    (void)state;
    must("Service/UpdateService",
         TEXT("'service':{'name':'shop','maintenanceEndsAt':'%s'}", timestamp(6 * DAY_MS)));
    const Wf__PreviewChangesResponse *r =
        update_shop(TEXT("'maintenanceEndsAt':'%s'", timestamp(8 * DAY_MS)));
    expect(r, "LONG_SUPPRESSION shop!*");
    assert_int_equal(wf_timestamp_ms(r->consequences[0]->ends_at), rig.began + 8 * DAY_MS);
}

static void probes_and_health_metrics(void **state)
{
    (void)state;
    must("Probe/CreateProbe", "'probe':{'name':'p','service':'shop','url':'https://example.org'}");
    expect(preview_call("Probe/UpdateProbe", "'probe':{'name':'p','onDown':'PROBE_ACTION_TICKET'}"),
           "URGENCY_LOST p!, RULES_CHANGED p");
    preview_call("Probe/UpdateProbe", "'probe':{'name':'p','onDown':'PROBE_ACTION_NOTE'}");
    assert_has(rig.answer, "will open no alert");
    expect(preview_call("Probe/UpdateProbe", "'probe':{'name':'p','displayName':'Shop'}"), "");
    expect(update_shop("'neverUrgent':true"), "URGENCY_LOST shop!, RULES_CHANGED shop");

    add_quiet_service();
    must("Route/CreateRoute", route("r", "shop", "'matchers':['env=test'],'toService':'quiet'"));
    expect(preview_call("Probe/UpdateProbe", "'probe':{'name':'p','labels':['env=test']}"),
           "URGENCY_LOST p!, RULES_CHANGED p");

    must("Vital/CreateVital",
         "'vital':{'name':'v','service':'shop','source':'VITAL_SOURCE_PUSHED','badAbove':'1'}");
    expect(preview_call("Vital/UpdateVital", "'vital':{'name':'v','onBad':'PROBE_ACTION_TICKET'}"),
           "URGENCY_LOST v!, RULES_CHANGED v");
}

static void the_severity_of_heartbeats_and_mailboxes(void **state)
{
    const char *lower = "'heartbeat':{'name':'beat','severity':'ALERT_SEVERITY_WARNING'}";

    (void)state;
    must("Heartbeat/CreateHeartbeat",
         "'heartbeat':{'name':'beat','service':'shop','every':'900s'}");
    must("Mailbox/CreateMailbox",
         "'mailbox':{'name':'box','service':'shop','url':'imaps://a.example.org','account':'a'}");
    must("Mailbox/SetMailboxSecret", "'name':'box','secret':'s'");
    expect(preview_call("Heartbeat/UpdateHeartbeat", lower), "RULES_CHANGED beat");
    expect(update_shop("'urgentFrom':'ALERT_SEVERITY_CRITICAL'"),
           "URGENCY_LOST box!, RULES_CHANGED shop");
    must("Service/UpdateService", "'service':{'name':'shop','urgentFrom':'ALERT_SEVERITY_ERROR'}");
    expect(preview_call("Heartbeat/UpdateHeartbeat", lower),
           "URGENCY_LOST beat!, RULES_CHANGED beat");
}

static void a_key_that_moves_to_a_quiet_service(void **state)
{
    const char *secret = "'secret':'kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk'";
    const Wf__CreateRoutingKeyResponse *r =
        must("Service/CreateRoutingKey", TEXT("'service':'shop',%s", secret));

    (void)state;
    add_quiet_service();
    expect(preview_both(call("Service/DeleteRoutingKey", TEXT("'id':'%s'", r->key->id)),
                        call("Service/CreateRoutingKey", TEXT("'service':'quiet',%s", secret))),
           TEXT("URGENCY_LOST %s!, RULES_CHANGED %s", r->key->id, r->key->id));
}

static void routes_to_a_quiet_service(void **state)
{
    const char *warnings =
        route("r", "shop", "'matchers':['severity=warning'],'toService':'quiet'");

    (void)state;
    add_quiet_service();
    expect(preview_call("Route/CreateRoute", route("r", "shop", "'toService':'quiet'")),
           "URGENCY_LOST r!, RULES_CHANGED r");
    expect(preview_call("Route/CreateRoute", warnings), "RULES_CHANGED r");
    must("Route/CreateRoute", warnings);
    expect(preview_call("Route/UpdateRoute", route("r", "shop", "'matchers':['severity!=info']")),
           "URGENCY_LOST r!, RULES_CHANGED r");

    must("Route/CreateRoute", route("up", "quiet", "'matchers':['env=prod'],'toService':'shop'"));
    expect(preview_call("Route/DeleteRoute", "'name':'up'"), "URGENCY_LOST up!, RULES_CHANGED up");
}

static void a_route_that_overtakes_another(void **state)
{
    const char *rest = route("rest", "inbox", "'toService':'quiet','position':9");

    (void)state;
    add_quiet_service();
    add_service("inbox", "'displayName':'Inbox'");
    must("Route/CreateRoute",
         route("prod", "inbox", "'matchers':['env=prod'],'toService':'shop','position':5"));
    expect(preview_call("Route/CreateRoute", rest), "RULES_CHANGED rest");
    expect(preview_call("Route/CreateRoute", route("first", "inbox", "'toService':'quiet'")),
           "URGENCY_LOST first!, RULES_CHANGED first");
    must("Route/CreateRoute", rest);
    expect(preview_call("Route/UpdateRoute", route("rest", "inbox", "'position':1")),
           "URGENCY_LOST rest!, RULES_CHANGED rest");
}

static void alerts_that_other_routes_take_lose_nothing(void **state)
{
    (void)state;
    add_quiet_service();
    add_service("db", "'policy':'ops'");
    must("Route/CreateRoute",
         route("nights", "shop",
               "'toService':'quiet','timeZone':'UTC','hours':[{'starts':'22:00','ends':'06:00'}]"));
    must("Route/CreateRoute",
         route("sql", "shop", "'matchers':['app=sql'],'toService':'db','position':5"));
    expect(preview_call("Route/UpdateRoute", route("sql", "shop", "'position':6")),
           "RULES_CHANGED sql");

    add_service("inbox", "'policy':'ops'");
    must("Route/CreateRoute",
         route("up", "inbox",
               "'matchers':['severity=critical'],'toService':'shop','useTargetRoutes':true"));
    expect(preview_call("Route/UpdateRoute", route("up", "inbox", "'position':1")),
           "RULES_CHANGED up");
    must("Route/DeleteRoute", "'name':'nights'");
    expect(preview_call("Service/UpdateService", "'service':{'name':'inbox','neverUrgent':true}"),
           "RULES_CHANGED inbox");
    must("Heartbeat/CreateHeartbeat",
         "'heartbeat':{'name':'beat','service':'inbox','every':'900s'}");
    expect(preview_call("Service/UpdateService", "'service':{'name':'inbox','neverUrgent':true}"),
           "URGENCY_LOST beat!, RULES_CHANGED inbox");
}

static void a_route_by_label_loses_its_target(void **state)
{
    const char *delete = call("Service/DeleteService", "'name':'db'");

    (void)state;
    add_service("db", "'policy':'ops','formerNames':['sql']");
    add_service("inbox", "'displayName':'Inbox'");
    must("Route/CreateRoute", route("apps", "inbox", "'toLabel':'app'"));
    expect(preview_call("Service/RenameService", "'name':'db','newName':'database'"), "");
    const Wf__PreviewChangesResponse *r =
        preview_call("Service/UpdateService", "'service':{'name':'db'},'updateMask':'formerNames'");
    expect(r, "SERVICE_UNPAGEABLE db!*");
    assert_has(r->consequences[0]->description,
               "with the label app=sql, even critical ones, will wake nobody");

    must("Service/UpdateService", "'service':{'name':'db'},'updateMask':'formerNames'");
    expect(preview(TEXT("'calls':[%s]", delete)), "SERVICE_UNPAGEABLE db!*, RULES_CHANGED db");
    expect(preview_both(delete, call("Service/UpdateService",
                                     "'service':{'name':'shop','formerNames':['db']}")),
           "");

    must("Route/UpdateRoute", route("apps", "inbox", "'matchers':['app!=db']"));
    expect(preview(TEXT("'calls':[%s]", delete)), "RULES_CHANGED db");
    must("Route/UpdateRoute", "'route':{'name':'apps'},'updateMask':'matchers'");
    must("Service/UpdateService", "'service':{'name':'inbox','policy':'ops'}");
    expect(preview(TEXT("'calls':[%s]", delete)), "RULES_CHANGED db");
    must("Service/UpdateService", "'service':{'name':'inbox','neverUrgent':true}");
    expect(preview(TEXT("'calls':[%s]", delete)), "URGENCY_LOST db!, RULES_CHANGED db");

    rig.token = add_token("vic", "VIEWER", "'ServiceService'"); // which cannot read routes
    r = preview(TEXT("'calls':[%s]", delete));
    assert_string_equal(r->consequences[0]->label, "");
    assert_null(strstr(r->consequences[0]->description, "app="));
}

static void a_new_route_by_label_leads_to_a_quiet_service(void **state)
{
    const char *by_label = route("apps", "shop", "'toLabel':'app'");

    (void)state;
    add_service("db", "'policy':'ops'");
    add_service("trial", "'policy':'ops','shadow':true");
    expect(preview_call("Route/CreateRoute", by_label), "RULES_CHANGED apps");

    add_quiet_service();
    const Wf__PreviewChangesResponse *r = preview_call("Route/CreateRoute", by_label);
    expect(r, "URGENCY_LOST apps!, RULES_CHANGED apps");
    assert_has(r->consequences[0]->description, "with the label app=quiet, even critical ones");
    expect(preview_call("Route/CreateRoute",
                        route("apps", "shop", "'toLabel':'app','matchers':['app!=quiet']")),
           "RULES_CHANGED apps");

    must("Route/CreateRoute", route("apps", "shop", "'toService':'db'"));
    expect(preview_call("Route/UpdateRoute",
                        "'route':{'name':'apps','toLabel':'app'},'updateMask':'toLabel,toService'"),
           "URGENCY_LOST apps!, RULES_CHANGED apps");
    must("Route/CreateRoute", route("later", "shop", "'toLabel':'app'"));
    expect(preview_call("Route/DeleteRoute", "'name':'apps'"),
           "URGENCY_LOST apps!, RULES_CHANGED apps");
}

static void a_route_by_label_skips_its_targets_routes(void **state)
{
    (void)state;
    add_service("db", "'policy':'ops'");
    add_service("inbox", "'displayName':'Inbox'");
    must("Route/CreateRoute", route("all", "db", "'policy':'ops'"));
    const char *change = "'service':{'name':'db'},'updateMask':'policy'";
    expect(preview_call("Service/UpdateService", change), "RULES_CHANGED db");
    must("Route/CreateRoute", route("apps", "inbox", "'toLabel':'app'"));
    expect(preview_call("Service/UpdateService", change),
           "SERVICE_UNPAGEABLE db!*, RULES_CHANGED db");
}

static void a_new_service_takes_alerts_by_its_name(void **state)
{
    (void)state;
    must("Route/CreateRoute", route("apps", "shop", "'toLabel':'app'"));
    const Wf__PreviewChangesResponse *r = preview_call(
        "Service/CreateService", "'service':{'name':'new','policy':'ops','neverUrgent':true}");
    expect(r, "URGENCY_LOST new!, RULES_CHANGED new");
    assert_has(r->consequences[0]->description, "app=new, even critical ones, will wake nobody: a "
                                                "route by label sends them to the new service");
}

static void the_worst_loss_of_a_route_is_reported(void **state)
{
    (void)state;
    add_quiet_service();
    add_service("unstaffed", "'displayName':'Unstaffed'");
    add_service("inbox", "'policy':'ops'");
    must("Route/CreateRoute", route("a", "inbox", "'matchers':['team=web'],'toService':'shop'"));
    must("Route/CreateRoute", route("b", "inbox", "'matchers':['env=test'],'toService':'quiet'"));
    must("Route/CreateRoute",
         route("c", "inbox", "'detailMatchers':['tier=gold'],'toService':'unstaffed'"));
    assert_true(preview_call("Route/DeleteRoute", "'name':'a'")->unpageable);
}

static void patterns_of_routes(void **state)
{
    (void)state;
    add_service("inbox", "'displayName':'Inbox'");
    must("Route/CreateRoute", route("r", "inbox", "'matchers':['app=~db|web'],'toService':'shop'"));
    expect(preview_call("Route/UpdateRoute", route("r", "inbox", "'matchers':['app=~web|db|api']")),
           "RULES_CHANGED r");
    expect(preview_call("Route/UpdateRoute", route("r", "inbox", "'matchers':['app=~db']")),
           "SERVICE_UNPAGEABLE r!*");

    // No example of this pattern is known.
    must("Route/UpdateRoute", route("r", "inbox", "'matchers':['app=~db-[0-9]+']"));
    expect(
        preview_call("Route/UpdateRoute", route("r", "inbox", "'matchers':['app=~db-[0-9a-f]+']")),
        "RULES_CHANGED r");
    expect(preview_call("Route/DeleteRoute", "'name':'r'"), "SERVICE_UNPAGEABLE r!*");
}

static void a_key_that_moves_past_its_routes(void **state)
{
    const char *secret = "'secret':'kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk'";

    (void)state;
    add_service("inbox", "'displayName':'Inbox'");
    add_service("unstaffed", "'displayName':'Unstaffed'");
    must("Route/CreateRoute", route("r", "inbox", "'matchers':['env=prod'],'toService':'shop'"));
    const Wf__CreateRoutingKeyResponse *r =
        must("Service/CreateRoutingKey", TEXT("'service':'inbox',%s", secret));
    expect(preview_both(call("Service/DeleteRoutingKey", TEXT("'id':'%s'", r->key->id)),
                        call("Service/CreateRoutingKey", TEXT("'service':'unstaffed',%s", secret))),
           TEXT("SERVICE_UNPAGEABLE %s!*", r->key->id));
}

static void a_silence_of_a_service_that_pages_only_through_a_route(void **state)
{
    (void)state;
    add_service("inbox", "'displayName':'Inbox'");
    must("Route/CreateRoute", route("prod", "inbox", "'matchers':['env=prod'],'policy':'ops'"));
    expect(preview_call("Silence/CreateSilence",
                        TEXT("'silence':{'name':'q','service':'inbox','endsAt':'%s'}",
                             timestamp(9 * DAY_MS))),
           "LONG_SUPPRESSION q!*");
}

static void a_simulation_explains_delays(void **state)
{
    (void)state;
    must("User/UpdateUser", "'user':{'name':'bo','defaultRules':[{'channel':'CHANNEL_NTFY',"
                            "'urgency':'URGENCY_HIGH','after':'1800s'}]}");
    must("Route/CreateRoute", route("slow", "shop", "'waitBeforePaging':'60s'"));
    const Wf__SimulateAlertResponse *r = must("Alert/SimulateAlert", "'service':'shop'");
    assert_has(rig.answer, "the wait before paging of the route slow until");
    assert_has(rig.answer, "The alert wakes bo only 30m after step 1 begins");
    assert_int_equal(r->people[0]->expected->sent_at->seconds - r->people[0]->paged_at->seconds,
                     1800);
}

static void a_simulation_says_why_the_urgency_is_low(void **state)
{
    (void)state;
    add_quiet_service();
    must("Alert/SimulateAlert", "'service':'quiet'");
    assert_has(rig.answer, "The alert has low urgency, because its service is never urgent.");
    must("Alert/SimulateAlert", "'service':'shop','signal':{'ticket':true}");
    assert_has(rig.answer, "The alert has low urgency, because it is a ticket.");
    add_service("picky", "'policy':'ops','urgentFrom':'ALERT_SEVERITY_CRITICAL'");
    must("Alert/SimulateAlert", "'service':'picky','signal':{'severity':'ALERT_SEVERITY_ERROR'}");
    assert_has(rig.answer, "The alert has low urgency by its severity.");
}

static void a_simulation_says_when_a_grouped_alert_pages(void **state)
{
    const char *labels =
        "'severity':'ALERT_SEVERITY_CRITICAL','labels':[{'name':'host','value':'db1'}]";

    (void)state;
    add_service("grouped", "'policy':'ops','groupBy':['host']");
    must("Alert/TriggerAlert", TEXT("'service':'grouped','signal':{'summary':'Down',%s}", labels));
    const Wf__SimulateAlertResponse *r =
        must("Alert/SimulateAlert", TEXT("'service':'grouped','signal':{%s}", labels));
    assert_int_equal(r->n_people, 0);
    assert_has(rig.answer, "The alert pages later if ALT-1 runs out of escalation steps");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(never_urgent),
        TEST(support_hours),
        TEST(ordinary_changes_get_no_warning),
        TEST(repeating_silences),
        TEST(extending_maintenance_beyond_a_week),
        TEST(probes_and_health_metrics),
        TEST(the_severity_of_heartbeats_and_mailboxes),
        TEST(a_key_that_moves_to_a_quiet_service),
        TEST(routes_to_a_quiet_service),
        TEST(a_route_that_overtakes_another),
        TEST(alerts_that_other_routes_take_lose_nothing),
        TEST(a_route_by_label_loses_its_target),
        TEST(a_new_service_takes_alerts_by_its_name),
        TEST(a_silence_of_a_service_that_pages_only_through_a_route),
        TEST(a_route_by_label_skips_its_targets_routes),
        TEST(a_new_route_by_label_leads_to_a_quiet_service),
        TEST(the_worst_loss_of_a_route_is_reported),
        TEST(patterns_of_routes),
        TEST(a_key_that_moves_past_its_routes),
        TEST(a_simulation_explains_delays),
        TEST(a_simulation_says_why_the_urgency_is_low),
        TEST(a_simulation_says_when_a_grouped_alert_pages),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
