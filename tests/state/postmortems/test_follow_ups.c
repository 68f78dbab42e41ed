// SPDX-License-Identifier: Apache-2.0
// A task and an action item are one piece of work, which stays open until somebody closes it.
#include "paging_rig.h"

#include <stdio.h>

#include "state/core/db/schema.h"

#define ONE  "'incident_id':'INC-1'"
#define SOON "'due_at':'2012-07-20T23:59:59Z'"

static void resolve(void)
{
    ok("sam", "change_incident_state", ONE ",'to':'INCIDENT_STATE_RESOLVED'");
}

// Task 1 is done. Tasks 2 and 3 are open at the resolution.
static void resolved_with_tasks(void)
{
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    ok("sam", "add_task", ONE ",'title':'Roll back','owner':'tia'");
    ok("sam", "add_task", ONE ",'title':'Add a replica','owner':'tia'");
    ok("sam", "add_task", ONE ",'title':'Write the runbook','owner':'chris'");
    ok("tia", "update_task", ONE ",'task':{'number':1,'closed':true}");
    until(60);
    resolve();
    until(120);
}

static void put_actions(struct wf_buf *b, Wf__Action *const *all, size_t n)
{
    for (size_t i = 0; i < n; i++)
        wf_buf_printf(b, "%s%u/%u %s %s", b->len > 0 ? ", " : "", all[i]->task_number,
                      all[i]->number, all[i]->owner,
                      all[i]->state == WF__ACTION_STATE__OPEN ? "open" : "closed");
}

// Each is "task number/action number owner state".
static void postmortem_has(bool with_tasks, const char *wanted)
{
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;
    WF_SCOPED_BUF(b, 1024);

    q.incident_id = "INC-1";
    q.with_tasks = with_tasks;
    const Wf__Postmortem *p = ((Wf__GetPostmortemResponse *)query(&rig.w, &q.base))->postmortem;
    put_actions(&b, p->actions, p->n_actions);
    assert_string_equal(wf_buf_text(&b), wanted);
}

// Reads one row a page.
static void list_has(const char *wanted)
{
    Wf__ListActionsRequest q = WF__LIST_ACTIONS_REQUEST__INIT;
    WF_SCOPED_BUF(b, 1024);
    char token[64] = "";

    q.with_tasks = true;
    q.page_size = 1;
    q.page_token = token;
    do {
        const Wf__ListActionsResponse *r = query(&rig.w, &q.base);
        put_actions(&b, r->actions, r->n_actions);
        (void)snprintf(token, sizeof token, "%s", r->next_page_token);
    } while (*token);
    assert_string_equal(wf_buf_text(&b), wanted);
}

static void dashboard_has(const char *user, const char *wanted)
{
    Wf__ListAssignedTasksRequest q = WF__LIST_ASSIGNED_TASKS_REQUEST__INIT;
    WF_SCOPED_BUF(b, 1024);

    q.user = user;
    const Wf__ListAssignedTasksResponse *r = query(&rig.w, &q.base);
    for (size_t i = 0; i < r->n_tasks; i++)
        wf_buf_printf(&b, "%s%s%s%s", i > 0 ? ", " : "", r->tasks[i]->task->title,
                      *r->tasks[i]->task->due_date ? " by " : "", r->tasks[i]->task->due_date);
    assert_string_equal(wf_buf_text(&b), wanted);
}

static void an_open_task_stays_open_with_and_without_a_due_date(void **state)
{
    (void)state;
    resolved_with_tasks();
    postmortem_has(false, "");
    postmortem_has(true, "2/0 tia open, 3/0 chris open");
    ok("sam", "convert_tasks", ONE ",'task_numbers':[3]," SOON);
    assert_int_equal(incident(&rig.w, "INC-1")->open_tasks, 2);
    postmortem_has(true, "3/1 chris open, 2/0 tia open");
    list_has("3/1 chris open, 2/0 tia open");
    dashboard_has("chris", "Write the runbook by 2012-07-20");
    assert_int_not_equal(ask("sam", "convert_tasks", ONE ",'task_numbers':[3]"), WF_OK);
    refused(&rig.w, "NOTHING_TO_CHANGE", "without a due date");
    ok("tia", "update_task", ONE ",'task':{'number':2,'closed':true}");
    postmortem_has(true, "3/1 chris open, 2/0 tia closed");
    list_has("3/1 chris open");
}

static void either_name_changes_the_one_piece_of_work(void **state)
{
    (void)state;
    resolved_with_tasks();
    ok("sam", "convert_tasks", ONE "," SOON);
    ok("sam", "update_task", ONE ",'task':{'number':2,'owner':'ricardo'}");
    ok("sam", "update_action",
       ONE ",'action':{'number':2,'owner':'tia','title':'Test the runbook'}");
    dashboard_has("ricardo", "Add a replica by 2012-07-20");
    dashboard_has("tia", "Test the runbook by 2012-07-20");
    dashboard_has("chris", "");
    ok("ricardo", "update_task", ONE ",'task':{'number':2,'closed':true}");
    ok("tia", "update_action", ONE ",'action':{'number':2,'state':'ACTION_STATE_DROPPED'}");
    postmortem_has(true, "2/1 ricardo closed, 3/2 tia closed");
    assert_int_equal(incident(&rig.w, "INC-1")->open_tasks, 0);
    ok("sam", "update_task", ONE ",'task':{'number':3,'closed':false},'update_mask':'closed'");
    postmortem_has(true, "2/1 ricardo closed, 3/2 tia open");
    assert_int_not_equal(
        ask("sam", "update_task", ONE ",'task':{'number':3},'update_mask':'owner'"), WF_OK);
    refused(&rig.w, "REQUIRED", "an owner or a team");
}

static void a_stale_change_of_the_task_is_refused(void **state)
{
    (void)state;
    resolved_with_tasks();
    ok("sam", "convert_tasks", ONE "," SOON);
    unsigned seen = (unsigned)count_events(&rig.w);
    ok("sam", "update_action", ONE ",'action':{'number':1,'owner':'chris'}");
    assert_int_not_equal(
        ask("tia", "update_task", ONE ",'task':{'number':2,'closed':true},'read_seq':%u", seen),
        WF_OK);
    refused(&rig.w, "STALE_REVISION", "this task");
    ok("tia", "update_task", ONE ",'task':{'number':3,'closed':true},'read_seq':%u", seen);
}

static void a_merge_leaves_action_items_with_their_postmortem(void **state)
{
    (void)state;
    resolved_with_tasks();
    ok("sam", "convert_tasks", ONE ",'task_numbers':[3]," SOON);
    ok("sam", "change_incident_state", ONE ",'to':'INCIDENT_STATE_INVESTIGATING'");
    assert_int_equal(declare(&rig.w, "sam", "The database fails"), WF_OK);
    Wf__PreviewMergeRequest q = WF__PREVIEW_MERGE_REQUEST__INIT;
    q.incident_id = "INC-1";
    q.into = "INC-2";
    const Wf__PreviewMergeResponse *preview = query(&rig.w, &q.base);
    assert_string_equal(preview->moves[1],
                        "Open action items that stay with the post-mortem of INC-1: 1.");
    ok("sam", "merge_incident", ONE ",'into':'INC-2'");
    assert_int_equal(incident(&rig.w, "INC-2")->open_tasks, 1);
    dashboard_has("chris", "Write the runbook by 2012-07-20");
}

static void the_upgrade_joins_old_tasks_and_action_items(void **state)
{
    world_schema = WF_SCHEMA_9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    resolved_with_tasks();
    ok("sam", "convert_tasks", ONE "," SOON);
    ok("sam", "add_action", ONE ",'action':{'title':'Buy a disk','owner':'tia'," SOON "}");
    ok("chris", "update_action", ONE ",'action':{'number':2,'state':'ACTION_STATE_DONE'}");
    dashboard_has("tia", "");
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_VERSION);
    postmortem_has(true, "2/1 tia open, 3/2 chris closed, 4/3 tia open");
    dashboard_has("tia", "Buy a disk by 2012-07-20, Add a replica by 2012-07-20");
    ok("sam", "add_action", ONE ",'action':{'title':'Order cake','owner':'chris'," SOON "}");
    ok("tia", "update_task", ONE ",'task':{'number':4,'closed':true}");
    list_has("2/1 tia open, 5/4 chris open");
    rig_close(state);
}

static void the_upgrade_keeps_tasks_that_were_reopened(void **state)
{
    world_schema = WF_SCHEMA_9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    resolved_with_tasks();
    ok("sam", "convert_tasks", ONE "," SOON);
    for (int task = 2; task <= 3; task++)
        ok("sam", "update_task",
           ONE ",'task':{'number':%d,'owner':'sam'},'update_mask':'owner,closed'", task);
    ok("sam", "convert_tasks", ONE ",'task_numbers':[3]," SOON);
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_VERSION);
    postmortem_has(true, "4/1 tia open, 3/2 chris open, 5/3 sam open, 2/0 sam open");
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_open_task_stays_open_with_and_without_a_due_date),
        PAGING_TEST(either_name_changes_the_one_piece_of_work),
        PAGING_TEST(a_stale_change_of_the_task_is_refused),
        PAGING_TEST(a_merge_leaves_action_items_with_their_postmortem),
        cmocka_unit_test(the_upgrade_joins_old_tasks_and_action_items),
        cmocka_unit_test(the_upgrade_keeps_tasks_that_were_reopened),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
