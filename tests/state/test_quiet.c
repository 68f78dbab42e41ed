// SPDX-License-Identifier: Apache-2.0
// An alert that a thief has opened or led astray hides nothing after the revocation. test_grants.c has his
// acknowledgements.
#include "paging_rig.h"

#include <openssl/evp.h>

#include "state/machine.h"

#define OTHER   "'AgEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define THIEF   (rig.w.token = 1, "-")
#define SIGNAL  "'service':'web','signal':{'key':'%s','summary':'%s','source':'db1'}"
#define NO_ROWS "SELECT 1 FROM quiet UNION SELECT 1 FROM grants WHERE kind = 11"

static void steal(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("tia", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

static void revoke_at(int64_t s)
{
    until(s);
    ok("ada", "revoke_token", "'id':'tok-1'");
    until(s);
}

static void delete_key(void)
{
    ok("ada", "delete_routing_key", "'id':'key-%d'",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM routing_keys", ""));
}

static void sam_snoozes(void)
{
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'604800s'");
}

static void plant(void)
{
    steal();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    sam_snoozes();
}

static void the_next_firing_pages_once_in_its_own_words(void **state)
{
    (void)state;
    plant();
    revoke_at(100);
    until(200);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("200 sam NTFY ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Disk full");
    act("sam", "acknowledge", 1);
    until(300);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    until(400);
    act("sam", "resolve", 1);
    assert_false(wf_db_int(&rig.w.s->db, 0, NO_ROWS, ""));
}

static void a_firing_that_was_only_counted_pages_with_the_revocation(void **state)
{
    (void)state;
    plant();
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Disk full / Only a test");
    recorded("cannot reach ada");
}

static void its_group_waits_no_longer(void **state)
{
    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','group_by':['source']}");
    plant();
    ok("ada", "trigger_alert", SIGNAL, "load", "Load high");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__SILENCED);
    revoke_at(100);
    act("sam", "resolve", 1);
    until(110);
    got("100 sam NTFY ALT-2");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_routing_key_is_revoked_by_deleting_it(void **state)
{
    (void)state;
    steal();
    fire("disk");
    sam_snoozes();
    delete_key();
    until(200);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("200 sam NTFY ALT-1");
}

static void the_alerts_of_others_stay_quiet(void **state)
{
    (void)state;
    steal();
    fire("disk");
    sam_snoozes();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    revoke_at(100);
    fire("disk");
    until(200);
}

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

#define DEV                                                                                        \
    "'service':'web','signal':{'key':'disk','severity':1,'labels':[{'name':'env','value':'dev'}]}"

static void silence_dev(void)
{
    ok("ada", "create_silence",
       "'silence':{'name':'dev','matchers':['env=dev'],'ends_at':'2012-12-01T00:00:00Z'}");
}

static void the_next_firing_is_routed_anew(void **state)
{
    (void)state;
    steal();
    ok("ada", "create_service", "'service':{'name':'dev'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['env=dev'],'to_service':'dev'}");
    ok(THIEF, "trigger_alert", DEV);
    revoke_at(100);
    fire("disk");
    got("100 sam NTFY ALT-2");
    recorded("pages nobody");
}

static void the_owners_hear_of_a_firing_that_his_labels_keep_silent(void **state)
{
    (void)state;
    steal();
    contact("ada", "NTFY", AFTER(0));
    silence_dev();
    ok(THIEF, "trigger_alert", DEV);
    act(THIEF, "snooze", 1); // so no hold is to be seen
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'disk'}");
    revoke_at(100);
    got("100 ada NTFY ALT-2");
}

static void a_true_alert_that_he_has_given_other_labels_is_doubted(void **state)
{
    (void)state;
    steal();
    silence_dev();
    fire("disk");
    got("0 sam NTFY ALT-1");
    ok(THIEF, "trigger_alert", DEV);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    revoke_at(100);
    fire("disk");
    got("100 sam NTFY ALT-1");
    recorded("cannot reach");
}

static void a_lease_ends_with_its_key_and_resolves_nothing(void **state)
{
    (void)state;
    steal();
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("0 sam NTFY ALT-1");
    ok(NULL, "intake",
       "'key_hash':" KEY
       ",'items':[{'action':'INTAKE_ACTION_RENEW','lease_seconds':60,'signal':{'key':'disk'}}]");
    assert_int_equal(recorded("stops repeating it"), 1);
    delete_key();
    until(1000);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static int spool(struct wf_bytes command)
{
    Wf__Command *c = wf__command__unpack(NULL, command.len, command.data);
    unsigned char packed[400], text[600];

    rig.elsewhere = NULL;
    c->caller->good_at = 1;
    c->caller->issued_ms = 1;
    EVP_EncodeBlock(text, packed, (int)wf__command__pack(c, packed));
    wf__command__free_unpacked(c, NULL);
    return ask(NULL, "spool", "'items':[{'id':%lld,'at_ms':%lld,'region':'fra','command':'%s'}]",
               (long long)rig.w.now % 1000000 + 20000000000, (long long)rig.w.now, text);
}

static void a_revoked_certificate_plants_none_through_a_spool(void **state)
{
    (void)state;
    steal();
    silence_dev();
    ok("ada", "revoke_certificate", "'serial':'a1'");
    rig.elsewhere = spool;
    rig.w.serial = "a1";
    ok("tia", "trigger_alert", DEV);
    until(10);
    rig.elsewhere = spool;
    rig.w.serial = "b2";
    ok("tia", "trigger_alert", SIGNAL, "disk", "Disk full");
    until(20);
    got("10 sam NTFY ALT-2"); // the owners have the first in its place
    assert_int_equal(recorded("A spooled command is refused"), 1);
    recorded("cannot reach");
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

static void the_owners_hear_of_a_firing_that_has_missed_its_route(void **state)
{
    (void)state;
    steal();
    steps(STEP("tia", 86400));
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "create_service", "'service':{'name':'dev'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['env=dev'],'to_service':'dev'}");
    ok(THIEF, "trigger_alert", "'service':'web','signal':{'key':'disk','severity':1}");
    ok("ada", "trigger_alert", DEV);
    revoke_at(100);
    got("100 ada NTFY ALT-2");
    recorded("cannot reach");
}

static void a_decoy_in_a_group_is_told_of_and_not_resolved_with_it(void **state)
{
    (void)state;
    steal();
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['source']}");
    ok("ada", "trigger_alert", SIGNAL, "load", "Harmless");
    sam_snoozes();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    fire("disk");
    revoke_at(100);
    got("100 ada NTFY ALT-3");
    act("sam", "resolve", 1);
    until(110);
    got("100 sam NTFY ALT-2");
}

static void no_decoy_hides_an_alert_of_the_cluster(void **state)
{
    (void)state;
    steal();
    silence_dev();
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    for (int i = 0; i < 2; i++)
        ok(THIEF, "trigger_alert",
           "'service':'watchfire','signal':{'key':'access/doubted','summary':'%d',"
           "'severity':1,'labels':[{'name':'env','value':'dev'}]}",
           i);
    revoke_at(100);
    got("100 sam NTFY ALT-2");
}

static void the_owners_hear_of_a_second_revocation(void **state)
{
    the_owners_hear_of_a_firing_that_his_labels_keep_silent(state);
    act("ada", "acknowledge", 2);
    fire("load");
    got("100 sam NTFY ALT-3");
    ok("ada", "trigger_alert", SIGNAL, "load", "Load high");
    until(200);
    delete_key();
    until(210);
    got("200 sam NTFY ALT-3");
    got("200 ada NTFY ALT-4");
}

static void steal_from_the_manager(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    ok("ada", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

static void see_that_it_leads_until_the_revocation(void)
{
    until(50);
    assert_non_null(next_message());
    ok("ada", "trigger_alert", "'service':'web','signal':{'severity':%d}",
       (int)alert(1)->signal->severity);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__SILENCED);
    revoke_at(100);
    got("100 sam NTFY ALT-2");
}

static void the_alert_of_his_key_leads_nobody(void **state)
{
    (void)state;
    steal_from_the_manager();
    delete_key();
    ok(THIEF, "create_routing_key", "'service':'web','secret_hash':" KEY);
    fire("decoy");
    see_that_it_leads_until_the_revocation();
}

static void nor_does_that_of_his_heartbeat(void **state)
{
    (void)state;
    steal_from_the_manager();
    ok(THIEF, "create_heartbeat",
       "'heartbeat':{'name':'x','service':'web','every':'1s','grace':'1s'}");
    see_that_it_leads_until_the_revocation();
}

static void nor_that_of_his_probe(void **state)
{
    (void)state;
    steal_from_the_manager();
    ok(THIEF, "create_probe", "'probe':{'name':'x','url':'https://x/','service':'web'}");
    ok(NULL, "probe_verdict",
       "'revision':%d,'changed':{'probe':'x','condition':{'verdict':'PROBE_VERDICT_DOWN'}}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT made FROM probes", ""));
    see_that_it_leads_until_the_revocation();
}

static void also_not_when_the_heartbeat_is_set_right(void **state)
{
    nor_does_that_of_his_heartbeat(state);
    act("sam", "resolve", 2);
    ok("ada", "update_heartbeat", "'heartbeat':{'name':'x','every':'86400s'}");
    act("sam", "acknowledge", 1);
    until(200);
    ok("ada", "trigger_alert", "'service':'web','signal':{'severity':1}");
    got("200 sam NTFY ALT-3");
}

static void a_probe_with_another_target_pages_anew(void **state)
{
    nor_that_of_his_probe(state);
    act("sam", "resolve", 2);
    act("sam", "acknowledge", 1);
    until(200);
    int revision = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("ada", "update_probe", "'probe':{'name':'x','url':'https://shop/'}");
    ok(NULL, "probe_verdict",
       "'revision':%d,'changed':{'probe':'x','condition':{'verdict':'PROBE_VERDICT_DOWN'}}",
       revision);
    got("200 sam NTFY ALT-1");
}

static void heartbeat(const char *command, int every)
{
    ok("ada", command, "'heartbeat':{'name':'x','service':'web','every':'%ds'}", every);
}

static void a_doubt_from_a_change_does_not_stand_for_a_revocation(void **state)
{
    (void)state;
    steal();
    heartbeat("create_heartbeat", 9000);
    fire("heartbeat/x");
    sam_snoozes();
    assert_int_equal(intake("PING_FAILED", "x"), WF_OK);
    heartbeat("update_heartbeat", 8000);
    until(100);
    delete_key();
    until(200);
    got("100 sam NTFY ALT-1");
    assert_int_equal(recorded("cannot reach ada"), 1);
}

static void true_words_that_he_replaces_in_a_doubt_come_back(void **state)
{
    (void)state;
    steal();
    heartbeat("create_heartbeat", 9000);
    assert_int_equal(intake("PING_FAILED", "x"), WF_OK);
    heartbeat("update_heartbeat", 8000);
    ok(THIEF, "trigger_alert", SIGNAL, "heartbeat/x", "Only a test");
    sam_snoozes();
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Heartbeat x reports a failure / Only a test");
    assert_int_equal(recorded("cannot reach ada"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_next_firing_pages_once_in_its_own_words),
        PAGING_TEST(a_firing_that_was_only_counted_pages_with_the_revocation),
        PAGING_TEST(its_group_waits_no_longer),
        PAGING_TEST(a_routing_key_is_revoked_by_deleting_it),
        PAGING_TEST(the_alerts_of_others_stay_quiet),
        PAGING_TEST(what_he_has_escalated_to_its_end_begins_again),
        PAGING_TEST(so_does_what_he_has_reassigned_unless_somebody_has_come),
        PAGING_TEST(the_next_firing_is_routed_anew),
        PAGING_TEST(the_owners_hear_of_a_firing_that_his_labels_keep_silent),
        PAGING_TEST(a_true_alert_that_he_has_given_other_labels_is_doubted),
        PAGING_TEST(a_lease_ends_with_its_key_and_resolves_nothing),
        PAGING_TEST(a_revoked_certificate_plants_none_through_a_spool),
        PAGING_TEST(no_program_answers_a_call),
        PAGING_TEST(pages_that_went_to_his_server_are_sent_to_the_next),
        PAGING_TEST(or_through_another_provider),
        PAGING_TEST(the_owners_hear_of_a_firing_that_has_missed_its_route),
        PAGING_TEST(a_decoy_in_a_group_is_told_of_and_not_resolved_with_it),
        PAGING_TEST(no_decoy_hides_an_alert_of_the_cluster),
        PAGING_TEST(the_owners_hear_of_a_second_revocation),
        PAGING_TEST(the_alert_of_his_key_leads_nobody),
        PAGING_TEST(nor_does_that_of_his_heartbeat),
        PAGING_TEST(nor_that_of_his_probe),
        PAGING_TEST(also_not_when_the_heartbeat_is_set_right),
        PAGING_TEST(a_probe_with_another_target_pages_anew),
        PAGING_TEST(a_doubt_from_a_change_does_not_stand_for_a_revocation),
        PAGING_TEST(true_words_that_he_replaces_in_a_doubt_come_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
