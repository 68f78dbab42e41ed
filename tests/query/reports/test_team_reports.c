// SPDX-License-Identifier: Apache-2.0
// A team's figures, and its owner's email: MTTA, reorganisations, requests, overdue work and retries.
#include "review_rig.h"

#include "domain/pager/time/dates.h"

static void drain(void)
{
    while (next_message())
        continue;
}

static const Wf__GetPagerReportResponse *trends(const char *team)
{
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;

    q.team = team;
    q.noisiest = 10;
    return report(&q.base);
}

static int64_t mtta_s(const char *team)
{
    const Google__Protobuf__Duration *d = trends(team)->total->time_to_acknowledge;

    return d ? d->seconds : -1;
}

static void trigger(const char *service)
{
    ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'Down'}", service);
}

static void acknowledge_after_a_wait(void)
{
    ok("ada", "update_service", "'service':{'name':'web','wait_before_paging':'300s'}");
    signal_at(0, "TRIGGER", "a", "Slow", "");
    until(362);
    act("sam", "acknowledge", 1);
}

static void mtta_begins_with_the_page(void **state)
{
    (void)state;
    acknowledge_after_a_wait();
    assert_int_equal(mtta_s("ops"), 62);
    act("sam", "resolve", 1);
    signal_at(1000, "TRIGGER", "b", "Other", "");
    until(1001);
    act("sam", "acknowledge", 2); // before its page
    assert_int_equal(trends("ops")->total->acknowledged, 2);
    assert_int_equal(mtta_s("ops"), 62);
}

static void at_schema_8_mtta_begins_with_the_opening(void **state)
{
    (void)state;
    acknowledge_after_a_wait();
    assert_int_equal(mtta_s("ops"), 362);
}

static void a_moved_alerts_mtta_begins_with_the_new_teams_page(void **state)
{
    (void)state;
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 3600) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q','team':'data'}");
    trigger("web");
    until(1200);
    ok("ada", "move_alert", "'alert_id':'ALT-1','service':'db'");
    until(1230);
    act("tia", "acknowledge", 1);
    assert_int_equal(mtta_s("data"), 30);
}

// The report reads alerts in ranges, of which the last ends beyond the newest alert.
static void each_of_many_alerts_counts_in_its_own_group(void **state)
{
    (void)state;
    for (int i = 0; i < 150; i++)
        ok("ada", "trigger_alert", "'service':'web','signal':{'key':'%d','summary':'%s %d'}", i,
           i % 3 ? "Slow" : "Down", i);
    const Wf__GetPagerReportResponse *r = trends("ops");
    assert_int_equal(r->n_noisiest, 2);
    for (size_t i = 0; i < r->n_noisiest; i++) {
        bool slow = g_str_has_prefix(r->noisiest[i]->summary, "Slow");
        assert_int_equal(r->noisiest[i]->alerts, slow ? 100 : 50);
        assert_string_equal(r->noisiest[i]->alert_id, slow ? "ALT-150" : "ALT-148");
    }
}

static void assert_pages(unsigned ops, unsigned data)
{
    const Wf__GetPagerReportResponse *r = trends("");
    unsigned rows[2] = {0};

    for (size_t i = 0; i < r->n_teams; i++)
        rows[strcmp(r->teams[i]->name, "data") == 0] += r->teams[i]->pages;
    assert_int_equal(rows[0], ops);
    assert_int_equal(rows[1], data);
    assert_int_equal(trends("ops")->total->pages, ops);
    assert_int_equal(trends("data")->total->pages, data);
    assert_int_equal(LISTED(PAGES, q.team = "ops"), ops);
    assert_int_equal(LISTED(INTERRUPTIONS, q.team = "data"), data);
}

static void a_reorganisation_leaves_the_past(void **state)
{
    (void)state;
    fires(HOUR, 10, "One");
    fires(2 * HOUR, 10, "Two");
    ok("ada", "update_service", "'service':{'name':'web','team':'data'}");
    assert_pages(2, 0);
    assert_int_equal(trends("ops")->n_noisiest, 2);
    assert_int_equal(trends("data")->n_noisiest, 0);
    assert_int_equal(LISTED(INTERRUPTIONS, q.manager = "chris"), 2);
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    fires(3 * HOUR, 10, "Three");
    assert_pages(2, 1);
    ok("ada", "delete_service", "'name':'shop'");
    ok("ada", "delete_team", "'name':'ops'");
    assert_pages(2, 1);
}

static void at_schema_8_the_past_follows_the_service(void **state)
{
    (void)state;
    fires(HOUR, 10, "One");
    ok("ada", "update_service", "'service':{'name':'web','team':'data'}");
    assert_int_equal(trends("data")->total->pages, 1);
}

// --- Monday's email -----------------------------------------------------------------------------

static bool always(void *ctx)
{
    (void)ctx;
    return true;
}

// Returns the text of the report that is due, or "", and has its first line sent.
static const char *mail_at(int64_t s, bool (*is_over)(void *))
{
    static char text[4000], name[100];
    Wf__MailReportCommand *c;

    until(s);
    drain();
    const struct wf_report_ask asked = {"", rig.w.now, {is_over, NULL}, zone};
    assert_int_equal(wf_state_report_due(rig.w.r, &asked, &c, NULL), WF_OK);
    if (!c)
        return "";
    g_strlcpy(text, c->text, sizeof text);
    g_strlcpy(name, c->name, sizeof name);
    for (int leader = 0; leader < 2; leader++)
        ok(NULL, "mail_report", "'user':'chris','name':'%s','text':'Report'", name);
    return text;
}

#define MORNING(week) (MONDAY + (week)*WEEK + 8 * HOUR)

static void assert_says(const char *text, const char *passage)
{
    if (!strstr(text, passage))
        fail_msg("no \"%s\" in \"%s\"", passage, text);
}

static void request_at(int64_t s, const char *user, const char *more)
{
    until(s);
    ok("ada", "call_people", "'targets':['%s'],'why':'Help'%s", user, more);
    int request = newest_alert();
    until(s + 10);
    act(user, "resolve", request);
}

static void a_request_is_no_quiet_week(void **state)
{
    (void)state;
    request_at(MONDAY + 3 * HOUR, "sam", "");
    ok("ada", "update_team", "'team':{'name':'ops','members':['ricardo']}");
    ok("ada", "update_team", "'team':{'name':'data','members':['sam']}");
    assert_says(mail_at(MORNING(1), never), "1 disturbed night");
    assert_string_equal(shown(REVIEW(q.team = "ops")->teams[0]), "1/1 after 0/0");
    assert_int_equal(REVIEW(q.team = "data")->total->interruptions, 0);

    request_at(MORNING(1) + HOUR, "tia", "");
    assert_says(mail_at(MORNING(2), never), "A quiet week for your teams and services.");
    assert_says(mail_at(MORNING(3), never), "nobody was interrupted");

    ok("ricardo", "declare_incident", "'title':'Down','services':['web']");
    request_at(MORNING(3) + HOUR, "tia", ",'incident_id':'INC-1'");
    assert_says(mail_at(MORNING(4), never), "1 interruption");
}

static void resolved_incident(int number, const char *who, const char *service)
{
    ok(who, "declare_incident", "'title':'Outage %d','services':['%s']", number, service);
    ok(who, "change_incident_state",
       "'incident_id':'INC-%d','command_epoch':1,'to':'INCIDENT_STATE_RESOLVED','reason':'x'",
       number);
}

static void add_action(int incident, const char *title, const char *owner, int days)
{
    char due[WF_RFC3339_SIZE];

    ok("ada", "add_action", "'incident_id':'INC-%d','action':{'title':'%s',%s,'due_at':'%s'}",
       incident, title, owner, wf_rfc3339(rig.w.now + days * WF_DAY_MS, due));
}

static void the_owner_finds_overdue_work(void **state)
{
    (void)state;
    until(MONDAY);
    resolved_incident(1, "ricardo", "web");
    resolved_incident(2, "ricardo", "elsewhere");
    add_action(1, "Of the service", "'owner':'tia'", 1);
    add_action(2, "Of a member", "'owner':'sam'", 2);
    add_action(2, "Of the team", "'team':'ops'", 3);
    add_action(1, "Of another team", "'team':'data'", 1);
    add_action(2, "Of somebody else", "'owner':'tia'", 1);
    add_action(1, "Not due", "'owner':'sam'", 30);
    add_action(1, "Dropped", "'owner':'sam'", 1);
    ok("ada", "update_action", "'incident_id':'INC-1','action':{'number':4,'state':3}");
    until(MONDAY + 5 * DAY);
    resolved_incident(3, "ricardo", "web");
    assert_string_equal(mail_at(MORNING(1), never),
                        "Week of 2012-07-02: A quiet week: nobody was interrupted.\n"
                        "\nOverdue post-mortems:\n"
                        "\n\"Outage 1\" (INC-1) was resolved 7 days ago. Owner of its post-mortem: "
                        "Ricardo.\n"
                        "\nOverdue action items:\n"
                        "\n\"Of the service\" (INC-1) was due 6 days ago. Owner: tia.\n"
                        "\n\"Of a member\" (INC-2) was due 5 days ago. Owner: sam.\n"
                        "\n\"Of the team\" (INC-2) was due 4 days ago. Owner: ops.\n");
    for (int i = 0; i < 12; i++)
        add_action(3, "One of many", "'owner':'sam'", 1);
    assert_says(mail_at(MORNING(2), never), "lists 5 more.");
}

static const char *refused_mail(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "UNREACHABLE";
}

static int report_pages(void)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM pages WHERE kind = ?", "i",
                          (int64_t)WF__PAGE_KIND__REPORT);
}

static void an_unsent_report_is_sent_later(void **state)
{
    (void)state;
    rig.outcome = refused_mail;
    assert_says(mail_at(MORNING(1), never), "Week of");
    assert_string_equal(mail_at(MORNING(1) + 5 * MINUTE, never), "");
    assert_says(mail_at(MORNING(1) + HOUR, never), "Week of");
    assert_string_equal(mail_at(MORNING(1) + 2 * HOUR + 30 * MINUTE, never), "");
    rig.outcome = NULL;
    assert_says(mail_at(MORNING(1) + 3 * HOUR, never), "Week of");
    assert_string_equal(mail_at(MORNING(1) + 2 * DAY, never), "");
    assert_int_equal(report_pages(), 3);
}

static void at_schema_8_an_unsent_report_is_dropped(void **state)
{
    (void)state;
    rig.outcome = refused_mail;
    assert_says(mail_at(MORNING(1), never), "Week of");
    assert_string_equal(mail_at(MORNING(1) + DAY, never), "");
}

static void a_report_that_took_too_long_is_made_later(void **state)
{
    (void)state;
    fires(MONDAY + HOUR, 10, "One");
    assert_says(mail_at(MORNING(1), always), "could not be made");
    assert_string_equal(mail_at(MORNING(1) + 5 * MINUTE, never), "");
    assert_string_equal(mail_at(MORNING(1) + 56 * MINUTE, always), "");
    assert_says(mail_at(MORNING(1) + 116 * MINUTE, never), "1 disturbed night");
    assert_string_equal(mail_at(MORNING(1) + 176 * MINUTE, never), "");
}

// chris owns the team ops, which has sam and the service web.
static int open_teams(void **state)
{
    (void)state;
    rig_open_in_memory();
    set_up();
    ok("ada", "update_team", "'team':{'name':'ops','manager':'chris','members':['sam']}");
    ok("ada", "create_team", "'team':{'name':'data'}");
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    contact("chris", "EMAIL", "");
    return 0;
}

static int open_teams_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = open_teams(state);
    world_schema = newest;
    return rc;
}

static int close_teams(void **state)
{
    (void)state;
    rig_discard();
    return 0;
}

int main(void)
{
#define TEAM_TEST(name) cmocka_unit_test_setup_teardown(name, open_teams, close_teams)
#define OLD_TEST(name)  cmocka_unit_test_setup_teardown(name, open_teams_at_schema_8, close_teams)
    const struct CMUnitTest tests[] = {
        TEAM_TEST(mtta_begins_with_the_page),
        OLD_TEST(at_schema_8_mtta_begins_with_the_opening),
        TEAM_TEST(a_moved_alerts_mtta_begins_with_the_new_teams_page),
        TEAM_TEST(each_of_many_alerts_counts_in_its_own_group),
        TEAM_TEST(a_reorganisation_leaves_the_past),
        OLD_TEST(at_schema_8_the_past_follows_the_service),
        TEAM_TEST(a_request_is_no_quiet_week),
        TEAM_TEST(the_owner_finds_overdue_work),
        TEAM_TEST(an_unsent_report_is_sent_later),
        OLD_TEST(at_schema_8_an_unsent_report_is_dropped),
        TEAM_TEST(a_report_that_took_too_long_is_made_later),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
