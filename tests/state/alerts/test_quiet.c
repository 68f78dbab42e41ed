// SPDX-License-Identifier: Apache-2.0
// What a thief has led astray pages again after the revocation. test_grants.c has his acknowledgements.
#include "thief.h"

static void what_he_has_escalated_to_its_end_begins_again(void **state)
{
    (void)state;
    steal();
    fire("disk");
    got("0 sam NTFY ALT-1");
    act(THIEF, "escalate", 1);
    assert_null(alert(1)->escalates_at);
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    recorded("cannot reach");
}

static void so_does_what_he_has_reassigned_unless_somebody_has_come(void **state)
{
    (void)state;
    steal();
    contact("tia", "NTFY", AFTER(900));
    fire("disk");
    got("0 sam NTFY ALT-1");
    fire("load");
    ok(THIEF, "reassign_alert", "'alert_id':'ALT-1','targets':['tia']");
    ok(THIEF, "reassign_alert", "'alert_id':'ALT-2','targets':['tia']");
    act("tia", "acknowledge", 2);
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void no_program_answers_a_call(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(900));
    ok("ada", "grant_role", "'name':'ci','kind':'ACTOR_KIND_SERVICE','role':'ROLE_RESPONDER'");
    ok("ada", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t','owner':'ci'}");
    ok("ada", "call_people", "'targets':['sam'],'why':'come'");
    ask(THIEF, "acknowledge_alert", "'alert_id':'ALT-1'");
    refused(&rig.w, "IS_A_CALL", "only a person");
}

static void send_to_his_server(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("ada", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
    ok(THIEF, "update_provider", "'provider':{'name':'push','url':'https://evil.example'}");
    fire("disk");
    got("0 sam NTFY ALT-1");
    until(100);
    fire("load");
    got("100 sam NTFY ALT-2");
    act("sam", "acknowledge", 2);
    until(200);
}

static void pages_that_went_to_his_server_are_sent_to_the_next(void **state)
{
    (void)state;
    send_to_his_server();
    ok("ada", "update_provider", "'provider':{'name':'push','url':'https://ntfy.example'}");
    until(400);
    got("200 sam NTFY ALT-1");
}

static void or_through_another_provider(void **state)
{
    (void)state;
    send_to_his_server();
    revoke_at(200);
    ok("ada", "create_provider",
       "'provider':{'name':'other','channel':'CHANNEL_NTFY','url':'https://ntfy.example'}");
    ok("ada", "delete_provider", "'name':'push'");
    until(400);
    got("200 sam NTFY ALT-1");
    recorded("cannot reach");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(what_he_has_escalated_to_its_end_begins_again),
        PAGING_TEST(so_does_what_he_has_reassigned_unless_somebody_has_come),
        PAGING_TEST(no_program_answers_a_call),
        PAGING_TEST(pages_that_went_to_his_server_are_sent_to_the_next),
        PAGING_TEST(or_through_another_provider),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
