// SPDX-License-Identifier: Apache-2.0
// Lists that show problems instead of alerts, chat's `status`, and the terms of a search.
#include "state/outages/outage_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/text/date.h"
#include "query/chat/chat_status.h"
#include "state/chat/commands/chat_commands.h"

#define LIST(...)                                                                                  \
    ({                                                                                             \
        Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;                                   \
        __VA_ARGS__;                                                                               \
        (Wf__ListAlertsResponse *)query(&rig.w, &q.base);                                          \
    })
#define FOLDED(...)       LIST(q.open = q.fold = q.fold_merged = q.count = q.all_ids = true, __VA_ARGS__)
#define FOLDS(rows, ...)  assert_string_equal(rows_of(FOLDED(__VA_ARGS__)), rows)
#define FINDS(rows, ...)  assert_string_equal(rows_of(LIST(__VA_ARGS__)), rows)
#define SEARCH(text, ids) FINDS(ids, q.query = (text))
#define ALL               q.page_size = 100

// "1 2x200": ALT-1, then a row for ALT-2 and 199 similar alerts.
static const char *rows_of(const Wf__ListAlertsResponse *r)
{
    static char text[400];
    int len = 0;

    assert_non_null(r);
    text[0] = '\0';
    for (size_t i = 0; i < r->n_alerts; i++) {
        len += snprintf(text + len, sizeof text - (size_t)len, "%s%s", i ? " " : "",
                        r->alerts[i]->id + strlen("ALT-"));
        if (i < r->n_identical && r->identical[i] > 0)
            len += snprintf(text + len, sizeof text - (size_t)len, "x%u", r->identical[i] + 1);
    }
    return text;
}

// An empty alertname or pod leaves that label out.
static void trigger(const char *service, const char *severity, const char *alertname,
                    const char *summary, const char *pod)
{
    char labels[200];
    int len = snprintf(labels, sizeof labels, "{'name':'env','value':'prod'}");

    if (*alertname)
        len += snprintf(labels + len, sizeof labels - (size_t)len,
                        ",{'name':'alertname','value':'%s'}", alertname);
    if (*pod)
        snprintf(labels + len, sizeof labels - (size_t)len, ",{'name':'pod','value':'%s'}", pod);
    ok("ada", "trigger_alert",
       "'service':'%s','signal':{'summary':'%s','severity':'ALERT_SEVERITY_%s','labels':[%s]}",
       service, summary, severity, labels);
}

static void crash_pods(const char *service, const char *alertname, int n)
{
    for (int i = 0; i < n; i++) {
        char pod[40], summary[80];
        snprintf(pod, sizeof pod, "web-%d", i);
        snprintf(summary, sizeof summary, "Pod %s is crash looping", pod);
        trigger(service, "CRITICAL", alertname, summary, pod);
    }
}

// Services in shadow mode send nothing, so these tests need not account for pages.
static void quiet_services(void)
{
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'k8s','policy':'p','shadow':true}");
    ok("ada", "create_service", "'service':{'name':'edge','policy':'p','shadow':true}");
}

static const char *chat_status(void)
{
    static char text[4000];
    struct wf_arena a;

    wf_arena_init_sure(&a);
    g_strlcpy(text, wf_state_with_open_alerts(rig.w.r, &a, WF_CHAT_OPEN_ALERTS, NULL), sizeof text);
    wf_arena_free(&a);
    return text;
}

static void the_database_alert_stands_above_200_crashing_pods(void **state)
{
    (void)state;
    quiet_services();
    assert_string_equal(chat_status(), "No alert is open.");
    trigger("k8s", "CRITICAL", "DatabaseDown", "The database is down", "");
    crash_pods("k8s", "KubePodCrashLooping", 200);
    const Wf__ListAlertsResponse *r = FOLDED(ALL);
    assert_string_equal(rows_of(r), "1 2x200");
    assert_true(r->problems == 2 && r->counts->triggered == 201 && r->n_alert_ids == 201);
    r = LIST(q.same_as = "ALT-77", q.all_ids = true);
    assert_int_equal(r->n_alert_ids, 200);
    assert_string_equal(chat_status(),
                        "ALT-1 k8s in prod, NOT acknowledged: The database is down\n"
                        "ALT-2 k8s in prod, NOT acknowledged: Pod web-0 is crash looping\n"
                        "    +199 similar alerts; pod and summary differ");
}

static void summaries_without_an_alertname_may_differ_in_numbers(void **state)
{
    (void)state;
    quiet_services();
    crash_pods("k8s", "", 3);
    trigger("k8s", "CRITICAL", "", "Pod web-7d9f8b6c5-xkqzp is crash looping", "");
    trigger("k8s", "CRITICAL", "", "Pod postgres-0 is crash looping", "");
    crash_pods("edge", "", 2);
    FOLDS("5 6x2 1x4", ALL);
}

static void a_rule_with_a_few_wordings_reports_several_problems(void **state)
{
    static const char *const units[] = {"cron", "cron", "postgres", "a", "b", "c", "d", "e"};
    char summary[40];

    (void)state;
    quiet_services();
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
        if (i == 3) {
            FOLDS("3 1x2", ALL);
            FINDS("2 1", q.same_as = "ALT-1");
        }
        snprintf(summary, sizeof summary, "%s has failed", units[i]);
        trigger("k8s", "ERROR", "UnitFailed", summary, "");
    }
    FOLDS("1x8", ALL);
    FINDS("8 7 6 5 4 3 2 1", q.same_as = "ALT-3");
}

static void a_row_is_true_of_all_its_alerts(void **state)
{
    (void)state;
    quiet_services();
    crash_pods("k8s", "Crash", 8);
    trigger("k8s", "WARNING", "Crash", "Pod web-9 is crash looping", "");
    act("sam", "acknowledge", 1);
    act("sam", "acknowledge", 2);
    act("tia", "acknowledge", 3);
    ok("sam", "merge_alert", "'alert_id':'ALT-5','into':'ALT-4'");
    FOLDS("4 6x3 9 3 1x2", ALL);
    assert_int_equal(FOLDED(ALL)->folded[0], 1);
    FOLDS("3 1x2", q.state = WF__ALERT_STATE__ACKNOWLEDGED);
    assert_int_equal(FOLDED(q.state = WF__ALERT_STATE__ACKNOWLEDGED)->n_alert_ids, 3);
    FINDS("2 1", q.same_as = "ALT-1");
    FINDS("4", q.same_as = "ALT-4");
    FINDS("8 7 6", q.same_as = "ALT-6");
    FINDS("8 6", q.same_as = "ALT-6", q.query = "-pod=web-6");
}

static void an_opened_row_survives_its_first_alert(void **state)
{
    (void)state;
    quiet_services();
    crash_pods("k8s", "Crash", 3);
    act("sam", "acknowledge", 1);
    FINDS("3 2", q.same_as = "ALT-1", q.state = WF__ALERT_STATE__TRIGGERED);
    act("sam", "resolve", 1);
    FINDS("3 2", q.same_as = "ALT-1");
    assert_null(LIST(q.same_as = "ALT-99"));
    assert_null(LIST(q.behind = "ALT-99"));
    assert_null(LIST(q.behind = "HOLD-1"));
    assert_null(LIST(q.behind = "postgres"));
    assert_null(LIST(q.fold = true));
}

static void pages_of_problems_continue(void **state)
{
    char token[20];

    (void)state;
    quiet_services();
    crash_pods("k8s", "Crash", 2);
    crash_pods("edge", "Crash", 2);
    trigger("k8s", "INFO", "", "Certificate expires", "");
    const Wf__ListAlertsResponse *r = FOLDED(q.page_size = 1);
    assert_string_equal(rows_of(r), "3x2");
    assert_int_equal(r->problems, 3);
    g_strlcpy(token, r->next_page_token, sizeof token);
    FOLDS("1x2 5", q.page_token = token);
}

static void a_cause_stands_for_its_symptoms(void **state)
{
    (void)state;
    answered_outage();
    raise_with("web", "web-1", "CRITICAL", "");
    raise_with("web", "web-2", "CRITICAL", "");
    ok("ada", "create_service", "'service':{'name':'k8s','policy':'p','shadow':true}");
    trigger("k8s", "CRITICAL", "", "Unrelated", "");
    const Wf__ListAlertsResponse *r = FOLDED(ALL);
    assert_string_equal(rows_of(r), "1 6");
    assert_true(r->alerts[0]->symptoms->alerts == 4 && r->counts->silenced == 4);
    assert_int_equal(r->n_alert_ids, 2); // so that Select all resolves no symptom
    FINDS("5 4 3 2", q.behind = "ALT-1");
    FINDS("", q.behind = "ALT-6");
    FOLDS("3 2 4x2", q.behind = "ALT-1");
    FOLDS("3 2 4x2", q.state = WF__ALERT_STATE__SILENCED);
    FOLDS("2 4x2", q.service = "web");
    assert_non_null(strstr(FOLDED(q.service = "web")->alerts[0]->symptom->description, "db"));
}

static void identical_alerts_do_not_hide_a_cause(void **state)
{
    (void)state;
    with_dependencies();
    raise_with("db", "replica-1", "CRITICAL", "");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    raise_in("web");
    until(20 * 60);
    raise_with("db", "replica-2", "CRITICAL", "");
    got("1200 sam NTFY ALT-3");
    act("sam", "acknowledge", 3);
    FOLDS("1 3", ALL);
    FINDS("3", q.same_as = "ALT-3");
}

static void status_keeps_the_cause_and_says_what_it_leaves_out(void **state)
{
    char summary[] = "Problem a";

    (void)state;
    answered_outage();
    ok("ada", "create_service", "'service':{'name':'k8s','policy':'p','shadow':true}");
    for (int i = 0; i < 12; i++, summary[strlen("Problem ")]++)
        trigger("k8s", "CRITICAL", "", summary, "");
    assert_true(g_str_has_prefix(chat_status(),
                                 "ALT-1 db, acknowledged by sam: db fails\n"
                                 "    +2 symptoms in 2 services\n"
                                 "ALT-15 k8s in prod, NOT acknowledged: Problem l\n"));
    assert_true(g_str_has_suffix(
        chat_status(),
        "\n2 more problems are open, with 2 alerts NOT acknowledged: see the console."));
}

static void status_lists_a_request_until_it_is_accepted(void **state)
{
    (void)state;
    quiet_services();
    ok("ada", "call_people", "'targets':['sam'],'why':'Join us'");
    got("0 sam NTFY ALT-1");
    assert_non_null(strstr(chat_status(), "\nResponder request, not answered: Join us"));
    act("sam", "acknowledge", 1);
    assert_string_equal(chat_status(), "No alert is open.");
}

// labels: "cluster=prod namespace=shop".
static void crash_with(const char *labels)
{
    g_auto(GStrv) pairs = g_strsplit_set(labels, " =", -1);
    g_autoptr(GString) json = g_string_new("{'name':'alertname','value':'Crash'}");

    for (char **p = pairs; *p; p += 2)
        g_string_append_printf(json, ",{'name':'%s','value':'%s'}", p[0], p[1]);
    ok("ada", "trigger_alert", "'service':'k8s','signal':{'summary':'Crash','labels':[%s]}",
       json->str);
}

static void environments_and_places_never_share_a_row(void **state)
{
    (void)state;
    quiet_services();
    crash_with("cluster=staging");
    crash_with("cluster=staging");
    crash_with("cluster=prod");
    crash_with("env=prod Region=eu");
    crash_with("region=EU environment=Production");
    crash_with("env=prod region=us");
    crash_with("env=test region=eu");
    crash_with("env=prod cluster=eu");
    crash_with("");
    FOLDS("9 8 7 6 3 4x2 1x2", ALL);
    FINDS("2 1", q.same_as = "ALT-1");
    act("sam", "resolve", 1);
    FINDS("2", q.same_as = "ALT-1");
}

static void a_row_names_every_label_that_differs(void **state)
{
    (void)state;
    quiet_services();
    crash_with("team=a namespace=batch");
    crash_with("namespace=batch team=a");
    assert_string_equal(FOLDED(ALL)->differences[0]->description, "");
    for (int i = 0; i < 150; i++)
        crash_with(i == 77 ? "team=a namespace=payments" : "team=a namespace=batch");
    assert_string_equal(FOLDED(ALL)->differences[0]->description, "namespace differs");
    crash_with("team=a namespace=batch a=1 b=1 c=1 d=1 e=1 f=1 g=1 h=1 i=1 j=1");
    const Wf__AlertDifferences *d = FOLDED(ALL)->differences[0];
    assert_true(d->n_labels == 10 && d->label_count == 11 && !d->summaries && !d->sources);
    assert_string_equal(d->description, "a, b, c, d and 7 more labels differ");
}

static void waiting_alerts_are_counted_apart_from_silenced_ones(void **state)
{
    (void)state;
    answered_outage();
    act("ricardo", "acknowledge", 3);
    add_service("batch", "sam", "");
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','services':['batch'],'ends_at':'%s'}",
       WF_UTC_TEXT(rig.began + 3600000, "%FT%TZ"));
    raise_in("batch");
    const Wf__AlertCounts *c = FOLDED(q.waiting = WF__WAITING_FILTER__WAITING)->counts;
    assert_true(c->silenced == 2 && c->acknowledged == 2);
    assert_true(c->waiting == 2 && c->waiting_acknowledged == 1);
    FOLDS("3 2", q.waiting = WF__WAITING_FILTER__WAITING);
    FINDS("3 2", q.waiting = WF__WAITING_FILTER__WAITING);
    FOLDS("4", q.waiting = WF__WAITING_FILTER__NOT_WAITING, q.state = WF__ALERT_STATE__SILENCED);
    FOLDS("4 2", q.state = WF__ALERT_STATE__SILENCED);
    const Wf__ListAlertsResponse *r = FOLDED(q.group_waiting = true);
    assert_int_equal(r->n_waiting_groups, 1);
    assert_string_equal(r->waiting_groups[0]->symptom->cause_id, "ALT-1");
    assert_true(r->waiting_groups[0]->alerts == 2 && r->waiting_groups[0]->service_count == 2);
    r = FOLDED(q.group_waiting = true, q.service = "web");
    assert_true(r->waiting_groups[0]->alerts == 1 && r->waiting_groups[0]->n_services == 1);
    assert_string_equal(r->waiting_groups[0]->services[0], "web");
}

static void a_search_excludes_words_and_matches_whole_labels(void **state)
{
    (void)state;
    quiet_services();
    trigger("k8s", "ERROR", "Crash", "Pod is crash looping", "web-7");
    trigger("k8s", "ERROR", "Crash", "Pod is crash looping", "web-70");
    trigger("k8s", "ERROR", "DatabaseDown", "Error: the database - timeout at -5 C", "");
    trigger("k8s", "ERROR", "High load", "Evicted pod=web-7, with --force at 10:30", "");
    SEARCH("-crash", "4 3");
    SEARCH("-CRASH -database", "4");
    SEARCH("pod -pod=web-7", "2");
    SEARCH("pod pod!=web-7", "2");
    SEARCH("pod!=web-70 crash", "1");
    SEARCH("-pod!=web-70", "2");
    SEARCH("pod=web-7", "4 1");
    SEARCH("pod=web-7*", "4 2 1");
    SEARCH("pod=web", "");
    SEARCH("od=web-7", "");
    SEARCH("pod=", "4 2 1");
    SEARCH("web-7", "4 2 1");
    SEARCH("alertname: DatabaseDown", "3");
    SEARCH("alertname:databasedown", "3");
    SEARCH("alertname: High load", "4");
    SEARCH("alertname=\"High load\"", "4");
    SEARCH("pod: web-7", "4 1");
    SEARCH("-alertname: Crash", "4 3");
    SEARCH("error: timeout", "3");
    SEARCH("error:", "3");
    SEARCH("10:3", "4");
    SEARCH("database - timeout", "3");
    SEARCH("--force", "4");
    SEARCH("\"-5 c\"", "3");
    SEARCH("-\"crash looping\"", "4 3");
    SEARCH("\"looping crash\"", "");
    SEARCH("\"crash", "");
    SEARCH("\"\"", "");
    assert_null(LIST(q.query = "a b c d e f g h i j k l m n o p q"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_database_alert_stands_above_200_crashing_pods),
        PAGING_TEST(summaries_without_an_alertname_may_differ_in_numbers),
        PAGING_TEST(a_rule_with_a_few_wordings_reports_several_problems),
        PAGING_TEST(a_row_is_true_of_all_its_alerts),
        PAGING_TEST(an_opened_row_survives_its_first_alert),
        PAGING_TEST(pages_of_problems_continue),
        PAGING_TEST(a_cause_stands_for_its_symptoms),
        PAGING_TEST(identical_alerts_do_not_hide_a_cause),
        PAGING_TEST(status_keeps_the_cause_and_says_what_it_leaves_out),
        PAGING_TEST(status_lists_a_request_until_it_is_accepted),
        PAGING_TEST(environments_and_places_never_share_a_row),
        PAGING_TEST(a_row_names_every_label_that_differs),
        PAGING_TEST(waiting_alerts_are_counted_apart_from_silenced_ones),
        PAGING_TEST(a_search_excludes_words_and_matches_whole_labels),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
