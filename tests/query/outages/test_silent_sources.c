// SPDX-License-Identifier: Apache-2.0
// Which alerts are unknown or have expired, and which are offered for closing.
#include "query/outages/source_rig.h"

#include "state/core/queries/reader.h"
#include "state/integrations/sources.h"

#define is_known(n)   assert_string_equal(alert(n)->unknown_because, "")
#define is_unknown(n) assert_string_not_equal(alert(n)->unknown_because, "")

static const Wf__HeartbeatCondition *condition(void)
{
    Wf__GetHeartbeatRequest q = WF__GET_HEARTBEAT_REQUEST__INIT;

    q.name = "prom";
    wf_reader_set_time(rig.w.r, rig.w.now);
    return ((const Wf__GetHeartbeatResponse *)query(&rig.w, &q.base))->heartbeat->condition;
}

static bool has_recovered(int number)
{
    const Wf__Alert *m = alert(number);

    return wf_alert_has_recovered(rig.w.r->db, &rig.w.r->arena, m);
}

CASE(a_place_s_source_has_the_alerts_of_prometheus_from_there)
{
    company();
    watchdog("'region=eu-west-1','env=prod'");
    prometheus_fires("db", "a", "{'name':'Region','value':'EU-West-1'}");
    prometheus_fires("db", "b", US);
    send_item("db", "TRIGGER", "c", EU, "");
    prometheus_fires("db", "d", EU ",{'name':'env','value':'staging'}");
    prometheus_fires("web", "e", "");
    until(419);
    is_known(1);
    until(421);
    assert_string_equal(alert(1)->unknown_because,
                        "Prometheus eu-west-1 is silent, so this alert may be out of date.");
    is(1, TRIGGERED);
    for (int i = 2; i <= 5; i++)
        is_known(i);
    watchdog_pings();
    is_known(1);
}

CASE(without_a_place_it_has_the_alerts_of_its_key)
{
    company();
    watchdog("");
    prometheus_fires("web", "a", EU);
    prometheus_fires("db", "b", EU);
    until(421);
    assert_true(condition()->stands_for_source);
    is_unknown(1);
    is_known(2);
}

CASE(a_job_s_heartbeat_stands_for_no_source)
{
    company();
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'prom','service':'web','every':'120s'}");
    send_item("web", "PING", "prom", "", "");
    prometheus_fires("web", "a", EU);
    until(421);
    assert_false(condition()->stands_for_source);
    is_known(1);
}

CASE(a_resolve_after_the_last_ping_is_no_recovery)
{
    company();
    watchdog("'region=eu-west-1'");
    prometheus_fires("db", "a", EU);
    prometheus_fires("db", "b", EU);
    until(60);
    source_resolves("db", "a");
    ping_until(120);
    until(240);
    source_resolves("db", "b");
    until(541);
    assert_true(has_recovered(1));
    assert_false(has_recovered(2));
    assert_string_equal(alert(2)->unknown_because,
                        "Prometheus eu-west-1 is silent, so the problem may not be over.");
    ok("ada", "update_heartbeat",
       "'heartbeat':{'name':'prom','paused':true},'update_mask':'paused'");
    assert_false(has_recovered(2));
    watchdog_pings();
    assert_true(has_recovered(2));
}

CASE(an_alert_that_still_arrives_has_another_sender)
{
    company();
    watchdog("'region=eu-west-1'");
    prometheus_fires("db", "repeated", EU);
    send_item("db", "TRIGGER", "leased", EU, ",'from_prometheus':true,'lease_seconds':3600");
    until(500);
    is_unknown(1);
    is_unknown(2);
    prometheus_fires("db", "repeated", EU);
    send_item("db", "RENEW", "leased", "", ",'lease_seconds':3600");
    prometheus_fires("db", "new", EU);
    is_known(1);
    is_known(2);
    is_known(4);
}

CASE(deleting_the_heartbeat_forgets_its_silence)
{
    company();
    watchdog("'region=eu-west-1'");
    prometheus_fires("db", "a", EU);
    until(421);
    ok("ada", "delete_heartbeat", "'name':'prom'");
    is_known(1);
}

CASE(an_alert_that_nobody_repeats_expires)
{
    company();
    change_service("db", "idleTimeout", "'600s'");
    send_item("web", "TRIGGER", "leased", "", ",'from_prometheus':true,'lease_seconds':240");
    send_item("db", "TRIGGER", "idle", "", "");
    prometheus_fires("shop", "resolved", "");
    source_resolves("shop", "resolved");
    until(601);
    for (int i = 1; i <= 3; i++) {
        is(i, RESOLVED);
        assert_int_equal(alert(i)->expired, i < 3);
        assert_int_equal(has_recovered(i), i == 3);
    }
}

CASE(what_a_returned_source_does_not_repeat_is_offered_and_stays_open)
{
    company();
    watchdog("'region=eu-west-1'");
    for (int at = 0; at <= 1200; at += 600) {
        ping_until(at);
        prometheus_fires("db", "over", EU);
        prometheus_fires("db", "firing", EU);
    }
    prometheus_fires("shop", "once", EU);
    until(4000);
    assert_int_equal(condition()->silent_source->stale_alerts, 3);
    assert_int_equal(condition()->silent_source->n_unrepeated_alert_ids, 0);
    watchdog_pings();
    prometheus_fires("db", "firing", EU);
    ping_until(4599);
    assert_null(condition()->silent_source);
    ping_until(4600);
    const Wf__SilentSource *source = condition()->silent_source;
    assert_string_equal(source->description,
                        "Prometheus eu-west-1 is back, and has not repeated 1 alert.");
    assert_string_equal(source->unrepeated_alert_ids[0], "ALT-1");
    is_unknown(1);
    is_known(2);
    is_known(3);
    // Its interval is not known, so that of Alertmanager counts.
    ping_until(1200 + 4 * 3600 + 300);
    assert_int_equal(condition()->silent_source->n_unrepeated_alert_ids, 2);
    is(1, TRIGGERED);
    act("sam", "resolve", 1);
    assert_true(has_recovered(1));
}

CASE(a_source_s_services_are_those_of_30_days_under_their_current_names)
{
    company();
    prometheus_fires("mail", "old", EU);
    source_resolves("mail", "old");
    until(31 * 86400);
    prometheus_fires("shop", "a", EU);
    source_resolves("shop", "a");
    prometheus_fires("db", "b", US);
    ok("ada", "rename_service", "'name':'shop','new_name':'store'");
    until(31 * 86400 + 1);
    watchdog("'region=eu-west-1'");
    until(31 * 86400 + 422);
    const Wf__SilentSource *source = condition()->silent_source;
    assert_int_equal(source->n_unmonitored_services, 1);
    assert_string_equal(source->unmonitored_services[0], "store");
}

CASE(a_held_place_has_not_recovered_because_its_alerts_have_expired)
{
    company();
    ok("chris", "declare_incident", "'title':'eu is down'");
    ok("chris", "hold_place", "'incident_id':'INC-1','matchers':['region=eu-west-1']");
    send_item("db", "TRIGGER", "a", EU, ",'from_prometheus':true,'lease_seconds':240");
    until(1500);
    is(1, RESOLVED);
    prometheus_fires("db", "b", EU);
    prometheus_fires("shop", "a", EU);
    is(2, SILENCED);
    is(3, SILENCED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SOURCE_TEST(a_place_s_source_has_the_alerts_of_prometheus_from_there),
        SOURCE_TEST(without_a_place_it_has_the_alerts_of_its_key),
        SOURCE_TEST(a_job_s_heartbeat_stands_for_no_source),
        SOURCE_TEST(a_resolve_after_the_last_ping_is_no_recovery),
        SOURCE_TEST(an_alert_that_still_arrives_has_another_sender),
        SOURCE_TEST(deleting_the_heartbeat_forgets_its_silence),
        SOURCE_TEST(an_alert_that_nobody_repeats_expires),
        SOURCE_TEST(what_a_returned_source_does_not_repeat_is_offered_and_stays_open),
        SOURCE_TEST(a_source_s_services_are_those_of_30_days_under_their_current_names),
        SOURCE_TEST(a_held_place_has_not_recovered_because_its_alerts_have_expired),
    };

    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
