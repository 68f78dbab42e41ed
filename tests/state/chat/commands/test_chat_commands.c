// SPDX-License-Identifier: Apache-2.0
// Commands that people type in a chat.
#include "paging_rig.h"

#include <string.h>

#include "state/chat/commands/chat_commands.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/core/machine.h"

#define SITREP "broken: the API impact: all\\ndoing: a restart WHO: sam"

static void slack(const char *more)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'%s}", more);
    contact("sam", "SLACK", AFTER(3000));
    contact("ricardo", "SLACK", AFTER(3000));
}

// A member's id is "U" and the first letter of their name.
static int send(const char *user, const char *channel, const char *text, unsigned id)
{
    return ask(NULL, "chat",
               "'provider':'slack','member':'U%c','id':'%u','channel_name':'%s','text':'%s'", *user,
               id, channel, text);
}

static int type_in(const char *user, const char *channel, const char *text)
{
    static unsigned id = 100;

    return send(user, channel, text, ++id);
}

#define type(user, text) type_in(user, "general", text)

static const char *reply(const char *user, const char *text)
{
    if (type(user, text) != WF_OK)
        fail_msg("%s", rig.w.result->messages[0]);
    return answered();
}

static void move_gives_an_alert_to_another_service(void **state)
{
    (void)state;
    slack("");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 600));
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 600) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    fire("a");
    assert_string_equal(reply("sam", "move 1"), "Instead, type: move ALT-1 SERVICE");
    type("sam", "move");
    refused(&rig.w, "REQUIRED", "move ALT-42 SERVICE");
    assert_non_null(strstr(reply("sam", "move 1 db"), "ALT-1 db, NOT acknowledged"));
    got("0 tia NTFY ALT-1");
}

static void status_and_who_say_how_things_stand(void **state)
{
    (void)state;
    slack("");
    assert_string_equal(reply("sam", " STATUS "), "No incident is open.\n" WF_CHAT_OPEN_ALERTS);
    assert_string_equal(reply("sam", "who"), "There is no schedule.");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    steps(STEP("sam", 600));
    fire("a");
    assert_string_equal(reply("sam", "status"),
                        "INC-1 INVESTIGATING SEV3: Down. IC is Ricardo\n" WF_CHAT_OPEN_ALERTS);
    int now = (int)(rig.w.now / 60000);
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['tia'],'unit':3,"
       "'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
    assert_string_equal(reply("sam", "who"), "On call in ops: tia");
    assert_string_equal(reply("sam", "who inc-1"), "INC-1: Down\nIC: Ricardo");
    type("sam", "who dev");
    refused(&rig.w, "UNKNOWN_NAME", "dev");
    type("sam", "status INC-9");
    refused(&rig.w, "UNKNOWN_INCIDENT", "INC-9");
    assert_non_null(strstr(reply("sam", "shutdown 1"), "there is no \"shutdown\". Type help"));
}

static void ack_and_page_are_done_in_the_callers_name(void **state)
{
    (void)state;
    slack("");
    contact("tia", "SMS", "");
    steps(STEP("sam", 600));
    type("sam", "ack");
    refused(&rig.w, "REQUIRED", "no alert pages you");
    fire("a");
    fire("b");
    type("sam", "ack");
    refused(&rig.w, "REQUIRED", "several");
    assert_non_null(strstr(reply("ricardo", "ack 2"), "ALT-2 web, acknowledged by ricardo"));
    assert_non_null(strstr(reply("sam", "ack"), "ALT-1 web, acknowledged by sam"));
    assert_string_equal(newest_event(&rig.w)->actor->name, "sam");
    assert_string_equal(reply("sam", "page @tia the primary is gone"),
                        "Responders are paged: the primary is gone\ntia is paged");
    until(1);
    got("0 tia SMS ALT-3");
}

static void a_command_has_its_callers_rights_at_its_index(void **state)
{
    (void)state;
    slack("");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    type("sam", "sitrep " SITREP);
    refused(&rig.w, "NOT_COMMANDER", "Ricardo commands");
    type("sam", "answer no");
    refused(&rig.w, "NOT_COMMANDER", "");
    type("nobody", "status");
    refused(&rig.w, "UNKNOWN_CONTACT", "add Un under Profile");
    assert_int_equal(set_user(&rig.w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(type("sam", "status"), WF_OK);
    type("sam", "page ricardo wake up");
    refused(&rig.w, "ROLE_TOO_LOW", "");
    assert_int_equal(ask("ada", "chat", "'provider':'slack','member':'Ur','id':'1'"),
                     WF_PERMISSION_DENIED);
    ok("ada", "update_provider", "'provider':{'name':'slack','one_way':true}");
    type("ricardo", "status");
    refused(&rig.w, "NO_PROVIDER", "takes no commands");
}

// The hash is that of the sealed secret "AQID".
static int type_signed(const char *id)
{
    return ask(NULL, "chat",
               "'provider':'slack','member':'Us','id':'%s','text':'status'},'signer':{'provider':"
               "'slack','secret_hash':'A5BYxvLAy0ksUzsKTRTvd8wPeKvMztUofYShogEc+4E='",
               id);
}

static void a_replaced_secret_and_a_disabled_account_command_nothing(void **state)
{
    (void)state;
    slack("");
    ok("ada", "set_provider_secret", "'name':'slack','sealed':'AQID'");
    assert_int_equal(type_signed("1"), WF_OK);
    ok("ada", "set_provider_secret", "'name':'slack','sealed':'BAUG'");
    assert_int_equal(type_signed("2"), WF_FAILED_PRECONDITION); // so its author hears "nothing"
    refused(&rig.w, "PROVIDER_CHANGED", "slack has another secret");
    ok("sam", "update_contact", "'contact':{'id':'con-%d','disabled':true}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM contacts WHERE user = 'sam'", ""));
    type("sam", "status");
    refused(&rig.w, "UNKNOWN_CONTACT", "is disabled");
}

static void a_request_counts_once_also_if_it_was_refused(void **state)
{
    (void)state;
    slack("");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_int_equal(send("ricardo", "", "sitrep " SITREP, 1), WF_OK);
    assert_int_equal(send("sam", "", "sitrep " SITREP, 2), WF_PERMISSION_DENIED);
    assert_int_equal(claim(&rig.w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", ""), WF_OK);
    assert_int_equal(send("ricardo", "", "sitrep " SITREP, 1), WF_OK);
    assert_int_equal(send("sam", "", "sitrep " SITREP, 2), WF_OK);
    assert_non_null(strstr(answered(), "has had its answer"));
    assert_int_equal(incident(&rig.w, INC)->last_sitrep, 1);
    assert_non_null(
        strstr(reply("sam", "sitrep"),
               "Down\nWhat is broken: the API\nImpact: all\nBeing done: a restart\nWho: sam"));
    type("ricardo", "sitrep all is well");
    refused(&rig.w, "REQUIRED", "four parts");
}

static void the_channel_says_which_incident_is_meant(void **state)
{
    (void)state;
    slack(",'incident_channels':['#a','#b']");
    assert_int_equal(declare(&rig.w, "ricardo", "One"), WF_OK);
    assert_int_equal(declare(&rig.w, "ricardo", "Two"), WF_OK);
    type("ricardo", "answer no");
    refused(&rig.w, "REQUIRED", "several incidents are open");
    assert_int_equal(type_in("ricardo", "b", "answer no, thanks"), WF_OK);
    assert_string_equal(newest_event(&rig.w)->incident_id, "INC-2");
    assert_string_equal(newest_event(&rig.w)->prompt->answer, "no, thanks");
    assert_int_equal(type_in("ricardo", "b", "later INC-1"), WF_OK);
    assert_string_equal(answered(), "Put off in INC-1: Does anybody need support?");
    assert_int_equal(type_in("sam", "b", "loop"), WF_OK);
    assert_non_null(strstr(answered(), "Next: Does anybody need a break"));
}

static void who_types_a_command_is_there(void **state)
{
    (void)state;
    slack("");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_int_equal(claim(&rig.w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone"), WF_OK);
    assert_int_equal(type("ricardo", "later"), WF_OK);
    assert_null(incident(&rig.w, INC)->roles[0]->claim);
}

static void a_mistyped_command_gets_its_nearest_match(void **state)
{
    (void)state;
    slack("");
    assert_string_equal(reply("sam", "stauts"),
                        "Nothing was done: there is no \"stauts\". Did you mean status?\n"
                        "status [INC-42]: show what is open\n"
                        "status region=eu-west-1: show only the alerts with that label");
    assert_non_null(strstr(reply("sam", "Acknowledge 4"), "Did you mean ack?"));
    assert_non_null(strstr(reply("sam", "sev 1"), "Did you mean severity?"));
    assert_non_null(strstr(reply("sam", "help"), "\nFor shifts: who"));
    assert_non_null(strstr(reply("sam", "help incidents"), "\nbrief [INC-42]"));
    assert_string_equal(reply("sam", "help ack"), "ack [ALT-42]: acknowledge an alert");
}

static void the_table_says_which_commands_only_read(void **state)
{
    (void)state;
    assert_true(wf_verb_only_reads(" who ops", WF_SCHEMA_9));
    assert_true(wf_verb_only_reads("sitrep inc-4 ", WF_SCHEMA_9));
    assert_true(wf_verb_only_reads("help", WF_SCHEMA_9));
    assert_false(wf_verb_only_reads("sitrep INC-4 new", WF_SCHEMA_9));
    assert_false(wf_verb_only_reads("ack", WF_SCHEMA_9));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(move_gives_an_alert_to_another_service),
        PAGING_TEST(status_and_who_say_how_things_stand),
        PAGING_TEST(ack_and_page_are_done_in_the_callers_name),
        PAGING_TEST(a_command_has_its_callers_rights_at_its_index),
        PAGING_TEST(a_replaced_secret_and_a_disabled_account_command_nothing),
        PAGING_TEST(a_request_counts_once_also_if_it_was_refused),
        PAGING_TEST(the_channel_says_which_incident_is_meant),
        PAGING_TEST(who_types_a_command_is_there),
        PAGING_TEST(a_mistyped_command_gets_its_nearest_match),
        cmocka_unit_test(the_table_says_which_commands_only_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
