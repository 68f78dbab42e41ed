// SPDX-License-Identifier: Apache-2.0
// A merge passes on the duplicate's components, their states and its audience.
#include <string.h>

#include "base/version.h"
#include "public_states.h"
#include "site_rig.h"

#define MERGE(n, into)                                                                             \
    ok("ricardo", "merge_incident", "'incident_id':'INC-%d','into':'INC-%d'", n, into)
#define SET(n, state, name)                                                                        \
    POST(n, "UPDATE", "Set " name ".", ",'states':{'" state "':['" name "']}")
#define WITHDRAW(n, number)                                                                        \
    ok("ricardo", "withdraw_status_post", "'incident_id':'INC-%d','number':%d", n, number)
#define DECLARE_WITH(fields) ok("ricardo", "declare_incident", "'title':'Errors',%s", fields)

static void prepare(int incidents)
{
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':['API','Web','DB']}");
    while (incidents-- > 0)
        DECLARE_WITH("'severity':3");
}

// Returns the lines of the messages until that second.
static const char *sent_until(int64_t s)
{
    static char all[4096];
    int n = 0;

    until(s);
    *all = '\0';
    for (const struct message *m; (m = next_message());)
        n += snprintf(all + n, sizeof all - (size_t)n, "%s\n", m->line);
    return all;
}

static void expect_in(const char *text, const char *passage)
{
    if (!strstr(text, passage))
        fail_msg("\"%s\" is missing in:\n%s", passage, text);
}

static const Wf__PreviewMergeResponse *preview(const char *duplicate, const char *into)
{
    Wf__PreviewMergeRequest r = WF__PREVIEW_MERGE_REQUEST__INIT;

    r.incident_id = duplicate;
    r.into = into;
    return (const void *)query(&rig.w, &r.base);
}

static void the_worse_state_of_each_component_stays(void **state)
{
    (void)state;
    prepare(2);
    SET(1, "degraded", "API");
    SET(1, "major_outage", "DB");
    SET(2, "major_outage", "API");
    SET(2, "partial_outage", "Web");
    SET(2, "degraded", "DB");
    expect_in(preview("INC-2", "INC-1")->effects[0],
              "API (Major outage), Web (Partial outage) and DB (Major outage)");
    MERGE(2, 1);
    PAGE_SHOWS("API major, Web partial, DB major");
    POST(1, "UPDATE", "Still.", "");
    PAGE_SHOWS("API major, Web partial, DB major");
    SET(1, "operational", "Web");
    PAGE_SHOWS("API major, DB major");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    PAGE_SHOWS("");
}

static void default_states_survive_an_incident_with_other_defaults(void **state)
{
    (void)state;
    prepare(3);
    TURN(3, "MAJOR");
    POST(3, "ISSUE", "Down.", ",'component_groups':['Web']");
    MERGE(3, 2); // which has posted nothing
    POST(2, "UPDATE", "Still.", "");
    PAGE_SHOWS("Web major");
    POST(1, "INVESTIGATING", "Slow.", ",'component_groups':['API']");
    MERGE(2, 1);
    POST(1, "UPDATE", "Still.", "");
    PAGE_SHOWS("API degraded, Web major");
}

static void edits_and_withdrawals_follow_a_chain_of_merges(void **state)
{
    (void)state;
    prepare(3);
    SET(1, "degraded", "API");
    SET(2, "partial_outage", "Web");
    SET(3, "major_outage", "DB");
    MERGE(3, 2);
    MERGE(2, 1);
    PAGE_SHOWS("API degraded, Web partial, DB major");
    ok("ricardo", "edit_status_post",
       "'request':{'incident_id':'INC-3','number':1,'states':{'degraded':['DB']}}");
    PAGE_SHOWS("API degraded, Web partial, DB degraded");
    WITHDRAW(2, 1);
    PAGE_SHOWS("API degraded, DB degraded");
    WITHDRAW(1, 1);
    PAGE_SHOWS("DB degraded");
    POST(1, "UPDATE", "Still.", "");
    PAGE_SHOWS("DB degraded");
}

static void incidents_can_be_merged_back_and_forth(void **state)
{
    (void)state;
    prepare(2);
    SET(1, "major_outage", "API");
    for (int i = 0; i < 20; i++) {
        int duplicate = 2 - i % 2;
        SET(duplicate, "degraded", "Web");
        MERGE(duplicate, 3 - duplicate);
        TURN(duplicate, "INVESTIGATING");
        PAGE_SHOWS("API major, Web degraded");
    }
}

static void a_renamed_component_is_passed_on(void **state)
{
    (void)state;
    prepare(2);
    SET(1, "degraded", "Web");
    SET(2, "major_outage", "Web");
    MERGE(2, 1);
    ok("ada", "rename_component", "'name':'Web','new_name':'Shop'");
    POST(1, "UPDATE", "Still.", "");
    PAGE_SHOWS("Shop major");
}

static void a_page_without_components_keeps_the_worse_state(void **state)
{
    (void)state;
    prepare(2);
    POST(1, "INVESTIGATING", "Slow.", "");
    TURN(2, "MAJOR");
    POST(2, "ISSUE", "Down.", "");
    MERGE(2, 1);
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    assert_int_equal(wf_bulletin_impact(facts.stories[1].posts[0], NULL), WF_IMPACT_MAJOR);
}

static void a_duplicate_without_posts_passes_on_its_components(void **state)
{
    (void)state;
    prepare(0);
    DECLARE_WITH("'component_groups':['API']");
    DECLARE_WITH("'component_groups':['api','Web']");
    MERGE(2, 1);
    POST(1, "ISSUE", "Down.", "");
    PAGE_SHOWS("API partial, Web partial");
}

static void followers_hear_the_end_through_a_chain(void **state)
{
    (void)state;
    rig.sends_outbound = true;
    prepare(2);
    ADD("https://web.example/", "'Web'");
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://"
       "m','sender':'s@s.example'}");
    ok("ada", "create_stakeholder",
       "'stakeholder':{'name':'c','emails':['all@example.com'],'min_severity':2}");
    ok("ada", "create_webhook",
       "'webhook':{'name':'w','url':'https://w.example','events':['incident.*'],'min_severity':2}");
    DECLARE_WITH("'severity':1");
    SET(1, "degraded", "API");
    SET(2, "degraded", "DB");
    SET(3, "major_outage", "Web");
    MERGE(3, 2);
    MERGE(2, 1);
    SET(1, "operational", "Web");
    sent_until(10);
    TURN(1, "RESOLVED");
    const char *sent = sent_until(20);
    expect_in(sent, "all@example.com incident.resolved");
    expect_in(sent, "webhook/w incident.resolved");
    POST(1, "RESOLVED", "Over.", "");
    sent = sent_until(30);
    expect_in(sent, "https://web.example/: Over.");
    expect_in(sent, "webhook/w incident.status_posted");
}

static void a_merge_into_a_resolved_incident_ends_the_entry(void **state)
{
    (void)state;
    prepare(2);
    ADD("https://web.example/", "'Web'");
    SET(2, "major_outage", "Web");
    TURN(1, "RESOLVED");
    sent_until(10);
    expect_in(preview("INC-2", "INC-1")->effects[0], "as resolved. That ends: Web (Major outage)");
    MERGE(2, 1);
    PAGE_SHOWS("");
    expect_in(sent_until(20), "https://web.example/: This incident has been resolved.");
    assert_int_equal(preview("INC-2", "INC-1")->n_effects, 0);
}

static void a_resolved_incident_with_an_open_entry_takes_the_components(void **state)
{
    (void)state;
    prepare(2);
    SET(1, "degraded", "API");
    SET(2, "major_outage", "Web");
    TURN(1, "RESOLVED");
    MERGE(2, 1);
    PAGE_SHOWS("API degraded, Web major");
    POST(1, "RESOLVED", "Over.", "");
    PAGE_SHOWS("");
}

static void the_automatic_post_knows_of_merged_components(void **state)
{
    (void)state;
    SITE(AUTO);
    DECLARE_WITH("'severity':3");
    DECLARE_WITH("'severity':3");
    SET(1, "degraded", "Dev");
    SET(2, "major_outage", "Prod");
    MERGE(2, 1);
    fire("a");
    until(120);
    shown("2 level 0 'Disruption of Prod' Prod: Moved Update | 1 level 3 'Disruption of Dev' Prod "
          "Dev: Update Update");
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void before_the_migration_the_preview_warns(void **state)
{
    world_schema = WF_SCHEMA_6;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    prepare(3);
    SET(1, "degraded", "API");
    SET(2, "major_outage", "Web");
    expect_in(preview("INC-2", "INC-1")->effects[1], "become operational");
    MERGE(2, 1);
    PAGE_SHOWS("API degraded");
    TURN(3, "RESOLVED");
    ask("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-3'");
    refused(&rig.w, "INCIDENT_RESOLVED", "INC-3 is resolved");
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_worse_state_of_each_component_stays),
        PAGING_TEST(default_states_survive_an_incident_with_other_defaults),
        PAGING_TEST(edits_and_withdrawals_follow_a_chain_of_merges),
        PAGING_TEST(incidents_can_be_merged_back_and_forth),
        PAGING_TEST(a_renamed_component_is_passed_on),
        PAGING_TEST(a_page_without_components_keeps_the_worse_state),
        PAGING_TEST(a_duplicate_without_posts_passes_on_its_components),
        PAGING_TEST(followers_hear_the_end_through_a_chain),
        PAGING_TEST(a_merge_into_a_resolved_incident_ends_the_entry),
        PAGING_TEST(a_resolved_incident_with_an_open_entry_takes_the_components),
        PAGING_TEST(the_automatic_post_knows_of_merged_components),
        cmocka_unit_test(before_the_migration_the_preview_warns),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
