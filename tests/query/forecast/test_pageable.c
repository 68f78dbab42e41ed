// SPDX-License-Identifier: Apache-2.0
// Whether a service's first responder can be paged.
#include "state/paging_rig.h"
#include "query/forecast/pageable.h"

static void keep(void *out, const char *service, const struct wf_first_responder *result)
{
    assert_string_equal(service, "web");
    *(struct wf_reachability *)out = wf_state_user_reach(rig.w.r, result->reach.user);
}

static struct wf_reachability first_responder(void)
{
    struct wf_reachability result = {0};
    const char *after = "";
    assert_int_equal(
        wf_state_first_responders(rig.w.r, rig.w.now, &after, 100, keep, &result, &rig.w.err),
        WF_OK);
    return result;
}

static void a_delivered_code_proves_a_new_provider(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    assert_int_equal(first_responder().obstacle, WF_OBSTACLE_NO_CONTACT);
    contact("sam", "SMS", AFTER(0));
    assert_int_equal(first_responder().level, WF_REACH_WOKEN);
    assert_true(first_responder().tested);
}

static const char *no_outcome(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

static void a_refused_recipient_is_not_the_providers_failure(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    contact("sam", "SMS", AFTER(0));
    until(100);
    rig.outcome = no_outcome;
    fire("a");
    until(101);
    unsigned page = got("100 sam SMS ALT-1")->page;
    ok(NULL, "outcome",
       "'page':%u,'attempt':1,'outcome':'OUTCOME_REFUSED','detail':'unknown number',"
       "'recipient_specific':true",
       page);
    act("sam", "resolve", 1);
    rig.outcome = NULL;
    contact("tia", "SMS", AFTER(0)); // her code gets through
    struct wf_reachability result = first_responder();
    assert_true(result.only_recipient);
    assert_string_equal(result.failure, "unknown number");
    assert_true(recorded("unknown number") && recorded("no provider is left"));
}

static const char *always_refused(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "REFUSED";
}

static void a_failed_page_counts_for_everybody_without_a_health_check(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    contact("sam", "SMS", AFTER(0));
    contact("tia", "SMS", AFTER(0));
    until(100);
    rig.outcome = always_refused;
    fire("a");
    got("100 sam SMS ALT-1");
    act("sam", "resolve", 1);
    assert_int_equal(wf_state_user_reach(rig.w.r, "tia").level, WF_REACH_FAILING);
    ok(NULL, "sounding", "'provider':'sms','state':'SOUNDING_STATE_GOOD'");
    assert_int_equal(wf_state_user_reach(rig.w.r, "tia").level, WF_REACH_WOKEN);
    assert_true(recorded("has failed") && recorded("no provider is left"));
}

static void a_contact_method_for_low_urgency_stands_in(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    contact("sam", "SMS", AFTER(0));
    contact("sam", "NTFY", "{'urgency':'URGENCY_LOW'}");
    ok("ada", "delete_provider", "'name':'sms'");
    assert_int_equal(first_responder().level, WF_REACH_WOKEN);
    assert_string_equal(first_responder().provider, "push");
    fire("a");
    until(1);
    got("0 sam NTFY ALT-1");
    assert_true(recorded("no provider is left"));
}

// Otherwise the problem would end with each turn, and wake the operators again in the next round.
static void a_round_robin_problem_lasts_between_turns(void **state)
{
    (void)state;
    steps("{'users':['tia','sam'],'round_robin':true}," STEP("tia", 600));
    contact("tia", "NTFY", AFTER(0));
    contact("sam", "SMS", AFTER(0));
    ok("ada", "delete_provider", "'name':'sms'");
    assert_string_equal(first_responder().user, "sam");
    assert_int_equal(first_responder().obstacle, WF_OBSTACLE_NO_PROVIDER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_delivered_code_proves_a_new_provider),
        PAGING_TEST(a_refused_recipient_is_not_the_providers_failure),
        PAGING_TEST(a_failed_page_counts_for_everybody_without_a_health_check),
        PAGING_TEST(a_contact_method_for_low_urgency_stands_in),
        PAGING_TEST(a_round_robin_problem_lasts_between_turns),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
