// SPDX-License-Identifier: Apache-2.0
// Whoever asks for a commander or responders, or offers a role, is told the answer. An accepted request for a commander
// ends in an incident with that commander.
#include "paging_rig.h"

#include <string.h>

#define IC WF__INCIDENT_ROLE__COMMANDER

static void with_updates(const char *user, const char *channel)
{
    int number = contact(user, channel, "");

    ok(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", number);
}

// sam asks for a commander for ALT-1. chris is on call, and ricardo comes next. Returns chris's page.
static unsigned commander_called(void)
{
    int now = (int)(rig.w.now / 60000);

    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", "");
    with_updates("sam", "VOICE");
    with_updates("sam", "NTFY");
    steps(STEP("tia", 86400));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ic','time_zone':'UTC','commanders':true,'layers':[{'users':['chris',"
       "'ricardo'],'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a',"
       "'starts':%d,'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
    fire("a");
    act("sam", "acknowledge", 1);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    got("0 tia NTFY ALT-1");
    unsigned page = got("0 chris NTFY ALT-2")->page;
    until(10);
    return page;
}

static unsigned commander_accepted(void)
{
    unsigned page = commander_called();

    act("chris", "acknowledge", 2);
    until(20);
    got("10 sam NTFY Chris Stolt accepted your request for a commander for ALT-1.");
    return page;
}

// A quiet message follows a page by a minute.
static void offered_quietly(void)
{
    until(70);
    got("60 chris NTFY ALT-3");
    assert_int_equal(alert(3)->urgency, WF__URGENCY__LOW);
}

static void the_commander_declares_by_the_link(void **state)
{
    (void)state;
    ok(NULL, "answer", "'page':%u,'take_command':true", commander_accepted());
    until(30);
    got("20 sam NTFY Chris Stolt declared INC-1 for ALT-1, and is its commander.");
    assert_string_equal(incident(&rig.w, "INC-1")->commander, "chris");
    assert_string_equal(alert(1)->incident_id, "INC-1");
}

static void only_the_link_of_a_commander_request_takes_command(void **state)
{
    (void)state;
    unsigned tias_page = commander_called() - 1;
    assert_int_equal(ask(NULL, "answer", "'page':%u,'take_command':true", tias_page),
                     WF_FAILED_PRECONDITION);
    assert_string_equal(alert(1)->incident_id, "");
}

static void a_responder_who_declares_first_offers_command(void **state)
{
    (void)state;
    unsigned page = commander_accepted();
    ok("sam", "declare_restricted", "'request':{'alert_id':'ALT-1'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    offered_quietly();
    ok(NULL, "answer", "'page':%u,'take_command':true", page);
    until(80);
    got("70 sam NTFY Chris Stolt accepted your offer of command in INC-1.");
    assert_string_equal(alert(2)->resolved_by, "chris");
}

static void a_persons_offer_replaces_the_automatic_one(void **state)
{
    (void)state;
    commander_accepted();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    offered_quietly();
    assert_int_equal(offer(&rig.w, "sam", IC, "", "chris"), WF_OK);
    assert_int_equal(offer(&rig.w, "sam", IC, "", "chris"), WF_ALREADY_EXISTS);
    assert_int_equal(accept_role(&rig.w, "chris", IC, ""), WF_OK);
    until(80);
    got("70 sam NTFY Chris Stolt accepted your offer of command in INC-1.");
}

static void a_declined_offer_ends_the_request(void **state)
{
    (void)state;
    commander_accepted();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    offered_quietly();
    ok("chris", "decline_role", "'incident_id':'INC-1','role':%d", IC);
    until(200);
    got("70 sam NTFY Chris Stolt declined your offer of command in INC-1. Offer it to somebody "
        "else.");
    assert_non_null(alert(2)->resolved_at);
    assert_null(incident(&rig.w, "INC-1")->roles[0]->offer);
}

static void nobody_is_offered_the_command_of_an_established_commander(void **state)
{
    (void)state;
    commander_called();
    act("sam", "resolve", 2);
    ok("tia", "declare_incident", "'alert_id':'ALT-1'");
    until(100);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    got("100 tia NTFY ALT-3");
    act("chris", "acknowledge", 3);
    until(110);
    got("100 sam NTFY Chris Stolt accepted your request for a commander for ALT-1 in INC-1.");
    assert_null(incident(&rig.w, "INC-1")->roles[0]->offer);
}

static void silence_and_refusal_say_what_comes_next(void **state)
{
    (void)state;
    commander_called();
    until(310);
    got("300 sam NTFY Chris Stolt did not answer your request for a commander for ALT-1 in time. "
        "Still waiting for Ricardo.");
    got("300 ricardo NTFY ALT-2");
    assert_non_null(strstr(alert(1)->commander_status, "Ricardo has not answered yet"));
    act("ricardo", "escalate", 2);
    until(311);
    got("310 sam VOICE ALT-3");
    got("310 sam NTFY ALT-3");
    got("310 sam NTFY Ricardo declined your request for a commander for ALT-1. Declare the "
        "incident "
        "and command it yourself.");
}

// Takes all new messages. True if they contain both texts, in any order.
static bool sent(const char *first, const char *second)
{
    bool has_first = false, has_second = false;

    for (const struct message *m; (m = next_message());) {
        has_first |= strstr(m->line, first) != NULL;
        has_second |= strstr(m->line, second) != NULL;
    }
    return has_first && has_second;
}

static void a_commander_who_backs_out_is_replaced(void **state)
{
    (void)state;
    unsigned page = commander_accepted();
    ok(NULL, "answer", "'page':%u,'answer':%d", page, WF__ANSWER__ESCALATE);
    until(30);
    assert_string_equal(alert(2)->acknowledged_by, "");
    assert_true(sent(" ricardo NTFY ALT-2", "Chris Stolt declined your request for a commander for "
                                            "ALT-1. Still waiting for Ricardo."));
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    until(40);
    assert_null(incident(&rig.w, "INC-1")->roles[0]->offer);
}

static void a_commander_who_joins_later_after_all_is_replaced(void **state)
{
    (void)state;
    ok(NULL, "answer", "'page':%u,'answer':%d", commander_accepted(), WF__ANSWER__SNOOZE);
    until(30);
    assert_string_equal(
        alert(1)->commander_status,
        "Chris Stolt will join later. Watchfire keeps paging the commander rotation.");
    assert_string_equal(next_message()->line,
                        "20 sam NTFY Chris Stolt will join later, in reply to "
                        "your request for a commander for ALT-1.");
    until(310);
    got("300 ricardo NTFY ALT-2");
}

static void backing_out_withdraws_the_offer_of_command(void **state)
{
    (void)state;
    commander_accepted();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    offered_quietly();
    act("chris", "escalate", 2);
    until(80);
    assert_null(incident(&rig.w, "INC-1")->roles[0]->offer);
    assert_non_null(alert(3)->resolved_at);
    assert_true(sent(" ricardo NTFY ALT-2", "Still waiting for Ricardo."));
    act("ricardo", "acknowledge", 2);
    until(210); // a quiet reminder of the offer follows after two minutes
    assert_true(sent(" ricardo NTFY ALT-4", "Ricardo accepted your request"));
    assert_string_equal(incident(&rig.w, "INC-1")->roles[0]->offer->to, "ricardo");
}

static void an_earlier_acceptance_stands_when_another_commander_backs_out(void **state)
{
    (void)state;
    commander_accepted();
    act("ricardo", "acknowledge", 2);
    act("ricardo", "escalate", 2);
    until(30);
    assert_true(sent("Ricardo declined", "Ricardo declined"));
    assert_string_equal(alert(1)->commander_status, "Chris Stolt is coming.");
    assert_null(alert(2)->escalates_at);
}

static const char *push_refuses(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "REFUSED" : "SENT";
}

static void a_teams_answers_share_notices_and_outlast_a_provider(void **state)
{
    (void)state;
    contact("tia", "SMS", "");
    contact("chris", "SMS", "");
    contact("ricardo", "SMS", "");
    with_updates("sam", "NTFY");
    with_updates("sam", "SMS");
    ok("sam", "call_people", "'why':'help','targets':['tia','chris','ricardo']");
    for (int i = 0; i < 3; i++)
        assert_non_null(next_message());
    act("tia", "acknowledge", 1);
    until(1);
    got("0 sam NTFY tia accepted your responder request.");
    act("chris", "acknowledge", 1);
    act("ricardo", "acknowledge", 1);
    rig.outcome = push_refuses;
    until(400);
    const struct message *m, *last = NULL;
    while ((m = next_message()))
        last = m;
    assert_string_equal(last ? last->line : "",
                        "15 sam SMS Chris Stolt, Ricardo accepted your responder request.");
    assert_true(recorded("push has failed") > 0 && recorded("no provider is left") == 1);
}

static const char *push_is_silent(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? NULL : "SENT";
}

static void an_answer_outlasts_the_requesters_contact_method(void **state)
{
    (void)state;
    contact("tia", "SMS", "");
    int push = contact("sam", "NTFY", "");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", push);
    with_updates("sam", "SMS");
    ok("sam", "call_people", "'why':'help','targets':['tia']");
    assert_non_null(next_message());
    rig.outcome = push_is_silent;
    act("tia", "acknowledge", 1);
    until(1);
    got("0 sam NTFY tia accepted your responder request.");
    ok("sam", "delete_contact", "'contact_id':'con-%d'", push);
    until(400);
    const struct message *m = next_message();
    assert_true(m && strstr(m->line, " sam SMS tia accepted"));
    (void)recorded("did not report");
}

static const char *typed(const char *user, const char *text)
{
    static unsigned id;

    ok(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','channel_name':'ops','text':'%s'",
       *user, ++id, text);
    return answered();
}

static void chat_leads_from_an_alert_to_its_commander(void **state)
{
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", AFTER(3000));
    contact("chris", "SLACK", AFTER(3000));
    commander_called();
    act("sam", "resolve", 2);
    assert_non_null(strstr(typed("sam", "commander alt-1"), "Chris Stolt is paged"));
    assert_non_null(strstr(typed("chris", "ack 3"), "To take command: declare ALT-1 sev2"));
    until(20);
    typed("chris", "declare ALT-1");
    assert_string_equal(incident(&rig.w, "INC-1")->commander, "chris");
    until(200);
    bool told = false;
    for (const struct message *m; (m = next_message());)
        told |= strstr(m->line, " sam ") && strstr(m->line, "Chris Stolt declared INC-1");
    assert_true(told);
}

static void expect_link_refused(unsigned page)
{
    assert_int_equal(ask(NULL, "answer", "'page':%u,'take_command':true", page),
                     WF_FAILED_PRECONDITION);
}

static void the_link_declares_nothing_after_a_resolution(void **state)
{
    (void)state;
    unsigned page = commander_accepted();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    ok("sam", "change_incident_state", "'incident_id':'INC-1','to':'INCIDENT_STATE_RESOLVED'");
    expect_link_refused(page);
}

static void the_link_gives_no_command_after_declining(void **state)
{
    (void)state;
    unsigned page = commander_called();
    act("chris", "escalate", 2);
    expect_link_refused(page);
    got("10 ricardo NTFY ALT-2");
}

static void the_link_gives_no_command_after_a_colleague_has_accepted(void **state)
{
    (void)state;
    unsigned page = commander_called();
    act("ricardo", "acknowledge", 2);
    expect_link_refused(page);
}

static void replies_and_updates_name_no_alert(void **state)
{
    (void)state;
    with_updates("tia", "SMS");
    contact("chris", "NTFY", "");
    ok("sam", "call_people", "'why':'help','targets':['tia','chris']");
    got("0 tia SMS ALT-1");
    unsigned page = got("0 chris NTFY ALT-1")->page;
    sms_from("tia", "1a");
    until(1);
    got("0 tia SMS You accepted the request");
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ESCALATE'", page);
    assert_string_equal(answered(), "You declined the request");
    until(600);
    act("sam", "resolve", 1);
    until(700);
    got("600 tia SMS sam resolved the request: help");
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE'", page);
    assert_string_equal(answered(), "The request is already closed");
}

static void acknowledging_an_offer_says_that_it_is_not_accepted(void **state)
{
    (void)state;
    contact("tia", "SMS", "");
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    assert_int_equal(offer(&rig.w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "tia"), WF_OK);
    until(1);
    got("0 tia SMS ALT-1");
    sms_from("tia", "1a");
    until(2);
    got("1 tia SMS The paging has stopped. The role is yours only when you accept the offer");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(replies_and_updates_name_no_alert),
        PAGING_TEST(acknowledging_an_offer_says_that_it_is_not_accepted),
        PAGING_TEST(the_commander_declares_by_the_link),
        PAGING_TEST(chat_leads_from_an_alert_to_its_commander),
        PAGING_TEST(only_the_link_of_a_commander_request_takes_command),
        PAGING_TEST(the_link_declares_nothing_after_a_resolution),
        PAGING_TEST(the_link_gives_no_command_after_declining),
        PAGING_TEST(the_link_gives_no_command_after_a_colleague_has_accepted),
        PAGING_TEST(a_responder_who_declares_first_offers_command),
        PAGING_TEST(a_persons_offer_replaces_the_automatic_one),
        PAGING_TEST(a_declined_offer_ends_the_request),
        PAGING_TEST(nobody_is_offered_the_command_of_an_established_commander),
        PAGING_TEST(silence_and_refusal_say_what_comes_next),
        PAGING_TEST(a_commander_who_backs_out_is_replaced),
        PAGING_TEST(a_commander_who_joins_later_after_all_is_replaced),
        PAGING_TEST(backing_out_withdraws_the_offer_of_command),
        PAGING_TEST(an_earlier_acceptance_stands_when_another_commander_backs_out),
        PAGING_TEST(a_teams_answers_share_notices_and_outlast_a_provider),
        PAGING_TEST(an_answer_outlasts_the_requesters_contact_method),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
