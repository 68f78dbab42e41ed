// SPDX-License-Identifier: Apache-2.0
// Who hears what of an incident: the commander, a team's channel, and the general channel.
#include "state/chat/slack_rig.h"

#include <stdio.h>
#include <string.h>

#define CHANNELS ",'chat_channel':'#all','incident_channels':['#a']"
#define ASKED    "Does anybody need support?"

static int press(const char *user, const char *command)
{
    static unsigned id;

    return ask(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','text':'%s'", *user, ++id,
               command);
}

static void with_commander(void)
{
    connect_slack(CHANNELS);
    contact("ricardo", "SLACK", "");
    contact("sam", "SLACK", "");
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    until(10);
}

static void declare_restricted(const char *title, Wf__IncidentVisibility visibility)
{
    ok("ricardo", "declare_restricted",
       "'request':{'title':'%s','severity':3,'services':['web']},'visibility':%d,'salt':" KEY,
       title, (int)visibility);
}

static void with_team(const char *channel)
{
    connect_slack(",'chat_channel':'#all'");
    ok("ada", "create_team", "'team':{'name':'t','chat_channel':'%s'}", channel);
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    ok("ada", "create_service", "'service':{'name':'api','policy':'p','team':'t'}");
}

CASE(a_change_of_role_mentions_everybody_only_in_the_incidents_channel)
{
    with_commander();
    assert_string_equal(next_with("#a @all"),
                        "1 #a @all: Ricardo is now the incident commander in INC-1");
    got("1 #all Ricardo is now the incident commander in INC-1");
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':2,'group':'database','to':'sam'");
    assert_int_equal(press("sam", "accept INC-1"), WF_OK);
    until(20);
    assert_string_equal(next_with("#all"),
                        "10 #all sam is now the operations lead for database in INC-1");
    drain("");
}

// --- the commander ------------------------------------------------------------------------------

CASE(only_the_commander_is_asked_and_an_old_button_answers_nothing)
{
    with_commander();
    drain("");
    until(400);
    got("300 Ur post: " ASKED " (INC-1: Down)");
    assert_int_not_equal(press("sam", "prompt INC-1 1 No"), WF_OK);
    assert_int_equal(press("ricardo", "prompt INC-1 1 No"), WF_OK);
    until(800);
    got("400 the commander of INC-1 edit: Closed: " ASKED " (INC-1)");
    got("700 Ur post: Does anybody need a break or sleep? (INC-1: Down)");
    press("ricardo", "prompt INC-1 1 Yes");
    refused(&rig.w, "NO_PROMPT", "");
    press("ricardo", "prompt INC-1 x Yes");
    refused(&rig.w, "REQUIRED", "answer TEXT");
    assert_int_equal(press("ricardo", "prompt INC-1 2 Later"), WF_OK);
    until(1200);
    assert_int_equal(drain("Ur post: Does anybody need a break"), 1);
}

CASE(a_new_commander_is_asked_too)
{
    with_commander();
    until(400);
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':1,'to':'sam'");
    assert_int_equal(press("sam", "accept INC-1"), WF_OK);
    until(410);
    assert_int_equal(drain("Us post: " ASKED), 1);
}

CASE(no_channel_hears_that_a_sitrep_is_due)
{
    with_commander();
    until(400);
    drain("");
    until(3700);
    assert_string_equal(next_with("Ur post"),
                        "3360 Ur post: Sitrep 1 is due in 4 min (INC-1: Down)");
    assert_string_equal(next_with("ricardo SLACK"), "3600 ricardo SLACK ALT-1");
    assert_int_equal(drain("#a"), 0);
}

CASE(a_private_incident_asks_nothing_in_chat)
{
    connect_slack(CHANNELS);
    contact("ricardo", "SLACK", "");
    declare_restricted("Leak", WF__INCIDENT_VISIBILITY__PRIVATE);
    until(400);
}

// --- teams --------------------------------------------------------------------------------------

CASE(a_team_gets_one_post_which_follows_the_incident)
{
    with_team("#t");
    ok("ricardo", "declare_incident", "'title':'Down','severity':3,'services':['web','api']");
    until(10);
    assert_string_equal(next_with("#t"), "3 #t post: INC-1 (SEV3) affects web, api: Down");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'A'");
    until(20);
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','severity':1}");
    until(30);
    assert_string_equal(next_with("#t"), "23 #t edit: INC-1 (SEV1) affects web, api: Down");
    ok("ricardo", "change_incident_state", "'incident_id':'INC-1','to':4");
    until(40);
    assert_string_equal(next_with("#t"), "33 #t edit: INC-1 (SEV1) is resolved: Down");
    assert_int_equal(drain("#t"), 0);
}

CASE(a_team_hears_when_its_service_is_added_and_a_webhook_also_of_the_end)
{
    with_team("#t");
    fault.passage = "#t";
    fault.outcome = "SENT";
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    until(10);
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','services':['web']}");
    until(20);
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','severity':1}");
    until(30);
    ok("ricardo", "change_incident_state", "'incident_id':'INC-1','to':4");
    until(40);
    assert_string_equal(next_with("#t"), "13 #t post: INC-1 (SEV3) affects web: Down");
    assert_string_equal(next_with("#t"), "33 #t post: INC-1 (SEV1) is resolved: Down");
    assert_int_equal(drain("#t"), 0);
}

CASE(a_team_hears_of_no_private_incident_and_of_a_quiet_one_when_it_is_announced)
{
    with_team("#t");
    declare_restricted("Leak", WF__INCIDENT_VISIBILITY__PRIVATE);
    declare_restricted("Slow", WF__INCIDENT_VISIBILITY__QUIET);
    until(10);
    got("nothing");
    ok("ricardo", "announce_incident", "'incident_id':'INC-2'");
    until(20);
    assert_string_equal(next_with("#t"), "13 #t post: INC-2 (SEV3) affects web: Slow");
    assert_int_equal(drain("#t"), 0);
}

CASE(the_general_channel_gets_no_second_post_as_a_teams_channel)
{
    with_team("#all");
    ok("ricardo", "declare_incident", "'title':'Down','severity':3,'services':['web']");
    until(10);
    assert_int_equal(drain("Down"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_change_of_role_mentions_everybody_only_in_the_incidents_channel),
        PAGING_TEST(only_the_commander_is_asked_and_an_old_button_answers_nothing),
        PAGING_TEST(a_new_commander_is_asked_too),
        PAGING_TEST(no_channel_hears_that_a_sitrep_is_due),
        PAGING_TEST(a_private_incident_asks_nothing_in_chat),
        PAGING_TEST(a_team_gets_one_post_which_follows_the_incident),
        PAGING_TEST(a_team_hears_when_its_service_is_added_and_a_webhook_also_of_the_end),
        PAGING_TEST(a_team_hears_of_no_private_incident_and_of_a_quiet_one_when_it_is_announced),
        PAGING_TEST(the_general_channel_gets_no_second_post_as_a_teams_channel),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
