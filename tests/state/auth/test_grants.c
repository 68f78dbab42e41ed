// SPDX-License-Identifier: Apache-2.0
// What was set up with an access acts in nobody's name once that access is revoked.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/machine.h"
#include "state/paging.h"

#define SECRET "'secret_hash':'%04dAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE%s='"
#define PAD    "BAQE"

static int secrets;

// The next call shows that token, or a certificate with that serial.
#define with(n)        (rig.w.token = (uint64_t)(n), "-")
#define holder(who, s) (rig.w.serial = (s), who)

static void admin(const char *name)
{
    ok("ada", "grant_role", "'name':'%s','role':'ROLE_ADMIN'", name);
}

static int token(const char *who, const char *owner, const char *more)
{
    ok(who, "create_token", SECRET ",'request':{'name':'t','owner':'%s'%s}", ++secrets, PAD, owner,
       more);
    return (int)rig.w.s->meta.tokens;
}

static int session(const char *who, const char *owner)
{
    ok(who, "create_session", SECRET ",'browser':'Firefox','request':{'owner':'%s'}", ++secrets,
       PAD, owner);
    return (int)rig.w.s->meta.tokens;
}

static bool works(int number)
{
    return ask(with(number), "revoke_token", "'id':'none'") == WF_NOT_FOUND;
}

// Adds and verifies a contact with that token, or for 0 with the certificate of who.
static int add(const char *who, int number, const char *user, const char *channel, const char *to)
{
    int id = (int)wf_state_last_seq(rig.w.s) + 1;

    rig.w.token = (uint64_t)number;
    ok(who, "create_contact",
       "'code':123456,'request':{'contact':{'user':'%s','channel':'CHANNEL_%s','address':'%s',"
       "'no_updates':true}}",
       user, channel, to);
    assert_non_null(next_message());
    rig.w.token = (uint64_t)number;
    ok(who, "verify_contact", "'contact_id':'con-%d','code':'123456'", id);
    return id;
}

static int chat(const char *text)
{
    return ask(NULL, "chat", "'provider':'slack','member':'U1','id':'%d','text':'%s'", ++secrets,
               text);
}

static void slack(const char *who)
{
    ok(who, "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
}

static int acknowledge(unsigned page)
{
    return ask(NULL, "answer", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE'", page);
}

// Returns the ids that ListGrants has, each with a blank behind it.
static const char *listed(const char *of, const char *owner)
{
    static char ids[400];
    Wf__ListGrantsRequest q = WF__LIST_GRANTS_REQUEST__INIT;
    size_t n = 0;

    q.of = of;
    q.owner = owner;
    const Wf__ListGrantsResponse *r = query(&rig.w, &q.base);
    ids[0] = '\0';
    for (size_t i = 0; i < r->n_grants; i++)
        n += (size_t)snprintf(ids + n, sizeof ids - n, "%s ", r->grants[i]->id);
    return ids;
}

static bool answer_has(const char *text)
{
    return memmem(rig.w.result->response.data, rig.w.result->response.len, text, strlen(text));
}

static void next_has(const char *words)
{
    const struct message *m = next_message();

    if (!m || !strstr(m->line, words))
        fail_msg("%s", m ? m->line : "nothing");
}

#define SAM_IS_TOLD(channel) next_has("sam " channel " One of your contact methods is suspended")

// ada has no contact, so the owners' alert reaches nobody.
static void owners_were_told(void)
{
    assert_true(recorded("providers are suspended") > 0);
    recorded("ada");
    recorded("obody");
}

static const char *no_report(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

static void a_former_admins_chat_account_commands_nothing(void **state)
{
    (void)state;
    slack("ada");
    admin("tia");
    int id = add("tia", 0, "sam", "SLACK", "U1");
    assert_int_equal(chat("status"), WF_OK);
    rig.outcome = no_report; // it would take the answer's place
    ok("ada", "revoke_role", "'name':'tia'");
    rig.outcome = NULL;
    assert_true(answer_has("SLACK of sam") && answer_has("watchfire contact delete con-"));
    SAM_IS_TOLD("SLACK");
    chat("status");
    refused(&rig.w, "ORPHANED", "grant adopt con-");
    ask("ricardo", "adopt_grants", "'ids':['con-%d']", id);
    refused(&rig.w, "NOT_OWNER", "");
    ok("sam", "adopt_grants", "'ids':['con-%d']", id);
    assert_int_equal(chat("status"), WF_OK);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    owners_were_told();
}

static void a_thiefs_snooze_ends_with_his_token(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    int stolen = token("sam", "sam", "");
    fire("a");
    until(100);
    fire("b");
    got("0 sam NTFY ALT-1");
    got("100 sam NTFY ALT-2");
    ok(with(stolen), "snooze_alert", "'alert_id':'ALT-1','duration':'604800s'");
    act("sam", "acknowledge", 2);
    until(200);
    ok("sam", "revoke_token", "'id':'tok-%d'", stolen);
    until(210);
    got("200 sam NTFY ALT-1");
    assert_int_equal(recorded("an access that is revoked"), 1);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    assert_string_equal(listed("", ""), "");
    act("sam", "resolve", 2);
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM grants WHERE kind = 11", ""),
                     0);
}

static void so_does_an_acknowledgement_with_its_routing_key(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    fire("a");
    got("0 sam NTFY ALT-1");
    intake("ACKNOWLEDGE", "a");
    until(200);
    ok("ada", "delete_routing_key", "'id':'%s'", alert(1)->acknowledged_by);
    until(210);
    got("200 sam NTFY ALT-1");
    assert_int_equal(
        wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM grants WHERE kind IN (9, 11)", ""), 0);
}

static void and_with_the_service_of_its_key(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'api','policy':'p'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['severity!=info'],'to_service':'api'}");
    fire("a");
    got("0 sam NTFY ALT-1");
    intake("ACKNOWLEDGE", "a");
    until(200);
    ok("ada", "delete_route", "'name':'r'");
    ok("ada", "delete_service", "'name':'web'");
    until(210);
    got("200 sam NTFY ALT-1");
}

static void revoke_and_see(int stolen, int number)
{
    assert_int_equal(alert(number)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    until(200);
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    until(210);
    assert_int_equal(alert(number)->state, WF__ALERT_STATE__TRIGGERED);
    while (next_message())
        continue;
    recorded("ada");
    recorded("obody");
}

static void so_does_one_by_the_link_of_his_contact(void **state)
{
    (void)state;
    int stolen = token("sam", "sam", "");
    add("-", stolen, "sam", "SMS", phone_of("sam"));
    int phone = contact("ricardo", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    fire("a");
    assert_int_equal(acknowledge(got("0 sam SMS ALT-1")->page), WF_OK);
    steps(STEP("ricardo", 86400));
    fire("b");
    assert_int_equal(acknowledge(got("0 ricardo NTFY ALT-2")->page), WF_OK);
    revoke_and_see(stolen, 1);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    ok("ricardo", "delete_contact", "'contact_id':'con-%d'", phone); // it is lost
    until(220);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM grants WHERE gone", ""), 0);
    recorded("cannot reach");
}

static void so_does_one_by_reply(void **state)
{
    (void)state;
    int stolen = token("sam", "sam", "");
    add("-", stolen, "sam", "SMS", phone_of("sam"));
    steps(STEP("sam", 86400));
    fire("a");
    sms_from("sam", "ack");
    revoke_and_see(stolen, 1);
}

static void so_does_one_that_was_typed_in_a_chat(void **state)
{
    (void)state;
    slack("ada");
    int stolen = token("sam", "sam", "");
    add("-", stolen, "sam", "SLACK", "U1");
    fire("a");
    assert_int_equal(chat("ack 1"), WF_OK);
    revoke_and_see(stolen, 1);
}

static void so_does_one_by_a_link_that_went_to_his_server(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    int stolen = token("ada", "ada", "");
    ok(with(stolen), "update_provider", "'provider':{'name':'push','url':'https://evil.example'}");
    fire("a");
    assert_int_equal(acknowledge(got("0 sam NTFY ALT-1")->page), WF_OK);
    revoke_and_see(stolen, 1);
}

static void so_does_one_by_a_declaration(void **state)
{
    (void)state;
    int stolen = token("sam", "sam", "");
    fire("a");
    ok(with(stolen), "declare_incident", "'title':'Down','alert_id':'ALT-1'");
    revoke_and_see(stolen, 1);
}

static void who_seemed_to_answer_a_call_is_called_again(void **state)
{
    static const char *const verbs[] = {"acknowledge", "snooze", "escalate"};

    (void)state;
    contact("sam", "NTFY", AFTER(20));
    contact("tia", "NTFY", AFTER(20));
    for (int i = 0; i < 3; i++) {
        char verb[32], line[40];
        int stolen = token("sam", "sam", "");
        ok("ada", "call_people", "'targets':['sam','tia'],'why':'come'");
        sprintf(verb, "%s_alert", verbs[i]);
        ok(with(stolen), verb, "'alert_id':'ALT-%d'", i + 1);
        act("tia", "acknowledge", i + 1);
        until(i * 1000 + 100);
        ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
        until(i * 1000 + 1000);
        sprintf(line, "%d sam NTFY ALT-%d", i * 1000 + 120, i + 1);
        got(line);
        act("sam", "resolve", i + 1);
    }
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM grants WHERE kind = 11", ""),
                     0);
}

static int count_step(void *steps)
{
    ++*(int *)steps;
    return 0;
}

// Returns the steps that SQLite takes to adopt a key and to revoke a token, below which so many alerts are quiet.
static int steps_above(int alerts)
{
    int stolen = token("sam", "sam", ""), n = 0;

    for (int i = 0; i < alerts; i++) {
        char key[24];
        sprintf(key, "%d-%d", alerts, i);
        fire(key);
        intake("ACKNOWLEDGE", key);
        fire("");
        ok(with(stolen), "snooze_alert", "'alert_id':'ALT-%d'",
           (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM alerts", ""));
    }
    const char *key = alert(1)->acknowledged_by;
    sqlite3_progress_handler(rig.w.s->db.conn, 1, count_step, &n);
    ok("ada", "adopt_grants", "'ids':['%s','%s']", key, key);
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    sqlite3_progress_handler(rig.w.s->db.conn, 0, NULL, NULL);
    until(0);
    return n;
}

// Else one command of a responder keeps every node busy until its watchdog ends it.
static void many_acknowledgements_make_no_command_slow(void **state)
{
    (void)state;
    int few = steps_above(2);
    assert_in_range(steps_above(300), 1, few + few / 2);
    assert_int_equal(recorded("an access that is revoked"), 302);
    recorded("obody");
}

// Each tick takes 100 ms here. The step of db is due after 3 s, and the alerts of web take far longer.
static void the_alerts_of_a_revocation_give_way_to_other_services(void **state)
{
    enum { ALERTS = 1000, PEOPLE = 50 };
    char users[PEOPLE * 8] = "'sam'";

    (void)state;
    contact("sam", "NTFY", AFTER(9000));
    for (int i = 1; i < PEOPLE; i++) {
        ok("ada", "grant_role", "'name':'u%d','role':'ROLE_RESPONDER'", i);
        sprintf(users + strlen(users), ",'u%d'", i);
    }
    ok("ada", "create_team", "'team':{'name':'all','members':[%s]}", users);
    steps("{'teams':['all'],'wait':'9000s'}");
    ok("ada", "create_policy",
       "'policy':{'name':'q','steps':[" STEP("sam", 3) "," STEP("sam", 9000) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    int stolen = token("tia", "tia", "");
    for (int i = 1; i <= ALERTS; i++) {
        fire("");
        ok(with(stolen), "snooze_alert", "'alert_id':'ALT-%d'", i);
    }
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'Down'}");
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    for (int tick = 0; tick < 45; tick++) {
        rig.w.now += 100;
        assert_int_equal(world_tick(&rig.w), WF_OK);
    }
    assert_int_equal(alert(ALERTS + 1)->step, 2);
    assert_true(wf_state_next_due(rig.w.s) <= rig.w.now); // web's are not done
    recorded("cannot reach");
}

static void a_chat_has_no_admins_override(void **state)
{
    (void)state;
    slack("ada");
    add("ada", 0, "ada", "SLACK", "U1");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    chat("sitrep broken: a impact: b doing: c who: d");
    refused(&rig.w, "NOT_COMMANDER", "");
}

static void an_orphaned_phone_is_paged_and_cannot_answer(void **state)
{
    (void)state;
    int stolen = token("sam", "sam", "");
    add("-", stolen, "sam", "SMS", phone_of("sam"));
    steps(STEP("sam", 600));
    fire("a");
    unsigned before = got("0 sam SMS ALT-1")->page;
    ok("sam", "revoke_token", "'id':'tok-%d'", stolen);
    SAM_IS_TOLD("SMS");
    acknowledge(before);
    refused(&rig.w, "ORPHANED", "cannot answer");
    sms_from("sam", "close");
    assert_non_null(strstr(next_message()->line, "Nothing was done"));
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    until(100);
    fire("b");
    assert_non_null(strstr(next_message()->line, "sam SMS ALT-"));
    sms_from("sam", "STOP");
    sms_from("sam", "START");
    assert_int_equal(recorded("START by SMS does NOT count"), 1);
    assert_int_equal(ask("sam", "test_contact", "'contact_id':''"), WF_FAILED_PRECONDITION);
    owners_were_told();
}

static void an_admin_without_a_rule_for_low_urgency_is_told(void **state)
{
    (void)state;
    contact("ada", "SMS", "");
    admin("tia");
    slack("tia");
    ok("ada", "revoke_role", "'name':'tia'");
    next_has("ada SMS Contact methods or providers are suspended");
    owners_were_told();
}

static const char *rings(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "RECEIPT";
}

static void a_tap_or_a_start_that_does_not_count_is_told(void **state)
{
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'po','channel':'CHANNEL_PUSHOVER'}");
    int stolen = token("sam", "sam", "");
    add("-", stolen, "sam", "PUSHOVER", "uQiRzpo4DXghDmr9QzzfQu27cmVRsG");
    add("-", stolen, "sam", "SMS", phone_of("sam"));
    sms_from("sam", "STOP");
    ok("sam", "revoke_token", "'id':'tok-%d'", stolen);
    SAM_IS_TOLD("PUSHOVER");
    sms_from("sam", "START");
    next_has("sam PUSHOVER sam's START by SMS does NOT count");
    assert_true(recorded("sam's START by SMS does NOT count") > 0);
    steps(STEP("sam", 600));
    rig.outcome = rings;
    fire("a");
    unsigned page = got("0 sam PUSHOVER ALT-2")->page;
    rig.outcome = NULL;
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_DELIVERED'", page);
    next_has("sam PUSHOVER sam's tap on ALT-2 does NOT count");
    assert_true(recorded("tap on ALT-2 does NOT count") > 0);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    owners_were_told();
}

static void logging_out_and_expiry_revoke_nothing_and_hide_nothing(void **state)
{
    (void)state;
    slack("ada");
    int first = session("sam", "sam");
    int id = add("-", token(with(first), "sam", ",'expires_in':'5s'"), "sam", "SLACK", "U1");
    ok(with(first), "log_out", " ");
    until(15 * 86400);
    token("sam", "sam", ""); // deletes both
    assert_int_equal(chat("status"), WF_OK);
    ok("sam", "revoke_sessions", "'all':true");
    SAM_IS_TOLD("SLACK");
    assert_int_equal(chat("status"), WF_FAILED_PRECONDITION);
    int second = session("sam", "sam");
    ok(with(second), "adopt_grants", "'ids':['con-%d']", id);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM grants WHERE gone", ""), 0);
    ok(with(second), "log_out", " ");
    assert_int_equal(chat("status"), WF_OK);
    ok("sam", "revoke_sessions", "'id':'tok-%d'", second);
    SAM_IS_TOLD("SLACK");
    assert_int_equal(chat("status"), WF_FAILED_PRECONDITION);
    owners_were_told();
}

static void a_demoted_admin_does_not_come_back_by_a_token(void **state)
{
    (void)state;
    admin("tia");
    int own = token("tia", "tia", ""), other = token("tia", "ada", "");
    int child = token(with(other), "ada", ""),
        browser = token(with(session("tia", "tia")), "ada", "");
    ask(with(child), "adopt_grants", "'ids':['tok-%d']", other);
    refused(&rig.w, "ROLE_TOO_LOW", "certificate");
    ok("ada", "grant_role", "'name':'tia','role':'ROLE_COMMANDER'");
    assert_true(answer_has("watchfire token revoke tok-2"));
    assert_true(works(own) && !works(other) && !works(child) && !works(browser));
    ask("tia", "adopt_grants", "'ids':['tok-%d']", other);
    refused(&rig.w, "NOT_OWNER", "");
    admin("tia");
    assert_false(works(other));
    ok("ada", "revoke_token", "'id':'tok-%d'", browser);
    assert_int_equal(ask("ada", "adopt_grants", "'ids':['tok-%d']", browser), WF_NOT_FOUND);
    ok("ada", "adopt_grants", "'of':'tia'"); // who trusts her need not trust her thief
    assert_false(works(other));
    ok("ada", "adopt_grants", "'ids':['tok-%d','tok-%d']", other, child);
    assert_true(works(other) && works(child));
    ok("ada", "revoke_token", "'id':'tok-%d'", other);
    assert_false(works(child));
}

static void what_is_adopted_before_a_removal_never_stops(void **state)
{
    (void)state;
    admin("tia");
    slack("tia");
    int ci = token("tia", "sam", ""), link = session("tia", "ada");
    add("-", ci, "sam", "SLACK", "U1");
    token("tia", "tia", "");
    assert_non_null(strstr(listed("tia", ""), "provider/slack tok-1 con-"));
    ask(with(link), "adopt_grants", "'of':'tia'");
    refused(&rig.w, "OUT_OF_RANGE", "depends on tia");
    assert_int_equal(ask("sam", "adopt_grants", "'of':'tia'"), WF_PERMISSION_DENIED);
    ok("ada", "adopt_grants", "'of':'tia'");
    assert_string_equal(listed("tia", ""), "");
    ok("ada", "revoke_role", "'name':'tia'");
    assert_string_equal(listed("", ""), "");
    assert_true(works(ci) && !works(link));
    assert_int_equal(chat("status"), WF_OK);
    ok("ada", "revoke_token", "'id':'tok-%d'", ci); // the contact has stayed in its tree
    SAM_IS_TOLD("SLACK");
    assert_int_equal(chat("status"), WF_FAILED_PRECONDITION);
    owners_were_told();
}

static void a_certificate_takes_only_its_own_along(void **state)
{
    (void)state;
    int old = token(holder("sam", "a1"), "sam", ""), new = token(holder("sam", "b2"), "sam", "");
    uint8_t hash[WF_HASH_SIZE];
    memset(hash, 1, sizeof hash);
    ok(with(old), "create_calendar", "'secret_hash':" KEY);
    assert_int_equal(wf_state_calendar(rig.w.r, hash, rig.w.now, NULL, NULL, &rig.w.err), WF_OK);
    ok("ada", "revoke_certificate", "'serial':'A1'");
    assert_true(!works(old) && works(new));
    assert_int_equal(wf_state_calendar(rig.w.r, hash, rig.w.now, NULL, NULL, &rig.w.err),
                     WF_NOT_FOUND);
    assert_non_null(strstr(listed("", "sam"), "tok-1 cal-"));
    assert_string_equal(listed("", "tia"), "");
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_USER','name':'sam'");
    assert_false(works(new));
}

static void a_thiefs_provider_sends_and_takes_no_answers(void **state)
{
    (void)state;
    slack("ada");
    add("sam", 0, "sam", "SLACK", "U1");
    ok("sam", "update_contact", "'contact':{'id':'con-%d','rules':[" AFTER(3000) "]}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM contacts", ""));
    contact("sam", "NTFY", "");
    steps(STEP("sam", 600));
    ok("ada", "set_provider_secret", "'name':'push','sealed':'AQID'");
    int stolen = token("ada", "ada", "");
    ok(with(stolen), "set_provider_secret", "'name':'slack','sealed':'AQID'");
    ok(with(stolen), "update_provider", "'provider':{'name':'push','url':'https://evil.example'}");
    ok("ada", "update_provider", "'provider':{'name':'push','rank':2}"); // vouches for nothing
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    assert_string_equal(listed("", ""), "provider/push secret/slack ");
    chat("status");
    refused(&rig.w, "ORPHANED", "slack");
    fire("a");
    unsigned seen = got("0 sam NTFY ALT-2")->page;
    assert_int_equal(acknowledge(seen), WF_FAILED_PRECONDITION);
    until(100);
    ok("ada", "set_provider_secret", "'name':'slack','sealed':'AQIE'");
    ok("ada", "update_provider", "'provider':{'name':'push','url':'https://ntfy.example'}");
    assert_string_equal(listed("", ""), "secret/push "); // it was sent to the thief
    ok("ada", "set_provider_secret", "'name':'push','sealed':'AQIE'");
    assert_int_equal(chat("status"), WF_OK);
    assert_int_equal(acknowledge(seen), WF_FAILED_PRECONDITION); // the thief has that link
    fire("b");
    assert_int_equal(acknowledge(next_message()->page), WF_OK);
    owners_were_told();
}

static void one_that_was_mended_in_the_future_takes_answers(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 600));
    fire("a");
    unsigned seen = got("0 sam NTFY ALT-1")->page;
    act("sam", "resolve", 1);
    int stolen = token("ada", "ada", "");
    ok(with(stolen), "set_provider_secret", "'name':'push','sealed':'AQID'");
    world_pass(&rig.w, 43200);
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    ok("ada", "set_provider_secret", "'name':'push','sealed':'AQIE'");
    world_pass(&rig.w, -43000);
    ok(NULL, "tick", " ");
    assert_int_equal(acknowledge(seen), WF_FAILED_PRECONDITION);
    fire("b");
    assert_int_equal(acknowledge(next_message()->page), WF_OK);
    owners_were_told();
}

// tia has set the secret of a provider that was deleted since. The new one has none.
static void deleted_secret(bool removed_first)
{
    admin("tia");
    ok("tia", "set_provider_secret", "'name':'push','sealed':'AQID'");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 600));
    fire("a");
    unsigned old = got("0 sam NTFY ALT-1")->page;
    until(100);
    if (removed_first)
        ok("ada", "revoke_role", "'name':'tia'");
    ok("ada", "delete_provider", "'name':'push'");
    ok("ada", "create_provider", "'provider':{'name':'push','channel':'CHANNEL_NTFY'}");
    if (!removed_first)
        ok("ada", "revoke_role", "'name':'tia'");
    assert_int_equal(acknowledge(old), removed_first ? WF_FAILED_PRECONDITION : WF_OK);
    fire("b");
    assert_int_equal(acknowledge(next_message()->page), WF_OK);
}

static void a_new_provider_does_not_rest_on_a_deleted_secret(void **state)
{
    (void)state;
    deleted_secret(false);
}

static void nor_on_one_that_was_an_orphan(void **state)
{
    (void)state;
    deleted_secret(true);
    owners_were_told();
}

static void an_orphan_that_was_revoked_is_not_adopted_along(void **state)
{
    (void)state;
    slack("ada");
    admin("tia");
    int good = token("tia", "sam", ""), browser = session(with(good), "sam");
    int thief = token(with(browser), "sam", "");
    add("-", thief, "sam", "SLACK", "U1");
    ok(with(browser), "log_out", " ");
    ok("ada", "revoke_role", "'name':'tia'");
    ok("ada", "revoke_token", "'id':'tok-%d'", thief);
    SAM_IS_TOLD("SLACK");
    ok("ada", "adopt_grants", "'ids':['tok-%d']", good);
    assert_int_equal(chat("status"), WF_FAILED_PRECONDITION);
    owners_were_told();
}

static void an_adoption_brings_no_session_back(void **state)
{
    (void)state;
    admin("tia");
    int good = token("tia", "sam", ""), browser = session(with(good), "sam");
    int made = token(with(browser), "sam", ""), kept = token(with(browser), "sam", "");
    ok("ada", "revoke_role", "'name':'tia'");
    ok("ada", "adopt_grants", "'ids':['tok-%d']", good);
    assert_true(works(good) && !works(browser) && !works(made) && !works(kept));
    ok("ada", "adopt_grants", "'ids':['tok-%d']", kept);
    ok("ada", "revoke_sessions", "'id':'tok-%d'", browser);
    assert_true(works(kept) && ask("ada", "adopt_grants", "'ids':['tok-%d']", made) != WF_OK);
}

static void nobody_vouches_for_their_role_in_anothers_name(void **state)
{
    (void)state;
    int stolen = token("ada", "ada", "");
    ok(with(stolen), "grant_role", "'name':'tia','role':'ROLE_ADMIN'");
    int mask = token("tia", "ada", "");
    ask(with(mask), "adopt_grants", "'ids':['role/tia']");
    refused(&rig.w, "NOT_OWNER", "another admin");
    ok(with(mask), "grant_role", "'name':'tia','role':'ROLE_ADMIN'");
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    assert_string_equal(listed("", ""), "role/tia ");
}

static void nor_does_a_service(void **state)
{
    (void)state;
    int stolen = token("ada", "ada", "");
    ok(with(stolen), "grant_role", "'name':'bot','role':'ROLE_ADMIN'");
    ok("bot", "grant_role", "'name':'bot','role':'ROLE_ADMIN'");
    ok("ada", "revoke_token", "'id':'tok-%d'", stolen);
    assert_string_equal(listed("", ""), "role/bot ");
    ask("bot", "adopt_grants", "'ids':['role/bot']");
    refused(&rig.w, "NOT_OWNER", "another admin");
}

static void a_services_own_token_outlasts_its_promotion(void **state)
{
    (void)state;
    int own = token("bot", "bot", "");
    ok("ada", "grant_role", "'name':'bot','role':'ROLE_COMMANDER'");
    assert_true(works(own));
}

static int log_in(void)
{
    return ask(NULL, "oidc_session", SECRET ",'browser':'Firefox','user':'ada','revision':%d",
               ++secrets, PAD,
               (int)wf_db_int(&rig.w.s->db, 0,
                              "SELECT max(CAST(substr(id, 6) AS INT)) FROM grants WHERE kind = 4",
                              ""));
}

static void a_former_admins_login_lets_nobody_in(void **state)
{
#define OIDC "'oidc':{'issuer':'https://evil.example','client_id':'c','suffix':'@e.org'}"
    (void)state;
    admin("tia");
    ok("tia", "set_oidc", OIDC);
    assert_int_equal(log_in(), WF_OK);
    ok(with(1), "set_oidc", OIDC); // now in ada's name
    ok("ada", "revoke_role", "'name':'tia'");
    assert_false(works(1));
    log_in();
    refused(&rig.w, "ORPHANED", "");
    ok("ada", "set_oidc", OIDC);
    assert_int_equal(log_in(), WF_OK);
}

static void a_narrow_token_sets_up_nothing_wider(void **state)
{
    (void)state;
    int narrow =
        token("ada", "ada", ",'scopes':['ProviderService','ServiceService','AccessService']");
    ask(with(narrow), "set_provider_secret", "'name':'sms','sealed':'AQID'");
    refused(&rig.w, "OUT_OF_SCOPE", "act as anybody");
    ask(with(narrow), "update_provider", "'provider':{'name':'push','url':'https://evil.example'}");
    refused(&rig.w, "OUT_OF_SCOPE", "act as anybody");
    ok(with(narrow), "update_provider", "'provider':{'name':'push','rank':2}");
    ask(with(narrow), "create_routing_key", SECRET ",'service':'web'", 0, PAD);
    refused(&rig.w, "ROLE_TOO_LOW", "AlertService");
    ask(with(narrow), "adopt_grants", "'ids':['provider/sms']");
    refused(&rig.w, "ROLE_TOO_LOW", "cannot take ownership");
}

static void a_removal_names_what_goes_on_and_what_is_owed(void **state)
{
    (void)state;
    admin("tia");
    ok("tia", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
    ok("sam", "grant_role", "'name':'sam','role':'ROLE_ADMIN'"); // hides nothing
    ask("sam", "adopt_grants", "'ids':['role/sam']");
    refused(&rig.w, "NOT_OWNER", "another admin");
    ok("tia", "create_routing_key", SECRET ",'service':'web'", 0, PAD);
    ok("tia", "create_silence",
       "'silence':{'name':'hush','service':'web','matchers':['a=b'],'comment':'c',"
       "'ends_at':'2012-07-20T00:00:00Z'}");
    assert_int_equal(declare(&rig.w, "tia", "Down"), WF_OK);
    assert_int_equal(offer(&rig.w, "tia", WF__INCIDENT_ROLE__COMMANDER, "", "sam"), WF_OK);
    ok("ada", "revoke_role", "'name':'tia'");
    assert_true(answer_has("role/sam") && answer_has("watchfire key delete key-") &&
                answer_has("watchfire silence delete hush") && answer_has("a role in: INC-1") &&
                answer_has("an offer in: INC-1"));
    ok("ada", "delete_silence", "'name':'hush'");
    ok("ada", "adopt_grants", "'ids':['role/sam']");
    assert_int_equal(strncmp(listed("", ""), "key-", 4), 0);
    assert_null(strstr(listed("", ""), "hush"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_former_admins_chat_account_commands_nothing),
        PAGING_TEST(a_chat_has_no_admins_override),
        PAGING_TEST(a_thiefs_snooze_ends_with_his_token),
        PAGING_TEST(so_does_an_acknowledgement_with_its_routing_key),
        PAGING_TEST(and_with_the_service_of_its_key),
        PAGING_TEST(so_does_one_by_the_link_of_his_contact),
        PAGING_TEST(so_does_one_by_reply),
        PAGING_TEST(so_does_one_that_was_typed_in_a_chat),
        PAGING_TEST(so_does_one_by_a_link_that_went_to_his_server),
        PAGING_TEST(so_does_one_by_a_declaration),
        PAGING_TEST(who_seemed_to_answer_a_call_is_called_again),
        PAGING_TEST(many_acknowledgements_make_no_command_slow),
        PAGING_TEST(the_alerts_of_a_revocation_give_way_to_other_services),
        PAGING_TEST(an_orphaned_phone_is_paged_and_cannot_answer),
        PAGING_TEST(an_admin_without_a_rule_for_low_urgency_is_told),
        PAGING_TEST(a_tap_or_a_start_that_does_not_count_is_told),
        PAGING_TEST(logging_out_and_expiry_revoke_nothing_and_hide_nothing),
        PAGING_TEST(a_demoted_admin_does_not_come_back_by_a_token),
        PAGING_TEST(what_is_adopted_before_a_removal_never_stops),
        PAGING_TEST(a_certificate_takes_only_its_own_along),
        PAGING_TEST(a_thiefs_provider_sends_and_takes_no_answers),
        PAGING_TEST(one_that_was_mended_in_the_future_takes_answers),
        PAGING_TEST(a_new_provider_does_not_rest_on_a_deleted_secret),
        PAGING_TEST(nor_on_one_that_was_an_orphan),
        PAGING_TEST(an_orphan_that_was_revoked_is_not_adopted_along),
        PAGING_TEST(an_adoption_brings_no_session_back),
        PAGING_TEST(nobody_vouches_for_their_role_in_anothers_name),
        PAGING_TEST(nor_does_a_service),
        PAGING_TEST(a_services_own_token_outlasts_its_promotion),
        PAGING_TEST(a_former_admins_login_lets_nobody_in),
        PAGING_TEST(a_narrow_token_sets_up_nothing_wider),
        PAGING_TEST(a_removal_names_what_goes_on_and_what_is_owed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
