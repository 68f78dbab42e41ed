// SPDX-License-Identifier: Apache-2.0
// A page names each problem that it answers for, however many alerts it has.
#include "state/paging_rig.h"

#include <string.h>

#include "domain/wording/page_facts.h"
#include "state/paging.h"
#include "query/wording/extent.h"

static void trigger(const char *severity, const char *name, const char *summary, int pod)
{
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'summary':'%s','severity':'ALERT_SEVERITY_%s','labels':["
       "{'name':'alertname','value':'%s'},{'name':'pod','value':'web-%d'}]}",
       summary, severity, name, pod);
}

static const Wf__Delivery *delivery(unsigned page)
{
    const Wf__Delivery *d;
    struct wf_err err;

    assert_int_equal(wf_state_delivery(rig.w.r, page, &d, &err), WF_OK);
    return wf_state_with_extent(rig.w.r, d);
}

// Returns the facts that say what is broken, with "|" between them.
static const char *heading(unsigned page)
{
    static const struct wf_page_medium medium = {WF_FACTS_HEADING & ~WF_FACT_CONTEXT,
                                                 .problems = 3};
    static char text[1000];
    struct wf_arena a;

    wf_arena_init_sure(&a);
    struct wf_facts facts = wf_page_facts(&a, delivery(page), "", &medium);
    char *to = text;
    for (size_t i = 0; i < facts.n; i++)
        to = stpcpy(stpcpy(to, i > 0 ? "|" : ""), facts.at[i].text);
    wf_arena_free(&a);
    return text;
}

// After a first page, sam's alerts wait a minute, and so share the next one.
static void begin_a_bundle(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 1800));
    fire("first");
    got("0 sam SMS ALT-1");
}

static void the_worst_and_rarest_problem_comes_first(void **state)
{
    (void)state;
    begin_a_bundle();
    trigger("WARNING", "Certificate", "A certificate expires", 9);
    trigger("INFO", "Backup", "The backup is late", 9);
    for (int i = 0; i < 4; i++)
        trigger("CRITICAL", "Pod", i == 0 ? "A pod restarts" : "A pod web-9 restarts", i);
    trigger("CRITICAL", "Primary", "No primary", 7);
    until(60);
    assert_string_equal(heading(got("60 sam SMS ALT-4+6")->page),
                        "7 alerts, 4 problems|No primary: web-7|"
                        "4 x A pod restarts: web-0, web-1, web-2 and 1 more|"
                        "A certificate expires: web-9|+1 other problem");
}

static void different_summaries_of_one_rule_are_named(void **state)
{
    (void)state;
    begin_a_bundle();
    trigger("CRITICAL", "Unit", "logrotate has failed", 1);
    trigger("CRITICAL", "Unit", "logrotate has failed", 2);
    trigger("CRITICAL", "Unit", "postgresql has failed", 3);
    trigger("CRITICAL", "Primary", "No primary", 4);
    until(60);
    assert_string_equal(heading(got("60 sam SMS ALT-2+3")->page),
                        "4 alerts, 3 problems|No primary: web-4|postgresql has failed: web-3|"
                        "2 x logrotate has failed: web-1, web-2");
}

static void a_rule_with_many_summaries_is_one_problem(void **state)
{
    char summary[] = "Queue a is long";

    (void)state;
    begin_a_bundle();
    for (int i = 0; i < 20; i++, summary[strlen("Queue ")]++)
        trigger("CRITICAL", "Queue", summary, i);
    until(60);
    assert_string_equal(heading(got("60 sam SMS ALT-2+19")->page),
                        "Queue a is long|web-0, web-1, web-2 and 17 more|20 alerts");
}

static void a_storm_in_staging_hides_no_alert_of_production(void **state)
{
    (void)state;
    begin_a_bundle();
    for (int i = 0; i < 20; i++)
        ok("ada", "trigger_alert",
           "'service':'web','signal':{'summary':'A pod restarts','labels':["
           "{'name':'cluster','value':'%s'},{'name':'pod','value':'web-%d'}]}",
           i == 12 ? "prod" : "staging", i);
    until(60);
    assert_string_equal(heading(got("60 sam SMS ALT-2+19")->page),
                        "20 alerts, 2 problems|[prod] A pod restarts: web-12|"
                        "19 x [staging] A pod restarts: web-0, web-1, web-2 and 16 more");
}

// The page leaves while most of its alerts are only claimed, and is retried after they were moved.
static void one_alert_among_thousands_is_named(void **state)
{
    enum { ALERTS = 3000, RARE = 2000 };
    static const char expected[] = "3000 alerts, 2 problems|No primary: web-2000|"
                                   "2999 x A pod restarts: web-0, web-1, web-2 and 2996 more";

    (void)state;
    begin_a_bundle();
    for (int i = 0; i < ALERTS; i++)
        trigger("CRITICAL", i == RARE ? "Primary" : "Pod",
                i == RARE ? "No primary" : "A pod restarts", i);
    until(60);
    unsigned page = got("60 sam SMS ALT-2+2999")->page;
    assert_string_equal(heading(page), expected);
    until(70);
    assert_string_equal(heading(page), expected);
}

static void a_group_is_counted_when_its_page_is_sent(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 1800));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    trigger("CRITICAL", "Pod", "A pod restarts", 0);
    unsigned page = got("0 sam SMS ALT-1")->page;
    assert_string_equal(heading(page), "A pod restarts|web-0");
    trigger("CRITICAL", "Pod", "A pod restarts", 1);
    assert_string_equal(heading(page), "A pod restarts|web-0, web-1|2 alerts");
    trigger("CRITICAL", "Primary", "No primary", 2);
    assert_string_equal(heading(page),
                        "3 alerts, 2 problems|No primary: web-2|2 x A pod restarts: web-0, web-1");
}

static unsigned page_for_a_group_of_three(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 1800));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    for (int i = 0; i < 3; i++)
        trigger("CRITICAL", "Pod", "A pod restarts", i);
    return got("0 sam SMS ALT-1")->page;
}

// The page leaves before the group's other alerts have followed.
static void a_moved_group_is_counted_at_once(void **state)
{
    (void)state;
    unsigned page = page_for_a_group_of_three();
    contact("tia", "NTFY", "");
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 600) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    ok("sam", "move_alert", "'alert_id':'ALT-1','service':'db'");
    assert_string_equal(alert(2)->service, "web");
    assert_string_equal(heading(page), "A pod restarts|web-0, web-1, web-2|3 alerts");
    got("0 tia NTFY ALT-1");
}

static void a_group_that_a_person_resolves_is_not_called_open(void **state)
{
    (void)state;
    unsigned page = page_for_a_group_of_three();
    act("sam", "resolve", 1);
    assert_int_not_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(delivery(page)->extent->similar_count, 0);
}

static void similar_alerts_are_those_with_the_same_problem(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 1800));
    trigger("CRITICAL", "Pod", "A pod restarts", 0);
    unsigned page = got("0 sam SMS ALT-1")->page;
    trigger("CRITICAL", "Primary", "No primary", 1);
    trigger("CRITICAL", "Pod", "A pod restarts", 2);
    const Wf__PageExtent *e = delivery(page)->extent;
    assert_int_equal(e->similar_count, 1);
    assert_string_equal(e->similar[0]->id, "ALT-3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_worst_and_rarest_problem_comes_first),
        PAGING_TEST(different_summaries_of_one_rule_are_named),
        PAGING_TEST(a_rule_with_many_summaries_is_one_problem),
        PAGING_TEST(a_storm_in_staging_hides_no_alert_of_production),
        PAGING_TEST(one_alert_among_thousands_is_named),
        PAGING_TEST(a_group_is_counted_when_its_page_is_sent),
        PAGING_TEST(a_moved_group_is_counted_at_once),
        PAGING_TEST(a_group_that_a_person_resolves_is_not_called_open),
        PAGING_TEST(similar_alerts_are_those_with_the_same_problem),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
