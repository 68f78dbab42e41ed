// SPDX-License-Identifier: Apache-2.0
// Whom the next step pages, and when.
#include "paging_rig.h"

#include <string.h>

static void policy(const char *json, int repeats)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    contact("ada", "NTFY", "");
    ok("ada", "update_policy", "'policy':{'name':'p','steps':[%s],'repeats':%d}", json, repeats);
    fire("a");
    until(100);
}

// Escalates ALT-1, after checking whom GetAlert says that this pages.
static void escalate(const char *user, const char *next)
{
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;

    q.alert_id = "ALT-1";
    q.escalated_by = user;
    const Wf__GetAlertResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_escalates_to, 1);
    assert_string_equal(r->escalates_to[0], next);
    act(user, "escalate", 1);
}

static void a_step_with_nobody_else_is_skipped(void **state)
{
    (void)state;
    policy(STEP("sam", 300) "," STEP("sam", 300) "," STEP("tia", 600), 0);
    act("sam", "acknowledge", 1);
    escalate("sam", "tia");
    until(1000);
    got("0 sam NTFY ALT-1");
    got("100 tia NTFY ALT-1");
    got("700 ada NTFY ALT-1");
}

static void the_others_of_a_step_are_paged(void **state)
{
    (void)state;
    policy(STEP("sam", 300) ",{'users':['sam','tia'],'everybody':true}", 0);
    escalate("sam", "tia");
    act("tia", "acknowledge", 1);
    until(1000);
    got("0 sam NTFY ALT-1");
    got("100 tia NTFY ALT-1");
}

static void a_round_robin_step_takes_the_next_person(void **state)
{
    (void)state;
    policy(STEP("sam", 300) ",{'users':['sam','tia'],'round_robin':true}", 0);
    escalate("sam", "tia");
    got("0 sam NTFY ALT-1");
    got("100 tia NTFY ALT-1");
}

static void a_skipped_last_step_goes_on_with_the_repeat(void **state)
{
    (void)state;
    policy(STEP("tia", 60) "," STEP("sam", 300) "," STEP("sam", 300), 1);
    escalate("sam", "tia");
    until(200);
    got("0 tia NTFY ALT-1");
    got("60 sam NTFY ALT-1");
    got("100 tia NTFY ALT-1");
    got("160 sam NTFY ALT-1");
}

static void a_policy_with_nobody_else_pages_the_owner(void **state)
{
    (void)state;
    policy(STEP("sam", 300), 5);
    escalate("sam", "ada");
    until(1000);
    got("0 sam NTFY ALT-1");
    got("100 ada NTFY ALT-1");
}

static void an_owner_who_escalates_returns_it_to_the_policy(void **state)
{
    (void)state;
    policy(STEP("sam", 300), 0);
    act("ada", "acknowledge", 1);
    escalate("ada", "sam");
    got("0 sam NTFY ALT-1");
    got("100 sam NTFY ALT-1");
    assert_int_equal(recorded("owner escalated it, and no step is left"), 1);
}

static void a_later_step_does_not_postpone_a_delayed_rule(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(120));
    steps(STEP("sam", 100) "," STEP("sam", 600));
    fire("a");
    until(500);
    got("120 sam NTFY ALT-1");
}

static void an_alert_that_becomes_urgent_starts_the_rules_again(void **state)
{
    (void)state;
    contact("sam", "NTFY", "{'urgency':'URGENCY_LOW'}," AFTER(100) "," AFTER(200));
    steps(STEP("sam", 600));
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','summary':'a','ticket':true}");
    got("0 sam NTFY ALT-1");
    until(300);
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','summary':'a'}");
    until(600);
    got("400 sam NTFY ALT-1");
    got("500 sam NTFY ALT-1");
}

static const char *sms_is_busy(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "BUSY" : "SENT";
}

// sam's page is still being retried when tia's begins to fail.
static void an_older_failing_page_does_not_prolong_a_step(void **state)
{
    const struct message *m;

    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    contact("ada", "NTFY", "");
    steps(STEP("sam", 100) "," STEP("tia", 600) "," STEP("ada", 600));
    rig.outcome = sms_is_busy;
    fire("a");
    until(400);
    while ((m = next_message()) && strstr(m->line, "SMS"))
        continue;
    assert_non_null(m);
    assert_string_equal(m->line, "220 ada NTFY ALT-1");
    while (next_message())
        continue;
    assert_true(recorded("cannot take it now") > 0);
    assert_int_equal(recorded("does not wait"), 1);
}

// The timer of tia's failing page is overdue, so it runs before the alert follows the new policy.
static void a_failing_step_may_be_gone_from_the_policy(void **state)
{
    (void)state;
    contact("tia", "SMS", "");
    steps(STEP("tia", 600));
    rig.outcome = sms_is_busy;
    fire("a");
    until(119);
    while (next_message())
        continue;
    rig.outcome = NULL;
    rig.w.now += 2000;
    ok("ada", "update_policy", "'policy':{'name':'p'},'update_mask':'steps'");
    until(122);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_true(alert(1)->people[0]->failing);
    assert_int_equal(recorded("its policy has no steps"), 1);
    assert_true(recorded("cannot take it now") > 0);
}

// A node without a quorum got the alert five seconds before the cluster, and has paged the second step.
static void a_spooled_page_that_is_slightly_early_counts_for_the_next_step(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    int phone = contact("tia", "NTFY", "");
    contact("ada", "NTFY", "");
    steps(STEP("sam", 100) "," STEP("tia", 100) "," STEP("ada", 600));
    fire("a");
    until(96);
    long long made = rig.began + 95000;
    ok(NULL, "spool",
       "'items':[{'id':12345678901,'at_ms':%lld,'region':'syd','page':{'made_ms':%lld,"
       "'since_ms':%lld,'alerts':[1],'page':{'alias':12345678902,'key':'k','kind':%d,"
       "'contact':%d,'alert':1,'alerts':1,'attempts':[{'provider':'push','node':'syd',"
       "'no_quorum':'syd','outcome':'OUTCOME_SENT'}]}}}]",
       made, made, made, WF__PAGE_KIND__ALERT, phone);
    until(300);
    got("0 sam NTFY ALT-1");
    got("195 ada NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_step_with_nobody_else_is_skipped),
        PAGING_TEST(an_alert_that_becomes_urgent_starts_the_rules_again),
        PAGING_TEST(a_later_step_does_not_postpone_a_delayed_rule),
        PAGING_TEST(the_others_of_a_step_are_paged),
        PAGING_TEST(a_round_robin_step_takes_the_next_person),
        PAGING_TEST(a_skipped_last_step_goes_on_with_the_repeat),
        PAGING_TEST(a_policy_with_nobody_else_pages_the_owner),
        PAGING_TEST(an_owner_who_escalates_returns_it_to_the_policy),
        PAGING_TEST(an_older_failing_page_does_not_prolong_a_step),
        PAGING_TEST(a_failing_step_may_be_gone_from_the_policy),
        PAGING_TEST(a_spooled_page_that_is_slightly_early_counts_for_the_next_step),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
