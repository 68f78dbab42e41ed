// SPDX-License-Identifier: Apache-2.0
// Adding the commander rotation to an incident offers command, with one page.
#include "paging_rig.h"

#include <string.h>

#define IC  WF__INCIDENT_ROLE__COMMANDER
#define ONE "'incident_id':'INC-1','why':'Lead this'"

// chris is on call as commander, and ricardo comes next.
static void rotation(void)
{
    int now = (int)(rig.w.now / 60000);

    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", "");
    steps(STEP("tia", 86400));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ic','time_zone':'UTC','commanders':true,'layers':[{'users':['chris',"
       "'ricardo'],'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a',"
       "'starts':%d,'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
}

static void declared_by(const char *user)
{
    rotation();
    ok(user, "declare_incident", "'title':'Down','severity':2");
}

// Returns the page that chris gets.
static unsigned page_commander(const char *user, const char *target)
{
    ok(user, "call_people", "'targets':['%s']," ONE, target);
    unsigned page = got("0 chris NTFY ALT-1")->page;
    until(10);
    return page;
}

static const Wf__RoleOffer *offer_of_command(void)
{
    return incident(&rig.w, "INC-1")->roles[0]->offer;
}

static void one_page_leads_to_command(void **state)
{
    (void)state;
    declared_by("sam");
    unsigned page = page_commander("sam", "oncall:ic");
    ok(NULL, "answer", "'page':%u,'answer':%d", page, WF__ANSWER__ACKNOWLEDGE);
    assert_string_equal(answered(), "You accepted the request. Next, take command of INC-1");
    until(100);
    assert_null(next_message());
    ok(NULL, "answer", "'page':%u,'take_command':true", page);
    until(1000);
    assert_string_equal(incident(&rig.w, "INC-1")->commander, "chris");
    assert_string_equal(alert(1)->resolved_by, "chris");
}

static void before_schema_9_it_is_a_request_for_responders(void **state)
{
    (void)state;
    declared_by("sam");
    page_commander("sam", "oncall:ic");
    act("chris", "acknowledge", 1);
    until(100);
    assert_null(offer_of_command());
}

static void a_schedule_of_the_rotation_counts_too(void **state)
{
    (void)state;
    declared_by("sam");
    page_commander("sam", "ic");
    act("chris", "acknowledge", 1);
    until(20);
    assert_string_equal(offer_of_command()->to, "chris");
}

static void a_commander_who_forgets_is_reminded_quietly(void **state)
{
    (void)state;
    declared_by("sam");
    page_commander("sam", "oncall:ic");
    act("chris", "acknowledge", 1);
    until(1000);
    got("130 chris NTFY ALT-2");
    assert_int_equal(alert(2)->urgency, WF__URGENCY__LOW);
    assert_non_null(alert(1)->resolved_at); // with the offer, which has expired
}

static void the_request_goes_round_the_rotation_and_asking_again_pages_nobody(void **state)
{
    (void)state;
    declared_by("sam");
    page_commander("sam", "oncall:ic");
    ok("tia", "call_people", "'targets':['oncall:ic']," ONE);
    until(310);
    got("300 ricardo NTFY ALT-1");
    act("ricardo", "acknowledge", 1);
    until(320);
    assert_string_equal(offer_of_command()->to, "ricardo");
}

static void a_helper_can_get_a_first_responder_relieved(void **state)
{
    (void)state;
    declared_by("sam");
    page_commander("tia", "oncall:ic");
    act("tia", "acknowledge", 1); // it has not paged her
    until(20);
    assert_null(offer_of_command());
    act("chris", "acknowledge", 1);
    until(30);
    assert_string_equal(offer_of_command()->to, "chris");
}

static void a_trained_commander_keeps_command_unless_they_ask(void **state)
{
    (void)state;
    declared_by("ricardo");
    page_commander("sam", "oncall:ic");
    act("chris", "acknowledge", 1);
    until(20);
    assert_null(offer_of_command());
}

static void other_targets_get_a_request_of_their_own(void **state)
{
    (void)state;
    declared_by("sam");
    ok("sam", "call_people", "'targets':['tia','chris','oncall:ic']," ONE);
    got("0 tia NTFY ALT-1");
    got("0 chris NTFY ALT-2");
    act("tia", "acknowledge", 1);
    act("chris", "acknowledge", 2);
    until(20);
    assert_false(alert(1)->for_commander);
    assert_string_equal(offer_of_command()->to, "chris");
}

static void a_takeover_ends_the_request(void **state)
{
    (void)state;
    declared_by("sam");
    page_commander("sam", "oncall:ic");
    assert_int_equal(offer(&rig.w, "sam", IC, "", "ada"), WF_OK);
    assert_int_equal(accept_role(&rig.w, "ada", IC, ""), WF_OK);
    until(1000);
    assert_string_equal(alert(1)->resolved_by, "ada");
}

static void a_drill_pages_only_its_participants(void **state)
{
    (void)state;
    rotation();
    contact("sam", "NTFY", "");
    ok("ada", "start_drill",
       "'scenario':{'name':'f','title':'Down','cues':[{'alert':'x'}]},'participants':['sam','chris'"
       "]");
    until(100);
    while (next_message()) {
    }
    ok("sam", "call_people", "'targets':['oncall:ic']," ONE);
    until(1000);
    bool paged = false;
    for (const struct message *m; (m = next_message());) {
        assert_null(strstr(m->line, " ricardo "));
        paged |= strstr(m->line, "100 chris ") != NULL;
    }
    assert_true(paged);
}

// --- the chat channel ---

static const char *creates_channel(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "slack") == 0 ? "SENT','message':'C9" : "SENT";
}

static void slack(void)
{
    rig.outcome = creates_channel;
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','create_incident_channels':true}");
    contact("sam", "SLACK", AFTER(3000));
    contact("tia", "SLACK", AFTER(3000));
}

// member is "U" and the first letter of the user's name.
static bool is_invited(const char *member)
{
    bool found = false;

    for (const struct message *m; (m = next_message());)
        found |= strstr(m->line, " invite ") && strstr(m->line, member);
    return found;
}

static void asked_for_an_alert(void)
{
    slack();
    rotation();
    fire("a");
    act("sam", "acknowledge", 1);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    until(10);
}

static void whoever_asked_is_invited_when_the_commander_declares(void **state)
{
    (void)state;
    asked_for_an_alert();
    ok("tia", "call_commander", "'alert_id':'ALT-1'");
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    until(100);
    assert_true(is_invited("Us,Ut"));
}

static void whoever_asks_in_an_incident_is_invited(void **state)
{
    (void)state;
    slack();
    declared_by("ada");
    ok("sam", "call_people", "'targets':['oncall:ic']," ONE);
    until(100);
    assert_true(is_invited("Us"));
}

static const char *typed(const char *user, const char *text)
{
    static unsigned id;

    ok(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','text':'%s','channel_id':'C9'",
       *user, ++id, text);
    return answered();
}

static void the_incidents_channel_leads_to_command(void **state)
{
    (void)state;
    slack();
    contact("chris", "SLACK", AFTER(3000));
    declared_by("sam");
    until(20);
    assert_non_null(strstr(typed("sam", "commander"), "Chris Stolt is paged"));
    assert_non_null(strstr(typed("chris", "ack 1"), "To take command: accept INC-1 ic"));
    until(40);
    typed("chris", "accept INC-1 ic");
    until(60);
    assert_string_equal(incident(&rig.w, "INC-1")->commander, "chris");
    assert_true(is_invited("Uc"));
}

static void nobody_is_invited_into_a_private_incident(void **state)
{
    (void)state;
    asked_for_an_alert();
    ok("chris", "declare_restricted", "'request':{'alert_id':'ALT-1'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    until(100);
    assert_false(is_invited("Us"));
}

static int open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(one_page_leads_to_command),
        cmocka_unit_test_setup_teardown(before_schema_9_it_is_a_request_for_responders,
                                        open_at_schema_8, rig_close),
        PAGING_TEST(a_schedule_of_the_rotation_counts_too),
        PAGING_TEST(a_commander_who_forgets_is_reminded_quietly),
        PAGING_TEST(the_request_goes_round_the_rotation_and_asking_again_pages_nobody),
        PAGING_TEST(a_helper_can_get_a_first_responder_relieved),
        PAGING_TEST(a_trained_commander_keeps_command_unless_they_ask),
        PAGING_TEST(other_targets_get_a_request_of_their_own),
        PAGING_TEST(a_takeover_ends_the_request),
        PAGING_TEST(a_drill_pages_only_its_participants),
        PAGING_TEST(whoever_asked_is_invited_when_the_commander_declares),
        PAGING_TEST(whoever_asks_in_an_incident_is_invited),
        PAGING_TEST(the_incidents_channel_leads_to_command),
        PAGING_TEST(nobody_is_invited_into_a_private_incident),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
