// SPDX-License-Identifier: Apache-2.0
// A task reaches its assignee, and can be reopened. Private incidents and drills keep to their own people.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#define ONE "'incident_id':'INC-1'"
#define LOW "{'urgency':'URGENCY_LOW'}"

static void declare_private(void)
{
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
}

static void set_closed(const char *who, bool closed)
{
    ok(who, "update_task", ONE ",'task':{'number':1,'closed':%s},'update_mask':'closed'",
       closed ? "true" : "false");
}

static const Wf__ListAssignedTasksResponse *tasks_of(const char *user, const char *token)
{
    Wf__ListAssignedTasksRequest r = WF__LIST_ASSIGNED_TASKS_REQUEST__INIT;

    r.user = user;
    r.page_size = 2;
    r.page_token = token;
    return query(&rig.w, &r.base);
}

static bool was_not_notified(void)
{
    const ProtobufCBinaryData packed = rig.w.result->response;
    Wf__AddTaskResponse *r = wf__add_task_response__unpack(NULL, packed.len, packed.data);
    bool not_notified = r->assignee_not_notified;

    wf__add_task_response__free_unpacked(r, NULL);
    return not_notified;
}

static void assignees_hear_of_each_change_that_is_not_their_own(void **state)
{
    (void)state;
    contact("tia", "NTFY", LOW);
    contact("chris", "NTFY", LOW);
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    ok("sam", "add_task", ONE ",'title':'Roll back','owner':'tia'");
    assert_false(was_not_notified());
    until(100);
    got("0 tia NTFY sam assigned you task 1 of INC-1: Roll back");
    ok("sam", "update_task", ONE ",'task':{'number':1,'owner':'chris'}");
    until(200);
    got("100 tia NTFY sam gave your task 1 of INC-1 to Chris Stolt: Roll back");
    got("100 chris NTFY sam assigned you task 1 of INC-1: Roll back");
    set_closed("sam", true);
    assert_int_equal(tasks_of("chris", "")->n_tasks, 0);
    set_closed("sam", false);
    until(300);
    got("200 chris NTFY sam reopened your task 1 of INC-1: Roll back");
    assert_int_equal(tasks_of("chris", "")->n_tasks, 1);
    set_closed("chris", true);
    set_closed("chris", false);
    ok("tia", "add_task", ONE ",'title':'Watch the graphs','owner':'tia'");
    assert_false(was_not_notified());
    until(400);
}

static void a_task_makes_no_call_and_the_response_says_so(void **state)
{
    (void)state;
    contact("tia", "VOICE", "");
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    ok("sam", "add_task", ONE ",'title':'Roll back','owner':'tia'");
    assert_true(was_not_notified());
    until(100);
}

static void a_persons_tasks_are_listed_in_pages(void **state)
{
    char token[40];

    (void)state;
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    assert_int_equal(declare(&rig.w, "sam", "Search fails"), WF_OK);
    ok("sam", "add_task", ONE ",'title':'a','owner':'tia'");
    ok("sam", "add_task", ONE ",'title':'not hers','owner':'sam'");
    ok("sam", "add_task", ONE ",'title':'b','owner':'tia'");
    ok("sam", "add_task", "'incident_id':'INC-2','title':'c','owner':'tia'");
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    const Wf__ListAssignedTasksResponse *r = tasks_of("tia", "");
    assert_string_equal(r->tasks[0]->incident_title, "Search fails");
    assert_string_equal(r->tasks[1]->task->title, "b");
    snprintf(token, sizeof token, "%s", r->next_page_token);
    r = tasks_of("tia", token);
    assert_int_equal(r->n_tasks, 1);
    assert_string_equal(r->tasks[0]->task->title, "a");
    assert_string_equal(r->next_page_token, "");
}

static void a_private_task_has_no_text_and_goes_with_the_membership(void **state)
{
    (void)state;
    declare_private();
    ok("sam", "add_incident_members", ONE ",'users':['tia']");
    contact("tia", "NTFY", LOW);
    ok("sam", "add_task", ONE ",'title':'Rotate the key','owner':'tia'");
    ok("sam", "add_task", ONE ",'title':'Call the lawyer','owner':'tia'");
    until(100);
    got("0 tia NTFY sam assigned you task 1 of INC-1");
    got("0 tia NTFY sam assigned you task 2 of INC-1");
    assert_null(strstr(tasks_of("tia", "")->tasks[0]->task->title, "lawyer"));
    set_closed("sam", true);
    ok("sam", "remove_incident_member", ONE ",'user':'tia'");
    set_closed("sam", false);
    assert_int_equal(tasks_of("tia", "")->n_tasks, 0);
    assert_int_equal(incident(&rig.w, "INC-1")->open_tasks, 2);
    until(200);
}

static void removing_a_member_ends_their_request(void **state)
{
    (void)state;
    contact("tia", "NTFY", AFTER(600));
    contact("chris", "NTFY", AFTER(600));
    declare_private();
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'Help'");
    ok("sam", "call_people", ONE ",'targets':['tia','chris'],'why':'Help'");
    ok("sam", "remove_incident_member", ONE ",'user':'tia'");
    assert_non_null(alert(1)->resolved_at);
    until(1000);
    got("600 chris NTFY ALT-2");
}

static void a_drill_involves_only_those_who_take_part(void **state)
{
    (void)state;
    contact("tia", "NTFY", LOW);
    ok("ricardo", "start_drill",
       "'scenario':{'name':'f','title':'Down','cues':[{'at':'3000s','fact':'x'}]},"
       "'participants':['sam']");
    assert_int_equal(offer(&rig.w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "tia"),
                     WF_FAILED_PRECONDITION);
    refused(&rig.w, "IS_A_DRILL", "tia takes no part in the drill INC-1");
    assert_int_equal(offer(&rig.w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_OK);
    ok("ricardo", "add_task", ONE ",'title':'Roll back','owner':'tia'");
    assert_true(was_not_notified());
    assert_int_equal(tasks_of("tia", "")->n_tasks, 1);
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    until(100);
    assert_int_equal(tasks_of("tia", "")->n_tasks, 0);
}

static int open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void before_the_migration_a_task_is_silent_and_stays_closed(void **state)
{
    (void)state;
    contact("tia", "NTFY", LOW);
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    ok("sam", "add_task", ONE ",'title':'Roll back','owner':'tia'");
    set_closed("sam", true);
    assert_int_not_equal(
        ask("sam", "update_task", ONE ",'task':{'number':1},'update_mask':'closed'"), WF_OK);
    refused(&rig.w, "TASK_CLOSED", "cannot be reopened");
    until(100);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(assignees_hear_of_each_change_that_is_not_their_own),
        PAGING_TEST(a_task_makes_no_call_and_the_response_says_so),
        PAGING_TEST(a_persons_tasks_are_listed_in_pages),
        PAGING_TEST(a_private_task_has_no_text_and_goes_with_the_membership),
        PAGING_TEST(removing_a_member_ends_their_request),
        PAGING_TEST(a_drill_involves_only_those_who_take_part),
        cmocka_unit_test_setup_teardown(before_the_migration_a_task_is_silent_and_stays_closed,
                                        open_at_schema_8, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
