// SPDX-License-Identifier: Apache-2.0
// Action items that teams own, that come from tasks, and that have tickets. The test plays the leader's job.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/trackers.h"
#include "state/core/machine.h"
#include "state/core/resources/things.h"
#include "state/postmortems/actions.h"
#include "query/postmortems/ticket_jobs.h"
#include "query/wording/descriptions.h"

#define ONE     "'incident_id':'INC-1'"
#define JIRA    "'type':'TRACKER_TYPE_JIRA_DATA_CENTER','url':'https://jira.example'"
#define OPEN    WF__ACTION_STATE__OPEN
#define DONE    WF__ACTION_STATE__DONE
#define DROPPED WF__ACTION_STATE__DROPPED

enum { FIRST = 1001 }; // the row of INC-1's first action item

static struct wf_ticket_row row; // as the job has read it last

static void team(const char *name, const char *member)
{
    ok("ada", "create_team", "'team':{'name':'%s','members':['%s']}", name, member);
}

static void tracker(const char *name, const char *project, const char *teams)
{
    ok("ada", "create_tracker", "'tracker':{'name':'%s'," JIRA ",'project':'%s','teams':[%s]}",
       name, project, teams);
}

static void resolve(void)
{
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
}

static void resolved_with_tracker(void)
{
    tracker("ops", "OPS", "");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    resolve();
}

static int add(const char *owners, const char *more)
{
    char due[WF_RFC3339_SIZE];

    return ask("ricardo", "add_action", ONE ",'action':{'title':'Fix','due_at':'%s',%s}%s",
               wf_rfc3339(rig.w.now + 86400000, due), owners, more);
}

static const Wf__Action *action(int number)
{
    return wf_action_read(&rig.w.s->db, &rig.w.s->arena, FIRST - 1 + number);
}

static const char *tracker_of(int number)
{
    return action(number)->ticket ? action(number)->ticket->tracker : "";
}

static bool read_row(void)
{
    return wf_ticket_read(&rig.w.s->db, &rig.w.s->arena, FIRST, &row);
}

static int report_late(const char *outcome, const char *more)
{
    return ask(NULL, "tracker_report",
               "'tracker':'ops','revision':%d,'action':%d,'version':'%lld','outcome':"
               "'TRACKER_OUTCOME_%s'%s",
               (int)wf_thing_revision(&rig.w.s->db, &wf_kind_tracker, "ops"), FIRST,
               (long long)row.version, outcome, more);
}

static int report(const char *outcome, const char *more)
{
    assert_true(read_row());
    return report_late(outcome, more);
}

#define TICKET(state)                                                                              \
    ",'ticket_id':'7','key':'OPS-1','url':'https://jira.example/1','state':" #state

static void set_state(Wf__ActionState state)
{
    ok("sam", "update_action", ONE ",'action':{'number':1,'state':%d}", (int)state);
}

static void linked(void)
{
    resolved_with_tracker();
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    assert_int_equal(report("CREATING", ""), WF_OK);
    assert_int_equal(report("TICKET", TICKET(1)), WF_OK);
    assert_int_equal(report("TICKET", TICKET(1)), WF_OK); // with its assignee and due date
}

static struct wf_ticket_job job_of(int number)
{
    struct wf_ticket_job job;

    assert_true(wf_state_ticket_job(rig.w.r, &rig.w.s->arena, FIRST - 1 + number, &job));
    return job;
}

static void invalid_trackers_are_refused(void **state)
{
    static const char *const bad[] = {
        JIRA ",'project':'ops'",
        JIRA ",'project':'OPS','labels':['two words']",
        JIRA ",'project':'OPS','extra_fields':'[]'",
        JIRA ",'project':'OPS','extra_fields':'{\\'summary\\':1}'",
        JIRA ",'project':'OPS','assignees':['sam']",
        JIRA ",'project':'OPS','assignees':['sam=']",
        JIRA ",'project':'OPS','assignees':['sam=a','sam=b']",
        JIRA ",'project':'OPS','every':'7200s'",
        JIRA ",'project':'OPS','api_url':'https://user:token@jira.example'",
        "'type':'TRACKER_TYPE_JIRA_CLOUD','url':'https://jira.example','project':'OPS'",
        "'type':'TRACKER_TYPE_GITHUB','url':'https://git.example','project':'shop'",
        "'type':'TRACKER_TYPE_GITHUB','url':'https://git.example','project':'../user'",
        "'url':'https://jira.example','project':'OPS'",
    };

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(ask("ada", "create_tracker", "'tracker':{'name':'t',%s}", bad[i]),
                         WF_INVALID_ARGUMENT);
    assert_int_equal(ask("sam", "create_tracker", "'tracker':{'name':'t'," JIRA ",'project':'A'}"),
                     WF_PERMISSION_DENIED);
}

static void the_ticket_goes_to_the_teams_tracker(void **state)
{
    (void)state;
    team("shop", "sam");
    team("data", "tia");
    tracker("shop", "SHOP", "'shop'");
    resolved_with_tracker();
    assert_int_equal(
        add("'team':'shop'", "") + add("'owner':'sam'", "") +
            add("'owner':'sam','team':'data'", "") +
            add("'owner':'tia'", ",'ticket':'https://jira.example/browse/shop-3?x=1'") +
            add("'team':'shop'", ",'no_ticket':true"),
        WF_OK);
    static const char *const wanted[] = {"shop", "shop", "ops", "shop", ""};
    for (int i = 0; i < 5; i++)
        assert_string_equal(tracker_of(i + 1), wanted[i]);
    assert_string_equal(action(4)->ticket->key, "SHOP-3");
    add("'owner':'sam'", ",'ticket':'HR-1'");
    refused(&rig.w, "OUT_OF_RANGE", "no issue tracker has the project of HR-1");
    add("'owner':'sam'", ",'tracker':'ops','ticket':'SHOP-1'");
    refused(&rig.w, "OUT_OF_RANGE", "not a ticket of OPS");
    ok("ada", "update_tracker", "'tracker':{'name':'shop','disabled':true}");
    assert_int_equal(add("'team':'shop'", ""), WF_OK);
    assert_string_equal(tracker_of(6), ""); // and not the tracker of all other teams
}

static void the_incidents_team_decides_for_an_owner_in_two_teams(void **state)
{
    (void)state;
    team("shop", "sam");
    team("data", "sam");
    tracker("data", "DATA", "'data'");
    tracker("shop", "SHOP", "'shop'");
    ok("ricardo", "declare_incident", "'title':'Down','severity':2,'services':['web']");
    ok("sam", "add_task", ONE ",'title':'Retry','owner':'sam'");
    resolve();
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    assert_string_equal(tracker_of(1), "");
    ask("sam", "set_action_ticket", ONE ",'number':1");
    refused(&rig.w, "REQUIRED", "has no default issue tracker");

    ok("ada", "update_service", "'service':{'name':'web','team':'shop'}");
    ok("sam", "convert_tasks", ONE);
    assert_int_equal(add("'owner':'tia'", ""), WF_OK);
    assert_string_equal(tracker_of(2), "shop");
    assert_string_equal(tracker_of(3), ""); // tia is in neither team
}

static void a_team_can_own_an_action_item(void **state)
{
    Wf__ListActionsRequest q = WF__LIST_ACTIONS_REQUEST__INIT;

    (void)state;
    team("shop", "sam");
    resolved_with_tracker();
    add("'owner':''", "");
    refused(&rig.w, "REQUIRED", "an owner or a team");
    assert_int_not_equal(add("'team':'nobody'", ""), WF_OK);
    assert_int_equal(add("'team':'shop'", "") + add("'owner':'sam'", ""), WF_OK);
    q.team = "shop";
    assert_int_equal(((Wf__ListActionsResponse *)query(&rig.w, &q.base))->n_actions, 1);
    ask("ada", "delete_team", "'name':'shop'");
    refused(&rig.w, "IN_USE", "open action items");
    set_state(DONE);
    ok("ada", "delete_team", "'name':'shop'");
    assert_int_not_equal(ask("sam", "update_action", ONE ",'action':{'number':1,'state':1}"),
                         WF_OK);
    ok("sam", "update_action", ONE ",'action':{'number':1,'state':1,'owner':'sam'}");
}

static void open_tasks_become_action_items(void **state)
{
    (void)state;
    tracker("ops", "OPS", "");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    ok("sam", "add_task", ONE ",'title':'First','owner':'sam'");
    ok("sam", "add_task", ONE ",'title':'Second'");
    ok("sam", "add_task", ONE ",'title':'Third'");
    ask("sam", "convert_tasks", ONE);
    refused(&rig.w, "NO_POSTMORTEM", "when it is resolved");
    resolve();
    ask("sam", "convert_tasks", ONE ",'tracker':'none'");
    assert_int_equal(incident(&rig.w, INC)->open_tasks, 3);
    ok("sam", "convert_tasks", ONE ",'task_numbers':[1,3]");
    assert_int_equal(incident(&rig.w, INC)->open_tasks, 3);
    assert_string_equal(action(1)->owner, "sam");
    assert_string_equal(action(2)->owner, "ricardo");
    assert_string_equal(action(2)->title, "Third");
    assert_string_equal(tracker_of(2), "ops");
    ask("tia", "convert_tasks", ONE ",'task_numbers':[1,3]"); // a second person, at the same time
    refused(&rig.w, "NOTHING_TO_CHANGE", "no such open tasks");
    assert_null(action(3));
}

static void only_one_node_gets_to_create_the_ticket(void **state)
{
    (void)state;
    resolved_with_tracker();
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    assert_int_equal(report("CREATING", ""), WF_OK);
    assert_int_equal(report_late("CREATING", ""), WF_ABORTED);
    assert_int_equal(report("FAILED", ",'detail':'timeout'"), WF_OK);
    assert_int_equal(report("CREATING", ""), WF_ABORTED);
    ask("sam", "set_action_ticket", ONE ",'number':1,'unlink':true");
    refused(&rig.w, "TICKET_EXISTS", "is being opened");
    until(WF_TICKET_SETTLE_MS / 1000);
    assert_int_equal(report("CREATING", ""), WF_OK);
    assert_int_equal(report("FAILED", ",'detail':'HTTP 429','not_created':true"), WF_OK);
    assert_int_equal(report("CREATING", ""), WF_OK);
    assert_int_equal(report("TICKET", TICKET(1)), WF_OK);
    assert_string_equal(action(1)->ticket->problem, "");
    ask("sam", "set_action_ticket", ONE ",'number':1");
    refused(&rig.w, "TICKET_EXISTS", "already has the ticket OPS-1");
}

static void a_stale_request_does_not_replace_a_ticket(void **state)
{
    (void)state;
    linked();
    unsigned long long read_seq = rig.w.s->meta.last_seq;
    ok("sam", "update_action", ONE ",'action':{'number':1,'title':'Repair'}");
    ok("sam", "set_action_ticket", ONE ",'number':1,'ticket':'OPS-2','read_seq':%llu", read_seq);
    ask("tia", "set_action_ticket", ONE ",'number':1,'ticket':'OPS-3','read_seq':%llu", read_seq);
    refused(&rig.w, "STALE_REVISION", "has changed this action item's ticket");
    ask("tia", "set_action_ticket", ONE ",'number':1,'unlink':true,'read_seq':%llu", read_seq);
    refused(&rig.w, "STALE_REVISION", "has changed this action item's ticket");
    assert_string_equal(action(1)->ticket->key, "OPS-2");
}

static void a_closed_action_item_gets_no_ticket(void **state)
{
    (void)state;
    resolved_with_tracker();
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    set_state(DROPPED);
    assert_int_equal(report("CREATING", ""), WF_ABORTED);
    assert_int_equal(report("NO_TICKET", ""), WF_OK);
    assert_null(action(1)->ticket);
    assert_false(read_row());
}

static void closing_it_during_the_creation_closes_the_ticket(void **state)
{
    (void)state;
    resolved_with_tracker();
    assert_int_equal(add("'owner':'sam'", "") + report("CREATING", ""), WF_OK);
    set_state(DONE);
    assert_int_equal(report("NO_TICKET", ""), WF_OK); // it may still appear
    assert_int_equal(report("TICKET", TICKET(1)), WF_OK);
    assert_int_equal(action(1)->state, DONE);
    assert_true(read_row() && (row.push & WF_PUSH_STATE) && row.next_at != 0);
}

static void an_action_item_follows_only_changes_of_its_ticket(void **state)
{
    (void)state;
    linked();
    assert_int_equal(report("TICKET", TICKET(3)), WF_OK);
    assert_int_equal(action(1)->state, DROPPED);
    assert_non_null(action(1)->closed_at);
    assert_true(read_row() && row.next_at == 0); // nothing is sent back
    set_state(OPEN);
    assert_int_equal(report_late("TICKET", TICKET(3)), WF_ABORTED);
    assert_int_equal(report("TICKET", TICKET(3) ",'detail':'no transition'"), WF_OK);
    assert_int_equal(report("TICKET", TICKET(3)), WF_OK);
    assert_int_equal(action(1)->state, OPEN);
    assert_int_equal(report("NO_TICKET", ""), WF_OK);
    assert_int_equal(action(1)->ticket->state, WF__ACTION_TICKET_STATE__MISSING);
    assert_int_equal(report("TICKET", TICKET(2)), WF_OK);
    assert_int_equal(action(1)->state, DONE);
}

static void the_last_action_item_closes_a_shared_ticket(void **state)
{
    (void)state;
    linked();
    tracker("same", "OPS", "");
    assert_int_equal(add("'owner':'sam'", ",'tracker':'same','ticket':'OPS-1'"), WF_OK);
    set_state(DONE);
    assert_int_equal(job_of(1).state, WF__ACTION_STATE__UNSPECIFIED);
    assert_int_equal(report("TICKET", TICKET(1)), WF_OK);
    assert_int_equal(report("TICKET", TICKET(3)), WF_OK);
    assert_int_equal(action(1)->state, DONE);
    set_state(DROPPED);
    ok("sam", "update_action", ONE ",'action':{'number':2,'state':2}");
    assert_int_equal(job_of(1).state, DONE);
    ok("ada", "update_tracker", "'tracker':{'name':'same','url':'https://other.example'}");
    assert_int_equal(job_of(1).state, DROPPED); // OPS-1 is another ticket there
}

static void titles_pass_the_filter_for_secrets(void **state)
{
    (void)state;
    tracker("ops", "OPS", "");
    assert_int_equal(declare(&rig.w, "ricardo", "No postgres://app:quince-pear-42@db-1/a"), WF_OK);
    resolve();
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    ok("sam", "update_action", ONE ",'action':{'number':1,'title':'Rotate quince-pear-42'}");
    assert_null(strstr(job_of(1).incident_title, "quince"));
    assert_string_equal(job_of(1).action->title, "Rotate [hidden]");
}

static void a_due_date_is_the_callers(void **state)
{
    const wf_unix_ms noon = (rig.w.now / 86400000 + 5) * 86400000 + 43200000;
    char due[WF_RFC3339_SIZE], next[WF_RFC3339_SIZE];

    (void)state;
    linked();
    wf_rfc3339(noon, due);
    wf_rfc3339(noon + 86400000, next);
    ask("sam", "update_action", ONE ",'action':{'number':1,'due_at':'%s'},'due_date':'soon'", due);
    refused(&rig.w, "OUT_OF_RANGE", "the date of due_at in your time zone");
    ok("sam", "update_action", ONE ",'action':{'number':1,'due_at':'%s'},'due_date':'%.10s'", due,
       next);
    assert_memory_equal(action(1)->due_date, next, strlen("2027-01-20"));
    assert_true(read_row() && row.push == WF_PUSH_DUE_DATE);
}

static void the_owner_hears_once_why_no_ticket_opens(void **state)
{
    (void)state;
    resolved_with_tracker();
    assert_int_equal(add("'owner':'sam'", "") + report("FAILED", ",'detail':'timeout'"), WF_OK);
    assert_false(action(1)->ticket->refused);
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "NTFY", ""));
    for (int i = 0; i < 2; i++)
        assert_int_equal(report("FAILED", ",'detail':'it is public','refused':true"), WF_OK);
    assert_true(action(1)->ticket->refused);
    until(100);
    got("0 sam NTFY Your action item of INC-1 has no ticket yet: Fix. Reason: it is public");
    assert_int_equal(recorded("cannot reach ada"), 1); // with the admins' alert
}

static void a_mistyped_ticket_is_never_polled(void **state)
{
    struct wf_known_ticket known;

    (void)state;
    resolved_with_tracker();
    assert_int_equal(add("'owner':'sam'", ",'ticket':'OPS-999'") + report("NO_TICKET", ""), WF_OK);
    set_state(DONE);
    assert_true(read_row() && row.next_at == 0);
    assert_int_equal(wf_state_polled_tickets(rig.w.r, &rig.w.s->arena, "ops", false, 0, &known, 1),
                     0);
}

static void another_server_or_none_disconnects_the_tickets(void **state)
{
    (void)state;
    linked();
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    ok("ada", "update_tracker", "'tracker':{'name':'ops','url':'https://other.example'}");
    assert_int_equal(action(1)->ticket->state, WF__ACTION_TICKET_STATE__DISCONNECTED);
    assert_string_equal(action(1)->ticket->key, "OPS-1");
    assert_int_equal(action(2)->ticket->state, WF__ACTION_TICKET_STATE__PENDING);
    ok("ada", "delete_tracker", "'name':'ops'");
    assert_int_equal(action(2)->ticket->state, WF__ACTION_TICKET_STATE__DISCONNECTED);
    set_state(DONE);
    assert_false(read_row());
}

static void declare_restricted(const char *visibility)
{
    tracker("ops", "OPS", "");
    ok("ricardo", "declare_restricted",
       "'request':{'title':'Breach'},'visibility':'INCIDENT_VISIBILITY_%s','salt':" KEY,
       visibility);
    ok("ricardo", "add_task", ONE ",'title':'Rotate the keys'");
    resolve();
}

static void a_quiet_incident_gets_a_ticket_only_on_request(void **state)
{
    struct wf_ticket_job job;

    (void)state;
    declare_restricted("QUIET");
    ok("ricardo", "convert_tasks", ONE);
    assert_null(action(1)->ticket);
    ok("ricardo", "set_action_ticket", ONE ",'number':1");
    assert_true(wf_state_ticket_job(rig.w.r, &rig.w.s->arena, FIRST, &job));
    assert_string_equal(job.incident_title, "");
}

static void a_private_incident_has_no_action_items(void **state)
{
    (void)state;
    declare_restricted("PRIVATE");
    ask("ricardo", "convert_tasks", ONE);
    refused(&rig.w, "PRIVATE_INCIDENT", "is private");
    add("'owner':'ricardo'", ",'tracker':'ops'");
    refused(&rig.w, "PRIVATE_INCIDENT", "is private");
    ok("ricardo", "disclose_incident", ONE);
    ok("ricardo", "convert_tasks", ONE);
    assert_string_equal(action(1)->title, "Rotate the keys");
}

static void a_drill_gets_a_ticket_only_on_request(void **state)
{
    Wf__Incident drill = WF__INCIDENT__INIT;
    struct wf_op op = {.s = rig.w.s, .arena = &rig.w.s->arena};

    (void)state;
    linked();
    drill.drill = true;
    assert_null(wf_ticket_plan(&op, &drill, action(1), (struct wf_ticket_wish){"", "", false}));
    assert_non_null(wf_ticket_plan(&op, &drill, action(1), (struct wf_ticket_wish){"", "", true}));
}

static void webhooks_get_follow_ups_only_if_they_name_them(void **state)
{
    static const char queued[] = "SELECT count(*) FROM outbound WHERE name = ?";

    (void)state;
    resolved_with_tracker();
    until(1);
    ok("ada", "create_webhook", "'webhook':{'name':'all','url':'https://h.example'}");
    ok("ada", "create_webhook",
       "'webhook':{'name':'named','url':'https://"
       "h.example','events':['action.done','postmortem.*'],"
       "'body_template':'[\\'{{action.title}} {{postmortem.state}}\\']'}");
    assert_int_equal(add("'owner':'sam'", ""), WF_OK);
    set_state(DONE);
    ok("ricardo", "waive_postmortem", ONE ",'reason':'Small'");
    until(2);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, queued, "s", "all"), 0);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, queued, "s", "named"), 2);
}

static const char *sharing_warning(int number)
{
    Wf__Action *x = (Wf__Action *)(uintptr_t)action(number);

    wf_state_describe(rig.w.r, NULL, &x->base, (struct wf_time_zone){0});
    return x->ticket->sharing_warning;
}

static void both_action_items_warn_of_a_shared_ticket(void **state)
{
    (void)state;
    linked();
    assert_string_equal(sharing_warning(1), "");
    assert_int_equal(add("'owner':'sam'", ",'ticket':'OPS-1'"), WF_OK);
    assert_string_equal(
        sharing_warning(2),
        "OPS-1 is also linked to action item 1 of INC-1. Closing the ticket closes both.");
    assert_int_equal(add("'owner':'sam'", ",'ticket':'OPS-1'"), WF_OK);
    assert_non_null(strstr(sharing_warning(1), "action item 2 of INC-1 and 1 more"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(both_action_items_warn_of_a_shared_ticket),
        PAGING_TEST(invalid_trackers_are_refused),
        PAGING_TEST(the_ticket_goes_to_the_teams_tracker),
        PAGING_TEST(the_incidents_team_decides_for_an_owner_in_two_teams),
        PAGING_TEST(a_team_can_own_an_action_item),
        PAGING_TEST(open_tasks_become_action_items),
        PAGING_TEST(only_one_node_gets_to_create_the_ticket),
        PAGING_TEST(a_stale_request_does_not_replace_a_ticket),
        PAGING_TEST(a_closed_action_item_gets_no_ticket),
        PAGING_TEST(closing_it_during_the_creation_closes_the_ticket),
        PAGING_TEST(an_action_item_follows_only_changes_of_its_ticket),
        PAGING_TEST(the_last_action_item_closes_a_shared_ticket),
        PAGING_TEST(titles_pass_the_filter_for_secrets),
        PAGING_TEST(a_due_date_is_the_callers),
        PAGING_TEST(the_owner_hears_once_why_no_ticket_opens),
        PAGING_TEST(a_mistyped_ticket_is_never_polled),
        PAGING_TEST(another_server_or_none_disconnects_the_tickets),
        PAGING_TEST(a_quiet_incident_gets_a_ticket_only_on_request),
        PAGING_TEST(a_private_incident_has_no_action_items),
        PAGING_TEST(a_drill_gets_a_ticket_only_on_request),
        PAGING_TEST(webhooks_get_follow_ups_only_if_they_name_them),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
