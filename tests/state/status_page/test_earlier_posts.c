// SPDX-License-Identifier: Apache-2.0
// A new status page publishes no earlier post unasked.
#include "page_rig.h"
#include "public_states.h"
#include "state/status_page/earlier_posts.h"

static void post_without_a_page(void)
{
    DECLARE();
    POST(1, "ISSUE", "A trial.", "");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "A trial.", "");
    DECLARE();
    POST(2, "ISSUE", "A trial.", ",'states':{'major_outage':['Prod']}");
}

static void show_earlier_posts(bool show)
{
    ok("ada", "update_site",
       "'site':{'name':'s','show_earlier_posts':%s},'update_mask':'showEarlierPosts'",
       show ? "true" : "false");
}

static void earlier_posts_wait_for_the_setting(void **state)
{
    (void)state;
    post_without_a_page();
    SITE("");
    shown("");
    Wf__SiteCondition c = WF__SITE_CONDITION__INIT;
    wf_earlier_posts_count(&rig.w.s->db, facts.site, &c);
    assert_int_equal(c.hidden_entries, 2);
    assert_int_equal(c.hidden_open_entries, 1);
    show_earlier_posts(true);
    has("/incidents/1", "A trial.");
    PAGE_SHOWS("Prod major");
    show_earlier_posts(false);
    shown("");
}

static void an_open_incident_appears_with_its_next_post(void **state)
{
    (void)state;
    post_without_a_page();
    SITE("");
    POST(2, "UPDATE", "Still down.", "");
    shown("2 level 4 'Service disruption' Prod: Update");
    PAGE_SHOWS("Prod major");
    struct wf_edition *e = render();
    for (size_t i = 0; i < e->n; i++)
        assert_null(memmem(e->files[i].body.data ? (const void *)e->files[i].body.data : "",
                           e->files[i].body.len, "A trial", strlen("A trial")));
    wf_edition_unref(e);
}

static void a_page_that_is_created_again_hides_its_predecessors_posts(void **state)
{
    (void)state;
    SITE("");
    post_without_a_page();
    PAGE_SHOWS("Prod major");
    ok("ada", "delete_site", "'name':'s'");
    SITE("");
    shown("");
}

static void announced_maintenance_stays_announced(void **state)
{
    (void)state;
    SITE("");
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'M','body':'Off.','groups':['Dev'],"
       "'starts_at':'%s','ends_at':'%s'}",
       at(100), at(200));
    ok("ada", "delete_site", "'name':'s'");
    SITE("");
    shown("1 level 1 'M' Dev: Scheduled");
    until(300);
    shown("1 level 0 'M' Dev: Completed In progress Scheduled");
}

static void a_page_from_schema_9_hides_nothing(void **state)
{
    rig_close(state);
    world_schema = 9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    post_without_a_page();
    SITE("");
    has("/incidents/1", "A trial.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(earlier_posts_wait_for_the_setting),
        PAGING_TEST(an_open_incident_appears_with_its_next_post),
        PAGING_TEST(a_page_that_is_created_again_hides_its_predecessors_posts),
        PAGING_TEST(announced_maintenance_stays_announced),
        PAGING_TEST(a_page_from_schema_9_hides_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
