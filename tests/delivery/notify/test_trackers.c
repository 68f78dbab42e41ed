// SPDX-License-Identifier: Apache-2.0
// What Jira's workflows mean, and how users' text reaches a ticket. system.trackers has the whole exchanges.
#include "check.h"

#include <glib.h>
#include <string.h>

#include "base/text/date.h"
#include "delivery/notify/trackers/exchange.h"
#include "delivery/notify/trackers/jira_workflow.h"
#include "delivery/notify/trackers/ticket_text.h"
#include "domain/pager/due_date.h"
#include "domain/pager/tracker.h"
#include "proto/time.h"

#define STATUS(name, category) "{'name':'" name "','statusCategory':{'key':'" category "'}}"
#define TO(id, name, status)   "{'id':'" id "','name':'" name "','to':" status "}"

static Wf__Tracker tracker = WF__TRACKER__INIT;

// Reads JSON with ' for ", and ` for '.
static json_t *parse(const char *text)
{
    g_autofree char *json = g_strdup(text);

    return json_loads(g_strdelimit(g_strdelimit(json, "'", '"'), "`", '\''), JSON_DECODE_ANY, NULL);
}

static void wont_do_is_not_done(void **state)
{
    static const struct {
        const char *status, *resolution;
        Wf__ActionState wanted;
    } cases[] = {
        {STATUS("In Review", "indeterminate"), "{'name':'Won`t Do'}", WF__ACTION_STATE__OPEN},
        {STATUS("Shipped", "done"), "null", WF__ACTION_STATE__DONE},
        {STATUS("Closed", "done"), "{'name':'Fixed'}", WF__ACTION_STATE__DONE},
        {STATUS("Closed", "done"), "{'name':'Won`t Fix'}", WF__ACTION_STATE__DROPPED},
        {STATUS("WON’T DO", "done"), "{'name':'Done'}", WF__ACTION_STATE__DROPPED},
        {STATUS("Fertig", "done"), "{'name':'Überholt'}", WF__ACTION_STATE__DROPPED},
        {"{'name':'Done'}", "null", WF__ACTION_STATE__UNSPECIFIED},
    };
    Wf__Tracker t = tracker;

    (void)state;
    t.dropped_as = (const char *[]){"überholt"};
    t.n_dropped_as = 1;
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        json_t *status = parse(cases[i].status), *resolution = parse(cases[i].resolution);
        assert_int_equal(wf_jira_state(&t, status, resolution), cases[i].wanted);
        json_decref(status);
        json_decref(resolution);
    }
}

// id NULL: no transition fits.
static void chooses(const char *transitions, Wf__ActionState state, const char *id)
{
    json_t *all = parse(transitions), *body = wf_jira_transition_to(&tracker, all, state);

    assert_true(id ? body != NULL : body == NULL);
    if (id)
        assert_string_equal(
            json_string_value(json_object_get(json_object_get(body, "transition"), "id")), id);
    json_decref(body);
    json_decref(all);
}

static void a_transition_fits_the_state(void **state)
{
    // clang-format off
    static const char many[] = "["
        TO("1", "Start", STATUS("In Progress", "indeterminate")) ","
        TO("2", "Won`t Fix", STATUS("Closed", "done")) ","
        TO("3", "Archive", STATUS("Archived", "done")) ","
        TO("4", "Finish", STATUS("Done", "done")) ","
        TO("5", "Back", STATUS("Backlog", "new")) "]";
    // clang-format on

    (void)state;
    chooses(many, WF__ACTION_STATE__DONE, "4");
    chooses(many, WF__ACTION_STATE__DROPPED, "2");
    chooses(many, WF__ACTION_STATE__OPEN, "5");
    chooses("[" TO("1", "Finish", STATUS("Done", "done")) "]", WF__ACTION_STATE__DROPPED, NULL);
    chooses("[" TO("1", "Stop", STATUS("Cancelled", "done")) "]", WF__ACTION_STATE__DONE, NULL);
}

static void has_text(json_t *string, const char *passage)
{
    if (!strstr(json_string_value(string), passage))
        fail_msg("%s", json_string_value(string));
    json_decref(string);
}

static void users_text_stays_text(void **state)
{
    Wf__Action action = WF__ACTION__INIT;
    struct wf_ticket_job job = {.action = &action,
                                .incident_title = "`@ada`` [~ada] {code}\\",
                                .owner = "",
                                .team = "",
                                .marker = "wf01"};
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    action.due_at = wf_arena_time(&a, 1800000000000);
    has_text(wf_ticket_markdown(&a, &job, NULL), "* Incident: ``` `@ada`` [~ada] {code}\\ ```\n");
    has_text(wf_ticket_wiki(&a, &job, NULL), " &#91;&#126;ada&#93; &#123;code&#125;&#92;\n");
    has_text(wf_ticket_wiki(&a, &job, "https://w.example"), "|https://w.example/i//review]");
    has_text(wf_ticket_github_title("@ada, ada@example.com"), "@\u2060ada, ada@example.com");
    wf_arena_free(&a);
}

static void tickets_are_named_in_several_ways(void **state)
{
    static const char *const good[] = {"Example/Shop#12", "#12", "12",
                                       "https://github.com/example/shop/issues/12#issuecomment-1"};
    static const char *const bad[] = {"example/shop2#12", "example/shop#", "012", "12/../1",
                                      "https://github.com/example/shop/pull/12"};
    Wf__Tracker t = tracker;
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    t.type = WF__TRACKER_TYPE__GITHUB;
    t.url = "https://github.com/";
    t.project = "example/shop";
    assert_string_equal(wf_tracker_api(&a, &t), "https://api.github.com");
    for (size_t i = 0; i < G_N_ELEMENTS(good); i++)
        assert_string_equal(wf_ticket_key_of(&a, &t, good[i]), "example/shop#12");
    for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_null(wf_ticket_key_of(&a, &t, bad[i]));
    wf_arena_free(&a);
}

static void boards_and_queues_show_tickets_too(void **state)
{
    static const char *const good[] = {
        "https://j.example/jira/software/projects/OPS/boards/3?a=b&selectedIssue=OPS-12#c",
        "https://j.example/secure/RapidBoard.jspa?rapidView=3&selectedIssue=OPS-12",
        "https://j.example/jira/software/c/projects/OPS/issues/OPS-12?filter=allissues",
        "https://j.example/jira/servicedesk/projects/OPS/queues/custom/1/OPS-12/",
        "https://j.example/browse/OPS-7?selectedIssue=OPS-12",
    };
    static const char *const bad[] = {
        "https://j.example/jira/software/projects/OPS/boards/12",
        "https://j.example/boards/3?selectedIssue=12",
        "https://j.example/boards/3?selectedIssue=HR-12",
        "https://j.example/boards/3?selectedIssue",
        "https://j.example.org/boards/3?selectedIssue=OPS-12",
        "https://j.example/",
    };
    Wf__Tracker t = tracker;
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    t.url = "https://j.example";
    t.project = "OPS";
    for (size_t i = 0; i < G_N_ELEMENTS(good); i++)
        assert_string_equal(wf_ticket_key_of(&a, &t, wf_ticket_selected_in(&a, &t, good[i])),
                            "OPS-12");
    for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_null(wf_ticket_key_of(&a, &t, wf_ticket_selected_in(&a, &t, bad[i])));
    t.type = WF__TRACKER_TYPE__GITHUB;
    assert_string_equal(wf_ticket_selected_in(&a, &t, "https://j.example/p/1?issue=a|b%7c12"),
                        "a/b#12");
    wf_arena_free(&a);
}

static void the_end_of_a_local_day_has_that_days_date(void **state)
{
    const wf_unix_ms end_in_utc = 1800489599000; // 2027-01-20T23:59:59Z

    (void)state;
    for (int64_t minutes = -10 * 60; minutes <= 13 * 60 + 45; minutes += 15)
        assert_string_equal(WF_UTC_TEXT(wf_due_date_from_time(end_in_utc - minutes * 60000), "%F"),
                            "2027-01-20");
    assert_int_equal(wf_due_date_from_time(end_in_utc + 2000), end_in_utc + 2000);
}

static void only_watchfires_lines_of_a_description_change(void **state)
{
    Wf__Action action = WF__ACTION__INIT;
    struct wf_ticket_job job = {
        .action = &action, .incident_title = "New", .owner = "", .team = "Shop", .marker = "wf01"};
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    action.due_at = wf_arena_time(&a, 1800000000000);
    has_text(wf_ticket_markdown_updated(
                 &a, &job, "A\n* Incident: ` Old `\n* Owner: ` Ada `\n* Due: ` x `\r\nB"),
             "A\n* Incident: ` Old `\n* Due: ` 15 Jan 2027 `\r\nB");
    assert_null(wf_ticket_markdown_updated(&a, &job, "Rewritten.\n* Due: soon"));
    wf_arena_free(&a);
}

// Starts a poll of GitHub, and gives it one answer. Returns the URL of its next request, or NULL.
static const char *after_answer(struct wf_tracker_exchange *x, struct wf_arena *a,
                                struct wf_dispatch_end end, const char *body)
{
    static Wf__Tracker t = WF__TRACKER__INIT;
    struct wf_dispatch request;

    t.type = WF__TRACKER_TYPE__GITHUB;
    t.url = "https://github.com";
    t.project = "example/shop";
    *x = (struct wf_tracker_exchange){.arena = a, .tracker = &t, .token = "a-token"};
    end.body = (struct wf_bytes){(const uint8_t *)body, strlen(body)};
    wf_github_begin_poll(x, 1800000000000);
    wf_tracker_take_answer(x, &end);
    return wf_tracker_next_request(x, &request) ? request.url : NULL;
}

static void github_says_where_and_when_to_ask_again(void **state)
{
    const struct wf_dispatch_end moved = {.status = 301};
    const struct wf_dispatch_end limited = {.status = 403, .quota_reset_seconds = 2400};
    struct wf_tracker_exchange x;
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    assert_true(g_str_has_prefix(
        after_answer(&x, &a, moved, "{\"url\":\"https://api.github.com/repositories/7/issues\"}"),
        "https://api.github.com/repositories/7/issues?state=all&"));
    assert_null(after_answer(&x, &a, moved, "{\"url\":\"https://api.github.com.example/issues\"}"));
    assert_null(after_answer(&x, &a, limited, "{\"message\":\"API rate limit exceeded\"}"));
    assert_true(x.retry_after_seconds == 2400 && !x.report.refused);
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(wont_do_is_not_done),
        cmocka_unit_test(a_transition_fits_the_state),
        cmocka_unit_test(users_text_stays_text),
        cmocka_unit_test(tickets_are_named_in_several_ways),
        cmocka_unit_test(boards_and_queues_show_tickets_too),
        cmocka_unit_test(the_end_of_a_local_day_has_that_days_date),
        cmocka_unit_test(only_watchfires_lines_of_a_description_change),
        cmocka_unit_test(github_says_where_and_when_to_ask_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
