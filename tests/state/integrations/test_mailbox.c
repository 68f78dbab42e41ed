// SPDX-License-Identifier: Apache-2.0
// What the state machine makes of the pollers' reports.
#include "paging_rig.h"

#include "base/version.h"
#include "state/members/sealed_values.h"

#define MAILBOX "'mailbox':{'name':'m','service':'web','account':'a',"
#define URL     "'url':'imaps://mail.test'"

static long long generation;
static int last_uid;

static void create(void)
{
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_mailbox", MAILBOX URL "}");
    until(10);
    ok("ada", "set_mailbox_secret", "'name':'m','sealed':'AAAA'");
    generation = rig.w.now;
    last_uid = 0;
}

static void email(int from, int uid)
{
    ok(NULL, "mailbox",
       "'name':'m','generation':%lld,'from_validity':%d,'from_uid':%d,'to':{'validity':7,'uid':%d},"
       "'signal':{'key':'k','summary':'Down'}",
       generation, from ? 7 : 0, from, uid);
}

static void result(const char *failure)
{
    ok(NULL, "mailbox", "'name':'m','generation':%lld,'failure':'%s'", generation, failure);
}

static void an_email_counts_once_and_none_is_skipped(void **state)
{
    (void)state;
    create();
    email(0, 1);
    got("10 sam NTFY ALT-1");
    email(1, 2);
    act("sam", "resolve", 1);
    until(100);
    email(0, 1);
    email(1, 2);
    email(3, 4);
    until(200);
    email(2, 3);
    got("200 sam NTFY ALT-2");
    act("sam", "resolve", 2);
    ok("ada", "update_mailbox", "'mailbox':{'name':'m','folder':'other'}");
    email(0, 9);
    until(300);
}

static void only_a_lasting_failure_pages(void **state)
{
    (void)state;
    create();
    result("down");
    until(200);
    result("");
    until(400);
    result("down");
    until(500);
    result("still down");
    until(710);
    got("700 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    until(1010);
    got("1000 sam NTFY ALT-2");
    act("sam", "acknowledge", 2);
    ok("ada", "update_mailbox", "'mailbox':{'name':'m','disabled':true}");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    while (next_message())
        continue;
    until(5000);
}

static void a_mailbox_that_nobody_polls_pages(void **state)
{
    (void)state;
    create();
    result("");
    until(1300);
    got("1210 sam NTFY ALT-1");
}

static void a_secret_that_a_new_url_deletes_pages(void **state)
{
    (void)state;
    create();
    result("");
    ok("ada", "update_mailbox", "'mailbox':{'name':'m','url':'imaps://other.test'}");
    until(400);
    got("310 sam NTFY ALT-1");
}

static void invalid_settings_name_their_field(void **state)
{
    static const char *const cases[][2] = {
        {"'url':'imaps://a:b@mail.test'", "mailbox.url"},
        {"'url':'imaps://mail.test/INBOX'", "mailbox.url"},
        {URL ",'oauth_client_id':'c','oauth_token_url':'http://login.test'",
         "mailbox.oauth_token_url"},
        {URL ",'resolve_if':'OK'", "mailbox.dedup_from"},
        {URL ",'dedup_from':'('", "mailbox.dedup_from"},
        {URL ",'senders':['*@example.com']", "mailbox.senders"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        ask("ada", "create_mailbox", MAILBOX "%s}", cases[i][0]);
        blamed(&rig.w, 0, cases[i][1], 0);
    }
    assert_int_equal(ask("sam", "create_mailbox", MAILBOX URL "}"), WF_PERMISSION_DENIED);
}

static void an_email_from_anybody_suppresses_no_alert(void **state)
{
    (void)state;
    create();
    ok("ada", "create_service", "'service':{'name':'shop','policy':'p','depends_on':['web']}");
    ok(NULL, "mailbox",
       "'name':'m','generation':%lld,'to':{'validity':7,'uid':1},"
       "'signal':{'key':'mailbox/m/a','summary':'Watches','severity':'ALERT_SEVERITY_CRITICAL',"
       "'labels':[{'name':'mailbox','value':'m'},{'name':'from','value':'a@b.test'}]}",
       generation);
    got("10 sam NTFY ALT-1");
    until(200);
    ok("ada", "trigger_alert",
       "'service':'shop','signal':{'summary':'Down','severity':'ALERT_SEVERITY_CRITICAL'}");
    got("200 sam NTFY ALT-2");
}

static void an_ambiguous_range_is_refused(void **state)
{
    (void)state;
    ask("ada", "create_mailbox", MAILBOX URL ",'dedup_from':'([\\\\w-.]+)'}");
    refused(&rig.w, "MALFORMED", "hyphen");
    ok("ada", "create_mailbox", MAILBOX URL ",'dedup_from':'([.\\\\w-]+) \\\\d-x'}");
}

#define MORE        ",'more':true"
#define RECOVERY    ",'resolve':true"
#define DEFAULT_KEY ",'per_sender':true"
#define QUOTES_PUMP ",'reply_prefix':true,'references':[112]"
#define RE(uid)     ",'reply_prefix':true,'references':[" #uid "]"

// The message ID is the UID. The first letters of the key and the sender stand for their hashes.
static void receive(const char *key, const char *sender, const char *fields)
{
    int from = last_uid++;

    ok(NULL, "mailbox",
       "'name':'m','generation':%lld,'from_validity':%d,'from_uid':%d,'to':{'validity':7,'uid':%d},"
       "'signal':{'key':'%s','summary':'%s','labels':[{'name':'from','value':'%s'}]},"
       "'sender_key':'%s %s','email':{'message_id':%d,'subject':%d,'sender':%d}%s",
       generation, from ? 7 : 0, from, last_uid, key, key, sender, key, sender, last_uid, *key,
       *sender, fields);
}

static void skip_messages(void)
{
    while (next_message())
        continue;
}

static void a_poll_pages_after_its_last_email(void **state)
{
    (void)state;
    create();
    receive("pump", "ups", MORE);
    receive("mains", "ups", MORE);
    ok(NULL, "mailbox", "'name':'m','generation':%lld" MORE, generation);
    until(12);
    receive("pump", "ups", RECOVERY MORE);
    receive("fan", "ups", "");
    until(200);
    got("12 sam NTFY ALT-2+1");
}

static void an_unfinished_poll_pages_too(void **state)
{
    (void)state;
    create();
    receive("pump", "ups", MORE);
    until(20);
    receive("pump", "ups", MORE);
    until(100);
    got("25 sam NTFY ALT-1");
    receive("fan", "ups", MORE);
    result("throttled");
    until(200);
    got("100 sam NTFY ALT-2");
}

static void senders_have_their_own_alerts_and_old_keys_still_work(void **state)
{
    (void)state;
    create();
    receive("battery", "a", ""); // the key that release 0.3.0 gives
    receive("battery", "a", DEFAULT_KEY);
    receive("battery", "b", DEFAULT_KEY);
    receive("battery", "b", DEFAULT_KEY);
    assert_int_equal(alert(1)->count, 2);
    assert_int_equal(alert(2)->count, 2);
    receive("battery", "a", RECOVERY);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    receive("battery", "b", RECOVERY);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    skip_messages();
}

static void a_reply_is_a_note_but_a_threaded_alert_pages(void **state)
{
    (void)state;
    create();
    receive("pump", "ups", "");
    receive("pump, quoted", "bo", RE(1));
    receive("on my way", "cy", RE(2));
    receive("pump", "bo", QUOTES_PUMP RECOVERY);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    receive("pump", "ups", ",'references':[1]" RECOVERY);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    receive("pump, quoted", "bo", RE(1));
    assert_int_equal(recorded("added a note to ALT-1"), 4);
    until(100);
    skip_messages();
    receive("pump", "ups", RE(1));
    got("100 sam NTFY ALT-2");
    until(200);
    receive("ticket", "vendor", RE(99));
    got("200 sam NTFY ALT-3");
}

static void a_colleague_reports_a_new_problem_in_the_same_thread(void **state)
{
    (void)state;
    create();
    receive("pump", "ann", "");
    got("10 sam NTFY ALT-1");
    until(100);
    receive("fan", "bo", ",'references':[1]" DEFAULT_KEY);
    got("100 sam NTFY ALT-2");
    receive("pump", "ann", RECOVERY);
    until(200);
    skip_messages();
    receive("pump", "bo", ",'references':[1,2]");
    got("200 sam NTFY ALT-3");
}

static void a_prefix_that_all_emails_have_makes_no_reply(void **state)
{
    (void)state;
    create();
    receive("FW: tunnel", "a", DEFAULT_KEY RE(99));
    receive("FW: tunnel", "b", DEFAULT_KEY RE(99));
    receive("FW: tunnel", "a", RECOVERY RE(99));
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    skip_messages();
}

static void a_recovery_reaches_former_services(void **state)
{
    (void)state;
    create();
    receive("pump", "ups", "");
    for (int i = 0; i < 2; i++) {
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p'}", i);
        ok("ada", "update_mailbox", "'mailbox':{'name':'m','service':'s%d'}", i);
        receive("pump", "ups", "");
    }
    receive("pump", "ups", RECOVERY);
    for (int i = 1; i <= 3; i++)
        assert_int_equal(alert(i)->state, WF__ALERT_STATE__RESOLVED);
    skip_messages();
}

static void a_refresh_token_replaces_only_the_secret_that_it_came_from(void **state)
{
    struct wf_bytes sealed;

    (void)state;
    create();
    ok(NULL, "refresh_token", "'of_mailbox':true,'name':'m','before':'AAAA','after':'BBBBBBBB'");
    ok(NULL, "refresh_token", "'of_mailbox':true,'name':'m','before':'AAAA','after':'CCCC'");
    assert_true(wf_state_oauth_secret(rig.w.r, true, "m", &sealed));
    assert_int_equal(sealed.len, 6);
    email(0, 1); // the poll that has fetched the token still counts
    got("10 sam NTFY ALT-1");
}

static void email_about_disk(const char *subject)
{
    ok(NULL, "mailbox",
       "'name':'m','generation':%lld,'from_validity':%d,'from_uid':%d,'to':{'validity':7,'uid':%d},"
       "'signal':{'key':'mailbox/m/disk','summary':'%s','labels':[{'name':'mailbox','value':'m'}]}",
       generation, last_uid ? 7 : 0, last_uid, last_uid + 1, subject);
    last_uid++;
}

static void a_higher_severity_word_pages_again(void **state)
{
    (void)state;
    create();
    email_about_disk("WARNING: critical-db disk");
    got("10 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    until(100);
    email_about_disk("Warning: critical-db disk is fuller");
    email_about_disk("INFO: critical-db disk, no downtime");
    got("nothing");
    email_about_disk("[Critical] critical-db disk");
    got("100 sam NTFY ALT-1");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    act("sam", "acknowledge", 1);
    until(200);
    email_about_disk("WARNING: critical-db disk");
    email_about_disk("CRITICAL: critical-db disk");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void a_worse_email_is_routed_again(void **state)
{
    (void)state;
    create();
    ok("ada", "create_service", "'service':{'name':'log','policy':'p','never_urgent':true}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['summary=~WARNING.*'],'to_service':'log'}");
    email_about_disk("WARNING: disk");
    assert_string_equal(alert(1)->service, "log");
    while (next_message())
        continue;
    until(100);
    email_about_disk("CRITICAL: disk");
    assert_string_equal(alert(2)->service, "web");
    got("100 sam NTFY ALT-2");
}

static void a_worse_email_only_repeats_at_schema_9(void **state)
{
    rig_close(state);
    world_schema = 9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    create();
    email_about_disk("WARNING: disk");
    got("10 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    email_about_disk("CRITICAL: disk");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_poll_pages_after_its_last_email),
        PAGING_TEST(an_unfinished_poll_pages_too),
        PAGING_TEST(senders_have_their_own_alerts_and_old_keys_still_work),
        PAGING_TEST(a_reply_is_a_note_but_a_threaded_alert_pages),
        PAGING_TEST(a_colleague_reports_a_new_problem_in_the_same_thread),
        PAGING_TEST(a_prefix_that_all_emails_have_makes_no_reply),
        PAGING_TEST(a_recovery_reaches_former_services),
        PAGING_TEST(a_refresh_token_replaces_only_the_secret_that_it_came_from),
        PAGING_TEST(an_email_counts_once_and_none_is_skipped),
        PAGING_TEST(only_a_lasting_failure_pages),
        PAGING_TEST(a_mailbox_that_nobody_polls_pages),
        PAGING_TEST(a_secret_that_a_new_url_deletes_pages),
        PAGING_TEST(an_email_from_anybody_suppresses_no_alert),
        PAGING_TEST(an_ambiguous_range_is_refused),
        PAGING_TEST(invalid_settings_name_their_field),
        PAGING_TEST(a_higher_severity_word_pages_again),
        PAGING_TEST(a_worse_email_is_routed_again),
        PAGING_TEST(a_worse_email_only_repeats_at_schema_9),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
