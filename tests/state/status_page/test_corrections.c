// SPDX-License-Identifier: Apache-2.0
// An outage's real start and end, the real end of maintenance, and what the status page makes of them.
#include "page_rig.h"

#include <stdio.h>
#include <string.h>

#include "domain/pager/outage_times.h"
#include "state/core/db/schema.h"

// Asserts the times of the newest entry, in seconds of the test.
static void lasted(int64_t start, int64_t end)
{
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    assert_int_equal((wf_story_began(&facts.stories[0]) - rig.began) / 1000, start);
    wf_unix_ms ended = wf_story_ended(&facts.stories[0]);
    assert_int_equal(ended != 0 ? (ended - rig.began) / 1000 : NONE, end);
}

// Prod has a major outage from 00:10. The incident is resolved at 00:32, and the post says so at 14:32.
static void post_late(void)
{
    until(10 * MINUTE);
    POST(1, "ISSUE", "Down.", ",'states':{'major_outage':['Prod']}");
    until(32 * MINUTE);
    TURN(1, "RESOLVED");
    until(14 * HOUR + 32 * MINUTE);
}

static void begin(void)
{
    SITE("");
    DECLARE();
}

static void an_edit_corrects_both_times(void **state)
{
    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "");
    post_late();
    POST(1, "RESOLVED", "Over.", "");
    until(15 * HOUR);
    got("a@x.example: Down.");
    got("a@x.example: Over.");
    has("/", "Major outage for 14 h 22 min<");
    assert_int_equal(EDIT(1, times(0, 32 * MINUTE)), WF_OK);
    lasted(0, 32 * MINUTE);
    has("/", "Major outage for 32 min (corrected)");
    has("/incidents/1", "The times of this incident were corrected");
    has("/incidents/1", "Was affected for 32 min");
    has("/feed.atom", "UTC (corrected)");
    has("/feed.rss", "UTC (corrected)");
    has("/api/v2/incidents.json", "\"corrected_at\"");
    has("/uptime.csv", ",Prod,99.92,1920,0,0,2571480\n");
    has("/api/v2/uptime.json", "\"uptime_percent\":99.92,\"outage_seconds\":1920");
    assert_int_equal(recorded("edited status post 1, setting the outage's start"), 1);
    assert_int_equal(recorded(" UTC (was "), 1);
    until(16 * HOUR); // the rig fails if anything more was sent
}

static void the_post_that_resolves_gives_the_end(void **state)
{
    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "");
    post_late();
    POST(1, "RESOLVED", "Over.", times(NONE, 32 * MINUTE));
    lasted(10 * MINUTE, 32 * MINUTE);
    POST(1, "UPDATE", "It began earlier.", times(MINUTE, NONE));
    POST(1, "UPDATE", "Sorry.", "");
    lasted(MINUTE, 32 * MINUTE);
    until(15 * HOUR);
    got("a@x.example: Down.");
    got("a@x.example: Over.");
    got("a@x.example: Sorry.");
}

static void the_latest_correction_counts_until_its_post_is_withdrawn(void **state)
{
    (void)state;
    begin();
    post_late();
    POST(1, "RESOLVED", "Over.", times(2 * MINUTE, 30 * MINUTE));
    POST(1, "UPDATE", "Three.", times(3 * MINUTE, 31 * MINUTE));
    lasted(3 * MINUTE, 31 * MINUTE);
    ok("ricardo", "withdraw_status_post", "'incident_id':'INC-1','number':3");
    lasted(2 * MINUTE, 30 * MINUTE);
    POST(1, "UPDATE", "Four.", times(4 * MINUTE, 34 * MINUTE));
    assert_int_equal(EDIT(1, times(20 * MINUTE, 35 * MINUTE)), WF_OK);
    assert_int_equal(EDIT(1, ",'body':'Reworded.'"), WF_OK);
    lasted(20 * MINUTE, 35 * MINUTE);
    assert_int_equal(EDIT(2, times(NONE, 40 * MINUTE)), WF_OK);
    lasted(20 * MINUTE, 40 * MINUTE);
}

static void a_first_post_with_a_start_is_no_correction(void **state)
{
    (void)state;
    begin();
    until(HOUR);
    POST(1, "ISSUE", "Down.", times(30 * MINUTE, NONE));
    has("/", "30 min ago<");
    assert_int_equal(EDIT(1, times(20 * MINUTE, NONE)), WF_OK);
    has("/", "40 min ago (corrected)");
}

static void states_count_only_between_the_start_and_the_end(void **state)
{
    (void)state;
    begin();
    POST(1, "ISSUE", "Slow.", ",'states':{'degraded':['Prod']}");
    until(HOUR);
    POST(1, "UPDATE", "Down.", ",'states':{'major_outage':['Prod']}");
    until(3 * HOUR);
    POST(1, "UPDATE", "Slow again.", ",'states':{'degraded':['Prod']}");
    TURN(1, "RESOLVED");
    until(10 * HOUR);
    POST(1, "RESOLVED", "Over.", times(30 * MINUTE, 2 * HOUR));
    has("/uptime.csv", ",Prod,99.78,3600,1800,0,2553480\n");
    assert_int_equal(EDIT(4, times(90 * MINUTE, NONE)), WF_OK);
    has("/uptime.csv", ",Prod,99.92,1800,0,0,2553480\n");
}

static void an_outage_is_added_afterwards(void **state)
{
    char fields[2 * TEXT_SIZE];

    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "");
    TURN(1, "RESOLVED");
    until(10 * HOUR);
    TRY_POST("RESOLVED", times(HOUR, NONE));
    refused(&rig.w, "REQUIRED", "give both its start and its end");
    (void)snprintf(fields, sizeof fields, ",'states':{'major_outage':['Dev']}%s",
                   times(HOUR, 2 * HOUR));
    POST(1, "RESOLVED", "We were down.", fields);
    lasted(HOUR, 2 * HOUR);
    shown("1 level 0 'Disruption of Prod and Dev' Prod Dev: Resolved");
    has("/", "<h1>All systems operational");
    has("/", "Major outage for 1 h<");
    has("/incidents/1", "This incident was added after it had ended");
    has("/uptime.csv", ",Dev,99.85,3600,0,0,2553480\n");
    assert_int_equal(EDIT(1, times(NONE, 3 * HOUR)), WF_OK);
    has("/", "Major outage for 2 h (corrected)");
    until(11 * HOUR); // the subscriber gets nothing
}

static void subscribers_of_a_withdrawn_post_are_told_the_end(void **state)
{
    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "");
    post_late();
    ok("ricardo", "withdraw_status_post", "'incident_id':'INC-1','number':1");
    POST(1, "RESOLVED", "Over.", times(0, 32 * MINUTE));
    until(15 * HOUR);
    got("a@x.example: Down.");
    got("a@x.example: Over.");
    ok("ricardo", "withdraw_status_post", "'incident_id':'INC-1','number':2");
    POST(1, "RESOLVED", "Reworded.", times(0, 32 * MINUTE));
    until(16 * HOUR); // they know the end, so the rig fails if this is sent
}

static void an_added_outage_is_listed_by_its_start(void **state)
{
    (void)state;
    begin();
    DECLARE();
    until(10 * HOUR);
    POST(2, "ISSUE", "Down.", ",'title':'Today'");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "We were down.", times(HOUR, 2 * HOUR));
    shown("1 level 4 'Today' Prod: Identified | 2 level 0 'Disruption of Prod' Prod: Resolved");
}

static void an_edit_adds_the_outage_to_a_lone_resolution(void **state)
{
    (void)state;
    begin();
    TURN(1, "RESOLVED");
    until(10 * HOUR);
    POST(1, "RESOLVED", "Over.", "");
    assert_int_equal(EDIT(1, times(HOUR, 2 * HOUR)), WF_OK);
    has("/", "Partial outage for 1 h<");
}

static void impossible_times_are_refused(void **state)
{
    (void)state;
    begin();
    post_late();
    uint64_t version = wf_state_site_version(rig.w.r);
    EDIT(1, times(NONE, 32 * MINUTE));
    refused(&rig.w, "NOT_RESOLVED", "still shows INC-1 as ongoing");
    TRY_POST("UPDATE", times(NONE, 32 * MINUTE));
    refused(&rig.w, "NOT_RESOLVED", "give the end in the post that says it is resolved");
    TRY_POST("RESOLVED", times(NONE, DAY));
    refused(&rig.w, "OUT_OF_RANGE", "is in the future");
    TRY_POST("RESOLVED", times(-365 * DAY, NONE));
    refused(&rig.w, "OUT_OF_RANGE", "over 180 days before INC-1 was declared");
    TRY_POST("RESOLVED", times(HOUR, HOUR));
    refused(&rig.w, "OUT_OF_RANGE", "is not after its start");
    TRY_POST("RESOLVED", times(NONE, 5 * MINUTE));
    refused(&rig.w, "OUT_OF_RANGE", "is not after its start");
    EDIT(1, ",'outage':{'started_at':'1970-01-01T00:00:00Z'}");
    refused(&rig.w, "OUT_OF_RANGE", "over 180 days");
    EDIT(1, ",'outage':{}");
    refused(&rig.w, "REQUIRED", "nothing to change");
    assert_int_equal(wf_state_site_version(rig.w.r), version);
    POST(1, "RESOLVED", "Over.", times(NONE, 32 * MINUTE));
    EDIT(1, times(HOUR, NONE));
    refused(&rig.w, "OUT_OF_RANGE", "is not after its start");
    lasted(10 * MINUTE, 32 * MINUTE);
}

static void each_period_of_a_reopened_outage_has_its_own_end(void **state)
{
    (void)state;
    begin();
    post_late();
    POST(1, "RESOLVED", "Over.", times(NONE, 30 * MINUTE));
    until(15 * HOUR);
    TURN(1, "INVESTIGATING");
    POST(1, "ISSUE", "Again.", "");
    lasted(10 * MINUTE, NONE);
    TURN(1, "RESOLVED");
    until(20 * HOUR);
    TRY_POST("RESOLVED", times(NONE, 14 * HOUR));
    refused(&rig.w, "OUT_OF_RANGE", "is not after its start");
    POST(1, "RESOLVED", "Over again.", times(NONE, 16 * HOUR));
    EDIT(2, times(NONE, 17 * HOUR));
    refused(&rig.w, "OUT_OF_RANGE", "was posted again");
    assert_int_equal(EDIT(2, times(NONE, 40 * MINUTE)), WF_OK);
    lasted(10 * MINUTE, 16 * HOUR);
    has("/uptime.csv", ",Prod,99.79,5400,0,0,2589480\n");
}

// Prod is down from 00:00 to 00:20, and again from 08:00 on.
static void relapse(void)
{
    POST(1, "ISSUE", "Down.", ",'states':{'major_outage':['Prod']}");
    until(20 * MINUTE);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    until(8 * HOUR);
    TURN(1, "INVESTIGATING");
    POST(1, "ISSUE", "Again.", ",'states':{'major_outage':['Prod']}");
    until(8 * HOUR + 10 * MINUTE);
}

static void the_duration_leaves_out_the_time_before_a_relapse(void **state)
{
    (void)state;
    begin();
    relapse();
    has("/", "Started again <time");
    has("/", ", 10 min ago");
    has("/incidents/1", "<dt>Duration<dd>30 min<");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over again.", "");
    until(10 * HOUR);
    has("/history", "Major outage for 30 min<");
    has("/history", "Outage: 30 min<");
    has("/incidents/1", "<dt>Duration<dd>30 min<");
    has("/incidents/1", "leaves out 7 h 40 min in which no component was affected");
}

static void the_duration_ends_when_all_components_have_recovered(void **state)
{
    (void)state;
    begin();
    POST(1, "ISSUE", "Down.", ",'states':{'major_outage':['Prod']}");
    until(20 * MINUTE);
    lacks("/incidents/1", "leaves out");
    POST(1, "UPDATE", "We are watching.", ",'states':{'operational':['Prod']}");
    until(5 * HOUR);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    has("/history", "Major outage for 20 min<");
    has("/history", "Outage: 20 min<");
}

static void the_mirror_loses_the_month_that_an_outage_has_left(void **state)
{
    (void)state;
    begin();
    POST(1, "ISSUE", "Down.", times(-100 * DAY, NONE));
    assert_int_equal(EDIT(1, times(-MINUTE, NONE)), WF_OK);
    char path[WF_RFC3339_SIZE];
    (void)snprintf(path, sizeof path, "/history/%.7s", at(-100 * DAY));
    has(path, "Page not found");
    (void)snprintf(path, sizeof path, "/history/%.7s", at(-50 * DAY));
    has(path, "Page not found");
}

static void an_entry_never_ends_before_it_began(void **state)
{
    (void)state;
    begin();
    post_late();
    POST(1, "RESOLVED", "Over.", times(NONE, 32 * MINUTE));
    ok("ricardo", "withdraw_status_post", "'incident_id':'INC-1','number':1");
    lasted(32 * MINUTE, 32 * MINUTE);
}

// --- maintenance ---

static void announce(int64_t end)
{
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'M','body':'Slow.','groups':['Prod'],"
       "'starts_at':'%s','ends_at':'%s'}",
       at(0), at(end));
}

static void maintenance_ended_at(int64_t end)
{
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    assert_int_equal(facts.stories[0].posts[0]->kind, WF__BULLETIN_KIND__COMPLETED);
    assert_int_equal(facts.stories[0].posts[0]->ends_ms, rig.began + end * 1000);
}

static void maintenance_that_ends_early_has_its_real_end_and_text(void **state)
{
    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "");
    announce(4 * HOUR);
    until(2 * HOUR);
    ok("ada", "update_maintenance", "'maintenance':{'name':'m','body':'Done.','ends_at':'%s'}",
       at(HOUR));
    until(10 * HOUR);
    got("a@x.example: Slow.");
    got("a@x.example: Done.");
    maintenance_ended_at(HOUR);
    has("/uptime.csv", ",Prod,100.00,0,0,3600,36000\n");
}

static void deleted_maintenance_ends_now(void **state)
{
    (void)state;
    SITE("");
    announce(4 * HOUR);
    until(HOUR);
    ok("ada", "delete_maintenance", "'name':'m'");
    maintenance_ended_at(HOUR);
    assert_string_equal(facts.stories[0].posts[0]->body, "The maintenance is over.");
}

// --- the upgrade ---

static void an_upgrade_changes_no_past_entry(void **state)
{
    static const char *const paths[] = {"/",
                                        "/incidents/1",
                                        "/incidents/2",
                                        "/history",
                                        "/feed.atom",
                                        "/feed.rss",
                                        "/uptime.csv",
                                        "/api/v2/incidents.json",
                                        "/api/v2/scheduled-maintenances.json"};

    world_schema = WF_SCHEMA_7;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    begin();
    post_late();
    POST(1, "RESOLVED", "Over.", "");
    announce(20 * HOUR);
    until(15 * HOUR);
    ok("ada", "update_maintenance", "'maintenance':{'name':'m','body':'Done.','ends_at':'%s'}",
       at(15 * HOUR));
    struct wf_edition *before = render();
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_VERSION);
    struct wf_edition *after = render();
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        assert_string_equal(file_of(after, paths[i]), file_of(before, paths[i]));
    wf_edition_unref(before);
    wf_edition_unref(after);

    until(3 * DAY); // what 0.6.0 has shown also outlasts the timers
    has("/", "Major outage for 14 h 22 min<");
    lacks("/incidents/1", "corrected");
    maintenance_ended_at(20 * HOUR);
    has("/incidents/2", "The maintenance is over.");
    assert_int_equal(EDIT(2, times(NONE, 32 * MINUTE)), WF_OK);
    has("/", "Major outage for 22 min (corrected)");
    rig_close(state);
}

static void a_past_entry_keeps_its_duration_until_it_is_corrected(void **state)
{
    world_schema = WF_SCHEMA_7;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    begin();
    relapse();
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over again.", "");
    until(10 * HOUR);
    has("/", "Major outage for 8 h 10 min<");
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_VERSION);
    until(11 * HOUR);
    POST(1, "UPDATE", "We have found the cause.", "");
    has("/", "Major outage for 8 h 10 min<");
    assert_int_equal(EDIT(4, times(NONE, 8 * HOUR + 5 * MINUTE)), WF_OK);
    has("/", "Major outage for 25 min (corrected)");
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_edit_corrects_both_times),
        PAGING_TEST(the_post_that_resolves_gives_the_end),
        PAGING_TEST(the_latest_correction_counts_until_its_post_is_withdrawn),
        PAGING_TEST(a_first_post_with_a_start_is_no_correction),
        PAGING_TEST(states_count_only_between_the_start_and_the_end),
        PAGING_TEST(an_outage_is_added_afterwards),
        PAGING_TEST(subscribers_of_a_withdrawn_post_are_told_the_end),
        PAGING_TEST(an_added_outage_is_listed_by_its_start),
        PAGING_TEST(an_edit_adds_the_outage_to_a_lone_resolution),
        PAGING_TEST(impossible_times_are_refused),
        PAGING_TEST(each_period_of_a_reopened_outage_has_its_own_end),
        PAGING_TEST(the_duration_leaves_out_the_time_before_a_relapse),
        PAGING_TEST(the_duration_ends_when_all_components_have_recovered),
        PAGING_TEST(the_mirror_loses_the_month_that_an_outage_has_left),
        PAGING_TEST(an_entry_never_ends_before_it_began),
        PAGING_TEST(maintenance_that_ends_early_has_its_real_end_and_text),
        PAGING_TEST(deleted_maintenance_ends_now),
        cmocka_unit_test(an_upgrade_changes_no_past_entry),
        cmocka_unit_test(a_past_entry_keeps_its_duration_until_it_is_corrected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
