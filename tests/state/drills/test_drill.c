// SPDX-License-Identifier: Apache-2.0
// Drills.
#include "paging_rig.h"

#include <string.h>

#include "base/limits/state.h"
#include "state/core/machine.h"

#define ONE "'incident_id':'INC-1'"
#define IC  WF__INCIDENT_ROLE__COMMANDER
#define CUES                                                                                       \
    "{'alert':'Errors rise'},{'at':'600s','fact':'A region is lost'},"                             \
    "{'at':'6000s','from':'Support','message':'What do we say?'}"

static int start(const char *cues)
{
    return ask("ricardo", "start_drill",
               "'scenario':{'name':'fire','title':'Down','cues':[%s]},'speed':10,"
               "'participants':['sam','chris']",
               cues);
}

static const Wf__Drill *drill(void)
{
    Wf__GetDrillRequest q = WF__GET_DRILL_REQUEST__INIT;

    q.incident_id = INC;
    const Wf__GetDrillResponse *r = query(&rig.w, &q.base);
    return r ? r->drill : NULL;
}

static void cues_are_played_at_their_times_and_page_who_takes_part(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    contact("ricardo", "SMS", "");
    assert_int_equal(start(CUES), WF_OK);
    until(59);
    got("0 sam SMS ALT-1");
    assert_true(alert(1)->drill);
    assert_string_equal(alert(1)->signal->summary, "[DRILL] Errors rise");
    assert_int_equal(drill()->played, 1);
    until(60);
    assert_string_equal(newest_event(&rig.w)->text, "Fact: A region is lost");
    until(600); // a sitrep is due meanwhile, and its commander takes no part
    assert_int_equal(recorded("Message from Support: What do we say?"), 1);
    assert_int_equal(recorded("cannot reach chris"), 1);
}

static void it_pages_nobody_else(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    assert_int_equal(start("{'fact':'x'}"), WF_OK);
    ask("chris", "call_people", ONE ",'targets':['tia'],'why':'come'");
    refused(&rig.w, "IS_A_DRILL", "tia takes no part");
    ok("chris", "call_people", ONE ",'targets':['tia','sam'],'why':'come'");
    assert_int_equal(offer(&rig.w, "ricardo", IC, "", "tia"), WF_FAILED_PRECONDITION);
    refused(&rig.w, "IS_A_DRILL", "tia takes no part");
    until(100);
    got("0 sam SMS ALT-1");
    assert_string_equal(alert(1)->signal->summary, "[DRILL] come");
    assert_int_equal(recorded("lacks somebody: tia takes no part"), 1);
}

static void it_is_never_taken_for_a_real_one(void **state)
{
    (void)state;
    assert_int_equal(start("{'fact':'x'}"), WF_OK);
    announced(&rig.w, "[DRILL] @all: IC -> Ricardo");
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','title':'Real!'}");
    assert_string_equal(incident(&rig.w, INC)->title, "[DRILL] Real!");
    ask("ricardo", "update_incident", "'incident':{'id':'INC-1'},'update_mask':'drill'");
    refused(&rig.w, "NOT_CHANGEABLE", "");
    assert_int_equal(note(&rig.w, "sam", "a note"), WF_OK);
    assert_true(newest_event(&rig.w)->drill && incident(&rig.w, INC)->drill);

    assert_int_equal(declare(&rig.w, "ricardo", "Real"), WF_OK);
    assert_false(newest_event(&rig.w)->drill);
    ask("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    refused(&rig.w, "IS_A_DRILL", "");
    ask("ricardo", "merge_incident", ONE ",'into':'INC-2'");
    refused(&rig.w, "IS_A_DRILL", "");
    ask("sam", "trigger_alert", ONE ",'service':'web'");
    refused(&rig.w, "IS_A_DRILL", "");
    ask("ricardo", "stop_drill", "'incident_id':'INC-2'");
    refused(&rig.w, "NOT_A_DRILL", "");

    ok("ricardo", "stop_drill", ONE);
    ok("sam", "update_postmortem",
       "'postmortem':{" ONE ",'apology':'a','what_happened':'b','remedy':'c'}");
    ask("ricardo", "publish_postmortem", ONE ",'on_status_site':true");
    refused(&rig.w, "IS_A_DRILL", "customers");
    ok("ricardo", "publish_postmortem", ONE ",'notify':'STAKEHOLDER_NOTICE_ALWAYS'");
    assert_int_equal(newest_event(&rig.w)->postmortem->stakeholders_get, 0);
}

static void its_mark_outlives_a_restart(void **state)
{
    struct world w;
    Wf__StartDrillRequest r = WF__START_DRILL_REQUEST__INIT;
    Wf__Scenario s = WF__SCENARIO__INIT;
    Wf__Cue cue = WF__CUE__INIT, *cues = &cue;

    (void)state;
    cue.fact = s.name = s.title = "x";
    s.cues = &cues;
    s.n_cues = 1;
    r.scenario = &s;
    world_open_dir(&w);
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    world_reopen(&w);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_true(newest_event(&w)->drill && newest_event(&w)->what_case == WF__EVENT__WHAT_CUE);
    world_close(&w);
}

static void the_report_says_how_it_went(void **state)
{
    (void)state;
    assert_int_equal(start(CUES), WF_OK);
    until(40);
    act("sam", "acknowledge", 1);
    until(70);
    act("chris", "acknowledge", 1);
    assert_int_equal(claim(&rig.w, "sam", IC, "", "first responder"), WF_OK);
    assert_string_equal(incident(&rig.w, INC)->commander, "sam");
    until(100);
    assert_int_equal(status(&rig.w, "sam", WF__STATUS_KIND__ISSUE, "We look."), WF_OK);
    ok("sam", "answer_prompt", ONE ",'answer':'no'");
    assert_int_equal(sitrep(&rig.w, "sam", "in time: the next is due in 6 minutes"), WF_OK);
    until(461);
    assert_int_equal(sitrep(&rig.w, "sam", "late"), WF_OK);
    assert_int_equal(offer(&rig.w, "sam", IC, "", "chris"), WF_OK);
    assert_int_equal(accept_role(&rig.w, "chris", IC, ""), WF_OK);
    until(900);
    ask("sam", "stop_drill", ONE);
    refused(&rig.w, "NOT_COMMANDER", "");
    ok("ricardo", "stop_drill", ONE);
    const Wf__Drill *d = drill();
    assert_int_equal(wf_duration_ms(d->to_acknowledge), 40000);
    assert_int_equal(wf_duration_ms(d->to_commander), 70000);
    assert_int_equal(wf_duration_ms(d->to_status_post), 100000);
    assert_true(d->sitreps == 2 && d->missed_sitreps == 2 && d->hand_offs == 1);
    assert_true(d->loop_answers == 1 && d->ended_at);
    assert_int_equal(recorded("cannot reach"), 1);
}

static void resolving_ends_its_cues(void **state)
{
    (void)state;
    assert_int_equal(start("{'at':'100s','alert':'x'}"), WF_OK);
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    until(1000);
    assert_int_equal(drill()->played, 0);
}

static void drills_make_no_storm_for_a_real_alert(void **state)
{
    const struct message *m;
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 3600));
    for (int i = 0; i < WF_DRILLS_MAX; i++)
        assert_int_equal(
            start("{'alert':'a'},{'at':'700s','alert':'b'},{'at':'1300s','alert':'c'}"), WF_OK);
    until(140);
    while (next_message())
        continue;
    fire("real");
    until(200);
    assert_non_null(m = next_message());
    assert_string_equal(m->line, rig.w.s->schema < WF_SCHEMA_5 ? "190 sam NTFY ALT-13"
                                                               : "140 sam NTFY ALT-13");
    recorded("cannot reach chris");
}

static void before_the_migration_a_drill_uses_the_rate_limit(void **state)
{
    world_schema = 4;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    drills_make_no_storm_for_a_real_alert(state);
    rig_close(state);
}

static void a_director_who_is_removed_pages_no_more(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    assert_int_equal(start("{'at':'100s','alert':'Log in here'}"), WF_OK);
    ok("ada", "revoke_role", "'name':'ricardo'");
    until(20);
    assert_int_equal(drill()->played, 0);
}

static void a_scenario_is_checked(void **state)
{
    (void)state;
    start("");
    blamed(&rig.w, 0, "scenario.cues", 1);
    start("{'at':'9s','fact':'a'},{'at':'8s','fact':'b'},{'at':'9s','fact':'c','alert':'d'}");
    blamed(&rig.w, 0, "scenario.cues[1].at", 0);
    blamed(&rig.w, 1, "scenario.cues[2].fact", 0);
    assert_null(drill());
    for (int i = 0; i < WF_DRILLS_MAX; i++)
        assert_int_equal(start("{'fact':'x'}"), WF_OK);
    start("{'fact':'x'}");
    refused(&rig.w, "TOO_MANY", "stop one");
    ok("ricardo", "stop_drill", ONE);
    assert_int_equal(start("{'fact':'x'}"), WF_OK);
}

static void a_real_incident_takes_a_drills_channel(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','incident_channels':['#a']}");
    assert_int_equal(start("{'at':'50s','fact':'first'},{'at':'500s','fact':'second'}"), WF_OK);
    until(10);
    assert_int_equal(declare(&rig.w, "chris", "Real"), WF_OK);
    until(100);
    assert_non_null(strstr(next_message()->line, "0 #a [DRILL] New: "));
    got("1 #a [DRILL] Ricardo is now the incident commander in INC-1");
    got("5 #a [DRILL] Fact: first");
    assert_non_null(strstr(next_message()->line, "10 #a New: "));
    got("11 #a @all: Chris Stolt is now the incident commander in INC-2");
}

static void a_thiefs_drill_plays_no_more_cues(void **state)
{
    (void)state;
    ok("ricardo", "create_token", "'secret_hash':" KEY ",'request':{'name':'t'}");
    rig.w.token = 1;
    assert_int_equal(start("{'at':'600s','fact':'A lie'}"), WF_OK);
    ok("ada", "revoke_token", "'id':'tok-1'");
    until(100);
    assert_int_equal(drill()->played, 0);
    ok("ricardo", "adopt_grants", "'ids':['drill/INC-1']");
    until(170);
    assert_int_equal(drill()->played, 1);
    ok("ricardo", "stop_drill", ONE);
    assert_int_equal(ask("ada", "adopt_grants", "'ids':['drill/INC-1']"), WF_NOT_FOUND);
}

static void the_form_proposes_the_drills_interval_of_sitreps(void **state)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    (void)state;
    assert_int_equal(start("{'fact':'x'}"), WF_OK);
    q.incident_id = INC;
    const Wf__GetBriefResponse *brief = query(&rig.w, &q.base);
    assert_int_equal(brief->sitrep_interval->seconds, 3600 / 10);
}

static void it_has_only_components_of_the_status_page(void **state)
{
    (void)state;
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':['API','Production']}");
    ok("ricardo", "start_drill",
       "'scenario':{'name':'fire','title':'Down','component_groups':['Production','Development'],"
       "'cues':[{'fact':'x'}]}");
    assert_int_equal(incident(&rig.w, INC)->n_component_groups, 1);
    ok("ricardo", "post_status",
       "'request':{" ONE ",'kind':1,'title':'Errors','body':'We are looking into it.'}");
}

static void its_stand_down_has_one_mark(void **state)
{
    (void)state;
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "NTFY", ""));
    assert_int_equal(start("{'alert':'Errors rise'}"), WF_OK);
    until(10);
    got("0 sam NTFY ALT-1");
    ok("ricardo", "stop_drill", ONE);
    until(100);
    got("10 sam NTFY [DRILL] INC-1 is resolved, and you can stand down: Down");
    recorded("cannot reach chris");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(it_has_only_components_of_the_status_page),
        PAGING_TEST(its_stand_down_has_one_mark),
        PAGING_TEST(cues_are_played_at_their_times_and_page_who_takes_part),
        PAGING_TEST(it_pages_nobody_else),
        PAGING_TEST(the_form_proposes_the_drills_interval_of_sitreps),
        PAGING_TEST(it_is_never_taken_for_a_real_one),
        cmocka_unit_test(its_mark_outlives_a_restart),
        PAGING_TEST(the_report_says_how_it_went),
        PAGING_TEST(resolving_ends_its_cues),
        cmocka_unit_test(before_the_migration_a_drill_uses_the_rate_limit),
        PAGING_TEST(a_director_who_is_removed_pages_no_more),
        PAGING_TEST(drills_make_no_storm_for_a_real_alert),
        PAGING_TEST(a_scenario_is_checked),
        PAGING_TEST(a_real_incident_takes_a_drills_channel),
        PAGING_TEST(a_thiefs_drill_plays_no_more_cues),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
