// SPDX-License-Identifier: Apache-2.0
// A merge makes one incident: the duplicate's alerts, requests and tasks move, and end with the incident that is kept.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"

#define KEPT      "'incident_id':'INC-1'"
#define DUPLICATE "'incident_id':'INC-2'"
#define SLOW      "{'urgency':'URGENCY_HIGH'}," AFTER(600)

static void skip_messages(int64_t s)
{
    until(s);
    while (next_message())
        continue;
}

// Takes all messages until then, and counts the user's pages.
static int pages_until(int64_t s, const char *user)
{
    char words[40];
    int n = 0;

    snprintf(words, sizeof words, " %s NTFY ALT-", user);
    until(s);
    for (const struct message *m; (m = next_message());)
        n += strstr(m->line, words) != NULL;
    return n;
}

// ricardo commands INC-1, and sam INC-2. tia is paged at once, and again after ten minutes.
static void declare_two(void)
{
    ok("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("tia", "NTFY", SLOW));
    assert_int_equal(declare(&rig.w, "ricardo", "Checkout fails"), WF_OK);
    assert_int_equal(declare(&rig.w, "sam", "Search fails"), WF_OK);
}

static void ask_tia(const char *incident)
{
    ok("sam", "call_people", "%s,'targets':['tia'],'why':'Help'", incident);
}

static void merge(int duplicate, int into)
{
    ok("ada", "merge_incident", "'incident_id':'INC-%d','into':'INC-%d'", duplicate, into);
}

static void set_state(int number, Wf__IncidentState to)
{
    ok("ada", "change_incident_state", "'incident_id':'INC-%d','to':%d", number, to);
}
#define resolve(number) set_state(number, WF__INCIDENT_STATE__RESOLVED)
#define reopen(number)  set_state(number, WF__INCIDENT_STATE__INVESTIGATING)

static const Wf__GetBriefResponse *brief_of(const char *id)
{
    Wf__GetBriefRequest r = WF__GET_BRIEF_REQUEST__INIT;

    r.incident_id = id;
    return query(&rig.w, &r.base);
}

static size_t open_alerts_of(const char *id)
{
    Wf__ListAlertsRequest r = WF__LIST_ALERTS_REQUEST__INIT;

    r.incident_id = id;
    r.open = true;
    r.page_size = 1000;
    return ((const Wf__ListAlertsResponse *)query(&rig.w, &r.base))->n_alerts;
}

// Returns the lines about what would move from INC-2 to INC-1, each with a newline.
static const char *preview(void)
{
    static char text[2000];
    Wf__PreviewMergeRequest r = WF__PREVIEW_MERGE_REQUEST__INIT;
    size_t n = 0;

    r.incident_id = "INC-2";
    r.into = "INC-1";
    const Wf__PreviewMergeResponse *answer = query(&rig.w, &r.base);
    text[0] = '\0';
    for (size_t i = 0; i < answer->n_moves; i++)
        n += (size_t)snprintf(text + n, sizeof text - n, "%s\n", answer->moves[i]);
    return text;
}

static void a_request_goes_on_in_the_kept_incident_and_ends_with_it(void **state)
{
    (void)state;
    declare_two();
    ask_tia(DUPLICATE);
    skip_messages(10);
    merge(2, 1);
    skip_messages(20);
    assert_string_equal(alert(1)->incident_id, "INC-1");
    assert_null(alert(1)->resolved_at);
    assert_string_equal(brief_of("INC-1")->called[0]->user, "tia");
    resolve(1);
    assert_int_equal(pages_until(1000, "tia"), 0);
    assert_non_null(alert(1)->resolved_at);
}

static void before_the_migration_the_request_pages_after_the_end(void **state)
{
    (void)state;
    declare_two();
    ask_tia(DUPLICATE);
    merge(2, 1);
    skip_messages(20);
    resolve(1);
    assert_int_equal(pages_until(1000, "tia"), 1);
}

static void everything_moves_as_the_preview_says(void **state)
{
    (void)state;
    declare_two();
    contact("chris", "NTFY", "");
    steps(STEP("chris", 3600));
    fire("a");
    fire("b");
    ok("sam", "attach_alert", DUPLICATE ",'alert_id':'ALT-1'");
    ok("sam", "attach_alert", DUPLICATE ",'alert_id':'ALT-2'");
    act("sam", "resolve", 2);
    ok("sam", "call_people", DUPLICATE ",'targets':['tia','chris'],'why':'Help'");
    act("chris", "acknowledge", 3);
    ok("sam", "offer_role", DUPLICATE ",'role':%d,'to':'chris'", WF__INCIDENT_ROLE__SCRIBE);
    ok("sam", "add_task", KEPT ",'title':'Roll back'");
    ok("sam", "add_task", DUPLICATE ",'title':'Done already'");
    ok("sam", "add_task", DUPLICATE ",'title':'Restart the indexer','owner':'chris'");
    ok("sam", "update_task", DUPLICATE ",'task':{'number':1,'closed':true}");
    skip_messages(10);
    assert_string_equal(preview(),
                        "Open alerts that move to INC-1: ALT-1 (web).\n"
                        "Open tasks that move to INC-1: \"Restart the indexer\" (Chris Stolt).\n"
                        "Responders that move to INC-1: sam and Chris Stolt.\n"
                        "Still paged, now to join INC-1: tia.\n"
                        "Offers of roles that are withdrawn: Scribe to Chris Stolt.\n"
                        "The roles of INC-2 end. Ricardo commands INC-1.\n");
    merge(2, 1);
    skip_messages(20);
    const Wf__GetBriefResponse *b = brief_of("INC-1");
    assert_int_equal(b->n_alerts, 2);
    assert_int_equal(b->n_called, 2);
    assert_int_equal(b->n_tasks, 2);
    assert_int_equal(b->tasks[1]->number, 2);
    assert_string_equal(b->tasks[1]->owner, "chris");
    assert_int_equal(b->incident->n_roles, 1);
    assert_int_equal(b->n_merged_responders, 1);
    assert_string_equal(b->merged_responders[0]->user, "sam");
    b = brief_of("INC-2");
    assert_int_equal(b->n_alerts + b->n_called + b->n_tasks, 0);
    assert_int_equal(open_alerts_of("INC-1"), 1);
    assert_non_null(alert(4)->resolved_at); // the offer's page
    assert_int_equal(recorded("Moved 1 alert, 1 responder request and 1 task from INC-2"), 2);
    assert_int_equal(ask("sam", "update_task", DUPLICATE ",'task':{'number':2,'closed':true}"),
                     WF_FAILED_PRECONDITION);
    refused(&rig.w, "TASK_CLOSED", "it is task 2 of INC-1 now");
}

static void whoever_has_joined_the_other_incident_is_no_longer_paged(void **state)
{
    (void)state;
    declare_two();
    contact("chris", "NTFY", SLOW);
    ok("sam", "call_people", DUPLICATE ",'targets':['tia','chris'],'why':'Help'");
    ok("sam", "call_people", KEPT ",'targets':['tia'],'why':'Help'");
    ok("sam", "call_people", KEPT ",'targets':['chris'],'why':'Help'");
    skip_messages(100);
    act("tia", "acknowledge", 2);
    act("chris", "acknowledge", 1);
    assert_non_null(strstr(
        preview(), "No longer paged, because they have already joined: tia and Chris Stolt."));
    merge(2, 1);
    skip_messages(110);
    assert_non_null(alert(3)->resolved_at);
    assert_int_equal(brief_of("INC-1")->n_called, 2);
    until(1000);
    for (const struct message *m; (m = next_message());)
        assert_null(strstr(m->line, " NTFY ALT-"));
}

static void whoever_was_paged_long_after_their_last_action_is_still_paged(void **state)
{
    (void)state;
    declare_two();
    ask_tia(KEPT);
    act("tia", "acknowledge", 1);
    skip_messages(1900); // she has not worked for half an hour, and may have gone to bed
    ask_tia(DUPLICATE);
    skip_messages(2000);
    merge(2, 1);
    assert_int_equal(pages_until(2800, "tia"), 1);
}

static void work_follows_a_chain_and_a_reopened_duplicate_takes_nothing_back(void **state)
{
    (void)state;
    declare_two();
    assert_int_equal(declare(&rig.w, "chris", "Login fails"), WF_OK);
    ask_tia("'incident_id':'INC-3'");
    ok("sam", "add_task", "'incident_id':'INC-3','title':'Restart it'");
    merge(3, 2);
    merge(2, 1);
    assert_int_equal(brief_of("INC-1")->n_merged_responders, 2);
    reopen(3);
    skip_messages(10);
    resolve(3);
    skip_messages(20);
    assert_null(alert(1)->resolved_at);
    assert_int_equal(brief_of("INC-1")->n_merged_responders, 1);
    assert_int_equal(brief_of("INC-1")->n_tasks, 1);
    resolve(1);
    assert_int_equal(pages_until(1000, "tia"), 0);
}

static void a_merge_into_a_resolved_incident_ends_requests_and_keeps_tasks(void **state)
{
    (void)state;
    declare_two();
    resolve(1);
    ask_tia(DUPLICATE);
    ok("sam", "add_task", DUPLICATE ",'title':'Restart it'");
    skip_messages(10);
    assert_non_null(strstr(preview(), "No longer paged, because INC-1 is resolved: tia."));
    merge(2, 1);
    until(1000);
    got("10 tia NTFY INC-2 is resolved, and you can stand down: Search fails");
    assert_int_equal(brief_of("INC-1")->n_tasks, 1);
}

static void a_request_for_a_merged_duplicate_is_one_for_the_kept_incident(void **state)
{
    (void)state;
    declare_two();
    merge(2, 1);
    skip_messages(10);
    ask_tia(DUPLICATE);
    assert_int_equal(pages_until(20, "tia"), 1);
    resolve(1);
    assert_int_equal(pages_until(1000, "tia"), 0);
}

static void more_requests_and_alerts_than_an_incident_shows_end_with_it(void **state)
{
    enum { EACH = WF_LINKED_MAX + 5 };
    char key[16];

    (void)state;
    declare_two();
    contact("chris", "NTFY", "");
    steps(STEP("chris", 3600));
    for (int i = 1; i <= EACH; i++) {
        snprintf(key, sizeof key, "k%d", i);
        fire(key);
        ok("sam", "attach_alert", DUPLICATE ",'alert_id':'ALT-%d'", i);
    }
    for (int i = 0; i < 2 * EACH; i++)
        ask_tia(i % 2 ? KEPT : DUPLICATE);
    merge(2, 1);
    skip_messages(100);
    assert_int_equal(open_alerts_of("INC-1"), EACH);
    resolve(1);
    assert_int_equal(pages_until(1000, "tia"), 0);
    for (int i = 1; i <= 2 * EACH; i++)
        assert_non_null(alert(EACH + i)->resolved_at);
}

static void tasks_that_find_no_room_stay(void **state)
{
    static const char *const people[] = {"sam", "tia", "ricardo", "chris", "ada"};

    (void)state;
    declare_two();
    for (int i = 0; i < WF_TASKS_MAX - 1; i++)
        ok(people[i / WF_ADDED_BY_ONE_MAX], "add_task", KEPT ",'title':'x'");
    ok("sam", "add_task", DUPLICATE ",'title':'First'");
    ok("sam", "add_task", DUPLICATE ",'title':'Second'");
    assert_non_null(strstr(preview(), "Open tasks that stay in INC-2, because INC-1 is full: 1."));
    merge(2, 1);
    assert_int_equal(brief_of("INC-1")->n_tasks, WF_TASKS_MAX);
    assert_string_equal(brief_of("INC-2")->tasks[0]->title, "Second");
}

static void nothing_moves_to_or_from_a_private_incident(void **state)
{
    (void)state;
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    ok("sam", "add_task", DUPLICATE ",'title':'Rotate the key'");
    assert_string_equal(preview(), "");
    assert_int_not_equal(ask("sam", "merge_incident", DUPLICATE ",'into':'INC-1'"), WF_OK);
    refused(&rig.w, "PRIVATE_INCIDENT", "INC-2 is private");
    assert_int_not_equal(ask("sam", "merge_incident", KEPT ",'into':'INC-2'"), WF_OK);
    refused(&rig.w, "PRIVATE_INCIDENT", "INC-2 is private");
}

static void the_migration_completes_a_merge_into_an_open_incident(void **state)
{
    (void)state;
    declare_two();
    ask_tia(DUPLICATE);
    ok("sam", "add_task", DUPLICATE ",'title':'Restart it'");
    merge(2, 1);
    skip_messages(20);
    ok(NULL, "migrate", "'schema':9");
    skip_messages(30);
    assert_string_equal(alert(1)->incident_id, "INC-1");
    assert_int_equal(brief_of("INC-1")->n_tasks, 1);
    resolve(1);
    assert_int_equal(pages_until(1000, "tia"), 0);
}

static void the_migration_ends_the_requests_that_have_outlived_their_incident(void **state)
{
    (void)state;
    declare_two();
    ask_tia(DUPLICATE);
    merge(2, 1);
    skip_messages(20);
    resolve(1);
    skip_messages(30);
    ok(NULL, "migrate", "'schema':9");
    assert_int_equal(pages_until(1000, "tia"), 0);
    assert_non_null(alert(1)->resolved_at);
}

static int open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}
#define OLD_TEST(name) cmocka_unit_test_setup_teardown(name, open_at_schema_8, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_request_goes_on_in_the_kept_incident_and_ends_with_it),
        OLD_TEST(before_the_migration_the_request_pages_after_the_end),
        PAGING_TEST(everything_moves_as_the_preview_says),
        PAGING_TEST(whoever_has_joined_the_other_incident_is_no_longer_paged),
        PAGING_TEST(whoever_was_paged_long_after_their_last_action_is_still_paged),
        PAGING_TEST(work_follows_a_chain_and_a_reopened_duplicate_takes_nothing_back),
        PAGING_TEST(a_merge_into_a_resolved_incident_ends_requests_and_keeps_tasks),
        PAGING_TEST(a_request_for_a_merged_duplicate_is_one_for_the_kept_incident),
        PAGING_TEST(more_requests_and_alerts_than_an_incident_shows_end_with_it),
        PAGING_TEST(tasks_that_find_no_room_stay),
        PAGING_TEST(nothing_moves_to_or_from_a_private_incident),
        OLD_TEST(the_migration_completes_a_merge_into_an_open_incident),
        OLD_TEST(the_migration_ends_the_requests_that_have_outlived_their_incident),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
