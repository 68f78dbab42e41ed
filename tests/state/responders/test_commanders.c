// SPDX-License-Identifier: Apache-2.0
// Taking command of an alert's incident ends the call for a commander.
#include <openssl/evp.h>

#include "paging_rig.h"

#define IC WF__INCIDENT_ROLE__COMMANDER

// sam calls for ALT-1. chris is on call, and ricardo would be paged after five minutes.
static void commander_called(void)
{
    int now = (int)(rig.w.now / 60000);

    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", "");
    steps(STEP("tia", 86400));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ic','time_zone':'UTC','commanders':true,'layers':[{'users':['chris','"
       "ricardo'],"
       "'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{"
       "'time_zones':'a','starts':%d,'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
    fire("a");
    act("sam", "acknowledge", 1);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    got("0 tia NTFY ALT-1");
    got("0 chris NTFY ALT-2");
    until(10);
}

static void accepting_command_ends_the_call(void **state)
{
    (void)state;
    commander_called();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    assert_int_equal(offer(&rig.w, "sam", IC, "", "chris"), WF_OK);
    assert_int_equal(accept_role(&rig.w, "chris", IC, ""), WF_OK);
    until(1000);
    assert_string_equal(alert(2)->resolved_by, "chris");
    assert_int_equal(alert(2)->people[0]->answer, WF__ANSWER__ACKNOWLEDGE);
    ok("sam", "call_commander", "'alert_id':'ALT-1'");
    until(1100);
    got("1000 chris NTFY ALT-3");
    assert_null(alert(3)->resolved_at);
}

static void taking_over_ends_the_call(void **state)
{
    (void)state;
    commander_called();
    ok("sam", "declare_incident", "'alert_id':'ALT-1','first_responder':'ada'");
    assert_int_equal(claim(&rig.w, "chris", IC, "", "no answer"), WF_OK);
    until(1000);
    assert_string_equal(alert(2)->resolved_by, "chris");
}

static void a_declaration_by_the_paged_commander_ends_the_call(void **state)
{
    (void)state;
    commander_called();
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    until(1000);
    assert_string_equal(alert(2)->resolved_by, "chris");
}

static void a_declaration_by_a_first_responder_does_not(void **state)
{
    (void)state;
    commander_called();
    ok("tia", "declare_incident", "'alert_id':'ALT-1'");
    until(400);
    got("300 ricardo NTFY ALT-2");
}

static int spool_as_12345678901(struct wf_bytes command)
{
    unsigned char text[400];

    rig.elsewhere = NULL;
    EVP_EncodeBlock(text, command.data, (int)command.len);
    return ask(NULL, "spool",
               "'items':[{'id':12345678901,'at_ms':%lld,'region':'syd','command':'%s'}]",
               (long long)rig.w.now, text);
}

// A node without a quorum did not know of sam's call, and has given tia's call a provisional number.
static void the_number_of_a_second_spooled_call_names_the_first_call(void **state)
{
    (void)state;
    commander_called();
    rig.elsewhere = spool_as_12345678901;
    ok("tia", "call_commander", "'alert_id':'ALT-1'");
    ok("chris", "acknowledge_alert", "'alert_id':'ALT-12345678901'");
    until(400);
    assert_int_equal(alert(2)->people[0]->answer, WF__ANSWER__ACKNOWLEDGE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(accepting_command_ends_the_call),
        PAGING_TEST(taking_over_ends_the_call),
        PAGING_TEST(a_declaration_by_the_paged_commander_ends_the_call),
        PAGING_TEST(a_declaration_by_a_first_responder_does_not),
        PAGING_TEST(the_number_of_a_second_spooled_call_names_the_first_call),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
