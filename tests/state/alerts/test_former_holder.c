// SPDX-License-Identifier: Apache-2.0
// What the page of a former holder, a held user or a shared channel can still do, in each medium.
#include "accounts/deactivation_rig.h"

#include <string.h>

#include "chat/slack_rig.h"

#define SHARED   "'credential':'PAGE_CREDENTIAL_SHARED_LINK'"
#define PERSONAL "'credential':'PAGE_CREDENTIAL_PERSONAL_LINK'"
#define TO_TIA                                                                                     \
    "'note_alert':1,'action':{'text':'reassign','values':[{'name':'person','value':'tia'}]}"

static unsigned page_of(const char *passage)
{
    for (const struct message *m; (m = next_message());)
        if (strstr(m->line, passage))
            return m->page;
    fail_msg("no message has \"%s\"", passage);
    return 0;
}

static int sams_contact;

// sam has ALT-1. Returns his page.
static unsigned page_sam(const char *channel, const char *passage)
{
    sams_contact = contact("sam", channel, "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 3600));
    fire("a");
    return page_of(passage);
}

static void give_to_tia(void)
{
    ok("ada", "reassign_alert", "'alert_id':'ALT-1','targets':['tia']");
}

static void assert_untouched(void)
{
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(recorded("escalated"), 0);
}

CASE(no_answer_by_link_or_key_counts_until_the_alert_is_taken_back)
{
    unsigned page = page_sam("SMS", "sam SMS ALT-1");

    ok(NULL, "answer", "'page':%u,'answer':1", page);
    give_to_tia();
    for (int answer = WF__ANSWER__ACKNOWLEDGE; answer <= WF__ANSWER__SNOOZE; answer++) {
        ok(NULL, "answer", "'page':%u,'answer':%d", page, answer);
        assert_non_null(strstr(answered(), "Nothing was done: ALT-1 is now with tia"));
    }
    ok(NULL, "answer", "'page':%u,'hold':{'behind':'ALT-1'}", page);
    assert_int_not_equal(ask(NULL, "answer", "'page':%u," TO_TIA, page), WF_OK);
    assert_untouched();
    ok(NULL, "answer", "'page':%u,'answer':1,'take_back':true", page);
    assert_string_equal(alert(1)->acknowledged_by, "sam");
}

CASE(an_sms_reply_names_who_has_the_alert)
{
    static const char *const replies[] = {"ack", "close", "ack ALT-1", "close 1"};

    page_sam("SMS", "sam SMS ALT-1");
    give_to_tia();
    for (size_t i = 0; i < sizeof replies / sizeof *replies; i++)
        sms_from("sam", replies[i]);
    until(600);
    assert_true(drain("ALT-1 is now with tia") > 0);
    assert_untouched();
}

static const char *awaits_tap(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "po") == 0 && strstr(rig.sending->line, "PUSHOVER ALT-1") ? "RECEIPT"
                                                                                      : "SENT";
}

CASE(a_tap_in_an_app_gets_a_quiet_message)
{
    ok("ada", "create_provider", "'provider':{'name':'po','channel':'CHANNEL_PUSHOVER'}");
    rig.outcome = awaits_tap;
    unsigned page = page_sam("PUSHOVER", "sam PUSHOVER ALT-1");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       sams_contact);
    give_to_tia();
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_DELIVERED'", page);
    until(70);
    assert_int_equal(drain("ALT-1 was given to tia"), 1);
    assert_untouched();
}

CASE(in_chat_only_a_typed_command_takes_it_back)
{
    static const char *const presses[] = {"ack", "resolve", "escalate", "snooze"};

    connect_slack(",'chat_channel':'#pages'");
    contact("sam", "SLACK", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 3600));
    fire("a");
    until(5);
    unsigned card = page_of("#pages");
    give_to_tia();
    for (size_t i = 0; i < sizeof presses / sizeof *presses; i++) {
        ok(NULL, "chat",
           "'provider':'slack','member':'Us','id':'%zu','pressed':true,'text':'%s ALT-1'", i,
           presses[i]);
        assert_non_null(strstr(answered(), "ALT-1 is now with tia"));
    }
    for (int answer = WF__ANSWER__ACKNOWLEDGE; answer <= WF__ANSWER__RESOLVE; answer++) {
        ok(NULL, "button", "'page':%u,'answer':%d,'member':'Us'", card, answer);
        assert_non_null(strstr(answered(), "ALT-1 is now with tia"));
    }
    assert_untouched();
    ok(NULL, "chat", "'provider':'slack','member':'Us','id':'typed','text':'ack ALT-1'");
    assert_string_equal(alert(1)->acknowledged_by, "sam");
}

// Only a personal link of an active user may do these.
static void assert_only_answers(unsigned page, const char *credential, const char *reason)
{
    static const char *const actions[] = {
        "'note':'hello','note_alert':1", "'hold':{'behind':'ALT-1'}",
        "'release':{'behind':'ALT-1'}",
        "'hold_place':{'incident_id':'INC-1','matchers':['region=a']}", TO_TIA};

    for (size_t i = 0; i < sizeof actions / sizeof *actions; i++) {
        assert_int_equal(ask(NULL, "answer", "'page':%u,%s,%s", page, credential, actions[i]),
                         WF_PERMISSION_DENIED);
        refused(&rig.w, reason, "");
    }
    assert_untouched();
    ok(NULL, "answer", "'page':%u,'answer':1,%s", page, credential);
    assert_string_equal(alert(1)->acknowledged_by, "sam");
}

CASE(a_shared_link_only_answers)
{
    assert_only_answers(page_sam("SMS", "sam SMS ALT-1"), SHARED, "OUT_OF_SCOPE");
}

CASE(a_held_users_link_only_answers)
{
    unsigned page = page_sam("SMS", "sam SMS ALT-1");

    deactivate("tia");
    deactivate("chris");
    assert_int_equal(deactivate("sam"), STATE(HELD));
    assert_only_answers(page, PERSONAL, "NO_ROLE");
}

CASE(a_link_reaches_only_its_own_alerts_and_commands)
{
    unsigned page = page_sam("SMS", "sam SMS ALT-1");

    until(120);
    fire("b");
    ask(NULL, "answer",
        "'page':%u,'note_alert':2,'action':{'text':'reassign','values':[{'name':'person','value':"
        "'tia'}]}",
        page);
    refused(&rig.w, "UNKNOWN_ALERT", "not about that alert");
    ask(NULL, "answer", "'page':%u,'note_alert':1,'action':{'text':'silence ALT-1'}", page);
    refused(&rig.w, "OUT_OF_SCOPE", "");
    ask(NULL, "answer", "'page':%u,'action':{'text':'accept'}", page);
    refused(&rig.w, "NO_OFFER", "");
    ok(NULL, "answer", "'page':%u," TO_TIA, page);
    assert_int_equal(drain("tia NTFY ALT-1"), 1);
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
        TEST(no_answer_by_link_or_key_counts_until_the_alert_is_taken_back),
        TEST(an_sms_reply_names_who_has_the_alert),
        TEST(a_tap_in_an_app_gets_a_quiet_message),
        TEST(in_chat_only_a_typed_command_takes_it_back),
        TEST(a_shared_link_only_answers),
        TEST(a_held_users_link_only_answers),
        TEST(a_link_reaches_only_its_own_alerts_and_commands),
    };

    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, nullptr, nullptr);
    wf_arena_free(&arena);
    return failed;
}
