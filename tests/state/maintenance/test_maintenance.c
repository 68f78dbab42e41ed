// SPDX-License-Identifier: Apache-2.0
// One maintenance for paging and for customers: its windows, its short ways, who may change it, and the upgrade.
// Tests begin on a Saturday at 03:18 UTC.
#include "state/status_page/site_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "base/version.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/machine.h"
#include "watchfire/v1/maintenance.pb-c.h"
#include "watchfire/v1/service.pb-c.h"

enum { HOUR = 3600, DAY = 86400, WEEK = 7 * DAY, FOUR = 2520, FIVE = FOUR + HOUR, TEXTS = 8 };

#define CASE(name) static void name(__attribute__((unused)) void **state)
#define CLOCK      "'clock':{'name':'UTC','time_zones':'2012b','starts':[0],'offsets':[0]"
#define TOLD       ",'display_name':'Work','body':'Slow.','groups':['Prod']"
#define OPEN       ",'include_open_alerts':true"
#define ADJUST(who, action, more, ...)                                                             \
    ask(who, "adjust_maintenance",                                                                 \
        "'name':'m','action':'MAINTENANCE_ACTION_" action "'" more __VA_OPT__(, ) __VA_ARGS__)
#define DONE(call) assert_int_equal(call, WF_OK)

static const char *at(int64_t second)
{
    static char texts[TEXTS][WF_RFC3339_SIZE];
    static unsigned next;

    return wf_rfc3339(rig.began + second * 1000, texts[next++ % TEXTS]);
}

static int64_t second_of(const Google__Protobuf__Timestamp *t)
{
    return (wf_timestamp_ms(t) - rig.began) / 1000;
}

// sam is paged for web and db. tia's team owns web.
static void begin(void)
{
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_team", "'team':{'name':'shop','members':['tia']}");
    ok("ada", "update_service", "'service':{'name':'web','owner_team':'shop'}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    SITE("");
}

static int book(const char *who, const char *services, int64_t from, int64_t to, const char *more)
{
    return ask(who, "create_maintenance",
               "'maintenance':{'name':'m','services':[%s],'starts_at':'%s','ends_at':'%s'%s}",
               services, at(from), at(to), more);
}

static void every_saturday(const char *services, const char *more)
{
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','services':[%s],'time_zone':'UTC','hours':[{'starts':'04:00',"
       "'ends':'05:00','weekdays':['WEEKDAY_SATURDAY']}]%s}}," CLOCK,
       services, more);
}

// As `service maintenance` and `service resume` do with keep, and as YAML and Terraform do without. to 0: no times.
static void set_fields(const char *who, bool keep, int64_t from, int64_t to)
{
    char times[200] = "";

    if (to != 0)
        (void)snprintf(times, sizeof times,
                       ",'maintenance_starts_at':'%s','maintenance_ends_at':'%s'", at(from),
                       at(to));
    ok(who, "update_service",
       "'service':{'name':'web'%s},'update_mask':'maintenanceStartsAt,maintenanceEndsAt',"
       "'keep_booked_maintenance':%s",
       times, keep ? "true" : "false");
}

static const Wf__Maintenance *maintenance(void)
{
    Wf__GetMaintenanceRequest q = WF__GET_MAINTENANCE_REQUEST__INIT;

    q.name = "m";
    return ((Wf__GetMaintenanceResponse *)query(&rig.w, &q.base))->maintenance;
}

static const Wf__ListMaintenancesResponse *all(void)
{
    Wf__ListMaintenancesRequest q = WF__LIST_MAINTENANCES_REQUEST__INIT;

    return query(&rig.w, &q.base);
}

static const Wf__Service *web(void)
{
    Wf__GetServiceRequest q = WF__GET_SERVICE_REQUEST__INIT;

    q.name = "web";
    return ((Wf__GetServiceResponse *)query(&rig.w, &q.base))->service;
}

// Asserts the service's running and next windows: "0-3600 7200-9000".
static void windows_are(const char *service, const char *wanted)
{
    Wf__GetServiceActivityRequest q = WF__GET_SERVICE_ACTIVITY_REQUEST__INIT;
    Google__Protobuf__Timestamp now;
    WF_SCOPED_BUF(text, 1024);

    wf_timestamp_init(&now, rig.w.now);
    q.services = &service;
    q.n_services = 1;
    q.list_windows = true;
    q.at = &now;
    const Wf__ServiceActivity *a =
        ((Wf__GetServiceActivityResponse *)query(&rig.w, &q.base))->activities[0];
    for (size_t i = 0; i < a->n_windows; i++)
        wf_buf_printf(&text, "%s%lld-%lld", i > 0 ? " " : "",
                      (long long)second_of(a->windows[i]->starts_at),
                      (long long)second_of(a->windows[i]->ends_at));
    assert_string_equal(wf_buf_text(&text), wanted);
}

// Asserts the times of the status page's entry, counted from the newest.
static void entry_is(size_t n, Wf__BulletinKind kind, int64_t from, int64_t to)
{
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    assert_true(n < facts.n_stories);
    assert_int_equal(facts.stories[n].posts[0]->kind, kind);
    assert_int_equal(facts.stories[n].posts[0]->starts_ms, rig.began + from * 1000);
    assert_int_equal(facts.stories[n].posts[0]->ends_ms, rig.began + to * 1000);
}

static void fire_in_db(void)
{
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'down'}");
}

// --- one window ---

CASE(ending_it_pages_and_completes_the_entry)
{
    begin();
    DONE(book("ada", "'web','db'", 0, HOUR, TOLD));
    fire("a");
    fire_in_db();
    until(600);
    assert_string_equal(alert(1)->hold->maintenance, "m");
    assert_int_equal(maintenance()->status->held_alerts, 2);
    DONE(ADJUST("ada", "END", ",'closing_text':'Done.'"));
    until(700);
    got("600 sam NTFY ALT-2");
    got("660 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    act("sam", "resolve", 2);
    entry_is(0, WF__BULLETIN_KIND__COMPLETED, 0, 600);
    assert_string_equal(facts.stories[0].posts[0]->body, "Done.");
    assert_int_equal(maintenance()->status->state, WF__MAINTENANCE_STATE__ENDED);
    assert_int_equal(ADJUST("ada", "END", ""), WF_FAILED_PRECONDITION);
    until(600 + 30 * DAY - 1);
    assert_int_equal(all()->n_maintenances, 1);
    until(600 + 30 * DAY + 1);
    assert_int_equal(all()->n_maintenances, 0);
}

CASE(before_schema_10_it_is_extended_also_after_its_end)
{
    begin();
    DONE(book("ada", "'web'", 0, HOUR, TOLD));
    fire("a");
    DONE(ADJUST("ada", "EXTEND", ",'extend_by':'1800s'"));
    until(6000);
    got("5400 sam NTFY ALT-1");
    DONE(ADJUST("ada", "EXTEND", ",'extend_by':'1000s'"));
    fire("b");
    until(7100);
    got("7000 sam NTFY ALT-2");
    entry_is(0, WF__BULLETIN_KIND__COMPLETED, 0, 7000);
    assert_int_equal(facts.n_stories, 1);
    DONE(ADJUST("ada", "CORRECT", ",'starts_at':'%s','ends_at':'%s'", at(60), at(6500)));
    entry_is(0, WF__BULLETIN_KIND__COMPLETED, 60, 6500);
    assert_int_equal(ADJUST("ada", "EXTEND", ",'ends_at':'%s'", at(7000)), WF_INVALID_ARGUMENT);
}

CASE(finished_work_is_corrected_days_later_but_not_extended)
{
    begin();
    DONE(book("ada", "'web'", 0, HOUR, TOLD));
    fire("a");
    DONE(ADJUST("ada", "EXTEND", ",'extend_by':'1800s'"));
    until(5400);
    got("5400 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    ADJUST("ada", "EXTEND", ",'extend_by':'60s'");
    refused(&rig.w, "OUT_OF_RANGE", "is over, and cannot be extended");
    ADJUST("ada", "CORRECT", ",'ends_at':'%s'", at(DAY));
    refused(&rig.w, "OUT_OF_RANGE", "is over, and cannot be extended");
    ask("ada", "update_maintenance", "'maintenance':{'name':'m','ends_at':'%s'}", at(DAY));
    refused(&rig.w, "OUT_OF_RANGE", "is over, and cannot be extended");
    until(3 * DAY);
    DONE(ADJUST("ada", "CORRECT", ",'starts_at':'%s','ends_at':'%s'", at(60), at(6500)));
    entry_is(0, WF__BULLETIN_KIND__COMPLETED, 60, 6500);
    assert_int_equal(facts.n_stories, 1);
}

// As a deployment's file does, which has only an end.
CASE(finished_work_without_a_start_begins_anew)
{
    begin();
    ok("ada", "create_maintenance", "'maintenance':{'name':'m','ends_at':'%s'" TOLD "}", at(HOUR));
    until(9 * HOUR);
    ok("ada", "update_maintenance", "'maintenance':{'name':'m','ends_at':'%s'}", at(10 * HOUR));
    entry_is(0, WF__BULLETIN_KIND__BEGUN, 9 * HOUR, 10 * HOUR);
    entry_is(1, WF__BULLETIN_KIND__COMPLETED, 0, HOUR);
}

CASE(new_work_takes_the_name_of_work_that_ended_a_day_ago)
{
    begin();
    DONE(book("ada", "'web'", 0, HOUR, TOLD));
    until(DAY);
    assert_int_equal(book("tia", "'web'", 2 * DAY, 3 * DAY, ""), WF_ALREADY_EXISTS);
    until(2 * DAY);
    assert_int_equal(book("tia", "'web','none'", 2 * DAY, 3 * DAY, ""), WF_NOT_FOUND);
    assert_string_equal(maintenance()->body, "Slow.");
    DONE(book("tia", "'web'", 2 * DAY, 3 * DAY, ""));
    entry_is(0, WF__BULLETIN_KIND__COMPLETED, 0, HOUR);
    until(4 * DAY + 1); // without an announcement, there is nothing to correct
    assert_int_equal(all()->n_maintenances, 0);
}

CASE(cancelling_it_deletes_it)
{
    begin();
    DONE(book("ada", "'web'", HOUR, 2 * HOUR, TOLD));
    assert_int_equal(ADJUST("ada", "END", ""), WF_FAILED_PRECONDITION);
    DONE(ADJUST("ada", "CANCEL", ""));
    entry_is(0, WF__BULLETIN_KIND__CANCELLED, HOUR, 2 * HOUR);
    until(HOUR + 1);
    fire("a");
    got("3601 sam NTFY ALT-1");
}

CASE(it_can_include_open_alerts_but_not_escalated_ones)
{
    begin();
    fire("a");
    got("0 sam NTFY ALT-1");
    DONE(book("ada", "'web'", 100, HOUR, ""));
    until(200);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    ok("ada", "update_maintenance", "'maintenance':{'name':'m','starts_at':'%s'" OPEN "}", at(300));
    until(400);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    ok("ada", "reassign_alert", "'alert_id':'ALT-1','targets':['sam']");
    got("400 sam NTFY ALT-1");
    DONE(ADJUST("ada", "EXTEND", ",'extend_by':'60s'"));
    until(500);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

CASE(overlapping_windows_are_named_and_each_holds)
{
    begin();
    set_fields("ada", true, 0, 2 * HOUR);
    ok("sam", "create_silence", "'silence':{'name':'s','service':'db','ends_at':'%s'}", at(60));
    DONE(book("ada", "'web'", 0, HOUR, ""));
    Wf__CreateMaintenanceResponse *r = wf__create_maintenance_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    assert_int_equal(r->n_overlaps, 1);
    assert_int_equal(second_of(r->overlaps[0]->ends_at), 2 * HOUR);
    protobuf_c_message_free_unpacked(&r->base, NULL);
    fire("a");
    until(100);
    DONE(ADJUST("ada", "END", ""));
    until(2 * HOUR);
    got("7200 sam NTFY ALT-1");
}

// --- repetition ---

CASE(one_window_of_a_series_is_extended_or_ended)
{
    begin();
    every_saturday("'web'", TOLD);
    until(FOUR);
    fire("a");
    DONE(ADJUST("ada", "EXTEND", ",'extend_by':'600s'"));
    until(FIVE + 700);
    got("6720 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    entry_is(1, WF__BULLETIN_KIND__COMPLETED, FOUR, FIVE + 600);
    DONE(ADJUST("ada", "CORRECT", ",'ends_at':'%s'", at(FIVE + 60)));
    entry_is(1, WF__BULLETIN_KIND__COMPLETED, FOUR, FIVE + 60);
    entry_is(0, WF__BULLETIN_KIND__SCHEDULED, WEEK + FOUR, WEEK + FIVE);
    until(WEEK + FOUR + 100);
    fire("b");
    DONE(ADJUST("ada", "END", ",'closing_text':'Done.'"));
    until(WEEK + FIVE);
    got("607420 sam NTFY ALT-2");
    entry_is(1, WF__BULLETIN_KIND__COMPLETED, WEEK + FOUR, WEEK + FOUR + 100);
    assert_string_equal(facts.stories[1].posts[0]->body, "Done.");
    assert_string_equal(facts.stories[0].posts[0]->body, "Slow.");
    windows_are("web", "1212120-1215720");
}

CASE(the_last_window_of_a_series_is_corrected_days_later)
{
    begin();
    every_saturday("'web'", TOLD);
    until(FIVE + 60);
    ADJUST("ada", "EXTEND", ",'extend_by':'600s'");
    refused(&rig.w, "OUT_OF_RANGE", "is over, and cannot be extended");
    until(3 * DAY);
    DONE(ADJUST("ada", "CORRECT", ",'ends_at':'%s'", at(FIVE + 600)));
    until(6 * DAY);
    assert_int_equal(second_of(maintenance()->status->previous->ends_at), FIVE + 600);
    DONE(ADJUST("ada", "CORRECT", ",'window':'%s','starts_at':'%s'", at(FIVE), at(FOUR + 60)));
    entry_is(1, WF__BULLETIN_KIND__COMPLETED, FOUR + 60, FIVE + 600);
    entry_is(0, WF__BULLETIN_KIND__SCHEDULED, WEEK + FOUR, WEEK + FIVE);
    until(WEEK + 3 * DAY);
    assert_int_equal(ADJUST("ada", "CORRECT", ",'window':'%s','ends_at':'%s'", at(FIVE), at(FIVE)),
                     WF_INVALID_ARGUMENT);
}

CASE(a_new_series_has_no_earlier_window)
{
    begin();
    until(3 * DAY);
    every_saturday("'web'", TOLD);
    assert_null(maintenance()->status->previous);
}

CASE(a_series_created_just_after_its_hours_has_no_earlier_window)
{
    begin();
    until(FIVE + HOUR);
    every_saturday("'web'", TOLD);
    assert_null(maintenance()->status->previous);
    ok("ada", "update_maintenance",
       "'maintenance':{'name':'m','display_name':'Patches'},'update_mask':'displayName'");
    assert_null(maintenance()->status->previous);
    ADJUST("ada", "CORRECT", ",'window':'%s','ends_at':'%s'", at(FOUR), at(FIVE + 60));
    refused(&rig.w, "OUT_OF_RANGE", "has no window at that time");
    DONE(ADJUST("ada", "EXTEND", ",'extend_by':'600s'"));
    until(WEEK + FIVE + HOUR);
    assert_int_equal(second_of(maintenance()->status->previous->ends_at), WEEK + FIVE + 600);
}

CASE(one_window_of_a_series_is_cancelled)
{
    begin();
    every_saturday("'web'", TOLD);
    DONE(ADJUST("ada", "CANCEL", ""));
    entry_is(0, WF__BULLETIN_KIND__CANCELLED, FOUR, FIVE);
    DONE(ADJUST("ada", "CANCEL", ",'window':'%s'", at(2 * WEEK)));
    assert_int_equal(ADJUST("ada", "CANCEL", ",'window':'%s'", at(3 * DAY)), WF_INVALID_ARGUMENT);
    until(FOUR + 1);
    fire("a");
    got("2521 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    windows_are("web", "607320-610920");
    until(WEEK + FIVE);
    windows_are("web", "1816920-1820520");
}

CASE(resuming_a_service_leaves_the_others_and_the_next_window)
{
    begin();
    every_saturday("'web','db'", "");
    until(FOUR);
    fire("a");
    fire_in_db();
    until(FOUR + 100);
    set_fields("tia", true, 0, 0);
    windows_are("web", "607320-610920");
    until(FIVE);
    got("2620 sam NTFY ALT-1");
    got("6120 sam NTFY ALT-2");
}

// --- the service's fields ---

CASE(booking_another_window_keeps_the_first)
{
    begin();
    set_fields("tia", true, 0, HOUR);
    fire("a");
    set_fields("tia", true, DAY, DAY + HOUR);
    set_fields("tia", true, 2 * DAY, 2 * DAY + HOUR);
    set_fields("tia", true, DAY + 60, DAY + 120);
    windows_are("web", "0-3600 86460-86520 172800-176400");
    until(100);
    set_fields("tia", true, 0, 0);
    until(200);
    got("100 sam NTFY ALT-1");
    windows_are("web", "86460-86520 172800-176400");
    assert_int_equal(second_of(web()->maintenance_ends_at), DAY + 120);
}

CASE(a_file_moves_its_window_and_sees_no_drift)
{
    begin();
    set_fields("ada", false, 0, HOUR);
    set_fields("ada", false, DAY, DAY + HOUR);
    set_fields("ada", false, 2 * DAY, 2 * DAY + HOUR);
    windows_are("web", "0-3600 172800-176400");
    DONE(book("ada", "'web'", 3 * DAY, 4 * DAY, ""));
    uint64_t revision = web()->revision;
    until(6 * DAY);
    assert_int_equal(all()->n_maintenances, 0);
    assert_int_equal(web()->revision, revision);
    assert_int_equal(second_of(web()->maintenance_ends_at), 2 * DAY + HOUR);
}

CASE(the_fields_follow_their_maintenance)
{
    char name[64];

    begin();
    set_fields("tia", false, 0, HOUR);
    (void)snprintf(name, sizeof name, "%s", all()->maintenances[0]->name);
    ok("tia", "adjust_maintenance",
       "'name':'%s','action':'MAINTENANCE_ACTION_EXTEND','extend_by':'60s'", name);
    assert_int_equal(second_of(web()->maintenance_ends_at), HOUR + 60);
    ok("tia", "delete_maintenance", "'name':'%s'", name);
    assert_null(web()->maintenance_ends_at);
}

CASE(services_can_be_renamed_and_deleted)
{
    begin();
    DONE(book("ada", "'web','db'", 0, HOUR, ""));
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    fire("a");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    act("sam", "resolve", 1);
    ok("ada", "delete_service", "'name':'db'");
    assert_int_equal(maintenance()->n_services, 1);
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    windows_are("db", "");
    ok("ada", "delete_service", "'name':'shop'");
    assert_int_equal(all()->n_maintenances, 0);
}

// --- rights ---

CASE(a_team_silences_only_its_own_services)
{
    begin();
    assert_int_equal(book("tia", "'web','db'", 0, HOUR, ""), WF_PERMISSION_DENIED);
    assert_int_equal(book("ricardo", "'web'", 0, HOUR, TOLD), WF_PERMISSION_DENIED);
    assert_int_equal(book("tia", "'web'", 0, HOUR, TOLD), WF_PERMISSION_DENIED);
    assert_int_equal(book("tia", "", 0, HOUR, ""), WF_INVALID_ARGUMENT);
    DONE(book("ada", "'web'", 0, HOUR, ""));
    assert_int_equal(ADJUST("sam", "EXTEND", ",'extend_by':'60s'"), WF_PERMISSION_DENIED);
    DONE(ADJUST("tia", "EXTEND", ",'extend_by':'60s'"));
    assert_int_equal(ask("tia", "update_maintenance", "'maintenance':{'name':'m'" TOLD "}"),
                     WF_PERMISSION_DENIED);
}

CASE(only_commanders_change_what_customers_read)
{
    begin();
    DONE(book("ada", "'web'", 0, HOUR, TOLD ",'manager':'tia'"));
    until(10);
    assert_int_equal(ADJUST("tia", "EXTEND", ",'extend_by':'60s'"), WF_PERMISSION_DENIED);
    assert_int_equal(ADJUST("tia", "END", ""), WF_PERMISSION_DENIED);
    assert_int_equal(ask("tia", "delete_maintenance", "'name':'m'"), WF_PERMISSION_DENIED);
    assert_int_equal(
        ask("tia", "update_maintenance", "'maintenance':{'name':'m'},'update_mask':'body,groups'"),
        WF_PERMISSION_DENIED);
    set_fields("tia", true, 0, 0);
    fire("a");
    got("10 sam NTFY ALT-1");
    entry_is(0, WF__BULLETIN_KIND__BEGUN, 0, HOUR);
}

CASE(an_outsider_does_not_extend_it_for_a_restricted_service)
{
    begin();
    DONE(book("ada", "'web'", 0, HOUR, ",'manager':'sam'"));
    DONE(ADJUST("sam", "EXTEND", ",'extend_by':'60s'"));
    ok("ada", "update_team", "'team':{'name':'shop','restricted':true}");
    assert_int_equal(ADJUST("sam", "EXTEND", ",'extend_by':'60s'"), WF_PERMISSION_DENIED);
    until(10);
    DONE(ADJUST("sam", "END", ""));
}

CASE(a_services_team_uses_the_short_ways_and_changes_nothing_else)
{
    begin();
    ok("ada", "create_team", "'team':{'name':'ops','members':['sam']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'ops'}");
    set_fields("sam", true, 0, HOUR);
    windows_are("web", "0-3600");
    set_fields("sam", true, 0, 0);
    windows_are("web", "");
    ok("sam", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}", at(HOUR));
    ask("sam", "update_service",
        "'service':{'name':'web','display_name':'x','maintenance_ends_at':'%s'}", at(DAY));
    refused(&rig.w, "NOT_MANAGER", "");
    ask("sam", "update_service",
        "'service':{'name':'web'},'update_mask':'maintenanceEndsAt,policy'");
    refused(&rig.w, "NOT_MANAGER", "");
    ask("sam", "update_service", "'service':{'name':'db','maintenance_ends_at':'%s'}", at(DAY));
    refused(&rig.w, "NOT_MANAGER", "");
    ask("sam", "delete_service", "'name':'web'");
    refused(&rig.w, "NOT_MANAGER", "");
}

// --- the notice before the end ---

#define FIRING ". 1 alert is still firing, and will page then."

static void tia_takes_notices(void)
{
    ok("tia", "update_contact",
       "'contact':{'id':'con-%d','no_updates':false},'update_mask':'noUpdates'",
       contact("tia", "NTFY", ""));
}

CASE(its_owner_is_told_once_and_extends_it_by_link)
{
    begin();
    tia_takes_notices();
    DONE(book("tia", "'web'", 0, HOUR, ""));
    fire("a");
    until(3000);
    unsigned page = got("2700 tia NTFY Maintenance ends 04:18 UTC: web" FIRING)->page;
    ok(NULL, "answer", "'page':%u,'extend_minutes':60", page);
    ok(NULL, "answer", "'page':%u,'extend_minutes':60", page);
    assert_non_null(strstr(answered(), "Nothing was done"));
    until(2 * HOUR);
    got("6300 tia NTFY Maintenance ends 05:18 UTC: web" FIRING);
    got("7200 sam NTFY ALT-1");
}

CASE(nobody_is_told_unless_an_alert_would_page)
{
    begin();
    tia_takes_notices();
    DONE(book("tia", "'web'", 0, HOUR, ""));
    set_fields("tia", true, HOUR, 2 * HOUR);
    fire("a");
    until(HOUR + 10);
    act("sam", "resolve", 1);
    until(6590);
    fire("b");
    until(6700);
    got("6600 tia NTFY Maintenance ends 05:18 UTC: web" FIRING);
    act("sam", "resolve", 2);
}

// --- the upgrade ---

static int open_at_schema_8(void **state)
{
    world_schema = WF_SCHEMA_8;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static int open_at_schema_9(void **state)
{
    world_schema = WF_SCHEMA_9;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

CASE(the_upgrade_keeps_windows_and_announcements_and_pages_nobody)
{
    begin();
    assert_int_equal(book("tia", "", 0, HOUR, TOLD), WF_PERMISSION_DENIED);
    DONE(book("ricardo", "", 0, HOUR, TOLD));
    ok("ada", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}", at(HOUR));
    ok("ada", "update_service",
       "'service':{'name':'db','maintenance_starts_at':'%s','maintenance_ends_at':'%s'}", at(DAY),
       at(DAY + HOUR));
    fire("a");
    until(100);
    ok(NULL, "migrate", "'schema':9");
    fire("b");
    until(200);
    assert_int_equal(all()->n_maintenances, 3);
    windows_are("db", "86400-90000");
    assert_int_equal(second_of(web()->maintenance_ends_at), HOUR);
    until(HOUR);
    got("3600 sam NTFY ALT-1+1");
    entry_is(0, WF__BULLETIN_KIND__COMPLETED, 0, HOUR);
    assert_int_equal(facts.stories[0].n, 2);
}

CASE(a_refusal_says_who_may_change_a_migrated_window)
{
    begin();
    ok("ada", "update_service",
       "'service':{'name':'web','team':'shop','owner_team':''},'update_mask':'team,ownerTeam'");
    ask("tia", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}", at(HOUR));
    refused(&rig.w, "NOT_MANAGER", "only they"); // as in the logs of schema 8
    ok("ada", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}", at(HOUR));
    ok(NULL, "migrate", "'schema':9");
    ask("sam", "delete_maintenance", "'name':'%s'", all()->maintenances[0]->name);
    refused(&rig.w, "NOT_MANAGER", "only the owners and the team of its services, or an admin");
}

// Returns the newest entry's updates on the page of a server that has applied nothing since.
static const char *shown_without_quorum(int64_t second)
{
    static char text[200];

    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    wf_unix_ms as_of = facts.as_of;
    facts.now = rig.began + second * 1000;
    wf_state_site_add_overdue(rig.w.r, &facts);
    assert_int_equal(facts.as_of, as_of);
    int len = snprintf(text, sizeof text, "%zu:", facts.n_stories);
    for (size_t i = 0; i < facts.stories[0].n; i++)
        len += snprintf(text + len, sizeof text - (size_t)len, " %s",
                        wf_bulletin_word(facts.stories[0].posts[i]->kind));
    return text;
}

CASE(the_page_follows_a_window_without_a_quorum)
{
    begin();
    DONE(book("ada", "'web'", HOUR, 2 * HOUR, TOLD));
    assert_string_equal(shown_without_quorum(HOUR - 1), "1: Scheduled");
    assert_string_equal(shown_without_quorum(HOUR + 5), "1: In progress Scheduled");
    assert_string_equal(shown_without_quorum(2 * HOUR + 5), "1: Completed In progress Scheduled");
    until(HOUR);
    assert_string_equal(shown_without_quorum(2 * HOUR + 5), "1: Completed In progress Scheduled");
    assert_int_equal(facts.stories[0].posts[0]->at_ms, rig.began + 2 * HOUR * 1000);
}

CASE(the_page_shows_the_next_window_of_a_series_without_a_quorum)
{
    begin();
    every_saturday("'web'", TOLD);
    assert_string_equal(shown_without_quorum(FIVE + 5), "1: Completed In progress Scheduled");
    assert_string_equal(shown_without_quorum(WEEK + FOUR + 5), "2: In progress");
    assert_int_equal(facts.stories[1].posts[0]->kind, WF__BULLETIN_KIND__COMPLETED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(ending_it_pages_and_completes_the_entry),
        cmocka_unit_test_setup_teardown(before_schema_10_it_is_extended_also_after_its_end,
                                        open_at_schema_9, rig_close),
        PAGING_TEST(finished_work_is_corrected_days_later_but_not_extended),
        PAGING_TEST(finished_work_without_a_start_begins_anew),
        PAGING_TEST(new_work_takes_the_name_of_work_that_ended_a_day_ago),
        PAGING_TEST(the_last_window_of_a_series_is_corrected_days_later),
        PAGING_TEST(a_new_series_has_no_earlier_window),
        PAGING_TEST(a_series_created_just_after_its_hours_has_no_earlier_window),
        PAGING_TEST(cancelling_it_deletes_it),
        PAGING_TEST(the_page_follows_a_window_without_a_quorum),
        PAGING_TEST(the_page_shows_the_next_window_of_a_series_without_a_quorum),
        PAGING_TEST(it_can_include_open_alerts_but_not_escalated_ones),
        PAGING_TEST(overlapping_windows_are_named_and_each_holds),
        PAGING_TEST(one_window_of_a_series_is_extended_or_ended),
        PAGING_TEST(one_window_of_a_series_is_cancelled),
        PAGING_TEST(resuming_a_service_leaves_the_others_and_the_next_window),
        PAGING_TEST(booking_another_window_keeps_the_first),
        PAGING_TEST(a_file_moves_its_window_and_sees_no_drift),
        PAGING_TEST(the_fields_follow_their_maintenance),
        PAGING_TEST(services_can_be_renamed_and_deleted),
        PAGING_TEST(a_team_silences_only_its_own_services),
        PAGING_TEST(a_services_team_uses_the_short_ways_and_changes_nothing_else),
        PAGING_TEST(only_commanders_change_what_customers_read),
        PAGING_TEST(an_outsider_does_not_extend_it_for_a_restricted_service),
        PAGING_TEST(its_owner_is_told_once_and_extends_it_by_link),
        PAGING_TEST(nobody_is_told_unless_an_alert_would_page),
        cmocka_unit_test_setup_teardown(
            the_upgrade_keeps_windows_and_announcements_and_pages_nobody, open_at_schema_8,
            rig_close),
        cmocka_unit_test_setup_teardown(a_refusal_says_who_may_change_a_migrated_window,
                                        open_at_schema_8, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
