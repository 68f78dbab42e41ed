// SPDX-License-Identifier: Apache-2.0
// A person takes part in an incident once, however they came to it.
#include "paging_rig.h"

#include <string.h>

#include "chat/slack_rig.h"

#define ONE         "'incident_id':'INC-1'"
#define STATE(name) WF__PARTICIPANT_STATE__##name

static void reachable(const char *user)
{
    ok(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact(user, "NTFY", AFTER(0) "," AFTER(120)));
}

static void sam_commands(void)
{
    reachable("sam");
    reachable("tia");
    reachable("chris");
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
}

static void ask_tia(const char *incident)
{
    ok("sam", "call_people", "'incident_id':'%s','targets':['tia'],'why':'Help'", incident);
}

static Wf__ParticipantState state_of(const char *user)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    q.incident_id = "INC-1";
    const Wf__GetBriefResponse *b = query(&rig.w, &q.base);
    for (size_t i = 0; i < b->n_participants; i++)
        if (strcmp(b->participants[i]->user, user) == 0)
            return b->participants[i]->state;
    return STATE(UNSPECIFIED);
}

static void assert_tia_has_joined(void)
{
    until(31);
    drain("");
    assert_int_equal(state_of("tia"), STATE(WORKING));
    until(900);
    for (const struct message *m; (m = next_message());)
        if (strstr(m->line, "tia NTFY ALT-") || strstr(m->line, "did not answer"))
            fail_msg("%s", m->line);
}

CASE(accepting_a_role_answers_the_request)
{
    sam_commands();
    ask_tia("INC-1");
    assert_int_equal(state_of("tia"), STATE(ASKED));
    until(30);
    assert_int_equal(offer(&rig.w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "tia"), WF_OK);
    assert_int_equal(accept_role(&rig.w, "tia", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    assert_tia_has_joined();
}

CASE(a_note_answers_a_postponed_request)
{
    sam_commands();
    ask_tia("INC-1");
    act("tia", "snooze", 1);
    until(30);
    assert_int_equal(state_of("tia"), STATE(ASKED));
    ok("tia", "add_note", ONE ",'text':'The pool is full'");
    assert_tia_has_joined();
}

CASE(accepting_one_request_answers_the_others)
{
    sam_commands();
    ask_tia("INC-1");
    ask_tia("INC-1");
    until(30);
    act("tia", "acknowledge", 2);
    assert_tia_has_joined();
}

CASE(joining_an_incident_answers_the_request_of_its_duplicate)
{
    sam_commands();
    assert_int_equal(declare(&rig.w, "sam", "Cards fail"), WF_OK);
    ask_tia("INC-1");
    act("tia", "acknowledge", 1);
    until(30);
    ask_tia("INC-2");
    ok("sam", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    assert_tia_has_joined();
}

CASE(declining_a_role_is_no_work_and_a_later_request_pages)
{
    sam_commands();
    ok("tia", "add_note", ONE ",'text':'Good night'");
    until(10);
    ask_tia("INC-1");
    assert_int_equal(offer(&rig.w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "tia"), WF_OK);
    assert_int_equal(decline(&rig.w, "tia", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    until(20);
    drain("");
    until(200);
    assert_int_equal(drain("tia NTFY ALT-1"), 1);
    assert_int_equal(state_of("tia"), STATE(ASKED));
    act("tia", "escalate", 1);
    assert_int_equal(state_of("tia"), STATE(GONE));
}

CASE(the_owner_of_a_task_and_a_claimant_hear_the_end)
{
    sam_commands();
    ok("sam", "add_task", ONE ",'title':'Check the queue','owner':'tia'");
    ok("chris", "claim_role", ONE ",'role':'INCIDENT_ROLE_COMMANDER','reason':'No answer'");
    until(10);
    drain("");
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    until(600);
    assert_int_equal(drain("you can stand down"), 2);
}

CASE(a_merge_keeps_the_duplicates_services)
{
    Wf__GetIncidentRequest q = WF__GET_INCIDENT_REQUEST__INIT;

    ok("sam", "declare_incident", "'title':'Checkout fails','services':['checkout']");
    ok("sam", "declare_incident", "'title':'Queries hang','services':['database','checkout']");
    ok("sam", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    q.incident_id = "INC-1";
    const Wf__Incident *kept = ((const Wf__GetIncidentResponse *)query(&rig.w, &q.base))->incident;
    assert_int_equal(kept->n_services, 2);
    assert_string_equal(kept->services[1], "database");
}

CASE(command_is_offered_when_the_commander_loses_the_role)
{
    sam_commands();
    reachable("ada");
    ask_tia("INC-1");
    act("tia", "acknowledge", 1);
    until(2000);
    drain("");
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_VIEWER'");
    until(2001);
    assert_int_equal(drain("tia NTFY ALT-"), 1);
    assert_non_null(strstr(alert(2)->signal->summary, "sam can no longer hold"));
    assert_int_equal(decline(&rig.w, "tia", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    until(2002);
    assert_int_equal(drain("ada NTFY ALT-"), 1);
    assert_int_equal(accept_role(&rig.w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    until(3000);
    assert_int_equal(drain("tia NTFY ALT-"), 0);
}

// Each test checks the messages that it is about.
static int close_rig(void **state)
{
    (void)state;
    rig_discard();
    return 0;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, close_rig)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(accepting_a_role_answers_the_request),
        TEST(a_note_answers_a_postponed_request),
        TEST(accepting_one_request_answers_the_others),
        TEST(joining_an_incident_answers_the_request_of_its_duplicate),
        TEST(declining_a_role_is_no_work_and_a_later_request_pages),
        TEST(the_owner_of_a_task_and_a_claimant_hear_the_end),
        TEST(a_merge_keeps_the_duplicates_services),
        TEST(command_is_offered_when_the_commander_loses_the_role),
    };

    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
