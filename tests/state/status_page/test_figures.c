// SPDX-License-Identifier: Apache-2.0
// The public figures agree with the entries, and subscribers hear only of their components. The rig begins on
// 30 June 2012 at 03:18 UTC.
#include "page_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/db/schema.h"

#define MAINTENANCES "/api/v2/scheduled-maintenances.json"
#define RECOVERED    ",'states':{'operational':['Prod']}"

static void open_at_schema_8(void **state)
{
    world_schema = WF_SCHEMA_8;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
}

static void announce(int64_t start, int64_t end)
{
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'M','body':'Slow.','groups':['Prod'],"
       "'starts_at':'%s','ends_at':'%s'}",
       at(start), at(end));
}

static void move(const char *field, int64_t second)
{
    ok("ada", "update_maintenance", "'maintenance':{'name':'m','%s':'%s'}", field, at(second));
}

static void declare_for(const char *components)
{
    ok("ricardo", "declare_incident", "'title':'T','severity':1,'component_groups':[%s]",
       components);
}

static void set_components(const char *components)
{
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','component_groups':[%s]}",
       components);
}

// --- maintenance ---

static void work_that_overruns_stays_one_entry(void **state)
{
    (void)state;
    open_to_subscribers();
    ADD("a@x.example", "'Prod'");
    announce(0, HOUR);
    until(HOUR - MINUTE);
    move("ends_at", 3 * HOUR);
    until(2 * HOUR);
    has("/", "This maintenance has been extended until 30 June 2012, 06:18 UTC.");
    move("ends_at", 2 * HOUR);
    until(10 * HOUR);
    shown("1 level 0 'M' Prod: Completed Extended In progress");
    has("/uptime.csv", ",Prod,100.00,0,0,7200,");
    got("a@x.example: Slow.");
    got("a@x.example: This maintenance has been extended until 30 June 2012, 06:18 UTC.\n\nSlow.");
    got("a@x.example: The maintenance is over.");
}

static void finished_work_is_corrected_without_a_message(void **state)
{
    (void)state;
    open_to_subscribers();
    announce(0, HOUR);
    until(5 * HOUR);
    ADD("a@x.example", "");
    uint64_t version = wf_state_site_version(rig.w.r);
    move("ends_at", 45 * MINUTE);
    assert_int_not_equal(wf_state_site_version(rig.w.r), version);
    has("/history", "03:18</time> to <time class=to datetime=\"2012-06-30T04:03");
    has("/uptime.csv", ",Prod,100.00,0,0,2700,");
    move("ends_at", 2 * HOUR);
    move("starts_at", 30 * MINUTE);
    ok("ada", "rename_component", "'name':'Prod','new_name':'Live'");
    has("/uptime.csv", ",Live,100.00,0,0,5400,");
    has(MAINTENANCES, "\"started_at\":\"2012-06-30T03:48");
    has("/incidents/1", "The times of this maintenance were corrected");
    shown("1 level 0 'M' Live: Completed In progress");
    until(6 * HOUR);
}

static void work_that_is_booked_again_keeps_its_history(void **state)
{
    (void)state;
    SITE("");
    announce(0, HOUR);
    until(2 * HOUR);
    ok("ada", "update_maintenance", "'maintenance':{'name':'m','starts_at':'%s','ends_at':'%s'}",
       at(3 * HOUR), at(4 * HOUR));
    move("starts_at", 3 * HOUR + 30 * MINUTE);
    until(3 * HOUR + 40 * MINUTE);
    ok("ada", "delete_maintenance", "'name':'m'");
    announce(3 * HOUR + 35 * MINUTE, 5 * HOUR); // other work with the same name
    shown("3 level 2 'M' Prod: In progress | "
          "2 level 0 'M' Prod: Completed In progress Rescheduled Scheduled | "
          "1 level 0 'M' Prod: Completed In progress");
}

static void a_weekly_window_that_overruns_stays_one_entry(void **state)
{
    (void)state;
    SITE("");
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','display_name':'M','body':'Slow.','groups':['Prod'],"
       "'time_zone':'UTC','hours':[{'weekdays':['WEEKDAY_SATURDAY'],'starts':'04:00','ends':'05:00'"
       "}]}},"
       "'clock':{'name':'UTC','time_zones':'2012b','starts':[0],'offsets':[0]");
    until(100 * MINUTE);
    ok("ada", "adjust_maintenance",
       "'name':'m','action':'MAINTENANCE_ACTION_EXTEND','ends_at':'%s'", at(162 * MINUTE));
    until(DAY);
    shown("2 level 1 'M' Prod: Scheduled | "
          "1 level 0 'M' Prod: Completed Extended In progress Scheduled");
    has("/uptime.csv", "2012-06,Prod,100.00,0,0,7200,");
}

static void the_upgrade_repairs_a_total_and_changes_no_entry(void **state)
{
    open_at_schema_8(state);
    SITE("");
    announce(0, 2 * HOUR);
    until(HOUR);
    move("starts_at", 45 * MINUTE);
    until(90 * MINUTE);
    move("ends_at", 90 * MINUTE);
    move("ends_at", 80 * MINUTE); // this did not reach the entry
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_VERSION);
    until(30 * DAY);
    shown("1 level 0 'M' Prod: Completed Update In progress");
    has("/uptime.csv", "2012-06,Prod,100.00,0,0,2700,");
    rig_close(state);
}

// --- outages ---

static void an_added_outage_needs_a_component(void **state)
{
    char fields[2 * TEXT_SIZE];

    (void)state;
    SITE("");
    declare_for("'Billing'");
    TURN(1, "RESOLVED");
    until(10 * HOUR);
    TRY_POST("RESOLVED", times(HOUR, 2 * HOUR));
    refused(&rig.w, "REQUIRED", "the outage names no component of the status page");
    POST(1, "RESOLVED", "Over.", "");
    EDIT(1, times(HOUR, 2 * HOUR));
    refused(&rig.w, "REQUIRED", "names no component");
    (void)snprintf(fields, sizeof fields, ",'component_groups':['Prod']%s", times(HOUR, 2 * HOUR));
    assert_int_equal(EDIT(1, fields), WF_OK);
    EDIT(1, RECOVERED);
    refused(&rig.w, "REQUIRED", "names no component");
    TRY_POST("UPDATE", RECOVERED);
    refused(&rig.w, "REQUIRED", "names no component");
    has("/uptime.csv", ",Prod,99.85,3600,0,0,");
}

static void an_incident_without_components_is_not_called_an_outage(void **state)
{
    (void)state;
    SITE("");
    declare_for("");
    POST(1, "ISSUE", "Something is wrong.", "");
    until(HOUR);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    has("/history", "Incident for 1 h<");
    lacks("/history", "outage for");
}

static void a_corrected_start_counts_for_components_that_were_named_later(void **state)
{
    (void)state;
    SITE("");
    declare_for("");
    until(HOUR);
    POST(1, "INVESTIGATING", "We are looking.", "");
    until(2 * HOUR);
    POST(1, "ISSUE", "Down.", ",'states':{'major_outage':['Prod']}");
    until(3 * HOUR);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    has("/history", "Major outage for 1 h<");
    assert_int_equal(EDIT(1, times(0, NONE)), WF_OK);
    has("/history", "Major outage for 3 h (corrected)");
    has("/history", "Outage: 3 h<");
}

static void a_state_is_corrected_after_the_resolution(void **state)
{
    (void)state;
    SITE("");
    DECLARE();
    POST(1, "INVESTIGATING", "Slow.", "");
    until(40 * MINUTE);
    POST(1, "ISSUE", "Down.", ",'states':{'major_outage':['Prod']}");
    until(46 * MINUTE);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    until(10 * HOUR);
    has("/history", "Major outage for 6 min, degraded performance for 40 min<");
    has("/history", "Outage: 6 min · Degraded: 40 min<");
    assert_int_equal(EDIT(1, ",'states':{'major_outage':['Prod']}"), WF_OK);
    has("/history", "Major outage for 46 min<");
    has("/history", "Outage: 46 min<");
}

static void an_outage_from_before_the_page_counts_in_its_whole_month(void **state)
{
    enum { MAY_31_20_00 = -(29 * DAY + 7 * HOUR + 18 * MINUTE) };

    (void)state;
    SITE("");
    DECLARE();
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "We were down.", times(MAY_31_20_00, MAY_31_20_00 + 2 * HOUR));
    has("/uptime.csv", "2012-05,Prod,99.73,7200,0,0,2678400\n");
    lacks("/uptime.csv", "2012-05,Dev");
}

static void an_outage_of_a_new_component_counts_in_its_whole_month(void **state)
{
    (void)state;
    SITE("");
    DECLARE();
    POST(1, "ISSUE", "Down.", "");
    until(2 * HOUR);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    has("/", "99.71% uptime");
    has("/", "Affected on 1 of 1 day; no data for earlier days");
    until(20 * DAY);
    has("/uptime.csv", "2012-06,Prod,99.72,7200,0,0,2592000\n2012-06,Dev,100.00,0,0,0,74520\n");
}

// --- subscribers ---

static void recover_prod(void)
{
    open_to_subscribers();
    ADD("prod@x.example", "'Prod'");
    ADD("dev@x.example", "'Dev'");
    POST(1, "ISSUE", "Down.", "");
    until(MINUTE);
    got("prod@x.example: Down.");
    POST(1, "UPDATE", "Fixed.", RECOVERED);
    until(2 * MINUTE);
    got("prod@x.example: Fixed.");
}

static void a_recovery_goes_only_to_those_who_heard_of_the_outage(void **state)
{
    (void)state;
    recover_prod();
    has("/api/v2/incidents.json",
        "\"name\":\"Prod\",\"old_status\":\"partial_outage\",\"new_status\":\"operational\"");
    ok("ada", "rename_component", "'name':'Prod','new_name':'Live'");
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    until(HOUR);
    got("prod@x.example: Over.");
}

static void a_recovery_went_to_everybody_before_schema_9(void **state)
{
    open_at_schema_8(state);
    recover_prod();
    got("dev@x.example: Fixed.");
    rig_close(state);
}

static void an_added_component_is_in_the_next_post(void **state)
{
    (void)state;
    recover_prod();
    set_components("'prod','Billing','Dev'");
    POST(1, "UPDATE", "It spreads.", "");
    shown("1 level 4 'Disruption of Prod' Dev: Update Update Identified");
    POST(1, "UPDATE", "Fixed too.", ",'states':{'operational':['Dev']}");
    POST(1, "UPDATE", "We are watching.", "");
    shown("1 level 4 'Disruption of Prod': Update Update Update Update Identified");
    until(HOUR);
    unsigned to_dev = 0;
    for (const struct message *m; (m = next_message());)
        to_dev += strncmp(m->line, "dev@", 4) == 0;
    assert_int_equal(to_dev, 3);
}

static void a_component_that_a_post_has_left_out_stays_out(void **state)
{
    (void)state;
    SITE("");
    declare_for("'Prod','Dev'");
    POST(1, "ISSUE", "Down.", ",'component_groups':['Prod']");
    set_components("'Dev','Prod','Billing'");
    POST(1, "UPDATE", "Still down.", "");
    shown("1 level 4 'Disruption of Prod' Prod: Update Identified");
}

static void the_components_of_an_unposted_duplicate_are_in_the_next_post(void **state)
{
    (void)state;
    SITE("");
    declare_for("'Prod'");
    declare_for("'Dev'");
    POST(1, "ISSUE", "Down.", "");
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    POST(1, "UPDATE", "Still down.", "");
    shown("1 level 4 'Disruption of Prod' Prod Dev: Update Identified");
}

static void a_bad_address_is_told_what_the_page_takes(void **state)
{
    (void)state;
    open_to_subscribers();
    ok("ada", "update_site", "'site':{'name':'s'},'update_mask':'webhooks'");
    ask(NULL, "subscribe", "'address':'nobody'");
    refused(&rig.w, "BAD_URL", "enter an email address, such as");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(work_that_overruns_stays_one_entry),
        PAGING_TEST(finished_work_is_corrected_without_a_message),
        PAGING_TEST(work_that_is_booked_again_keeps_its_history),
        PAGING_TEST(a_weekly_window_that_overruns_stays_one_entry),
        cmocka_unit_test(the_upgrade_repairs_a_total_and_changes_no_entry),
        PAGING_TEST(an_added_outage_needs_a_component),
        PAGING_TEST(an_incident_without_components_is_not_called_an_outage),
        PAGING_TEST(a_corrected_start_counts_for_components_that_were_named_later),
        PAGING_TEST(a_state_is_corrected_after_the_resolution),
        PAGING_TEST(an_outage_from_before_the_page_counts_in_its_whole_month),
        PAGING_TEST(an_outage_of_a_new_component_counts_in_its_whole_month),
        PAGING_TEST(a_recovery_goes_only_to_those_who_heard_of_the_outage),
        cmocka_unit_test(a_recovery_went_to_everybody_before_schema_9),
        PAGING_TEST(an_added_component_is_in_the_next_post),
        PAGING_TEST(a_component_that_a_post_has_left_out_stays_out),
        PAGING_TEST(the_components_of_an_unposted_duplicate_are_in_the_next_post),
        PAGING_TEST(a_bad_address_is_told_what_the_page_takes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
