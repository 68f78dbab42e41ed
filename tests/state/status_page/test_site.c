// SPDX-License-Identifier: Apache-2.0
// The status site in the state: stories, the automatic post, maintenance, and the second home.
#include <stdio.h>
#include <string.h>

#include "site_rig.h"
#include "base/limits/delivery.h"
#include "state/core/machine.h"

static void only_an_admin_switches_the_one_site_on(void **state)
{
    static const char *const bad[] = {"",         "http://s.example",   "https://s.example/",
                                      "https://", "https://s.example:", "https://a@b"};
    (void)state;
    assert_int_equal(wf_state_site_version(rig.w.r), 0);
    assert_int_equal(ask("ricardo", "create_site", "'site':{'name':'s','url':'https://s'}"),
                     WF_PERMISSION_DENIED);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(ask("ada", "create_site", "'site':{'name':'s','url':'%s'}", bad[i]),
                         WF_INVALID_ARGUMENT);
    assert_int_equal(
        ask("ada", "create_site", "'site':{'name':'s','url':'https://s','publish':'../sh'}"),
        WF_INVALID_ARGUMENT);
    SITE("");
    assert_int_not_equal(wf_state_site_version(rig.w.r), 0);
    assert_int_equal(ask("ada", "create_site", "'site':{'name':'t','url':'https://t'}"),
                     WF_ALREADY_EXISTS);
}

static void the_site_has_only_what_was_posted(void **state)
{
    (void)state;
    SITE("");
    DECLARE();
    DECLARE();
    shown("");
    POST(2, "INVESTIGATING", "We look.", "");
    shown("1 level 3 'Disruption of Prod' Prod: Investigating");
    TURN(2, "MAJOR");
    shown("1 level 3 'Disruption of Prod' Prod: Investigating");
    POST(2, "ISSUE", "It is down.", ",'title':'Outage','component_groups':['Dev','Prod']");
    shown("1 level 5 'Outage' Prod Dev: Identified Investigating");
    TURN(2, "RESOLVED");
    POST(2, "UPDATE", "We watch.", "");
    shown(rig.w.s->schema < WF_SCHEMA_5
              ? "1 level 5 'Outage' Prod: Update Identified Investigating"
              : "1 level 5 'Outage' Prod Dev: Update Identified Investigating");
    POST(2, "RESOLVED", "Over.", "");
    POST(2, "UPDATE", "Sorry.", "");
    shown("1 level 0 'Outage' Prod: Update Resolved Update Identified Investigating");
}

static void before_the_migration_a_post_has_the_incidents_components(void **state)
{
    world_schema = 4;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    the_site_has_only_what_was_posted(state);
    rig_close(state);
}

static void a_duplicate_does_not_stay_open(void **state)
{
    (void)state;
    SITE("");
    for (int i = 0; i < 3; i++)
        DECLARE();
    POST(1, "ISSUE", "One.", ",'title':'A'");
    POST(3, "ISSUE", "Three.", ",'title':'B'");
    ok("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    POST(2, "UPDATE", "Two.", "");
    shown("2 level 4 'B' Prod: Identified | 1 level 4 'A' Prod: Update Identified");
    ok("ricardo", "merge_incident", "'incident_id':'INC-3','into':'INC-2'");
    shown("2 level 0 'B' Prod: Moved Identified | 1 level 4 'A' Prod: Update Identified");
}

static void a_duplicate_takes_no_post(void **state)
{
    (void)state;
    SITE("");
    DECLARE();
    DECLARE();
    POST(1, "ISSUE", "One.", ",'title':'A'");
    ok("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    ask("ricardo", "post_status",
        "'request':{'incident_id':'INC-1','kind':'STATUS_KIND_UPDATE','body':'Still.'}");
    refused(&rig.w, "INCIDENT_RESOLVED", "INC-1 was merged into INC-2: post there");
    shown("1 level 4 'A' Prod: Identified");
}

static void a_post_names_only_groups_of_the_site(void **state)
{
    (void)state;
    DECLARE();
    POST(1, "ISSUE", "There is no site.", ",'component_groups':['Any']");
    SITE("");
    ask("ricardo", "post_status",
        "'request':{'incident_id':'INC-1','kind':'STATUS_KIND_UPDATE','body':'Still.',"
        "'component_groups':['dev','Prdo']}");
    refused(&rig.w, "UNKNOWN_NAME",
            "the status page has no component \"Prdo\": it has Prod and Dev");
}

// --- the automatic post ---

static void an_alert_that_lasts_is_posted_and_resolved(void **state)
{
    (void)state;
    SITE(AUTO);
    fire("blip");
    until(30);
    intake("RESOLVE", "blip");
    until(100);
    fire("a");
    until(159);
    shown("");
    fire("b");
    until(160);
    shown("1 level 3 'Potential platform errors' Prod: Investigating");
    assert_string_equal(
        facts.stories[0].posts[0]->body,
        "Our automated systems have detected potential platform errors. We are investigating.");
    intake("RESOLVE", "a");
    until(300);
    intake("RESOLVE", "b");
    until(359);
    shown("1 level 3 'Potential platform errors' Prod: Investigating");
    until(360);
    shown("1 level 0 'Potential platform errors' Prod: Resolved Investigating");
    assert_int_equal(recorded("posted by itself"), 2);
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void announce_maintenance(const char *groups, int from_s, int until_s)
{
    char from[WF_RFC3339_SIZE], end[WF_RFC3339_SIZE];

    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'M','body':'Off.','groups':[%s],"
       "'starts_at':'%s','ends_at':'%s'}",
       groups, wf_rfc3339(rig.began + from_s * 1000, from),
       wf_rfc3339(rig.began + until_s * 1000, end));
}

// Asserts the components of the open automatic post, separated by spaces. NULL: there is no such post.
static void posted_automatically(const char *wanted)
{
    WF_SCOPED_BUF(groups, 4096);
    bool found = false;

    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    for (size_t k = 0; k < facts.n_stories; k++) {
        const Wf__Bulletin *b = facts.stories[k].posts[0];
        found |= b->level == WF__STORY_LEVEL__INVESTIGATING;
        for (size_t i = 0; b->level == WF__STORY_LEVEL__INVESTIGATING && i < b->n_groups; i++)
            wf_buf_printf(&groups, "%s%s", i > 0 ? " " : "", b->groups[i]);
    }
    assert_int_equal(found, wanted != NULL);
    assert_string_equal(wf_buf_text(&groups), wanted ? wanted : "");
    recorded("nobody");
}

static void only_an_alert_that_outlasts_maintenance_is_posted(void **state)
{
    (void)state;
    SITE(AUTO);
    announce_maintenance("'prod'", 60, 600);
    fire("a");
    until(659);
    posted_automatically(NULL);
    until(660);
    posted_automatically("Prod");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void an_alert_that_ends_with_the_maintenance_is_never_posted(void **state)
{
    (void)state;
    SITE(AUTO);
    announce_maintenance("", 0, 600);
    fire("a");
    until(300);
    ok("ada", "delete_maintenance", "'name':'m'");
    until(330);
    intake("RESOLVE", "a");
    until(1000);
    posted_automatically(NULL);
    assert_int_equal(recorded("posted by itself"), 0);
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void components_without_maintenance_are_posted(void **state)
{
    (void)state;
    SITE(",'auto_post':['service=web'],'auto_groups':['Prod','Dev']");
    announce_maintenance("'Dev'", 0, 600);
    fire("a");
    until(60);
    posted_automatically("Prod");
    until(660);
    posted_automatically("Prod Dev");
    intake("RESOLVE", "a");
    until(720);
    posted_automatically(NULL);
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void future_maintenance_holds_no_post(void **state)
{
    (void)state;
    SITE(AUTO);
    announce_maintenance("'Prod'", 100, 600);
    fire("a");
    until(60);
    posted_automatically("Prod");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void maintenance_and_the_automatic_post_follow_a_rename(void **state)
{
    (void)state;
    SITE(AUTO);
    announce_maintenance("'Prod'", 0, 600);
    ok("ada", "rename_component", "'name':'Prod','new_name':'Live'");
    fire("a");
    until(600);
    posted_automatically(NULL);
    until(660);
    posted_automatically("Live");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void people_take_the_automatic_post_over(void **state)
{
    (void)state;
    SITE(AUTO);
    fire("a");
    until(60);
    DECLARE();
    POST(1, "ISSUE", "It is down.", "");
    intake("RESOLVE", "a");
    until(200);
    fire("b");
    until(400);
    shown("1 level 4 'Disruption of Prod' Prod: Identified Investigating");
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void an_old_alert_does_not_hide_a_new_one(void **state)
{
    (void)state;
    SITE(AUTO);
    fire("old");
    until(60);
    DECLARE();
    POST(1, "ISSUE", "It is down.", ",'title':'A'");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    fire("blip");
    until(70);
    intake("RESOLVE", "blip");
    until(200);
    fire("new");
    until(259);
#define OVER "1 level 0 'A' Prod: Resolved Identified Investigating"
    shown(OVER);
    until(260);
    shown("2 level 3 'Potential platform errors' Prod: Investigating | " OVER);
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void other_alerts_and_silenced_ones_are_not_posted(void **state)
{
    (void)state;
    SITE(",'auto_post':['service=db']");
    fire("a");
    until(100);
    ok("ada", "create_silence",
       "'silence':{'name':'q','service':'web','ends_at':'2012-06-30T03:28:00Z'}");
    ok("ada", "update_site", "'site':{'name':'s'" AUTO "},'update_mask':'autoPost'");
    until(599);
    shown("");
    until(660);
    shown("1 level 3 'Potential platform errors': Investigating");
    recorded("nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

// --- maintenance, and the second home ---

static void maintenance_begins_and_ends_by_itself(void **state)
{
    static const char create[] =
        "'maintenance':{'name':'%s','display_name':'Upgrade','body':'Slow.','groups':['%s'],"
        "'starts_at':'2012-06-30T03:20:00Z','ends_at':'2012-06-30T03:30:00Z'}";
    (void)state;
    SITE("");
    assert_int_equal(ask("sam", "create_maintenance", create, "m", "Dev"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("chris", "create_maintenance", create, "m", "Nope"), WF_NOT_FOUND);
    ok("chris", "create_maintenance", create, "m", "Dev");
    ok("chris", "create_maintenance", create, "n", "Prod");
    ok("chris", "delete_maintenance", "'name':'n'");
#define CANCELLED "2 level 0 'Upgrade' Prod: Cancelled Scheduled | "
    shown(CANCELLED "1 level 1 'Upgrade' Dev: Scheduled");
    until(120);
    shown(CANCELLED "1 level 2 'Upgrade' Dev: In progress Scheduled");
    until(31 * 86400);
    shown(CANCELLED "1 level 0 'Upgrade' Dev: Completed In progress Scheduled");
    assert_int_equal(recorded("is over, and is deleted"), 1);
}

static void maintenance_keeps_a_group_that_the_site_has_dropped(void **state)
{
    (void)state;
    SITE("");
    ok("chris", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'Upgrade','body':'Slow.','groups':['Dev'],"
       "'starts_at':'2012-06-30T03:20:00Z','ends_at':'2012-06-30T03:30:00Z'}");
    ok("ada", "update_site", "'site':{'name':'s','groups':['Prod']},'update_mask':'groups'");
    ok("chris", "update_maintenance", "'maintenance':{'name':'m','body':'Off.'}");
    assert_int_equal(
        ask("chris", "update_maintenance", "'maintenance':{'name':'m','groups':['Dev','Nope']}"),
        WF_NOT_FOUND);
}

static void an_old_copy_pages_the_owners(void **state)
{
    (void)state;
    SITE(",'publish':'rsync'");
    until(200);
    ok(NULL, "published", "%s", "");
    stall_until(1000);
    ok(NULL, "published", "'failure':'exit code 12'");
    until(1299);
    assert_null(alert(1));
    until(1300);
    assert_non_null(strstr(alert(1)->signal->summary, "is out of date (fra: exit code 12)"));
    assert_int_equal(alert(1)->urgency, WF__URGENCY__HIGH);
    ok(NULL, "published", "%s", "");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    recorded("ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_an_admin_switches_the_one_site_on),
        PAGING_TEST(the_site_has_only_what_was_posted),
        cmocka_unit_test(before_the_migration_a_post_has_the_incidents_components),
        PAGING_TEST(a_duplicate_does_not_stay_open),
        PAGING_TEST(a_duplicate_takes_no_post),
        PAGING_TEST(a_post_names_only_groups_of_the_site),
        PAGING_TEST(an_alert_that_lasts_is_posted_and_resolved),
        PAGING_TEST(only_an_alert_that_outlasts_maintenance_is_posted),
        PAGING_TEST(an_alert_that_ends_with_the_maintenance_is_never_posted),
        PAGING_TEST(components_without_maintenance_are_posted),
        PAGING_TEST(future_maintenance_holds_no_post),
        PAGING_TEST(maintenance_and_the_automatic_post_follow_a_rename),
        PAGING_TEST(people_take_the_automatic_post_over),
        PAGING_TEST(an_old_alert_does_not_hide_a_new_one),
        PAGING_TEST(other_alerts_and_silenced_ones_are_not_posted),
        PAGING_TEST(maintenance_begins_and_ends_by_itself),
        PAGING_TEST(maintenance_keeps_a_group_that_the_site_has_dropped),
        PAGING_TEST(an_old_copy_pages_the_owners),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
