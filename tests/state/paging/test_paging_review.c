// SPDX-License-Identifier: Apache-2.0
// Shadow mode, reports and their mails, old alerts, and limits that are near.
// Second 0 is Saturday, 2012-06-30, 03:18 UTC.
#include <stdio.h>
#include <string.h>

#include "paging_rig.h"
#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "proto/report_text.h"
#include "state/core/allowance.h"
#include "state/core/db/rows.h"
#include "query/reports/report.h"

enum { HOUR = 3600, DAY = 24 * HOUR, MONDAY = 2 * DAY - 3 * HOUR - 18 * 60 };
static bool impatient;

#define assert_has(text, passage)                                                                  \
    do {                                                                                           \
        const char *text_ = text;                                                                  \
        if (!strstr(text_, passage))                                                               \
            fail_msg("no \"%s\" in\n%s", passage, text_);                                          \
    } while (0)
#define ROWS(table) wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM " table, "")

static bool over(void *ctx)
{
    (void)ctx;
    return impatient;
}

static int tokyo(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
                 struct wf_err *err)
{
    (void)name, (void)from, (void)to, (void)err;
    *out = (struct wf_zone){1, {{0, 9 * HOUR * 1000}}};
    return WF_OK;
}

#define ASK                                                                                        \
    &(struct wf_report_ask)                                                                        \
    {                                                                                              \
        "ada", rig.w.now, {over, NULL}, tokyo                                                      \
    }

// Returns a shadow report as text, a pager report as CSV, or the error.
static const char *report(const ProtobufCMessage *request)
{
    static char text[8192];
    ProtobufCMessage *r;
    struct wf_buf b;

    if (wf_state_report(rig.w.r, ASK, request, &r, &rig.w.err) != WF_OK)
        return rig.w.err.msg;
    wf_buf_init(&b, sizeof text - 1);
    if (r->descriptor == &wf__get_pager_report_response__descriptor)
        wf_report_csv(&b, (void *)r);
    else
        wf_report_text(&b, r, 10);
    strcpy(text, wf_buf_cstr(&b));
    wf_buf_free(&b);
    return text;
}

static void sam_then_tia(void)
{
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    steps(STEP("sam", 300) "," STEP("tia", 300));
}

static void shadow(bool on)
{
    ok("ada", "update_service", "'service':{'name':'web','shadow':%s},'update_mask':'shadow'",
       on ? "true" : "false");
}

static void shadow_mode_decides_and_pages_nobody_until_it_ends(void **state)
{
    Wf__GetShadowReportRequest q = WF__GET_SHADOW_REPORT_REQUEST__INIT;
    Wf__GetPagerReportRequest weeks = WF__GET_PAGER_REPORT_REQUEST__INIT;

    (void)state;
    sam_then_tia();
    shadow(true);
    fire("a");
    fire("b");
    assert_int_equal(intake("RESOLVE", "b"), WF_OK);
    until(1000);
    got("nothing");
    assert_true(alert(1)->shadow);
    assert_has(report(&q.base), "2 alerts would have made 3 pages; 1 fault");
    assert_has(
        report(&q.base),
        "ALT-1 web: down\n  2012-06-30 03:18  step 1: sam\n  2012-06-30 03:23  step 2: tia\n");
    assert_int_equal(recorded("cannot reach ada"), 1);
    assert_has(report(&weeks.base), "total,all,0,0,0,0,0,0,");
    q.page_size = 2;
    char token[20];
    assert_int_equal(sscanf(strstr(report(&q.base), "--page"), "--page %19s", token), 1);
    q.page_token = token;
    assert_has(report(&q.base), "ALT-1 web: down\n  2012-06-30 03:23");
    shadow(false);
    until(1001);
    got("1000 sam SMS ALT-1");
    shadow(true); // what runs goes on
    until(1400);
    got("1300 tia SMS ALT-1");
}

static void shadow_mode_takes_no_turn_from_a_live_service(void **state)
{
    (void)state;
    sam_then_tia();
    steps("{'users':['sam','tia'],'round_robin':true}");
    shadow(true);
    fire("a");
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "trigger_alert", "'service':'db'");
    got("0 sam SMS ALT-2");
}

static void shadow_mode_holds_back_no_live_alert_and_tells_no_chat(void **state)
{
    (void)state;
    sam_then_tia();
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    ok("ada", "create_team", "'team':{'name':'ops','chat_channel':'#ops'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'ops','shadow':true}");
    ok("ada", "create_service",
       "'service':{'name':'a','policy':'p','depends_on':['web'],'shadow':true}");
    ok("ada", "create_service", "'service':{'name':'b','policy':'p','depends_on':['web']}");
    fire("a");
    ok("ada", "trigger_alert", "'service':'a'");
    assert_non_null(alert(2)->hold);
    act("tia", "acknowledge", 1);
    until(600);
    ok("ada", "trigger_alert", "'service':'b'");
    got("600 sam SMS ALT-3");
    assert_int_equal(ask("sam", "merge_alert", "'alert_id':'ALT-3','into':'ALT-1'"),
                     WF_FAILED_PRECONDITION);
}

static const char *fra_is_silent(const char *node, const char *provider)
{
    (void)provider;
    return strcmp(node, "fra") == 0 ? NULL : "SENT";
}

static void every_figure_is_counted(void **state)
{
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;

    (void)state;
    sam_then_tia();
    ok("tia", "update_user", "'user':{'name':'tia','time_zone':'Asia/Tokyo'}");
    ok("ada", "grant_role", "'name':'tia','role':'ROLE_COMMANDER'");
    ok("ada", "create_team", "'team':{'name':'ops','manager':'chris'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'ops'}");
    rig.outcome = fra_is_silent;
    fire("a");
    until(60);
    rig.outcome = NULL;
    act("sam", "acknowledge", 1);
    until(100);
    act("sam", "snooze", 1);
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE','no_action':true",
       got("0 sam SMS ALT-1")->page);
    got("10 sam SMS ALT-1");
    assert_int_equal(recorded("no word from fra"), 1);
    until(9 * DAY); // Monday: night for sam, noon for tia
    fire("b");
    fire("b");
    stall_until(9 * DAY + 320);
    got("777600 sam SMS ALT-2");
    got("777920 tia SMS ALT-2");
    act("tia", "acknowledge", 2);
    assert_int_equal(intake("RESOLVE", "b"), WF_OK);
    q.weeks = 4;
    q.manager = "chris";
    assert_string_equal(
        report(&q.base),
        "by,name,pages,after_hours,sleeping_hours,quiet_weeks,low_urgency,alerts,acknowledged,"
        "time_to_acknowledge,resolved,time_to_resolve,resolved_by_people,no_action,escalated,"
        "repeats,late,time_zone,shadow,2012-06-18,2012-06-25,2012-07-02,2012-07-09\n"
        "week,2012-06-18,0,0,0,0,0,0,0,,0,,0,0,0,0,0,,0,,,,\n"
        "week,2012-06-25,1,1,1,0,0,1,1,50,1,100,1,1,0,1,0,,0,,,,\n"
        "week,2012-07-02,0,0,0,0,0,0,0,,0,,0,0,0,0,0,,0,,,,\n"
        "week,2012-07-09,2,1,1,0,0,1,1,320,1,320,0,0,1,0,1,,0,,,,\n"
        "team,ops,3,2,2,1,0,2,2,185,2,210,1,1,1,1,1,,0,0,1,0,2\n"
        "service,web,3,2,2,1,0,2,2,185,2,210,1,1,1,1,1,,0,0,1,0,2\n"
        "person,sam,2,2,2,1,0,0,1,50,1,100,1,1,0,1,0,UTC,0,0,1,0,1\n"
        "person,tia,1,0,0,2,0,0,1,0,0,,0,0,1,0,1,Asia/Tokyo,0,0,0,0,1\n"
        "total,all,3,2,2,1,0,2,2,185,2,210,1,1,1,1,1,,0,0,1,0,2\n");
    q.manager = "sam";
    assert_has(report(&q.base), "total,all,0,");
    impatient = true;
    assert_has(report(&q.base), "ask for a shorter time");
    impatient = false;
    q.weeks = WF_REPORT_WEEKS_MAX + 1;
    assert_has(report(&q.base), "must be 1 to 53");
    q.team = "opps";
    assert_has(report(&q.base), "there is no team");
    Wf__GetShadowReportRequest shadow = WF__GET_SHADOW_REPORT_REQUEST__INIT;
    shadow.days = WF_SHADOW_DAYS_MAX + 1;
    assert_has(report(&shadow.base), "must be 1 to 90");
}

// Proposes the subject of what is due at that time, twice, as two leaders might.
static void mail_at(int64_t s)
{
    Wf__MailReportCommand *c;
    char body[300];

    until(s);
    assert_int_equal(wf_state_report_due(rig.w.r, ASK, &c, NULL), WF_OK);
    if (!c)
        return;
    snprintf(body, sizeof body, "'user':'%s','name':'%s','text':'%.*s'", c->user, c->name,
             (int)strcspn(c->text, "\n"), c->text);
    ok(NULL, "mail_report", "%s", body);
    ok(NULL, "mail_report", "%s", body);
}

static void managers_get_each_mail_once_by_their_own_clock(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    contact("ada", "EMAIL", "");
    contact("sam", "EMAIL", "");
    ok("ada", "update_user", "'user':{'name':'ada','time_zone':'Asia/Tokyo'}");
    mail_at(0);
    mail_at(MONDAY - HOUR - 1);
    mail_at(MONDAY - HOUR);
    got("157320 ada EMAIL Week of 2012-06-25: A quiet week: nobody was interrupted.");
    mail_at(MONDAY + DAY);
    shadow(true);
    mail_at(MONDAY + 2 * DAY - HOUR);
    got("330120 ada EMAIL Shadow mode: A quiet day: no alerts arrived in shadow mode.");
    mail_at(MONDAY + 3 * DAY - HOUR - 1);
    ok("ada", "update_user", "'user':{'name':'ada','no_reports':true}");
    mail_at(MONDAY + 30 * DAY);
}

static void b37_old_alerts_and_pages_go_by_a_setting(void **state)
{
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;
    enum { OLD = WF_DUE_STEP + 20 };

    (void)state;
    sam_then_tia();
    steps(STEP("sam", 300));
    fire("open");
    got("0 sam SMS ALT-1");
    until(100);
    for (int i = 0; i < OLD; i++) {
        fire("old");
        assert_int_equal(intake("RESOLVE", "old"), WF_OK);
    }
    got("100 sam SMS ALT-2");
    until(30 * DAY);
    assert_int_equal(recorded("cannot reach ada"), 1);
    assert_int_equal(ROWS("alerts"), OLD + 1);
    assert_int_equal(ask("sam", "set_retention", "'days':10"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "set_retention", "'days':7"), WF_INVALID_ARGUMENT);
    ok("ada", "set_retention", "'days':10");
    until(30 * DAY);
    assert_in_range(ROWS("alerts"), 3, OLD); // one tick does a part
    until(31 * DAY);
    assert_true(alert(1) && !alert(2) && ROWS("alerts") == 2);
    fire("new");
    got("2678400 sam SMS ALT-122");
    act("sam", "resolve", 1);
    act("sam", "resolve", 122);
    until(40 * DAY);
    assert_true(alert(1) && ROWS("pages") == 2);
    until(43 * DAY);
    assert_true(ROWS("alerts") == 1 && ROWS("pages") == 1 && ROWS("told") == 1);
    assert_int_equal(ROWS("(SELECT DISTINCT subject FROM ledger)"), 2);
    assert_has(report(&q.base), "total,all,3,3,3,4,0,122,"); // 3 pages, 122 alerts
    ok("ada", "set_retention", "'days':0");
    fire("last");
    got("3715200 sam SMS ALT-123");
    until(90 * DAY);
    assert_non_null(alert(122));
}

static bool warned(const char *passage)
{
    return memmem(rig.w.result->response.data, rig.w.result->response.len, passage,
                  strlen(passage));
}

static void b38_a_limit_warns_then_refuses_and_lets_things_shrink(void **state)
{
    static const char key[] = "'service':'web','secret_hash':'%042dA='";
    Wf__GetOverviewRequest q = WF__GET_OVERVIEW_REQUEST__INIT;

    (void)state;
    for (int n = 2; n <= WF_KEYS_MAX; n++) {
        ok("ada", "create_routing_key", key, n);
        assert_int_equal(warned("of at most 100 routing keys"), n >= 80);
    }
    assert_int_equal(ask("ada", "create_routing_key", key, 0), WF_RESOURCE_EXHAUSTED);
    assert_has(rig.w.result->messages[0], "100 integration keys");
    assert_int_equal(recorded("A limit is near"), 1);

    wf_mark_set(&rig.w.s->db, WF_MARK_OPEN, "web", "", 7999);
    fire("a");
    assert_int_equal(recorded("web has 8000 of at most 10000 open alerts"), 1);
    assert_int_equal(((Wf__GetOverviewResponse *)query(&rig.w, &q.base))->n_near_limits, 1);
    fire("b");
    fire("c");
    assert_int_equal(recorded("has no steps"), 3);
    wf_mark_set(&rig.w.s->db, WF_MARK_OPEN, "web", "", WF_ALERTS_OPEN_MAX + 5);
    assert_int_equal(intake("TRIGGER", "d"), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);

    ok("sam", "create_team", "'team':{'name':'t'}");
    wf_db_run(&rig.w.s->db, "UPDATE users SET written = ?, written_at = ?", "ii",
              (int64_t)WF_DAY_BYTES + 500000, rig.w.now);
    rig.w.s->access++;
    assert_int_equal(ask("sam", "create_team", "'team':{'name':'u'}"), WF_RESOURCE_EXHAUSTED);
    ok("sam", "delete_team", "'name':'t'");
    act("sam", "resolve", 2);
    wf_db_run(&rig.w.s->db, "UPDATE routing_keys SET written = ?", "i", (int64_t)WF_KEY_DAY_BYTES);
    assert_int_equal(intake("TRIGGER", "c"), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(intake("RESOLVE", "c"), WF_OK);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(shadow_mode_decides_and_pages_nobody_until_it_ends),
        PAGING_TEST(shadow_mode_takes_no_turn_from_a_live_service),
        PAGING_TEST(shadow_mode_holds_back_no_live_alert_and_tells_no_chat),
        PAGING_TEST(every_figure_is_counted),
        PAGING_TEST(managers_get_each_mail_once_by_their_own_clock),
        PAGING_TEST(b37_old_alerts_and_pages_go_by_a_setting),
        PAGING_TEST(b38_a_limit_warns_then_refuses_and_lets_things_shrink),
    };
    if (argc > 1) // paging_mutants.py
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
