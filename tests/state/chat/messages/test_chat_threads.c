// SPDX-License-Identifier: Apache-2.0
// What a Teams bot sends: pages, cards, their edits, and a thread for each incident.
#include "state/chat/teams_rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "state/chat/messages/incident_channel.h"

#define GENERAL ",'chat_channel':'Ops/Alerts'"
#define THREAD  "19:alerts;messageid=1"
#define REFUSED "REFUSED','detail':'HTTP 403','recipient_specific':true,'receipt':'"
#define ASKED   "Does anybody need support?"

// Takes all messages. Returns those that have the passage, one on each line and without their times.
static const char *all_with(const char *passage)
{
    static char all[4000];
    size_t n = 0;

    *all = '\0';
    for (const struct message *m; (m = next_message());)
        if (strstr(m->line, passage) && n < sizeof all - sizeof m->line - 1)
            n += (size_t)snprintf(all + n, sizeof all - n, "%s\n", strchr(m->line, ' ') + 1);
    return all;
}

static void expect_in(const char *all, const char *passage)
{
    if (!strstr(all, passage))
        fail_msg("\"%s\" is not in:\n%s", passage, all);
}

static void declare_down(void)
{
    ok("ricardo", "declare_incident", "'title':'Down','severity':3");
    until(20);
}

// --- pages and cards ---

CASE(a_page_and_its_card_are_edited_when_the_alert_is_acknowledged)
{
    connect_teams(GENERAL);
    add_teams_contact("sam");
    ok("ada", "create_team", "'team':{'name':'t','chat_channel':'teams-bot:19:alerts'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    steps(STEP("sam", 86400));
    fire("a");
    until(5);
    got("0 sam TEAMS_BOT ALT-1");
    unsigned card =
        got("0 19:alerts card ALT-1")->page; // one, although two settings name the channel
    ok(NULL, "button", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE','member':'29:sam','id':'p'", card);
    until(10);
    got("5 19:alerts edit ALT-1");
    got("5 sam edit: Acknowledged by sam");
    ok(NULL, "button", "'page':%u,'answer':'ANSWER_RESOLVE','member':'29:sam','id':'p'", card);
    assert_string_equal(answered(), "Nothing was done: this press has had its answer");
}

CASE(a_match_alone_is_not_paged)
{
    connect_teams("");
    match_in_teams("sam");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    fire("a");
    until(5);
    got("0 sam NTFY ALT-1");
}

static const char *sms_is_refused(const char *node, const char *provider)
{
    return strcmp(provider, "sms") == 0 ? "REFUSED" : teams_outcome(node, provider);
}

CASE(a_message_in_teams_wakes_nobody)
{
    connect_teams("");
    add_teams_contact("sam");
    contact("sam", "SMS", "");
    contact("chris", "NTFY", "");
    steps(STEP("sam", 1800) "," STEP("chris", 1800));
    rig.outcome = sms_is_refused;
    fire("a");
    until(10);
    assert_string_equal(next_with("chris"), "0 chris NTFY ALT-1");
    drain("");
    assert_int_equal(recorded("has failed") + recorded("no provider is left to try"), 2);
    assert_int_equal(recorded("does not wait"), 1);
}

CASE(cards_and_edits_keep_their_pace_and_a_page_waits_for_neither)
{
    enum { ALERTS = 8, BURST = 4 };
    char key[8];

    connect_teams(GENERAL);
    add_teams_contact("tia");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    for (int i = 0; i < ALERTS; i++) {
        (void)snprintf(key, sizeof key, "k%d", i);
        fire(key);
    }
    until(100);
    for (int i = 0; i < ALERTS; i++)
        assert_int_equal(strtol(next_with(" card "), NULL, 10), 2 * i);
    drain("");
    for (int i = 1; i <= ALERTS; i++)
        act("sam", "acknowledge", i);
    until(101);
    ok("ricardo", "call_people", "'targets':['tia'],'why':'come'");
    until(102);
    const char *all = all_with("");
    expect_in(all, "19:alerts edit ALT-4\ntia TEAMS_BOT ALT-9\n");
    assert_null(strstr(all, "edit ALT-6"));
    until(200);
    assert_int_equal(drain(" edit "), ALERTS - BURST - 1);
}

CASE(a_matched_member_gets_notices_where_there_is_a_provider)
{
    connect_slack("");
    connect_teams("");
    match_in_teams("sam");
    ok(NULL, "chat_members",
       "'provider':'slack','members':[{'id':'US','full':true,'email':'sam@example.org'}]");
    ok("ada", "delete_provider", "'name':'slack'");
    declare_down();
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'Restart it','owner':'sam'");
    until(30);
    expect_in(all_with("Restart it"), "sam TEAMS_BOT");
}

// --- threads ---

CASE(an_incident_has_one_post_in_the_channel_and_the_rest_in_its_thread)
{
    connect_teams(GENERAL);
    match_in_teams("ricardo");
    declare_down();
    got("0 19:alerts create INC-1: Down");
    assert_int_equal(type_in("19:alerts", "ricardo", "declare Other"), WF_OK);
    assert_int_equal(type_in(THREAD, "ricardo", "task Restart it"), WF_OK);
    assert_non_null(strstr(answered(), "of INC-1"));
    assert_int_equal(type_in(THREAD, "ricardo", "resolve"), WF_OK);
    until(60);
    const char *all = all_with("");
    expect_in(all, THREAD " New: ");
    expect_in(all, THREAD " brief INC-1: Down");
    expect_in(all, "Restart it");
    const char *top_level = strstr(all, "19:alerts ");
    assert_ptr_equal(top_level, strstr(all, "19:alerts create INC-2: Other"));
    assert_null(strstr(top_level + 1, "19:alerts "));
    assert_null(strstr(all, " pin "));
    assert_null(strstr(all, " invite "));

    struct wf_arena arena;
    struct wf_incident_channel own;
    wf_arena_init_sure(&arena);
    assert_true(wf_incident_channel_read(&rig.w.s->db, &arena, WF__CHANNEL__TEAMS_BOT, 1, &own));
    assert_string_equal(own.brief, "1");
    wf_arena_free(&arena);
}

CASE(an_alert_keeps_its_card_in_the_channel_and_a_request_goes_to_the_thread)
{
    connect_teams(GENERAL);
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 60) "," STEP("tia", 86400));
    fire("a");
    ok("ricardo", "declare_incident", "'title':'Down','severity':3,'alert_id':'ALT-1'");
    until(100);
    ok("ricardo", "call_people", "'targets':['tia'],'why':'come','incident_id':'INC-1'");
    until(120);
    assert_string_equal(all_with(" card "), "19:alerts card ALT-1\n" THREAD " card ALT-2\n");
}

CASE(threads_in_another_channel_are_announced_and_linked)
{
    connect_teams(GENERAL ",'incident_channels':['Ops/Incidents']");
    declare_down();
    const char *all = all_with("");
    expect_in(all, "19:inc create INC-1: Down");
    expect_in(all, "19:alerts New: ");
    expect_in(all, "19:alerts link 19:inc;messageid=1");
}

CASE(an_incident_has_a_channel_in_slack_and_a_thread_in_teams)
{
    connect_slack(",'create_incident_channels':true");
    connect_teams(GENERAL);
    declare_down();
    drain("");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'Restart it'");
    until(40);
    const char *all = all_with("Restart it");
    expect_in(all, THREAD " ");
    assert_true(*all == 'C' || strstr(all, "\nC"));
}

CASE(without_a_thread_the_channel_gets_the_incidents_posts)
{
    connect_teams(GENERAL);
    fault.passage = " create INC-1";
    fault.outcome = REFUSED;
    declare_down();
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'Restart it'");
    until(40);
    const char *all = all_with("19:alerts ");
    expect_in(all, "19:alerts New: ");
    expect_in(all, "Microsoft Teams did not create a thread for INC-1: HTTP 403");
    expect_in(all, "Restart it");
    assert_int_equal(recorded("HTTP 403") + recorded("no provider is left to try"), 2);
}

CASE(an_incident_leaves_a_deleted_thread)
{
    connect_teams(GENERAL);
    declare_down();
    drain("");
    fault.passage = THREAD " Ricardo";
    fault.outcome = REFUSED;
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'Restart it'");
    until(40);
    const char *all = all_with("19:alerts ");
    expect_in(all,
              "The thread of INC-1 refuses posts (HTTP 403). The incident continues in Ops/Alerts");
    expect_in(all, "Restart it");
    assert_int_equal(recorded("HTTP 403") + recorded("no provider is left to try"), 2);
}

CASE(a_private_incident_reaches_no_channel_and_asks_nothing)
{
    connect_teams(GENERAL ",'incident_channels':['Ops/Incidents']");
    match_in_teams("ricardo");
    contact("tia", "NTFY", "");
    ok("ricardo", "declare_restricted",
       "'request':{'title':'Leak','severity':3,'services':['web']},"
       "'visibility':'INCIDENT_VISIBILITY_PRIVATE','salt':" KEY);
    ok("ricardo", "call_people", "'targets':['tia'],'why':'come','incident_id':'INC-1'");
    until(400);
    assert_string_equal(all_with("9:"), "");
}

CASE(a_question_is_closed_for_the_commander_who_got_it)
{
    connect_teams(GENERAL);
    match_in_teams("ricardo");
    match_in_teams("sam");
    declare_down();
    until(400);
    expect_in(all_with(ASKED), "29:ricardo post: " ASKED);
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':1,'to':'sam'");
    assert_int_equal(type_in(THREAD, "sam", "accept"), WF_OK);
    until(410);
    const char *all = all_with(ASKED);
    expect_in(all, "29:ricardo edit: Closed: " ASKED);
    expect_in(all, "29:sam post: " ASKED);
}

// --- the upgrade ---

static void expect_slack_channel(uint64_t incident, const struct wf_incident_channel *wanted)
{
    struct wf_db *db = &rig.w.s->db;
    struct wf_incident_channel own;
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    assert_false(wf_incident_channel_read(db, &arena, WF__CHANNEL__TEAMS_BOT, incident, &own));
    assert_true(wf_incident_channel_read(db, &arena, WF__CHANNEL__SLACK, incident, &own));
    assert_string_equal(own.id, wanted->id);
    assert_string_equal(own.provider, wanted->provider);
    assert_string_equal(own.brief, wanted->brief);
    wf_arena_free(&arena);
}

static void incidents_keep_their_slack_channels_in_the_migration(void **state)
{
    int newest = world_schema;
    struct wf_incident_channel created;
    struct wf_arena arena;

    world_schema = 9;
    rig_open(state);
    world_schema = newest;
    wf_arena_init_sure(&arena);
    connect_slack(",'create_incident_channels':true");
    declare_down();
    drain("");
    assert_true(wf_incident_channel_read(&rig.w.s->db, &arena, WF__CHANNEL__SLACK, 1, &created));
    assert_true(*created.id && *created.brief);
    ok("ricardo", "declare_incident", "'title':'Other','severity':3"); // has no channel yet

    // The bot's tables do not exist yet.
    assert_int_not_equal(ask("ada", "create_provider",
                             "'provider':{'name':'bot','channel':'CHANNEL_TEAMS_BOT'," TEAMS_IDS
                             "}"),
                         WF_OK);
    assert_int_not_equal(ask(NULL, "chat_places", "'provider':'slack','places':[" OPS "]"), WF_OK);

    ok(NULL, "migrate", "'schema':10");
    expect_slack_channel(1, &created);
    expect_slack_channel(2, &(struct wf_incident_channel){"", "slack", ""});
    assert_int_equal(wf_incident_of_channel(&rig.w.s->db, created.id), 1);

    connect_teams(GENERAL);
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'Restart it'");
    until(60);
    const char *all = all_with("");
    expect_in(all, "INC-2 create inc-2-other");
    expect_in(all, wf_arena_printf(&arena, "%s Ricardo", created.id));
    assert_null(strstr(all, " create INC-1"));
    wf_arena_free(&arena);
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_page_and_its_card_are_edited_when_the_alert_is_acknowledged),
        PAGING_TEST(a_match_alone_is_not_paged),
        PAGING_TEST(a_message_in_teams_wakes_nobody),
        PAGING_TEST(cards_and_edits_keep_their_pace_and_a_page_waits_for_neither),
        PAGING_TEST(a_matched_member_gets_notices_where_there_is_a_provider),
        PAGING_TEST(an_incident_has_one_post_in_the_channel_and_the_rest_in_its_thread),
        PAGING_TEST(an_alert_keeps_its_card_in_the_channel_and_a_request_goes_to_the_thread),
        PAGING_TEST(threads_in_another_channel_are_announced_and_linked),
        PAGING_TEST(an_incident_has_a_channel_in_slack_and_a_thread_in_teams),
        PAGING_TEST(without_a_thread_the_channel_gets_the_incidents_posts),
        PAGING_TEST(an_incident_leaves_a_deleted_thread),
        PAGING_TEST(a_private_incident_reaches_no_channel_and_asks_nothing),
        PAGING_TEST(a_question_is_closed_for_the_commander_who_got_it),
        cmocka_unit_test(incidents_keep_their_slack_channels_in_the_migration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
