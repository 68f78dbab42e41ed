// SPDX-License-Identifier: Apache-2.0
// What a node without a quorum has told a person either counts at the merge, or they hear of it.
#include <string.h>

#include "gasp_rig.h"

// The secret of the provider "voice", and its hash.
#define SEALED "'sealed':'AQID'"
#define SIGNED                                                                                     \
    "},'signer':{'provider':'voice','secret_hash':'A5BYxvLAy0ksUzsKTRTvd8wPeKvMztUofYShogEc+4E='"

static unsigned page_sam(void)
{
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "set_provider_secret", "'name':'voice'," SEALED);
    nodes[FRA].dead = nodes[IAD].dead = true;
    fire("a");
    return got("0 sam NTFY ALT-1")->page;
}

static void sam_presses_a_key(void)
{
    unsigned page = page_sam();
    AT(SYD);
    ok(NULL, "answer", "'page':%u,'answer':1" SIGNED, page);
    assert_int_equal(nodes[SYD].records, 1);
}

static void merge(void)
{
    heal();
    run(20);
    n_seen = n_sent;
}

static void next_has(const char *to, const char *words)
{
    const struct message *m = next_message();
    if (!m || !strstr(m->line, to) || !strstr(m->line, words))
        fail_msg("%s", m ? m->line : "nothing");
}

// to: sam's contact that hears of it; NULL: he has none.
static void is_refused(const char *to, const char *reason)
{
    merge();
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(recorded("): sam's answer to ALT-1"), 1);
    if (to)
        next_has(to, "Your answer to ALT-1 at ");
    next_has("ada NTFY", "ALT-2");
    assert_non_null(strstr(alert(2)->signal->summary, reason));
}

static void a_revoked_snooze_ends_although_the_quorum_goes_at_once(void **state)
{
    (void)state;
    page_sam();
    act("tia", "snooze", 1);
    ok("ada", "revoke_role", "'name':'tia'");
    run(150);
    gasped(45, SYD, "it has no quorum");
    gasped(sent[1].at, SYD, "\"topic\":\"sam\"");
    n_seen = n_sent;
}

static void a_request_that_was_committed_counts_once_in_last_gasp(void **state)
{
    (void)state;
    steps(STEP("sam", 100) "," STEP("tia", 3600) "," STEP("ada", 3600));
    page_sam();
    rig.request_id = "pass-it-on";
    act("sam", "escalate", 1);
    got("0 tia NTFY ALT-1");
    rig.request_id = "pass-it-on";
    AT(SYD);
    act("sam", "escalate", 1);
    run(200);
    for (; n_seen < n_sent; n_seen++)
        assert_null(strstr(sent[n_seen].text, "ALT-1"));
}

static void an_alert_outlasts_the_token_that_it_came_with(void **state)
{
    (void)state;
    page_sam();
    ok("tia", "create_token", "'secret_hash':" KEY ",'request':{'name':'t','expires_in':'10s'}");
    AT(SYD);
    rig.w.token = 1;
    ok("-", "trigger_alert", "'service':'web','signal':{'key':'b','summary':'Burning'}");
    run(15);
    rig.w.token = 0;
    ok("sam", "create_token",
       "'secret_hash':'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI=','request':{'name':'u'}");
    heal();
    run(40);
    n_seen = n_sent;
    assert_int_equal(recorded("A spooled command is refused"), 0);
    assert_string_equal(alert(2)->signal->summary, "Burning");
}

static void other_changes_of_providers_drop_no_answer(void **state)
{
    (void)state;
    sam_presses_a_key();
    ok("ada", "set_provider_secret", "'name':'sms','sealed':'BAUG'");
    ok("ada", "delete_provider", "'name':'sms'");
    ok("ada", "set_provider_secret", "'name':'voice'," SEALED);
    ok("ada", "update_provider", "'provider':{'name':'voice','sender':'other'}");
    merge();
    assert_string_equal(alert(1)->acknowledged_by, "sam");
}

static void a_replaced_secret_answers_nothing(void **state)
{
    (void)state;
    sam_presses_a_key();
    ok("ada", "set_provider_secret", "'name':'voice','sealed':'BAUG'");
    is_refused("sam NTFY", "PROVIDER_CHANGED");
}

static void nor_does_a_deleted_provider(void **state)
{
    (void)state;
    sam_presses_a_key();
    ok("ada", "delete_provider", "'name':'voice'");
    is_refused("sam NTFY", "PROVIDER_CHANGED");
}

static void nor_a_disabled_one(void **state)
{
    (void)state;
    sam_presses_a_key();
    ok("ada", "update_provider", "'provider':{'name':'voice','disabled':true}");
    is_refused("sam NTFY", "PROVIDER_CHANGED");
}

static void disable(const char *channel)
{
    ok("sam", "update_contact", "'contact':{'id':'con-%d','disabled':true}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM contacts WHERE address = ?", "s",
                      strcmp(channel, "NTFY") == 0 ? "sam" : phone_of("sam")));
}

static void who_has_only_calls_left_hears_it_by_a_call(void **state)
{
    (void)state;
    contact("sam", "VOICE", AFTER(3000));
    sam_presses_a_key();
    disable("NTFY");
    is_refused("sam VOICE", "PAGE_EXPIRED");
}

static void the_owners_hear_of_the_answer_of_somebody_who_was_removed(void **state)
{
    (void)state;
    page_sam();
    AT(SYD);
    act("sam", "acknowledge", 1);
    ok("ada", "revoke_role", "'name':'sam'");
    merge();
    next_has("tia NTFY", "ALT-1"); // his step does not wait for him
    assert_int_equal(recorded("cannot reach sam any more") + recorded("ALT-1 does not wait"), 2);
    is_refused(NULL, "answers are refused");
}

static void an_sms_that_the_cluster_would_ignore_is_not_dropped_in_silence(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    until(100);
    rig.began = rig.w.now;
    page_sam();
    got("0 sam SMS ALT-1");
    nodes[SYD].mute = true;
    AT(SYD);
    sms_from("sam", "ack");
    disable("SMS");
    is_refused("sam NTFY", "cannot answer any more");
}

static void an_sms_of_a_stranger_wakes_nobody(void **state)
{
    (void)state;
    page_sam();
    AT(SYD);
    ok(NULL, "reply", "'provider':'voice','from':'+15550000','text':'ack'" SIGNED);
    ok("ada", "delete_provider", "'name':'voice'");
    merge();
    assert_int_equal(recorded("A spooled command is refused"), 1);
}

static void nor_does_an_answer_to_what_is_resolved_by_now(void **state)
{
    (void)state;
    sam_presses_a_key();
    ok("ada", "delete_provider", "'name':'voice'");
    intake("RESOLVE", "a");
    merge();
    assert_int_equal(recorded("A spooled command is refused"), 1);
}

static void who_has_raised_an_alert_hears_that_it_is_refused(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    AT(SYD);
    ok("tia", "trigger_alert", "'service':'web','signal':{'summary':'down'}");
    ok("ada", "delete_service", "'name':'web'");
    merge();
    assert_int_equal(recorded("A spooled command is refused"), 1);
    next_has("tia NTFY", "Your alert or call at ");
    next_has("ada NTFY", "ALT-1");
    assert_non_null(strstr(alert(1)->signal->summary, "The first: down"));
}

static void move_push(const char *who, const char *host)
{
    ok(who, "update_provider", "'provider':{'name':'push','url':'https://%s.example'}", host);
}

// syd pages sam through the server that an admin has set, who is removed meanwhile. Returns the page.
static int page_through_a_former_admins_server(bool mended_before)
{
    ok("ada", "grant_role", "'name':'chris','role':'ROLE_ADMIN'");
    move_push("chris", "evil");
    nodes[FRA].dead = nodes[IAD].dead = true;
    if (mended_before) {
        ok("ada", "revoke_role", "'name':'chris'");
        move_push("ada", "good");
    }
    fire_at(SYD, "a");
    run(43); // its turn comes at 45, before it renews its copy
    if (!mended_before) {
        ok("ada", "revoke_role", "'name':'chris'");
        move_push("ada", "good");
    }
    run(50);
    assert_int_equal(n_sent, 1);
    n_seen = n_sent;
    heal();
    run(70);
    recorded("ada");
    recorded("obody");
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(page) FROM spooled", "");
}

static void a_page_of_a_node_that_has_missed_a_mend_is_void_and_sent_anew(void **state)
{
    (void)state;
    ask(NULL, "answer", "'page':%d,'answer':1", page_through_a_former_admins_server(false));
    refused(&rig.w, "ORPHANED", "push");
    const struct message *anew = next_message();
    assert_true(anew && strstr(anew->line, "sam NTFY ALT-"));
    ok(NULL, "answer", "'page':%u,'answer':1", anew->page);
}

static void that_of_a_node_that_knows_the_mend_counts(void **state)
{
    (void)state;
    ok(NULL, "answer", "'page':%d,'answer':1", page_through_a_former_admins_server(true));
}

static void a_refused_answer_without_an_alert_names_none(void **state)
{
    (void)state;
    unsigned page = page_sam();
    AT(SYD);
    ok(NULL, "answer", "'page':%u,'stop':true" SIGNED, page);
    ok("ada", "delete_provider", "'name':'voice'");
    merge();
    assert_int_equal(recorded("): sam's answer"), 1);
    next_has("sam NTFY", "Your answer at ");
    next_has("ada NTFY", "ALT-2");
}

static void a_refused_key_press_for_a_commander_is_reported_as_a_call(void **state)
{
    (void)state;
    int now = (int)(rig.w.now / 60000);
    contact("chris", "NTFY", AFTER(0));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ic','time_zone':'UTC','commanders':true,'layers':[{'users':['chris'],"
       "'unit':3,'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,"
       "'ends':%d,'layers':[{'minutes':[57600],'users':[1]}]",
       now, now + 57600);
    unsigned page = page_sam();
    AT(SYD);
    ok(NULL, "answer", "'page':%u,'call_commander':true" SIGNED, page);
    ok("ada", "delete_provider", "'name':'voice'");
    merge();
    assert_int_equal(recorded("): A call of the incident commander"), 1);
    next_has("sam NTFY", "Your alert or call at ");
    next_has("ada NTFY", "ALT-2");
}

// Only a timer opens this alert, so no spooled command brings it to the cluster.
static void an_acknowledgement_of_a_missed_hotline_call_counts(void **state)
{
    (void)state;
    ok("ada", "create_hotline", "'hotline':{'name':'line','service':'web','provider':'voice'}");
    ok(NULL, "hotline_report",
       "'hotline':'line','call':'c1','caller':'+14155550123','wait_seconds':40,"
       "'state':'HOTLINE_CALL_STATE_WAITING'");
    run(80);
    assert_int_equal(n_sent, 1);
    const char *id = gasped(sent[0].at, FRA, "Missed call");
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'%s'", id);
    heal();
    run(200);
    assert_string_equal(alert(1)->acknowledged_by, "sam");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(an_alert_outlasts_the_token_that_it_came_with),
        CASE(other_changes_of_providers_drop_no_answer),
        CASE(a_request_that_was_committed_counts_once_in_last_gasp),
        CASE(a_revoked_snooze_ends_although_the_quorum_goes_at_once),
        CASE(a_replaced_secret_answers_nothing),
        CASE(nor_does_a_deleted_provider),
        CASE(nor_a_disabled_one),
        CASE(who_has_only_calls_left_hears_it_by_a_call),
        CASE(the_owners_hear_of_the_answer_of_somebody_who_was_removed),
        CASE(an_sms_that_the_cluster_would_ignore_is_not_dropped_in_silence),
        CASE(an_sms_of_a_stranger_wakes_nobody),
        CASE(nor_does_an_answer_to_what_is_resolved_by_now),
        CASE(who_has_raised_an_alert_hears_that_it_is_refused),
        CASE(a_page_of_a_node_that_has_missed_a_mend_is_void_and_sent_anew),
        CASE(that_of_a_node_that_knows_the_mend_counts),
        CASE(a_refused_answer_without_an_alert_names_none),
        CASE(a_refused_key_press_for_a_commander_is_reported_as_a_call),
        CASE(an_acknowledgement_of_a_missed_hotline_call_counts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
