// SPDX-License-Identifier: Apache-2.0
// A Teams bot's settings, where it is installed, the names of its channels, and who its members are.
#include "state/chat/teams_rig.h"

#include <string.h>

#include "proto/time.h"
#include "state/chat/messages/chat_matches.h"
#include "state/chat/messages/chat_places.h"
#include "state/chat/messages/chat_refusals.h"

#define BOT WF__CHANNEL__TEAMS_BOT

static struct wf_arena arena;

static const char *id_of(const char *name)
{
    return wf_state_chat_address(rig.w.r, &arena, BOT, name);
}

static Wf__ProviderCondition condition(void)
{
    Wf__ProviderCondition c = WF__PROVIDER_CONDITION__INIT;

    c.provider = "bot";
    wf_chat_places_describe(&rig.w.s->db, &arena, &c);
    return c;
}

static bool is_known(const char *user)
{
    return type_in("", user, "status") == WF_OK;
}

// --- settings ---

static void refuse_provider(const char *fields, const char *reason, const char *passage)
{
    ask("ada", "create_provider", "'provider':{'name':'bot',%s}", fields);
    refused(&rig.w, reason, passage);
}

CASE(the_settings_are_checked)
{
    refuse_provider("'channel':17,'client_id':'55556666-aaaa-2222-bbbb-3333cccc4444'", "REQUIRED",
                    "Directory (tenant) ID");
    refuse_provider("'channel':17,'tenant_id':'example.onmicrosoft.com','client_id':'x'",
                    "OUT_OF_RANGE", "tenant_id must look like");
    refuse_provider("'channel':17," TEAMS_IDS ",'secret_expires_on':'1.7.2027'", "OUT_OF_RANGE",
                    "2027-07-01");
    refuse_provider("'channel':17," TEAMS_IDS ",'incident_channels':['Ops/A','Ops/B']",
                    "OUT_OF_RANGE", "gets a thread");
    refuse_provider("'channel':'CHANNEL_SLACK'," TEAMS_IDS, "OUT_OF_RANGE", "does not apply");
}

// --- places ---

CASE(a_channel_is_found_by_its_name_in_any_case)
{
    connect_teams("");
    assert_string_equal(id_of("ops/ALERTS"), "19:alerts");
    assert_string_equal(id_of("Ops"), "19:ops");
    assert_string_equal(id_of("Ops/General"), "19:ops");
    assert_string_equal(id_of("Ops/Other"), "Ops/Other");
    assert_string_equal(wf_state_chat_room_name(rig.w.r, &arena, "teams-bot:19:alerts"),
                        "teams-bot:Ops/Alerts");
    assert_string_equal(wf_state_chat_room_name(rig.w.r, &arena, "slack:#ops"), "slack:#ops");
    assert_true(
        wf_chat_channel_is(&rig.w.s->db, &arena, BOT, "Ops/Alerts", "19:alerts;messageid=7"));
    assert_false(wf_chat_channel_is(&rig.w.s->db, &arena, BOT, "Ops/Alerts", "19:inc"));
}

CASE(a_rename_breaks_no_setting_until_the_team_uses_the_name_again)
{
    connect_teams("");
    report_places(CHANNEL("19:alerts", "Old alerts", "19:ops") "," TEAM("19:ops", "Operations"));
    assert_string_equal(id_of("Ops/Alerts"), "19:alerts");
    assert_string_equal(id_of("Operations/Old alerts"), "19:alerts");
    report_places(TEAM("19:ops", "Ops") "," CHANNEL("19:new", "Alerts", "19:ops"));
    assert_string_equal(id_of("Ops/Alerts"), "19:new");
}

CASE(another_team_cannot_take_a_name_or_an_id)
{
    connect_teams("");
    report_places(TEAM("19:copy", "Ops") "," CHANNEL("19:a", "Alerts", "19:copy"));
    report_places(TEAM("19:trap", "19:alerts"));
    assert_string_equal(id_of("Ops/Alerts"), "19:alerts");
    assert_string_equal(id_of("Ops"), "19:ops");
    assert_string_equal(id_of("19:alerts"), "19:alerts");
    assert_string_equal(wf_chat_channel_name(&rig.w.s->db, &arena, BOT, "19:a"), "19:a");
    report_places("{'kind':1,'id':'19:ops','removed':true}");
    assert_string_equal(id_of("Ops/Alerts"), "Ops/Alerts");
}

CASE(a_namesake_gets_no_posts_while_the_first_team_reinstalls_the_app)
{
    connect_teams("");
    report_places(TEAM("19:copy", "Ops") "," CHANNEL("19:a", "Alerts", "19:copy") "," CHANNEL(
        "19:b", "Planned", "19:copy"));
    assert_string_equal(id_of("Ops/Planned"), "Ops/Planned");
    report_places("{'kind':1,'id':'19:ops','removed':true}");
    report_places(TEAM("19:copy", "Ops") "," CHANNEL("19:c", "Other", "19:copy"));
    assert_string_equal(id_of("Ops/Alerts"), "Ops/Alerts");
    report_places(OPS);
    assert_string_equal(id_of("Ops/Alerts"), "19:alerts");

    // A successor gets the name when the app is added to it.
    report_places(
        "{'kind':1,'id':'19:ops','removed':true},{'kind':1,'id':'19:copy','removed':true}");
    report_places(TEAM("19:copy", "Ops") "," CHANNEL("19:a", "Alerts", "19:copy"));
    assert_string_equal(id_of("Ops/Alerts"), "19:a");
}

CASE(only_a_change_is_proposed_and_a_listing_deletes_channels)
{
    Wf__ChatPlacesCommand c = WF__CHAT_PLACES_COMMAND__INIT;
    Wf__ChatPlace alerts = WF__CHAT_PLACE__INIT;

    connect_teams("");
    alerts.kind = WF__CHAT_PLACE_KIND__CHANNEL;
    alerts.id = "19:alerts";
    alerts.team = "19:ops";
    c.provider = "bot";
    c.places = (Wf__ChatPlace *[]){&alerts};
    c.n_places = 1;
    assert_false(wf_state_chat_places_differ(rig.w.r, &c));
    alerts.name = "Two\nlines";
    c.listed_team = "19:ops";
    c.service_url = "https://teams.example.org/emea/";
    assert_true(wf_state_chat_places_differ(rig.w.r, &c));
    assert_int_equal(world_node(&rig.w, &c.base), WF_OK);
    assert_false(wf_state_chat_places_differ(rig.w.r, &c));
    assert_string_equal(wf_state_chat_service_url(rig.w.r, &arena, "bot"), c.service_url);
    assert_string_equal(id_of("Ops/Two lines"), "19:alerts");
    assert_string_equal(id_of("Ops/Incidents"), "Ops/Incidents");
    assert_string_equal(id_of("Ops/General"), "19:ops");
}

CASE(the_condition_says_what_is_missing_and_another_bot_starts_again)
{
    connect_teams(",'chat_channel':'Ops/Alerts','incident_channels':['Ops/Typo']");
    match_in_teams("sam");
    assert_null(condition().reached_at);
    ok(NULL, "chat_places", "'provider':'bot','service_url':'https://teams.example.org/'");
    Wf__ProviderCondition c = condition();
    assert_int_equal(wf_timestamp_ms(c.reached_at), rig.w.now);
    assert_int_equal(c.matched_users, 1);
    assert_int_equal(c.n_installed_teams, 1);
    assert_int_equal(c.n_channels, 3);
    assert_string_equal(c.channels[0], "Ops/Alerts");
    assert_int_equal(c.n_unknown_channels, 1);
    assert_string_equal(c.unknown_channels[0], "Ops/Typo");
    ok("ada", "update_provider", "'provider':{'name':'bot','secret_expires_on':'2027-07-01'}");
    assert_int_equal(condition().n_installed_teams, 1);
    ok("ada", "update_provider",
       "'provider':{'name':'bot','client_id':'77778888-aaaa-2222-bbbb-3333cccc4444'}");
    assert_int_equal(condition().n_installed_teams, 0);
    assert_null(condition().reached_at);
}

// --- members ---

// Lists these members of the bot's teams, as its job does.
static void list_members(Wf__ChatMember *const *members, size_t n)
{
    Wf__ChatMembersCommand changes = WF__CHAT_MEMBERS_COMMAND__INIT;

    changes.provider = "bot";
    if (wf_state_chat_match_changes(rig.w.r, &arena, members, n, INT64_MAX, &changes))
        assert_int_equal(world_node(&rig.w, &changes.base), WF_OK);
}

CASE(a_member_is_matched_and_a_guest_is_not)
{
    connect_teams("");
    match_in_teams("sam");
    assert_true(is_known("sam"));
    assert_int_equal(recorded("Microsoft Teams account of sam is matched"), 1);
    ok("ada", "set_login_email", "'user':'tia','email':'tia@example.org'");
    ask(NULL, "chat",
        "'provider':'bot','member':'29:tia','id':'x','text':'status',"
        "'sender':{'id':'29:tia','email':'tia@example.org'}");
    refused(&rig.w, "UNKNOWN_CONTACT", "guests");
    ask("tia", "create_contact", "'code':123456,'request':{'contact':{'channel':17}}");
    refused(&rig.w, "REQUIRED", "send the bot any message");
}

CASE(matches_in_slack_and_teams_do_not_touch_each_other)
{
    connect_slack("");
    connect_teams("");
    match_in_teams("sam");
    ok(NULL, "chat_members",
       "'provider':'slack','members':[{'id':'US','full':true,'email':'sam@example.org'},"
       "{'id':'29:other','full':true,'email':'sam@example.org'}]");
    assert_true(is_known("sam"));
    assert_false(is_known("other"));
    list_members(NULL, 0);
    assert_false(is_known("sam"));
    ok(NULL, "chat", "'provider':'slack','member':'US','id':'1','text':'status'");
    match_in_teams("tia");
    ok("ada", "revoke_role", "'name':'tia'");
    ok("ada", "grant_role", "'name':'tia','role':'ROLE_RESPONDER'");
    assert_false(is_known("tia"));
}

CASE(somebody_with_their_own_app_stays_matched_outside_the_teams)
{
    Wf__ChatMember guest = WF__CHAT_MEMBER__INIT;

    connect_teams("");
    match_in_teams("sam");
    match_in_teams("tia");
    report_places("{'kind':3,'id':'29:sam'},{'kind':3,'id':'29:tia'}");
    guest.id = "29:tia";
    guest.email = "tia@example.org";
    list_members((Wf__ChatMember *[]){&guest}, 1);
    assert_true(is_known("sam"));
    assert_false(is_known("tia"));
    report_places("{'kind':3,'id':'29:sam','removed':true}");
    list_members(NULL, 0);
    assert_false(is_known("sam"));
}

CASE(a_new_team_starts_a_listing)
{
    connect_teams("");
    uint64_t before = wf_state_chat_match_inputs(rig.w.r);
    report_places(TEAM("19:web", ""));
    assert_int_not_equal(wf_state_chat_match_inputs(rig.w.r), before);
    Wf__ChatPlace **teams;
    assert_int_equal(wf_state_chat_teams(rig.w.r, &arena, "bot", &teams), 2);
    assert_string_equal(teams[1]->id, "19:web");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_settings_are_checked),
        PAGING_TEST(a_channel_is_found_by_its_name_in_any_case),
        PAGING_TEST(a_rename_breaks_no_setting_until_the_team_uses_the_name_again),
        PAGING_TEST(another_team_cannot_take_a_name_or_an_id),
        PAGING_TEST(a_namesake_gets_no_posts_while_the_first_team_reinstalls_the_app),
        PAGING_TEST(only_a_change_is_proposed_and_a_listing_deletes_channels),
        PAGING_TEST(the_condition_says_what_is_missing_and_another_bot_starts_again),
        PAGING_TEST(a_member_is_matched_and_a_guest_is_not),
        PAGING_TEST(matches_in_slack_and_teams_do_not_touch_each_other),
        PAGING_TEST(somebody_with_their_own_app_stays_matched_outside_the_teams),
        PAGING_TEST(a_new_team_starts_a_listing),
    };

    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
