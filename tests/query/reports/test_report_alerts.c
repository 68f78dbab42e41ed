// SPDX-License-Identifier: Apache-2.0
// Reports over a range of dates, and the alerts behind their figures.
#include "state/paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "query/reports/report.h"

// The rig begins on Saturday 30 June 2012 at 03:18 UTC.
enum { HOUR = 3600, DAY = 24 * HOUR, MONDAY = 2 * DAY - 3 * HOUR - 18 * 60 };

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static int utc(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
               struct wf_err *err)
{
    (void)name, (void)from, (void)to, (void)err;
    *out = (struct wf_zone){.n = 1};
    return WF_OK;
}

// Returns NULL after an error.
static const void *report(const ProtobufCMessage *request)
{
    const struct wf_report_ask ask = {"ada", rig.w.now, {never, NULL}, utc};
    ProtobufCMessage *response;

    return wf_state_report(rig.w.r, &ask, request, &response, &rig.w.err) == WF_OK ? response
                                                                                   : NULL;
}

// "ALERT USER SECONDS" for each row, then the total and the next page's token; or else the error.
static const char *rows(const Wf__ListReportAlertsRequest *q)
{
    static char text[400];
    const Wf__ListReportAlertsResponse *r = report(&q->base);
    int len = 0;

    if (!r)
        return rig.w.err.msg;
    for (size_t i = 0; i < r->n_alerts; i++)
        len += snprintf(text + len, sizeof text - (size_t)len, "%s %s %d, ", r->alerts[i]->alert_id,
                        r->alerts[i]->user, (int)(wf_duration_ms(r->alerts[i]->took) / 1000));
    snprintf(text + len, sizeof text - (size_t)len, "%u%s%s", r->total,
             *r->next_page_token ? " next " : "", r->next_page_token);
    return text;
}

#define ROWS(...)                                                                                  \
    ({                                                                                             \
        Wf__ListReportAlertsRequest q = WF__LIST_REPORT_ALERTS_REQUEST__INIT;                      \
        __VA_ARGS__;                                                                               \
        rows(&q);                                                                                  \
    })

static Google__Protobuf__Timestamp at(int64_t s)
{
    Google__Protobuf__Timestamp t;

    wf_timestamp_init(&t, rig.began + s * 1000);
    return t;
}

static void trigger(const char *service, const char *summary)
{
    ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'%s'}", service, summary);
}

// One alert on Saturday night that escalates, and two on Monday at noon.
static void three_alerts(void)
{
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    steps(STEP("sam", 300) "," STEP("tia", 300));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    trigger("web", "Disk 91 full");
    until(330);
    act("tia", "acknowledge", 1);
    ok("tia", "resolve_alert", "'alert_id':'ALT-1','no_action':true");
    until(MONDAY + 12 * HOUR);
    trigger("web", "Disk 94 full");
    trigger("db", "Slow");
    until(MONDAY + 12 * HOUR + 120);
    act("sam", "resolve", 2);
    act("sam", "resolve", 3);
    while (next_message())
        continue;
}

static void each_figure_lists_what_it_counts(void **state)
{
    Google__Protobuf__Timestamp monday = at(MONDAY), ancient = at(-400LL * DAY);

    (void)state;
    three_alerts();
    assert_string_equal(ROWS(q.user = ""), "ALT-3 sam 0, ALT-2 sam 0, ALT-1 tia 0, ALT-1 sam 0, 4");
    assert_string_equal(ROWS(q.page_size = 3), "ALT-3 sam 0, ALT-2 sam 0, ALT-1 tia 0, 4 next 2");
    assert_string_equal(ROWS(q.page_size = 1, q.page_token = "3"), "ALT-1 tia 0, 4 next 2");
    assert_string_equal(ROWS(q.figure = WF__REPORT_FIGURE__SLEEPING_HOURS, q.user = "sam"),
                        "ALT-1 sam 0, 1");
    assert_string_equal(ROWS(q.starts_at = &monday, q.service = "db"), "ALT-3 sam 0, 1");
    assert_string_equal(ROWS(q.figure = WF__REPORT_FIGURE__ALERTS, q.like = "ALT-2"),
                        "ALT-2  0, ALT-1  0, 2");
    assert_string_equal(ROWS(q.figure = WF__REPORT_FIGURE__ACKNOWLEDGED), "ALT-1 tia 330, 1");
    assert_string_equal(ROWS(q.figure = WF__REPORT_FIGURE__ACKNOWLEDGED, q.user = "tia"),
                        "ALT-1 tia 30, 1");
    assert_string_equal(ROWS(q.figure = WF__REPORT_FIGURE__NO_ACTION), "ALT-1 tia 330, 1");
    assert_non_null(strstr(ROWS(q.user = "sma"), "no user"));
    assert_non_null(strstr(ROWS(q.service = "bd"), "no service"));
    assert_non_null(strstr(ROWS(q.starts_at = &ancient), "at most 53 weeks"));
}

static void renaming_and_retention_leave_the_figure(void **state)
{
    Google__Protobuf__Timestamp start = at(0);

    (void)state;
    three_alerts();
    ok("ada", "rename_service", "'name':'db','new_name':'postgres'");
    assert_string_equal(ROWS(q.service = "postgres"), "ALT-3 sam 0, 1");
    ok("ada", "set_retention", "'days':8");
    until(12LL * DAY);
    assert_string_equal(ROWS(q.starts_at = &start, q.user = "tia"), " tia 0, 1");
}

static void a_period_starts_on_any_day(void **state)
{
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;
    Google__Protobuf__Timestamp start = at(MONDAY - DAY);

    (void)state;
    three_alerts();
    q.starts_at = &start;
    const Wf__GetPagerReportResponse *r = report(&q.base);
    assert_true(r->n_weeks == 2 && r->total->pages == 2 && r->total->quiet_weeks == 0);
    assert_string_equal(r->weeks[0]->name, "2012-07-01");
    assert_string_equal(r->weeks[1]->name, "2012-07-02");
    start = at(MONDAY - 2 * DAY);
    q.daily = true;
    r = report(&q.base);
    assert_true(r->n_weeks == 3 && r->total->quiet_weeks == 1);
    assert_true(r->weeks[0]->pages == 2 && r->weeks[1]->pages == 0 && r->weeks[2]->pages == 2);
    start = at(-60LL * DAY);
    assert_null(report(&q.base));
    start = at(MONDAY + DAY);
    assert_null(report(&q.base));
    q.starts_at = NULL;
    assert_null(report(&q.base));
}

static const Wf__PagerFigures *total(void)
{
    const Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;

    return ((const Wf__GetPagerReportResponse *)report(&q.base))->total;
}

static void only_the_alert_counts(void)
{
    const Wf__PagerFigures *f = total();

    assert_true(f->alerts == 1 && f->acknowledged == 1 && f->resolved == 1);
    assert_int_equal(wf_duration_ms(f->time_to_acknowledge), 100000);
    assert_int_equal(wf_duration_ms(f->time_to_resolve), 200000);
}

static void alert_test_and_request(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    trigger("web", "Down");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Test','test':true}");
    ok("ada", "call_people", "'targets':['sam'],'why':'Help'");
    until(10);
    act("sam", "acknowledge", 2);
    act("sam", "acknowledge", 3);
    until(100);
    act("sam", "acknowledge", 1);
    until(200);
    act("sam", "resolve", 1);
    assert_string_equal(ROWS(q.figure = WF__REPORT_FIGURE__RESOLVED), "ALT-1 sam 200, 1");
    only_the_alert_counts();
}

static void tests_and_requests_stay_out_of_mtta_and_mttr(void **state)
{
    (void)state;
    alert_test_and_request();
    ok("ada", "set_retention", "'days':8");
    until(10 * DAY);
    only_the_alert_counts();
    while (next_message())
        continue;
}

static int open_at_schema_4(void **state)
{
    int newest = world_schema;

    world_schema = 4;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void so_do_tests_from_before_the_upgrade(void **state)
{
    (void)state;
    alert_test_and_request();
    ok(NULL, "migrate", "'schema':5");
    only_the_alert_counts();
    while (next_message())
        continue;
}

static void a_request_has_the_holidays_of_its_incident(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    ok("ada", "create_team", "'team':{'name':'data'}");
    ok("ada", "create_service", "'service':{'name':'db','team':'data'}");
    until(MONDAY + 12 * HOUR);
    ok("ada", "declare_incident", "'title':'Down','services':['db']");
    ok("ada", "call_people", "'targets':['sam'],'why':'Help','incident_id':'INC-1'");
    until(MONDAY + 12 * HOUR + 5);
    assert_true(total()->pages == 1 && total()->after_hours == 0);
    ok("ada", "create_holiday_calendar",
       "'holiday_calendar':{'name':'h','teams':['data'],'holidays':[{'date':'07-02'}]}");
    assert_int_equal(total()->after_hours, 1);
    while (next_message())
        continue;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(each_figure_lists_what_it_counts),
        PAGING_TEST(renaming_and_retention_leave_the_figure),
        PAGING_TEST(a_period_starts_on_any_day),
        PAGING_TEST(tests_and_requests_stay_out_of_mtta_and_mttr),
        cmocka_unit_test_setup_teardown(so_do_tests_from_before_the_upgrade, open_at_schema_4,
                                        rig_close),
        PAGING_TEST(a_request_has_the_holidays_of_its_incident),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
