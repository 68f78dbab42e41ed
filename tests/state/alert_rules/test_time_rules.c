// SPDX-License-Identifier: Apache-2.0
// Routes with hours and policies, the wait before paging, and holidays. Time starts on Saturday,
// 2012-06-30, at 05:18 in Prague.
#include "paging_rig.h"

// Ends a request, and adds the offsets that an API worker would.
#define IN_PRAGUE                                                                                  \
    "'time_zone':'Europe/Prague'}},'clock':{'name':'Europe/"                                       \
    "Prague','time_zones':'2012b','starts':[0],'offsets':[7200]"
#define DAYTIME "[{'starts':'06:00','ends':'18:00'}]"
#define ROUTE   "'route':{'name':'r','service':'web','policy':'night'"

// The service's policy pages sam. The policy "night" pages tia, then chris.
static void two_policies(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_policy",
       "'policy':{'name':'night','steps':[" STEP("tia", 3000) "," STEP("chris", 86400) "]}");
}

static void an_alert_keeps_the_policy_of_its_arrival_time(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "create_route", ROUTE ",'outside_hours':true,'hours':" DAYTIME "," IN_PRAGUE);
    fire("a");
    got("0 tia NTFY ALT-1");
    assert_string_equal(alert(1)->policy, "night");
    until(2520);
    fire("a");
    fire("b");
    got("2520 sam NTFY ALT-2");
    assert_int_equal(ask("ada", "delete_policy", "'name':'night'"), WF_FAILED_PRECONDITION);
    ok("ada", "delete_route", "'name':'r'");
    world_reopen(&rig.w);
    fire("a");
    until(3100);
    got("3000 chris NTFY ALT-1");
    intake("RESOLVE", "a");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void a_deleted_policy_falls_back_to_the_services(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "create_route", ROUTE "}");
    fire("a");
    got("0 tia NTFY ALT-1");
    until(10);
    ok("ada", "delete_route", "'name':'r'");
    ok("ada", "delete_policy", "'name':'night'");
    until(3100);
    got("3000 sam NTFY ALT-1");
}

static void a_deleted_policy_without_a_fallback_pages_the_admins(void **state)
{
    (void)state;
    two_policies();
    contact("ada", "NTFY", "");
    ok("ada", "create_service", "'service':{'name':'bare','wait_before_paging':'120s'}");
    ok("ada", "create_route", "'route':{'name':'r','service':'bare','policy':'night'}");
    ok("ada", "trigger_alert", "'service':'bare','signal':{'key':'a'}");
    ok("ada", "delete_route", "'name':'r'");
    ok("ada", "delete_policy", "'name':'night'");
    until(200);
    got("120 ada NTFY ALT-1");
}

static void alerts_with_different_policies_are_not_grouped(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("ada", "create_route", ROUTE "}");
    fire("b");
    got("0 tia NTFY ALT-2");
    fire("c");
    assert_string_equal(alert(3)->hold->alert_id, "ALT-2");
}

static void each_responder_gets_its_routes_policy(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "create_route", ROUTE ",'matchers':['responder=db']}");
    for (int i = 0; i < 2; i++)
        ok("ada", "trigger_alert",
           "'service':'web','signal':{'key':'a','labels':[{'name':'responder','value':'www','more_"
           "values':['db']}]}");
    got("0 sam NTFY ALT-1");
    got("0 tia NTFY ALT-2");
    assert_int_equal(alert(2)->count, 2);
}

static void routes_match_lines_of_the_details(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "create_route", ROUTE ",'detail_matchers':['env=prod','details=~.*disk.*']}");
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'details':'myenv: prod\\nenv: test\\ndisk'}");
    got("0 sam NTFY ALT-1");
    ok("ada", "trigger_alert", "'service':'web','signal':{'details':'a: b\\nenv: prod\\ndisk'}");
    got("0 tia NTFY ALT-2");
    ask("ada", "update_route", ROUTE ",'detail_matchers':['a=~(']}");
    blamed(&rig.w, 0, "route.detail_matchers", 0);
}

static void only_alerts_that_outlast_the_wait_page(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "update_service", "'service':{'name':'web','wait_before_paging':'120s'}");
    fire("flaps");
    fire("stays");
    until(100);
    assert_int_equal(alert(2)->hold->kind, WF__HOLD_KIND__WAIT);
    intake("RESOLVE", "flaps");
    fire("stays");
    until(1000);
    got("120 sam NTFY ALT-2");
    fire("urgent");
    act("tia", "escalate", 3);
    got("1000 sam NTFY ALT-3");
}

static void support_hours_skip_holidays(void **state)
{
    (void)state;
    two_policies();
    ok("ada", "update_service",
       "'service':{'name':'web','holidays':['2012-06-30','07-01','2011-07-02'],'support_hours'"
       ":" DAYTIME "," IN_PRAGUE);
    fire("a");
    got("0 sam NTFY ALT-1"); // with low urgency
    until(2 * 86400 + 3000);
    got("175320 sam NTFY ALT-1");
}

static void invalid_time_rules_name_their_field(void **state)
{
    (void)state;
    two_policies();
    ask("ada", "create_route", ROUTE ",'holidays':['02-30'],'hours':" DAYTIME "," IN_PRAGUE);
    blamed(&rig.w, 0, "route.holidays", 0);
    ask("ada", "create_route", ROUTE ",'outside_hours':true}");
    blamed(&rig.w, 0, "route.hours", 0);
    ask("ada", "create_route", ROUTE ",'to_label':'team'}");
    blamed(&rig.w, 0, "route.policy", 0);
    ok("sam", "create_service", "'service':{'name':'own'}");
    assert_int_equal(
        ask("sam", "create_route",
            "'route':{'name':'r','service':'own','to_service':'web','policy':'night'}"),
        WF_PERMISSION_DENIED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_alert_keeps_the_policy_of_its_arrival_time),
        PAGING_TEST(a_deleted_policy_falls_back_to_the_services),
        PAGING_TEST(a_deleted_policy_without_a_fallback_pages_the_admins),
        PAGING_TEST(alerts_with_different_policies_are_not_grouped),
        PAGING_TEST(each_responder_gets_its_routes_policy),
        PAGING_TEST(routes_match_lines_of_the_details),
        PAGING_TEST(only_alerts_that_outlast_the_wait_page),
        PAGING_TEST(support_hours_skip_holidays),
        PAGING_TEST(invalid_time_rules_name_their_field),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
