// SPDX-License-Identifier: Apache-2.0
// The quiet notices and the posts that say which alerts wait for a cause, and the chat commands about them.
#include "outage_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/db/marks.h"
#include "state/core/machine.h"
#include "state/paging.h"

#define CASE(name) static void name(void **state __attribute__((unused)))
#define WAITING(at, alerts)                                                                        \
    at " sam NTFY Waiting for you: " alerts ". Symptoms do not page while you work on the cause: " \
       "db fails (ALT-1)."
#define SAM_WORKS "db fails (ALT-1), and sam is working on it"

static const char *answer_of_chat;

static const char *outcome(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "slack") == 0 ? answer_of_chat : "SENT";
}

// The rig's contact methods take no updates.
static void with_updates(void)
{
    for (int64_t id = 0;
         (id = wf_db_int(&rig.w.s->db, 0, "SELECT min(id) FROM contacts WHERE id > ?", "i", id));)
        ok("ada", "update_contact",
           "'contact':{'id':'con-%d','no_updates':false},'update_mask':'noUpdates'", (int)id);
    rig.shows_symptom_news = true;
}

static void with_channel(void)
{
    with_dependencies();
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    ok("ada", "create_team", "'team':{'name':'t','chat_channel':'#t'}");
    change_service("web", "team", "'t'");
    answer_of_chat = "SENT','message':'C1 1.5";
    rig.outcome = outcome;
    rig.shows_symptom_news = true;
}

static void answered_cause(void)
{
    raise_in("db");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
}

// Takes all messages, and returns how many have the passage.
static int drain(const char *passage)
{
    int n = 0;

    for (const struct message *m; (m = next_message());)
        n += strstr(m->line, passage) != NULL;
    return n;
}

CASE(the_owner_is_told_every_three_minutes_and_the_others_once)
{
    with_dependencies();
    with_updates();
    answered_cause();
    raise_in("web");
    raise_in("shop");
    until(60);
    got(WAITING("5", "2 alerts in shop and web"));
    got("5 ricardo NTFY 1 alert in shop is not paging you: " SAM_WORKS ".");
    got("5 tia NTFY 1 alert in web is not paging you: " SAM_WORKS ".");
    raise_with("web", "b", "CRITICAL", "");
    until(900);
    got(WAITING("185", "3 alerts in web and shop"));
}

CASE(a_post_that_names_the_incident_is_the_only_one_about_it)
{
    with_channel();
    answered_cause();
    raise_in("web");
    until(30);
    drain("");
    ok("sam", "declare_incident",
       "'title':'Down','severity':1,'alert_id':'ALT-1','services':['db','web']");
    until(100);
    assert_int_equal(drain("#t "), 1); // its edit
}

CASE(the_people_whom_an_unanswered_cause_pages_are_told)
{
    with_dependencies();
    with_updates();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("web");
    until(60);
    got(WAITING("5", "1 alert in web"));
    got("5 tia NTFY 1 alert in web is not paging you: db fails (ALT-1), and its responders are "
        "being paged.");
}

CASE(nobody_gets_an_sms_for_an_alert_that_has_not_paged_them)
{
    contact("sam", "NTFY", "");
    contact("tia", "SMS", "");
    contact("tia", "VOICE", "");
    steps(STEP("tia", 86400));
    add_service("db", "sam", "");
    change_service("web", "dependsOn", "['db']");
    with_updates();
    answered_cause();
    raise_in("web");
    until(600);
    got(WAITING("5", "1 alert in web"));
}

CASE(those_who_were_paged_are_stood_down)
{
    with_dependencies();
    with_updates();
    raise_in("web");
    until(300);
    raise_in("db");
    ok("sam", "declare_incident", "'alert_id':'ALT-2','severity':'SEVERITY_SEV3'");
    until(360);
    assert_int_equal(
        drain("You can stand down. 1 alert in web stopped paging: db fails (ALT-2), and "
              "sam is working on it in INC-1."),
        2);
}

CASE(nobody_is_told_in_shadow_mode)
{
    with_channel();
    with_updates();
    add_service("new", "tia", ",'shadow':true,'team':'t','depends_on':['db']");
    answered_cause();
    raise_in("new");
    is(2, SILENCED);
    until(600);
}

CASE(a_team_has_one_post_that_is_edited_until_the_end)
{
    with_channel();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("web");
    until(60);
    got("5 #t post: 1 alert in web is not paging: db fails (ALT-1), and its responders are being "
        "paged.");
    raise_with("web", "b", "CRITICAL", "");
    raise_in("shop");
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
    until(120);
    got("65 #t edit: 2 alerts in web are not paging: " SAM_WORKS " in INC-1.");
    recover(1);
    recover(4);
    until(180);
    got("125 #t edit: 2 alerts in web are not paging yet: db has recovered (ALT-1). Whatever does "
        "not recover too pages within 10 minutes.");
    recover(2);
    until(700);
    assert_int_equal(drain("#t edit: 1 alert in web is not paging yet"), 1);
    until(800);
    assert_int_equal(drain("#t edit: Nothing in web waits for db (ALT-1) any more: 1 alert "
                           "recovered, 1 alert went back to the team."),
                     1);
}

CASE(a_post_calls_no_expired_alert_recovered)
{
    with_channel();
    answered_cause();
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER','lease_seconds':60,"
       "'signal':{'key':'a','summary':'down'}}]");
    until(300);
    assert_int_equal(drain("#t edit: Nothing in web waits for db (ALT-1) any more: 1 alert ended "
                           "without a sign of recovery."),
                     1);
}

CASE(redacting_the_cause_edits_the_post)
{
    with_channel();
    answered_cause();
    raise_in("web");
    until(60);
    got("5 #t post: 1 alert in web is not paging: " SAM_WORKS ".");
    ok("ada", "redact_text", "'alert_id':'ALT-1'");
    until(120);
    const struct message *edit = next_message();
    assert_non_null(edit);
    assert_true(strstr(edit->line, "#t edit: 1 alert in web") && !strstr(edit->line, "db fails"));
}

CASE(a_post_that_cannot_be_edited_is_followed_only_by_the_end)
{
    with_channel();
    answer_of_chat = "SENT";
    answered_cause();
    raise_in("web");
    until(60);
    got("5 #t post: 1 alert in web is not paging: " SAM_WORKS ".");
    raise_with("web", "b", "CRITICAL", "");
    until(120);
    recover(2);
    recover(3);
    until(180);
    got("125 #t post: Nothing in web waits for db (ALT-1) any more: 2 alerts recovered.");
}

CASE(a_post_names_no_quiet_incident)
{
    with_channel();
    answered_cause();
    ok("sam", "declare_restricted",
       "'salt':" KEY ",'request':{'alert_id':'ALT-1','severity':'SEVERITY_SEV3'},"
       "'visibility':'INCIDENT_VISIBILITY_QUIET'");
    raise_in("web");
    until(60);
    got("5 #t post: 1 alert in web is not paging: " SAM_WORKS ".");
}

CASE(a_storm_of_many_services_is_told_over_several_ticks)
{
    enum { SERVICES = 45 };
    char name[16];

    with_dependencies();
    with_updates();
    answered_cause();
    for (int i = 0; i < SERVICES; i++) {
        snprintf(name, sizeof name, "s%02d", i);
        add_service(name, "tia", ",'depends_on':['db']");
        raise_in(name);
    }
    until(60);
    got(WAITING("5", "45 alerts in s00, s01 and 43 more services"));
    got("5 tia NTFY 45 alerts in s00, s01 and 43 more services are not paging you: " SAM_WORKS ".");
}

// SQLite's steps are the same on every machine.
static int64_t steps_taken(void)
{
    int64_t steps = 0;

    for (sqlite3_stmt *q = NULL; (q = sqlite3_next_stmt(rig.w.s->db.conn, q));)
        steps += sqlite3_stmt_status(q, SQLITE_STMTSTATUS_VM_STEP, true);
    return steps;
}

static int64_t steps_to_report(int from, int to, int64_t at)
{
    char key[16];

    for (int i = from; i < to; i++) {
        snprintf(key, sizeof key, "k%d", i);
        raise_with("web", key, "CRITICAL", "");
    }
    until(at + 4);
    steps_taken();
    until(at + 5);
    int64_t steps = steps_taken();
    until(at + 200);
    assert_int_equal(drain("Waiting for you"), 1);
    return steps;
}

CASE(the_work_of_a_report_does_not_grow_with_the_symptoms)
{
    with_channel();
    with_updates();
    answered_cause();
    int64_t few = steps_to_report(0, 2, 0);
    assert_in_range(steps_to_report(2, 500, 200), 1, 2 * few);
}

static int type(const char *user, const char *text)
{
    static unsigned id;

    return ask(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','text':'%s'", *user, ++id,
               text);
}

CASE(chat_commands_hold_and_release_with_the_typist_s_rights)
{
    without_dependencies();
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    ok("ada", "create_team", "'team':{'name':'t'}");
    change_service("web", "team", "'t'");
    contact("sam", "SLACK", AFTER(3000));
    contact("ricardo", "SLACK", AFTER(3000));
    answered_cause();
    raise_in("web");
    raise_in("shop");
    assert_int_equal(drain("ALT-"), 2);
    type("sam", "hold ALT-1");
    refused(&rig.w, "REQUIRED", "hold behind ALT-42");
    type("ricardo", "hold behind 1");
    refused(&rig.w, "NOT_INVOLVED", "");
    assert_int_equal(type("sam", "hold 2 alt-3 behind ALT-1"), WF_OK);
    assert_string_equal(answered(),
                        "The alerts of web and shop wait while somebody works on ALT-1.");
    until(60);
    is(2, SILENCED);
    assert_int_equal(type("ricardo", "release team t behind ALT-1"), WF_OK);
    assert_string_equal(answered(),
                        "Released 1 alert in web from waiting for ALT-1. Paging starts now.");
    until(61);
    got("60 tia NTFY ALT-2");
    is(3, SILENCED);
    assert_int_equal(type("ricardo", "release web behind ALT-1"), WF_OK);
    assert_non_null(strstr(answered(), "Nothing was done"));
}

static int open_at_schema_9(void **state)
{
    world_schema = WF_SCHEMA_9;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

// Old logs replay to the same replies.
CASE(the_help_of_schema_9_has_no_later_command)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", AFTER(3000));
    type("sam", "help");
    assert_null(strstr(answered(), "undo"));
    type("sam", "help hold");
    assert_null(strstr(answered(), "region="));
    type("sam", "undo 1");
    assert_true(strstr(answered(), "there is no") && !strstr(answered(), "mean undo"));
}

static void symptom_stops_paging(void)
{
    with_dependencies();
    with_updates();
    raise_in("web");
    until(60);
    raise_in("db");
    act("sam", "acknowledge", 2);
    drain("");
}

CASE(who_was_stood_down_hears_no_resolved)
{
    symptom_stops_paging();
    until(600);
    assert_int_equal(drain("tia NTFY You can stand down"), 1);
    act("ada", "resolve", 1);
    until(900);
    assert_int_equal(drain(" tia "), 0);
    assert_int_equal(wf_mark(&rig.w.s->db, WF_MARK_STOOD_DOWN, "1", "tia"), 0);
}

CASE(who_was_not_stood_down_yet_hears_resolved)
{
    symptom_stops_paging();
    act("ada", "resolve", 1);
    until(900);
    assert_int_equal(drain("tia NTFY Ada resolved ALT-1"), 1);
}

CASE(who_is_paged_again_after_standing_down_hears_resolved)
{
    symptom_stops_paging();
    until(600);
    ok("tia", "release_alerts", "'behind':'ALT-2','services':['web']");
    until(700);
    assert_int_equal(drain("tia NTFY ALT-1"), 1);
    act("ada", "resolve", 1);
    until(800);
    assert_int_equal(drain("tia NTFY Ada resolved ALT-1"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(who_was_stood_down_hears_no_resolved),
        PAGING_TEST(who_was_not_stood_down_yet_hears_resolved),
        PAGING_TEST(who_is_paged_again_after_standing_down_hears_resolved),
        PAGING_TEST(the_owner_is_told_every_three_minutes_and_the_others_once),
        PAGING_TEST(a_post_that_names_the_incident_is_the_only_one_about_it),
        PAGING_TEST(the_people_whom_an_unanswered_cause_pages_are_told),
        PAGING_TEST(nobody_gets_an_sms_for_an_alert_that_has_not_paged_them),
        PAGING_TEST(those_who_were_paged_are_stood_down),
        PAGING_TEST(nobody_is_told_in_shadow_mode),
        PAGING_TEST(a_team_has_one_post_that_is_edited_until_the_end),
        PAGING_TEST(a_post_calls_no_expired_alert_recovered),
        PAGING_TEST(redacting_the_cause_edits_the_post),
        PAGING_TEST(a_post_that_cannot_be_edited_is_followed_only_by_the_end),
        PAGING_TEST(a_post_names_no_quiet_incident),
        PAGING_TEST(a_storm_of_many_services_is_told_over_several_ticks),
        PAGING_TEST(the_work_of_a_report_does_not_grow_with_the_symptoms),
        PAGING_TEST(chat_commands_hold_and_release_with_the_typist_s_rights),
        cmocka_unit_test_setup_teardown(the_help_of_schema_9_has_no_later_command, open_at_schema_9,
                                        rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
