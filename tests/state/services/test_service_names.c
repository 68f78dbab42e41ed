// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#define is(n, s) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)

static void rename_service(const char *from, const char *to)
{
    ok("ada", "rename_service", "'name':'%s','new_name':'%s'", from, to);
}

static void sam_is_on_call(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
}

static void silence(const char *fields)
{
    char end[WF_RFC3339_SIZE];

    ok("ada", "create_silence", "'silence':{'name':'s','ends_at':'%s',%s}",
       wf_rfc3339(rig.w.now + 3600000, end), fields);
}

static const Wf__ListAlertsResponse *alerts_of(const char *service)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;

    q.service = service;
    return query(&rig.w, &q.base);
}

static void keys_alerts_and_history_follow(void **state)
{
    (void)state;
    sam_is_on_call();
    fire("old");
    got("0 sam SMS ALT-1");
    intake("RESOLVE", "old");
    fire("open"); // its page waits for the rate limit
    rename_service("web", "shop");
    assert_int_equal(recorded("renamed the service web to shop"), 1);
    until(100);
    got("60 sam SMS ALT-2");
    fire("open");
    assert_int_equal(alert(2)->count, 2);
    rename_service("shop", "store");
    const Wf__ListAlertsResponse *all = alerts_of("store");
    assert_int_equal(all->n_alerts, 2);
    assert_string_equal(all->alerts[0]->id, "ALT-2");
    assert_string_equal(all->alerts[0]->service, "store");
    assert_string_equal(all->alerts[1]->service, "store");
    assert_int_equal(alerts_of("web")->n_alerts, 2);
    assert_int_equal(ask("ada", "delete_service", "'name':'web'"), WF_NOT_FOUND);
    refused(&rig.w, "UNKNOWN_NAME", "renamed to store");
    assert_int_equal(ask("ada", "delete_service", "'name':'store'"), WF_FAILED_PRECONDITION);
    intake("RESOLVE", "open");
    is(2, RESOLVED);
    ok("ada", "delete_service", "'name':'store'");
    ok("ada", "create_service", "'service':{'name':'web'}");
}

static void referring_resources_follow(void **state)
{
    (void)state;
    sam_is_on_call();
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'60s'}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'p','depends_on':['web']}");
    ok("ada", "create_route", "'route':{'name':'r','service':'web','to_service':'db'}");
    fire("routed");
    got("0 sam SMS ALT-1");
    rename_service("web", "shop");
    intake("RESOLVE", "routed");
    is(1, RESOLVED);
    until(120);
    got("120 sam SMS ALT-2");
    assert_string_equal(alert(2)->service, "shop");
    assert_int_equal(intake("PING", "job"), WF_OK);
    is(2, RESOLVED);
    assert_int_equal(ask("ada", "delete_service", "'name':'shop'"), WF_FAILED_PRECONDITION);
    refused(&rig.w, "STILL_USED", "service db, heartbeat job, route r");
    until(200);
    fire("new");
    got("200 sam SMS ALT-3");
    assert_string_equal(alert(3)->service, "db");
}

static void a_silence_and_maintenance_still_hold(void **state)
{
    char end[WF_RFC3339_SIZE];

    (void)state;
    sam_is_on_call();
    ok("ada", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}",
       wf_rfc3339(rig.began + 600000, end));
    silence("'service':'web','matchers':['service=web']");
    fire("a");
    rename_service("web", "shop");
    until(100);
    assert_int_equal(alert(1)->hold->kind, WF__HOLD_KIND__SILENCE);
    ok("ada", "delete_silence", "'name':'s'");
    until(700);
    got("600 sam SMS ALT-1");
}

static void a_negative_matcher_does_not_begin_to_match(void **state)
{
    (void)state;
    sam_is_on_call();
    silence("'matchers':['service!=web','severity=~.+']");
    rename_service("web", "shop");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'x'}");
    got("0 sam SMS ALT-1");
}

static void a_silence_by_pattern_does_not_follow(void **state)
{
    (void)state;
    sam_is_on_call();
    silence("'matchers':['service=~w.*']");
    fire("a");
    is(1, SILENCED);
    rename_service("web", "shop");
    until(10);
    got("0 sam SMS ALT-1");
}

static void a_label_with_the_old_name_still_routes(void **state)
{
    (void)state;
    sam_is_on_call();
    ok("ada", "create_service", "'service':{'name':'inbox'}");
    ok("ada", "create_route", "'route':{'name':'r','service':'inbox','to_label':'app'}");
    rename_service("web", "shop");
    ok("ada", "trigger_alert",
       "'service':'inbox','signal':{'summary':'x','labels':[{'name':'app','value':'web'}]}");
    got("0 sam SMS ALT-1");
}

static void a_group_pages_no_second_time(void **state)
{
    (void)state;
    sam_is_on_call();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    fire("a");
    got("0 sam SMS ALT-1");
    fire("b");
    rename_service("web", "shop");
    until(300);
    is(2, SILENCED);
}

static void names_stay_unique(void **state)
{
    static const char *const taken[] = {"db", "web", "watchfire", "Bad Name", "", "other"};

    (void)state;
    ok("ada", "create_service", "'service':{'name':'db'}");
    ok("ada", "create_service", "'service':{'name':'other'}");
    assert_int_equal(ask("sam", "rename_service", "'name':'web','new_name':'x'"),
                     WF_PERMISSION_DENIED);
    rename_service("web", "shop");
    for (size_t i = 0; i < sizeof taken / sizeof *taken; i++) {
        assert_int_not_equal(
            ask("ada", "rename_service", "'name':'other','new_name':'%s'", taken[i]), WF_OK);
        assert_int_not_equal(ask("ada", "update_service",
                                 "'service':{'name':'other','former_names':['%s']}", taken[i]),
                             WF_OK);
    }
    assert_int_equal(ask("ada", "create_service", "'service':{'name':'web'}"), WF_ALREADY_EXISTS);
    rename_service("shop", "web");
    ok("ada", "update_service", "'service':{'name':'web'},'update_mask':'formerNames'");
    ok("ada", "create_service", "'service':{'name':'shop'}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(keys_alerts_and_history_follow),
        PAGING_TEST(referring_resources_follow),
        PAGING_TEST(a_silence_and_maintenance_still_hold),
        PAGING_TEST(a_negative_matcher_does_not_begin_to_match),
        PAGING_TEST(a_silence_by_pattern_does_not_follow),
        PAGING_TEST(a_label_with_the_old_name_still_routes),
        PAGING_TEST(a_group_pages_no_second_time),
        PAGING_TEST(names_stay_unique),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
