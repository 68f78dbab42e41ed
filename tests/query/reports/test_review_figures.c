// SPDX-License-Identifier: Apache-2.0
// The weekly review's figures and its email.
#include "review_rig.h"

static const char *delivered(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "mail") == 0 ? "SENT" : "DELIVERED";
}

static void emails_wake_nobody_and_later_calls_do(void **state)
{
    Wf__GetOnCallHoursRequest hours = WF__GET_ON_CALL_HOURS_REQUEST__INIT;

    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    contact("sam", "EMAIL", AFTER(0));
    contact("sam", "NTFY", AFTER(120) "," AFTER(1500));
    steps(STEP("sam", 3600));
    rig.outcome = delivered;
    fires(MONDAY + 3 * HOUR, 100, "Only an email");
    fires(MONDAY + DAY + 3 * HOUR, 1600, "Two pushes");
    signal_at(MONDAY + 2 * DAY + 3 * HOUR, "TRIGGER", "", "Low urgency", ",'ticket':true");
    ok("sam", "trigger_alert", "'service':'web','signal':{'summary':'Test','test':true}");
    until(MONDAY + WEEK);
    const Wf__GetPagerReviewResponse *r = REVIEW();
    assert_string_equal(shown(r->total), "1/2 after 0/0");
    assert_int_equal(r->n_alerts, 1);
    hours.start_date = "2012-07-02";
    hours.end_date = "2012-07-03";
    assert_int_equal(
        ((const Wf__GetOnCallHoursResponse *)report(&hours.base))->total->interruptions, 2);
}

static void a_night_is_the_persons_own_and_each_figure_lists_its_alerts(void **state)
{
    (void)state;
    set_up();
    ok("tia", "update_user", "'user':{'name':'tia','time_zone':'Asia/Tokyo'}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    fires(MONDAY + 23 * HOUR, 10, "Before midnight");
    fires(MONDAY + DAY + 2 * HOUR, 10, "After midnight");
    fires(MONDAY + DAY + 14 * HOUR, HOUR + 10, "Escalates to Tokyo");
    until(MONDAY + 3 * DAY + 12 * HOUR);
    for (int i = 0; i < 3; i++) // the last two share a message
        ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'%c'}", 'a' + i);
    until(MONDAY + 3 * DAY + 12 * HOUR + 100);
    for (int i = 4; i < 7; i++)
        act("sam", "resolve", i);
    until(MONDAY + WEEK);

    const Wf__GetPagerReviewResponse *r = REVIEW();
    assert_string_equal(shown(r->people[0]), "1/4 after 0/0");
    assert_string_equal(shown(r->people[1]), "1/1 after 0/0");
    assert_string_equal(shown(r->teams[0]), "2/4 after 0/0");
    assert_int_equal(r->n_alerts, 6);
    assert_string_equal(shown(REVIEW(q.team = "ops")->total), "2/4 after 0/0");
    assert_int_equal(LISTED(INTERRUPTIONS), 5);
    assert_int_equal(LISTED(DISTURBED_NIGHTS), 2);
    assert_int_equal(LISTED(INTERRUPTIONS, q.user = "sam"), 4);
    assert_int_equal(LISTED(INTERRUPTIONS, q.team = "ops"), 4);
    assert_int_equal(LISTED(INTERRUPTIONS, q.like = "ALT-6"), 1);
    assert_int_equal(LISTED(DISTURBED_NIGHTS, q.like = "ALT-2"), 1);
    assert_int_equal(LISTED(DISTURBED_NIGHTS, q.service = "db"), 0);

    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    assert_string_equal(REVIEW(q.team = "ops")->alerts[0]->service, "shop");
    assert_null(REVIEW(q.team = "opps"));
    assert_null(REVIEW(q.time_zone = "Atlantis"));
    assert_null(REVIEW(q.alerts = 101));
}

static void an_unfinished_week_is_compared_with_as_much_of_the_week_before(void **state)
{
    Google__Protobuf__Timestamp start, end;

    (void)state;
    set_up();
    play_week(MONDAY);
    fires(MONDAY + WEEK + 3 * HOUR, 10, "Backup job late");
    until(MONDAY + WEEK + DAY + 12 * HOUR);
    wf_timestamp_init(&start, rig.began + (MONDAY + WEEK) * 1000LL);
    wf_timestamp_init(&end, rig.began + (MONDAY + 2 * WEEK) * 1000LL);
    assert_string_equal(shown(REVIEW(q.starts_at = &start, q.ends_at = &end)->total),
                        "1/1 after 2/2");
}

static Wf__MailReportCommand *email_at(int64_t s)
{
    Wf__MailReportCommand *c;

    until(s);
    while (next_message())
        continue;
    assert_int_equal(wf_state_report_due(rig.w.r, ASK, &c, NULL), WF_OK);
    assert_non_null(c);
    return c;
}

static void mondays_email_has_three_alerts_or_one_line(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    contact("ada", "EMAIL", "");
    set_up();
    fires(MONDAY + HOUR, 10, "A fourth alert");
    play_week(MONDAY);
    const Wf__MailReportCommand *c = email_at(MONDAY + WEEK + 8 * HOUR);
    assert_int_equal(c->notice->n_items, 1 + 3);
    assert_string_equal(c->notice->items[1]->title, "\"Backup job late\"");
    assert_string_equal(c->notice->path,
                        "/reports?from=2012-07-02&to=2012-07-08&owner=ada&zone=UTC");
    assert_non_null(strstr(c->text, "Waiting 5 minutes before paging for this alert alone"));
    assert_non_null(strstr(c->text, "This applies to all alerts of web"));
    assert_string_equal(email_at(MONDAY + 2 * WEEK + 8 * HOUR)->text,
                        "Week of 2012-07-09: A quiet week: nobody was interrupted.\n");
}

static int open_at_schema_6(void **state)
{
    int newest = world_schema;

    world_schema = 6;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void schema_6_stores_no_further_messages(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0) "," AFTER(300));
    steps(STEP("sam", 3600));
    fires(MONDAY + 3 * HOUR, 400, "Two pushes");
    until(MONDAY + WEEK);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM urgent_pages", ""), 1);
    assert_string_equal(shown(REVIEW()->total), "1/1 after 0/0");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(emails_wake_nobody_and_later_calls_do),
        PAGING_TEST(a_night_is_the_persons_own_and_each_figure_lists_its_alerts),
        PAGING_TEST(an_unfinished_week_is_compared_with_as_much_of_the_week_before),
        PAGING_TEST(mondays_email_has_three_alerts_or_one_line),
        cmocka_unit_test_setup_teardown(schema_6_stores_no_further_messages, open_at_schema_6,
                                        rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
