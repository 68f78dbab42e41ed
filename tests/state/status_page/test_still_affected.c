// SPDX-License-Identifier: Apache-2.0
// A post or an edit improves no component that it does not name.
#include "base/version.h"
#include "page_rig.h"
#include "public_states.h"

#define GROUP(name)        ",'component_groups':['" name "']"
#define STATE(state, name) ",'states':{'" state "':['" name "']}"

static void prod_is_down(void)
{
    SITE("");
    DECLARE();
    POST(1, "ISSUE", "Down.", STATE("major_outage", "Prod"));
}

static void a_post_adds_its_components(void **state)
{
    (void)state;
    prod_is_down();
    POST(1, "UPDATE", "More.", GROUP("Dev"));
    PAGE_SHOWS("Prod major, Dev partial");
    POST(1, "UPDATE", "Better.", GROUP("Dev") STATE("operational", "prod"));
    PAGE_SHOWS("Dev partial");
    POST(1, "UPDATE", "The same.", GROUP("Dev"));
    PAGE_SHOWS("Dev partial");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", GROUP("Prod"));
    PAGE_SHOWS("");
}

static void the_list_replaces_at_schema_9(void **state)
{
    rig_close(state);
    world_schema = 9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    prod_is_down();
    POST(1, "UPDATE", "More.", GROUP("Dev"));
    PAGE_SHOWS("Dev partial");
}

static void the_kind_of_an_adding_post_lowers_no_default_state(void **state)
{
    (void)state;
    SITE("");
    DECLARE();
    POST(1, "ISSUE", "Down.", "");
    POST(1, "INVESTIGATING", "Dev may be slow.", STATE("degraded", "Dev"));
    PAGE_SHOWS("Prod partial, Dev degraded");
}

static void a_first_post_keeps_the_components_of_the_automatic_post(void **state)
{
    (void)state;
    SITE(",'auto_post':['service=web'],'auto_groups':['Prod','Dev']");
    fire("a");
    until(70);
    DECLARE();
    POST(1, "INVESTIGATING", "Looking.", GROUP("Prod"));
    PAGE_SHOWS("Prod degraded, Dev degraded");
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void the_preview_keeps_them_too(void **state)
{
    Wf__PreviewStatusPostRequest q = WF__PREVIEW_STATUS_POST_REQUEST__INIT;

    (void)state;
    prod_is_down();
    q.incident_id = "INC-1";
    q.component_groups = (const char *[]){"Dev"};
    q.n_component_groups = 1;
    assert_int_equal(wf_state_site_draft(rig.w.r, &q, rig.w.now, &facts, NULL), WF_OK);
    assert_string_equal(states_in(&facts), "Prod major, Dev partial");
}

static void an_edit_changes_only_what_it_names(void **state)
{
    (void)state;
    prod_is_down();
    assert_int_equal(EDIT(1, GROUP("Dev")), WF_OK);
    PAGE_SHOWS("Prod major, Dev partial");
    assert_int_equal(EDIT(1, STATE("degraded", "Dev")), WF_OK);
    PAGE_SHOWS("Prod major, Dev degraded");
    assert_int_equal(EDIT(1, STATE("operational", "Prod")), WF_OK);
    PAGE_SHOWS("Dev degraded");
    assert_int_equal(EDIT(1, GROUP("Prod")), WF_OK);
    PAGE_SHOWS("Prod partial, Dev degraded");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_post_adds_its_components),
        PAGING_TEST(the_list_replaces_at_schema_9),
        PAGING_TEST(the_kind_of_an_adding_post_lowers_no_default_state),
        PAGING_TEST(a_first_post_keeps_the_components_of_the_automatic_post),
        PAGING_TEST(the_preview_keeps_them_too),
        PAGING_TEST(an_edit_changes_only_what_it_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
