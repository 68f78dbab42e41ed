// SPDX-License-Identifier: Apache-2.0
// GetServiceActivity, and the names in a simulation.
#include "state/paging_rig.h"
#include "base/limits/state.h"
#include "proto/time.h"

#include <string.h>

static const Wf__GetServiceActivityResponse *activity(const char **services, size_t n,
                                                      const char *team)
{
    Wf__GetServiceActivityRequest q = WF__GET_SERVICE_ACTIVITY_REQUEST__INIT;
    Google__Protobuf__Timestamp at;

    wf_timestamp_init(&at, rig.w.now);
    q.at = &at;
    q.services = services;
    q.n_services = n;
    q.alerting = true;
    q.teams = &team;
    q.n_teams = team != NULL;
    return query(&rig.w, &q.base);
}

static void trigger(const char *service)
{
    ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'Down'}", service);
}

// Services in shadow mode send nothing.
static void open_alerts_are_counted_by_service(void **state)
{
    const char *names[] = {"shop", "gone", "web", "db"};

    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 300));
    ok("ada", "create_team", "'team':{'name':'data'}");
    ok("ada", "create_service", "'service':{'name':'db','team':'data','policy':'p','shadow':true}");
    ok("ada", "create_service", "'service':{'name':'shop','policy':'p','shadow':true}");
    trigger("db");
    for (int i = 0; i < 4; i++)
        trigger("shop");
    act("tia", "acknowledge", 1);
    act("tia", "resolve", 2);
    ok("tia", "merge_alert", "'alert_id':'ALT-3','into':'ALT-4'");

    const Wf__GetServiceActivityResponse *r = activity(names, 4, NULL);
    assert_int_equal(r->n_activities, 3);
    assert_true(r->activities[0]->triggered == 2 && r->activities[0]->acknowledged == 0);
    assert_true(r->activities[1]->triggered == 0 && r->activities[1]->acknowledged == 0);
    assert_true(r->activities[2]->triggered == 0 && r->activities[2]->acknowledged == 1);
    assert_int_equal(r->n_alerting, 2);
    assert_string_equal(r->alerting[0]->name, "shop");

    r = activity(NULL, 0, "data");
    assert_int_equal(r->n_alerting, 1);
    assert_string_equal(r->alerting[0]->name, "db");
    assert_null(activity(NULL, 0, "dta"));
}

static void the_first_step_with_people_is_on_call(void **state)
{
    const char *names[WF_PAGE_SIZE_MAX + 1] = {"web"};

    (void)state;
    assert_int_equal(activity(names, 1, NULL)->activities[0]->n_on_call, 0);
    ok("ada", "create_team", "'team':{'name':'empty'}");
    steps("{'teams':['empty']}," STEP("sam", 300) "," STEP("tia", 300));
    const Wf__ServiceActivity *web = activity(names, 1, NULL)->activities[0];
    assert_int_equal(web->n_on_call, 1);
    assert_string_equal(web->on_call[0], "sam");
    assert_true(web->unreachable);
    contact("sam", "NTFY", AFTER(0));
    assert_false(activity(names, 1, NULL)->activities[0]->unreachable);

    for (size_t i = 0; i <= WF_PAGE_SIZE_MAX; i++)
        names[i] = "web";
    assert_int_equal(activity(names, WF_PAGE_SIZE_MAX, NULL)->n_activities, WF_PAGE_SIZE_MAX);
    assert_null(activity(names, WF_PAGE_SIZE_MAX + 1, NULL));
}

static void a_simulation_uses_display_names(void **state)
{
    Wf__SimulateAlertRequest q = WF__SIMULATE_ALERT_REQUEST__INIT;
    Google__Protobuf__Timestamp at;

    (void)state;
    ok("ada", "create_service",
       "'service':{'name':'db','display_name':'Orders','maintenance_ends_at':'2100-01-01T00:00:00Z'"
       "}");
    ok("ada", "create_route",
       "'route':{'name':'r','display_name':'Everything','service':'web','to_service':'db'}");
    wf_timestamp_init(&at, rig.w.now);
    q.service = "web";
    q.at = &at;
    const Wf__SimulateAlertResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_notes, 2);
    assert_string_equal(r->notes[0], "The alert goes to Orders by the route Everything.");
    assert_non_null(strstr(r->notes[1], "the maintenance of Orders until"));
}

static const Wf__AlertCounts *counts(Wf__AlertCategory category)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;

    q.open = q.count = true;
    q.category = category;
    return ((const Wf__ListAlertsResponse *)query(&rig.w, &q.base))->counts;
}

static void requests_and_tests_are_left_out_only_if_asked(void **state)
{
    Wf__GetServiceActivityRequest q = WF__GET_SERVICE_ACTIVITY_REQUEST__INIT;
    const char *web = "web";

    (void)state;
    contact("ada", "NTFY", AFTER(0));
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 300));
    trigger(web);
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Test','test':true}");
    ok("ada", "call_people", "'targets':['sam'],'why':'Help'");
    assert_int_equal(counts(WF__ALERT_CATEGORY__UNSPECIFIED)->triggered, 3);
    assert_int_equal(counts(WF__ALERT_CATEGORY__PROBLEMS)->triggered, 1);
    assert_int_equal(counts(WF__ALERT_CATEGORY__PROBLEMS)->other_category, 2);
    assert_int_equal(counts(WF__ALERT_CATEGORY__REQUESTS)->triggered, 2);
    assert_int_equal(activity(&web, 1, NULL)->activities[0]->triggered, 2);
    q.services = &web;
    q.n_services = 1;
    q.exclude_tests = true;
    const Wf__GetServiceActivityResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->activities[0]->triggered, 1);

    // An alert that reaches nobody opens a self-monitoring alert, which has no service either.
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 60) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q','manager':'tia'}");
    trigger("db");
    until(200);
    assert_true(recorded("ALT-4") > 0 && alert(5)->kind == WF__ALERT_KIND__SELF_MONITORING);
    assert_int_equal(counts(WF__ALERT_CATEGORY__PROBLEMS)->triggered, 3);
    assert_int_equal(counts(WF__ALERT_CATEGORY__REQUESTS)->triggered, 2);
    while (next_message())
        continue;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(open_alerts_are_counted_by_service),
        PAGING_TEST(requests_and_tests_are_left_out_only_if_asked),
        PAGING_TEST(the_first_step_with_people_is_on_call),
        PAGING_TEST(a_simulation_uses_display_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
