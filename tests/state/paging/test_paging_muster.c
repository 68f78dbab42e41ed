// SPDX-License-Identifier: Apache-2.0
// Alerts that change hands, incidents that call people, and what may keep a page from them.
#include "paging_rig.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "state/paging.h"

#define DAY   86400
#define IC    WF__INCIDENT_ROLE__COMMANDER
#define ONE   "'incident_id':'INC-1'"
#define MERGE "'alert_id':'ALT-%d','into':'ALT-%d'"

// Returns sam's contact.
static int sam_then_tia(void)
{
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    steps(STEP("sam", 600) "," STEP("tia", 86400));
    return contact("sam", "SMS", "");
}

// Makes or changes a schedule, in which one person is on call for 40 days.
static int schedule(const char *who, const char *name, const char *user, bool commanders,
                    uint64_t revision)
{
    int now = (int)(rig.w.now / 60000);

    return ask(
        who, revision ? "update_schedule" : "create_schedule",
        "'schedule':{'name':'%s','time_zone':'UTC','commanders':%s,'layers':[{'users':['%s'],"
        "'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{'revision':%d,"
        "'time_zones':'a','starts':%d,'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
        name, commanders ? "true" : "false", user, (int)revision, now, now + 57600);
}

static void chris_commands(void)
{
    assert_int_equal(schedule("ada", "ic", "chris", true, 0), WF_OK);
}

static Wf__GetBriefResponse *brief(void)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    q.incident_id = INC;
    return query(&rig.w, &q.base);
}

static bool says(const char *passage)
{
    return memmem(rig.w.result->response.data, rig.w.result->response.len, passage,
                  strlen(passage));
}

// --- alerts -------------------------------------------------------------------------------------

static void a_reassigned_alert_leaves_its_people_and_still_escalates(void **state)
{
    (void)state;
    sam_then_tia();
    contact("sam", "VOICE", AFTER(100));
    fire("a");
    ask("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['ricardo']");
    refused(&rig.w, "NOBODY_TO_PAGE", "no contact");
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['chris']");
    until(5000);
    got("0 sam SMS ALT-1");
    got("0 chris NTFY ALT-1");
    got("300 tia NTFY ALT-1");
}

static void a_merged_alert_is_quiet_and_a_person_resolves_both(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    fire("b");
    ok("sam", "merge_alert", MERGE, 2, 1);
    ask("sam", "merge_alert", MERGE, 1, 2);
    refused(&rig.w, "CANNOT_MERGE", "is a part of ALT-1");
    ask("sam", "merge_alert", MERGE, 1, 1);
    refused(&rig.w, "CANNOT_MERGE", "the same");
    fire("b");
    until(5000);
    act("tia", "resolve", 1);
    until(9000);
    assert_string_equal(alert(2)->resolved_by, "tia");
    got("0 sam SMS ALT-1");
    got("600 tia NTFY ALT-1");
}

static void a_merged_alert_pages_when_only_the_other_has_recovered(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    fire("b");
    ok("sam", "merge_alert", MERGE, 2, 1);
    until(100);
    intake("RESOLVE", "a");
    fire("b");
    until(200);
    got("0 sam SMS ALT-1");
    got("100 sam SMS ALT-2");
    assert_string_equal(alert(2)->merged_into, "");
}

static void a_merge_ends_after_a_day(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    fire("b");
    ok("sam", "merge_alert", MERGE, 2, 1);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'200000s'");
    until(DAY);
    got("0 sam SMS ALT-1");
    got("86400 sam SMS ALT-2");
}

static void only_so_many_are_merged_and_shown(void **state)
{
    (void)state;
    sam_then_tia();
    declare(&rig.w, "sam", "down");
    for (int i = 1; i <= WF_LINKED_MAX + 2; i++) {
        ok("sam", "trigger_alert", ONE ",'service':'web'");
        ask("sam", "merge_alert", MERGE, i, 1);
    }
    refused(&rig.w, "TOO_MANY", "");
    assert_int_equal(brief()->n_alerts, WF_LINKED_MAX);
    assert_string_equal(brief()->alerts[0]->id, "ALT-102");
    assert_string_equal(brief()->alerts[0]->signal->summary, "INC-1: down");
    got("0 sam SMS ALT-1");
}

static void an_incident_is_declared_from_an_alert_once(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    ask("tia", "declare_incident", "'alert_id':'ALT-1'");
    refused(&rig.w, "HAS_INCIDENT", "which sam commands");
    assert_string_equal(brief()->incident->title, "down");
    assert_string_equal(brief()->incident->services[0], "web");
    until(1000);
    ok("tia", "call_commander", "'alert_id':'ALT-1'");
    got("0 sam SMS ALT-1");
    got("1000 sam SMS ALT-2");
    ask("tia", "attach_alert", ONE ",'alert_id':'ALT-2'");
    refused(&rig.w, "IS_A_CALL", "");
    declare(&rig.w, "tia", "another");
    ok("tia", "attach_alert", "'incident_id':'INC-2','alert_id':'ALT-1'");
    assert_int_equal(brief()->n_alerts, 0);
}

// --- commanders ---------------------------------------------------------------------------------

static void the_commander_rotation_is_a_target(void **state)
{
    (void)state;
    sam_then_tia();
    assert_int_equal(schedule("sam", "ic", "sam", true, 0), WF_PERMISSION_DENIED);
    chris_commands();
    steps("{'commanders':true}");
    fire("a");
    got("0 chris NTFY ALT-1");
    ok("ada", "delete_schedule", "'name':'ic'");
    ask("sam", "call_people", "'targets':['oncall:ic'],'why':'help'");
    refused(&rig.w, "NOBODY_TO_PAGE", "no commander rotation");
    for (int i = 0; i <= WF_COMMANDER_SCHEDULES_MAX; i++)
        schedule("ada", &"abcde"[i], "chris", true, 0);
    refused(&rig.w, "TOO_MANY", "");
}

static void after_five_minutes_one_tap_calls_the_commander(void **state)
{
    (void)state;
    const Wf__Delivery *d;
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       sam_then_tia());
    chris_commands();
    contact("chris", "VOICE", AFTER(200));
    for (int i = 1; i <= 3; i++) {
        fire("");
        act("sam", "acknowledge", i);
    }
    act("sam", "resolve", 1);
    until(400);
    got("0 sam SMS ALT-1");
    unsigned page =
        got("300 sam SMS ALT-2 is still open after five minutes. Call the incident commander?")
            ->page;
    for (int i = 0; i < 2; i++) {
        assert_int_equal(wf_state_delivery(rig.w.r, page, &d, NULL), WF_OK);
        assert_int_equal(d->commander_callable, i == 0);
        ok(NULL, "answer", "'page':%u,'call_commander':true", page);
        assert_string_equal(answered(), "Chris Stolt is called as incident commander");
    }
    until(500);
    got("400 chris NTFY ALT-4");
    act("sam", "resolve", 2);
    until(1000);
}

static void offers_claims_and_sitreps_call_until_they_are_settled(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0) "," AFTER(200));
    contact("tia", "NTFY", AFTER(0) "," AFTER(200));
    ok("ada", "declare_incident", "'title':'down','first_responder':'sam'");
    until(100);
    got("0 sam NTFY ALT-1");
    offer(&rig.w, "sam", IC, "", "tia");
    until(200);
    got("100 tia NTFY ALT-2");
    assert_string_equal(alert(2)->signal->summary,
                        "sam offers you IC. To take it: watchfire ic accept INC-1");
    accept_role(&rig.w, "tia", IC, "");
    until(1000);
    claim(&rig.w, "sam", IC, "", "gone");
    until(1100);
    got("1000 tia NTFY ALT-3");
    note(&rig.w, "tia", "here");
    until(3700);
    got("3600 tia NTFY ALT-4");
    sitrep(&rig.w, "tia", "still down");
    until(7400);
    got("7300 tia NTFY ALT-5");
    act("tia", "resolve", 5); // one cause, one call
    change(&rig.w, "tia", WF__INCIDENT_STATE__MAJOR);
    until(3 * DAY);
}

static void the_brief_shows_who_comes(void **state)
{
    (void)state;
    sam_then_tia();
    contact("tia", "VOICE", AFTER(100));
    ok("ada", "declare_incident", "'title':'down','call_url':'https://meet/1'");
    ok("ada", "call_people", ONE ",'targets':['tia','ricardo'],'why':'db'");
    ok("ada", "call_people", ONE ",'targets':['sam'],'why':'web'");
    got("0 tia NTFY ALT-1");
    got("0 sam SMS ALT-2");
    assert_string_equal(alert(1)->signal->url, "https://meet/1");
    act("sam", "acknowledge", 2);
    const Wf__GetBriefResponse *b = brief();
    assert_int_equal(b->n_called, 3);
    assert_int_equal(b->called[0]->answer, WF__ANSWER__ACKNOWLEDGE);
    assert_true(!b->called[1]->answer && b->called[2]->unreachable);
    assert_int_equal(recorded("cannot reach ricardo"), 1);
    change(&rig.w, "ada", WF__INCIDENT_STATE__RESOLVED);
    until(2 * DAY);
}

static void a_long_incident(void)
{
    sam_then_tia();
    declare(&rig.w, "sam", "down");
    ok("sam", "post_sitrep",
       ONE ",'what_is_broken':'a','impact':'b','being_done':'c','who':'d',"
           "'next_due_in':'86400s'");
}

static void commanders_take_turns_of_eight_hours(void **state)
{
    (void)state;
    a_long_incident();
    ask("tia", "rotate_command", ONE ",'users':['tia']");
    refused(&rig.w, "NOT_COMMANDER", "");
    ask("sam", "rotate_command", ONE);
    refused(&rig.w, "REQUIRED", "nobody would take over");
    until(1000);
    ok("sam", "rotate_command", ONE ",'users':['tia','chris']");
    until(29500);
    got("28800 tia NTFY ALT-1");
    got("29400 chris NTFY ALT-2");
    assert_int_equal(accept_role(&rig.w, "chris", IC, ""), WF_OK);
    until(58400);
    got("58300 sam SMS ALT-3");
    decline(&rig.w, "sam", IC, "");
    until(60000);
    got("58400 tia NTFY ALT-4");
    got("59000 chris NTFY ALT-5");
    assert_non_null(strstr(alert(5)->signal->summary, "Nobody of the rotation takes over"));
    change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED);
    until(3 * DAY);
}

static void a_turn_keeps_its_time_when_the_clock_is_set_back(void **state)
{
    (void)state;
    a_long_incident();
    chris_commands();
    ok("sam", "rotate_command", ONE);
    until(20000);
    note(&rig.w, "sam", "before");
    world_pass(&rig.w, -10000);
    note(&rig.w, "sam", "after");
    until(19000);
    got("18800 chris NTFY ALT-1");
    ok("sam", "rotate_command", ONE ",'stop':true");
    until(70000);
}

// --- risks --------------------------------------------------------------------------------------

static void a_change_says_who_is_hard_to_reach(void **state)
{
    (void)state;
    schedule("ada", "ops", "sam", false, 0);
    assert_true(says("sam has no contact"));
    contact("sam", "SMS", "");
    steps(STEP("sam", 60));
    assert_true(says("sam depends on one provider, sms"));
    int push = contact("sam", "NTFY", "");
    steps(STEP("sam", 70));
    assert_false(says("provider"));
    ok("ada", "delete_provider", "'name':'sms'");
    assert_true(says("sam depends on one provider, push"));
    ok("sam", "delete_contact", "'contact_id':'con-%d'", push);
    assert_true(says("no provider sends to the contacts of sam"));
    ok("tia", "take_pager", "'schedule':'ops'");
    assert_true(says("tia has no contact"));
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_VIEWER'");
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;
    const Wf__ListRisksResponse *r = query(&rig.w, &q.base);
    bool told = false;
    for (size_t i = 0; i < r->n_risks; i++)
        told |= strcmp(r->risks[i]->text, "sam has left, or is no responder") == 0;
    assert_true(told);
}

static void shifts_that_end_soon_call_the_manager_and_are_listed(void **state)
{
    (void)state;
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;
    Google__Protobuf__Timestamp now;
    contact("tia", "NTFY", "");
    schedule("tia", "ops", "sam", false, 0);
    steps("{'commanders':true}");
    until(11 * DAY);
    got("950400 tia NTFY ALT-1");
    wf_timestamp_init(&now, rig.w.now);
    q.at = &now;
    q.page_size = 1;
    const Wf__ListRisksResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_risks, 2);
    assert_int_equal(r->risks[0]->kind, WF__RISK_KIND__SHIFTS_END);
    assert_int_equal(r->risks[1]->kind, WF__RISK_KIND__UNREACHABLE);
    q.page_token = "schedule/ops";
    assert_string_equal(r->next_page_token, q.page_token);
    q.page_size = 0;
    r = query(&rig.w, &q.base);
    assert_int_equal(r->n_risks, 1);
    assert_string_equal(r->risks[0]->where, "policy p");
    assert_string_equal(r->next_page_token, "");
}

// --- pages that did not come ---------------------------------------------------------------------

static void b29_new_rules_leave_the_pager_with_who_took_it(void **state)
{
    (void)state;
    sam_then_tia();
    schedule("ada", "ops", "sam", false, 0);
    uint64_t revision = rig.w.result->seq;
    ok("tia", "take_pager", "'schedule':'ops'");
    assert_int_equal(schedule("ada", "ops", "chris", false, revision), WF_OK);
    steps("{'schedules':['ops']}");
    fire("a");
    got("0 tia NTFY ALT-1");
}

static const char *only_push_works(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "SENT" : "REFUSED";
}

static void b25_a_step_whose_pages_were_all_refused_does_not_wait(void **state)
{
    (void)state;
    sam_then_tia();
    contact("ricardo", "SMS", "");
    contact("sam", "VOICE", AFTER(80000));
    steps(STEP("sam", 600) ",{'users':['chris','ricardo']}," STEP("tia", 86400));
    rig.outcome = only_push_works;
    fire("a");
    until(1000);
    got("0 sam SMS ALT-1");
    got("0 sam VOICE ALT-1");
    got("0 chris NTFY ALT-1");
    got("0 ricardo SMS ALT-1");
    got("300 tia NTFY ALT-1");
    assert_int_equal(recorded("has failed"), 3);
    assert_int_equal(recorded("no provider is left"), 4);
}

static void b16_a_noisy_service_does_not_use_up_a_phones_limits(void **state)
{
    (void)state;
    contact("sam", "VOICE", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'zoo','policy':'p'}");
    for (int i = 0; i < 4; i++) {
        until(i * 50);
        fire("");
    }
    ok("tia", "trigger_alert", "'service':'zoo'");
    until(200);
    ok("tia", "trigger_alert", "'service':'zoo'"); // only its first goes ahead
    until(1000);
    got("0 sam VOICE ALT-1");
    got("60 sam VOICE ALT-2");
    got("120 sam VOICE ALT-3");
    got("180 sam VOICE ALT-5");
}

static int held(const char *id)
{
    Wf__ProveAlertRequest q = WF__PROVE_ALERT_REQUEST__INIT;
    int n = 0;

    q.alert_id = id;
    const Wf__ProveAlertResponse *r = query(&rig.w, &q.base);
    for (size_t i = 0; i < r->n_lines; i++)
        n += r->lines[i]->record->action == WF__PAGER_ACTION__HELD;
    return n;
}

static void b36_a_page_that_is_held_back_is_on_the_record(void **state)
{
    (void)state;
    sam_then_tia();
    for (int i = 0; i < 3; i++)
        fire("");
    assert_int_equal(held("ALT-3"), 1);
    act("sam", "acknowledge", 2);
    until(200);
    fire("");
    assert_true(held("ALT-2") == 1 && held("ALT-3") == 1);
    assert_int_equal(held("ALT-1") + held("ALT-4"), 0);
    assert_int_equal(recorded("Pages to sam by SMS wait 60 s"), 1);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-3");
    got("200 sam SMS ALT-4");
}

static void an_answer_to_all_leaves_out_what_was_reassigned(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(10));
    contact("tia", "NTFY", "");
    steps(STEP("sam", 86400));
    fire("a");
    fire("b");
    until(10);
    unsigned page = got("10 sam SMS ALT-1+1")->page;
    ok("sam", "reassign_alert", "'alert_id':'ALT-2','targets':['tia']");
    got("10 tia NTFY ALT-2");
    sms_from("sam", "1a");
    got("10 sam SMS The alerts are acknowledged, except what was reassigned");
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", page);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    sms_from("sam", "ack 2");
    got("10 sam SMS Nothing was done: ALT-2 is now with tia. To take it back, use the page's link "
        "or "
        "the console");
}

static void an_incident_is_as_severe_as_its_alert(void **state)
{
    static const struct {
        const char *alert, *id;
        int asked, is;
    } all[] = {{"CRITICAL", "INC-1", 0, 1},
               {"ERROR", "INC-2", 0, 2},
               {"WARNING", "INC-3", 0, 3},
               {"CRITICAL", "INC-4", 3, 3}};

    (void)state;
    contact("sam", "SMS", AFTER(10));
    steps(STEP("sam", 86400));
    for (int i = 0; i < 4; i++) {
        ok("sam", "trigger_alert", "'service':'web','signal':{'severity':'ALERT_SEVERITY_%s'}",
           all[i].alert);
        ok("sam", "declare_incident", "'alert_id':'ALT-%d','severity':%d", i + 1, all[i].asked);
        assert_int_equal(incident(&rig.w, all[i].id)->severity, all[i].is);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_reassigned_alert_leaves_its_people_and_still_escalates),
        PAGING_TEST(a_merged_alert_is_quiet_and_a_person_resolves_both),
        PAGING_TEST(a_merged_alert_pages_when_only_the_other_has_recovered),
        PAGING_TEST(a_merge_ends_after_a_day),
        PAGING_TEST(only_so_many_are_merged_and_shown),
        PAGING_TEST(an_incident_is_declared_from_an_alert_once),
        PAGING_TEST(the_commander_rotation_is_a_target),
        PAGING_TEST(after_five_minutes_one_tap_calls_the_commander),
        PAGING_TEST(offers_claims_and_sitreps_call_until_they_are_settled),
        PAGING_TEST(the_brief_shows_who_comes),
        PAGING_TEST(commanders_take_turns_of_eight_hours),
        PAGING_TEST(a_turn_keeps_its_time_when_the_clock_is_set_back),
        PAGING_TEST(a_change_says_who_is_hard_to_reach),
        PAGING_TEST(shifts_that_end_soon_call_the_manager_and_are_listed),
        PAGING_TEST(b29_new_rules_leave_the_pager_with_who_took_it),
        PAGING_TEST(b25_a_step_whose_pages_were_all_refused_does_not_wait),
        PAGING_TEST(b16_a_noisy_service_does_not_use_up_a_phones_limits),
        PAGING_TEST(b36_a_page_that_is_held_back_is_on_the_record),
        PAGING_TEST(an_answer_to_all_leaves_out_what_was_reassigned),
        PAGING_TEST(an_incident_is_as_severe_as_its_alert),
    };
    if (argc > 1) // paging_mutants.py
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
