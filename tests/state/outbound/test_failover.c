// SPDX-License-Identifier: Apache-2.0
// Updates to stakeholders, webhooks and subscribers use other servers and providers, as pages do.
#include <stdio.h>
#include <string.h>

#include "state/status_page/site_rig.h"
#include "base/limits/outbound.h"
#include "base/version.h"
#include "state/core/machine.h"
#include "state/paging.h"

#define RELAY(name, rank)                                                                          \
    ok("ada", "create_provider",                                                                   \
       "'provider':{'name':'%s','channel':'CHANNEL_EMAIL','url':'smtp://m',"                       \
       "'sender':'s@s.example','rank':%d}",                                                        \
       name, rank)
#define STAKEHOLDER(name, more)                                                                    \
    ok("sam", "create_stakeholder", "'stakeholder':{'name':'%s',%s}", name, more)
#define STAFF "'emails':['a@x.example']"
#define WEBHOOK()                                                                                  \
    ok("ada", "create_webhook",                                                                    \
       "'webhook':{'name':'h','url':'https://h.example','events':['incident.*']}")
#define CHECK(provider, state)                                                                     \
    ok(NULL, "sounding", "'provider':'" provider "','state':'SOUNDING_STATE_" state "'")
#define SENT(line, by) assert_string_equal(got(line)->way, by)

static const char *broken; // the names of nodes and providers
static const char *fault;  // their outcome; NULL: they report none

static const char *outcome(const char *node, const char *provider)
{
    return strstr(broken, node) || strstr(broken, provider) ? fault : "SENT";
}

static void breaks(const char *names, const char *how)
{
    broken = names;
    fault = how;
}

static unsigned drain(void)
{
    unsigned n = 0;

    while (next_message())
        n++;
    return n;
}

static void report(const struct message *m, const char *json)
{
    ok(NULL, "outcome", "'page':%u,'attempt':%u,%s", m->page, m->attempt, json);
}

// Asserts the brief's list: "DESCRIPTION STATE FAILURE; ...".
static void unreached(const char *wanted)
{
    Wf__GetBriefRequest r = WF__GET_BRIEF_REQUEST__INIT;
    WF_SCOPED_BUF(list, 1024);

    r.incident_id = "INC-1";
    const Wf__GetBriefResponse *b = query(&rig.w, &r.base);
    for (size_t i = 0; i < b->n_unreached; i++)
        wf_buf_printf(&list, "%s%s %s%s%s", i > 0 ? "; " : "", b->unreached[i]->description,
                      (const char *[]){"", "sending", "retrying", "failed"}[b->unreached[i]->state],
                      *b->unreached[i]->failure ? " " : "", b->unreached[i]->failure);
    assert_string_equal(wf_buf_text(&list), wanted);
}

static int open_rig(void **state)
{
    rig_open(state);
    rig.sends_outbound = true;
    rig.outcome = outcome;
    broken = "";
    RELAY("first", 1);
    return 0;
}

static int open_at_schema_4(void **state)
{
    world_schema = WF_SCHEMA_4;
    open_rig(state);
    world_schema = WF_SCHEMA_VERSION;
    return 0;
}

// Nobody has a contact method in these tests.
static int close_rig(void **state)
{
    recorded("ALT-");
    recorded("INC-");
    return rig_close(state);
}

static void the_only_server_that_reaches_the_outside_sends(void **state)
{
    (void)state;
    WEBHOOK();
    breaks("fra iad", "UNREACHABLE");
    DECLARE();
    TURN(1, "RESOLVED");
    until(5);
    SENT("0 webhook/h incident.declared", "fra @webhooks");
    SENT("0 webhook/h incident.declared", "iad @webhooks");
    SENT("2 webhook/h incident.declared", "syd @webhooks");
    SENT("2 webhook/h incident.resolved", "syd @webhooks");
}

static uint32_t timeout_of(const struct message *m)
{
    const Wf__Delivery *d;

    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    return d->page->attempts[m->attempt - 1]->timeout_ms;
}

static void a_hanging_provider_is_cut_short_and_then_avoided(void **state)
{
    (void)state;
    RELAY("second", 2);
    STAKEHOLDER("s", STAFF);
    breaks("first", NULL);
    DECLARE();
    TURN(1, "RESOLVED");
    until(8);
    const struct message *m = got("0 a@x.example incident.declared");
    assert_int_equal(timeout_of(m), 8000);
    report(m, "'outcome':'OUTCOME_UNREACHABLE','timed_out':true");
    m = got("8 a@x.example incident.declared");
    assert_string_equal(m->way, "iad second");
    assert_int_equal(timeout_of(m), 0);
    until(9);
    SENT("8 a@x.example incident.resolved", "fra second");
}

static void a_repeat_is_labelled_in_every_later_round(void **state)
{
    (void)state;
    STAKEHOLDER("s", STAFF);
    breaks("fra", NULL); // killed while it sends
    DECLARE();
    TURN(1, "RESOLVED");
    until(1);
    SENT("0 a@x.example incident.declared", "fra first");
    rig.leader = "iad";
    breaks("first", "BUSY");
    until(11);
    SENT("10 a@x.example incident.declared", "iad first repeat");
    broken = "";
    until(20);
    SENT("12 a@x.example incident.declared", "iad first repeat");
    SENT("12 a@x.example incident.resolved", "iad first");
}

static void a_hanging_recipient_holds_up_only_itself(void **state)
{
    (void)state;
    STAKEHOLDER("s", "'emails':['a@x.example','b@x.example']");
    breaks("first", NULL);
    DECLARE();
    TURN(1, "RESOLVED");
    until(1);
    got("0 a@x.example incident.declared");
    broken = "";
    report(got("0 b@x.example incident.declared"), "'outcome':'OUTCOME_SENT'");
    until(2);
    got("1 b@x.example incident.resolved");
    unreached("a@x.example (s) sending");
}

static void an_address_in_two_stakeholders_keeps_its_order(void **state)
{
    (void)state;
    STAKEHOLDER("z", STAFF);
    breaks("first", "BUSY");
    DECLARE();
    until(7);
    drain();
    broken = "";
    STAKEHOLDER("a", STAFF);
    TURN(1, "RESOLVED");
    until(20);
    got("14 a@x.example incident.declared");
    assert_non_null(strstr(next_message()->line, "incident.resolved"));
}

static void a_new_request_waits_for_a_cancelled_one(void **state)
{
    static const char update[] = "'webhook':{'name':'h','disabled':%s},'update_mask':'disabled'";

    (void)state;
    WEBHOOK();
    breaks("@webhooks", NULL);
    DECLARE();
    until(1);
    const struct message *m = got("0 webhook/h incident.declared");
    ok("ada", "update_webhook", update, "true");
    ok("ada", "update_webhook", update, "false");
    TURN(1, "RESOLVED");
    until(5);
    report(m, "'outcome':'OUTCOME_UNREACHABLE'");
    until(6);
    got("5 webhook/h incident.resolved");
}

static void everything_resumes_when_the_health_check_recovers(void **state)
{
    (void)state;
    STAKEHOLDER("s", STAFF);
    WEBHOOK();
    SITE(",'mail_provider':'first'");
    ADD("c@x.example", "");
    breaks("first @webhooks", "UNREACHABLE");
    rig.outcome_fields = ",'detail':'down'";
    DECLARE();
    POST(1, "ISSUE", "One.", "");
    until(290);
    assert_int_equal(recorded("could not be delivered"), 0);
    until(400);
    assert_int_not_equal(recorded("stakeholder s could not be delivered"), 0);
    unreached("1 status page subscriber retrying; a@x.example (s) retrying down; Webhook h "
              "retrying down");
    CHECK("first", "FAILING");
    until(1500);
    drain();
    broken = "";
    CHECK("first", "GOOD");
    until(1501);
    unreached("");
    assert_int_equal(drain(), 4); // the webhook also gets the status update
}

static void a_recovery_does_not_shorten_retry_after(void **state)
{
    (void)state;
    WEBHOOK();
    breaks("@webhooks", "BUSY");
    rig.outcome_fields = ",'retry_after_seconds':60";
    DECLARE();
    until(1);
    got("0 webhook/h incident.declared");
    broken = "";
    CHECK("first", "FAILING");
    CHECK("first", "GOOD");
    until(100);
    got("60 webhook/h incident.declared");
}

static void a_delivery_is_given_up_after_80_minutes_unless_deferred(void **state)
{
    (void)state;
    WEBHOOK();
    breaks("@webhooks", "BUSY");
    DECLARE();
    until(4790);
    unreached("Webhook h retrying");
    rig.outcome_fields = ",'deferred':true";
    until(6000);
    unreached("Webhook h retrying");
    rig.outcome_fields = NULL;
    until(6400);
    unreached("Webhook h failed");
    drain();
}

static void a_lasting_fault_of_all_senders_is_reported_and_given_up(void **state)
{
    (void)state;
    WEBHOOK();
    breaks("@webhooks", "UNREACHABLE");
    rig.outcome_fields = ",'node_fault':true";
    DECLARE();
    until(400);
    assert_int_not_equal(recorded("webhook h could not be delivered"), 0);
    until(5200);
    unreached("Webhook h failed");
    drain();
}

static void an_update_to_a_full_mailbox_is_retried(void **state)
{
    (void)state;
    STAKEHOLDER("s", STAFF);
    breaks("first", "BUSY");
    rig.outcome_fields = ",'recipient_specific':true,'detail':'SMTP 452'";
    DECLARE();
    until(60);
    drain();
    broken = "";
    until(120);
    assert_int_equal(drain(), 1);
}

static void a_refused_update_is_listed_until_a_later_one_arrives(void **state)
{
    (void)state;
    RELAY("second", 2);
    STAKEHOLDER("s", STAFF);
    breaks("first", "REFUSED");
    rig.outcome_fields = ",'recipient_specific':true,'detail':'SMTP 550'";
    DECLARE();
    until(60);
    got("0 a@x.example incident.declared");
    broken = "";
    DECLARE();
    until(61);
    unreached("a@x.example (s) failed SMTP 550");
    TURN(1, "RESOLVED");
    until(62);
    unreached("");
    assert_int_equal(drain(), 2);
}

static void the_sites_provider_is_the_first_choice_while_it_works(void **state)
{
    (void)state;
    RELAY("chosen", 9);
    SITE(",'mail_provider':'chosen','mail_fallback_provider':'first'");
    ADD("c@x.example", "");
    DECLARE();
    breaks("chosen", "BUSY");
    POST(1, "ISSUE", "One.", "");
    until(1);
    SENT("c@x.example: One.", "fra chosen");
    SENT("c@x.example: One.", "fra first");
    CHECK("chosen", "FAILING");
    POST(1, "UPDATE", "Two.", "");
    until(2);
    SENT("c@x.example: Two.", "fra first");
    broken = "";
    CHECK("chosen", "GOOD");
    POST(1, "UPDATE", "Three.", "");
    until(3);
    SENT("c@x.example: Three.", "fra chosen");
}

static void subscribers_keep_off_the_paging_account(void **state)
{
    (void)state;
    RELAY("own", 8);
    RELAY("spare", 9);
    SITE(",'mail_provider':'own'");
    ADD("c@x.example", "");
    DECLARE();
    breaks("own", "BUSY");
    POST(1, "ISSUE", "One.", "");
    until(1);
    SENT("c@x.example: One.", "fra own");
    assert_int_equal(drain(), 0);
    CHECK("own", "FAILING");
    ok("ada", "update_site", "'site':{'name':'s','mail_fallback_provider':'spare'}");
    until(2);
    assert_non_null(strstr(got("c@x.example: One.")->way, " spare"));
}

static void an_email_outlasts_a_refusal_of_its_sender(void **state)
{
    (void)state;
    STAKEHOLDER("s", STAFF);
    SITE(",'mail_provider':'first'");
    ADD("c@x.example", "");
    breaks("first", "REFUSED");
    DECLARE();
    POST(1, "ISSUE", "One.", "");
    until(60);
    drain();
    broken = "";
    until(200);
    assert_int_equal(drain(), 2);
    unreached("");
}

static void a_subscribers_repeat_has_a_label_and_the_same_key(void **state)
{
    (void)state;
    SITE("");
    ADD("http://h/", "");
    DECLARE();
    breaks("@subscribers", "UNKNOWN");
    POST(1, "ISSUE", "One.", "");
    POST(1, "UPDATE", "Two.", "");
    until(1);
    const char *key = got("http://h/: One.")->key;
    SENT("http://h/: One.", "iad @subscribers repeat");
    broken = "";
    until(10);
    const struct message *m = got("http://h/: One.");
    assert_string_equal(m->way, "syd @subscribers repeat");
    assert_string_equal(m->key, key);
    m = got("http://h/: Two.");
    assert_string_equal(m->way, "syd @subscribers");
    assert_string_not_equal(m->key, key);
}

static void subscribers_resume_without_a_health_check(void **state)
{
    char address[40];

    (void)state;
    SITE(",'mail_provider':'first'");
    for (int i = 0; i < 20; i++) {
        (void)snprintf(address, sizeof address, "%d@x.example", i);
        ADD(address, "");
    }
    DECLARE();
    breaks("first", "BUSY");
    POST(1, "ISSUE", "One.", "");
    until(180);
    drain();
    broken = "";
    until(200);
    assert_int_equal(drain(), 20);
}

static void a_chat_update_moves_to_another_provider(void **state)
{
    static const char slack[] = "'provider':{'name':'%s','channel':'CHANNEL_SLACK'}";

    (void)state;
    ok("ada", "create_provider", slack, "another");
    ok("ada", "create_provider", slack, "chosen");
    STAKEHOLDER("s", "'chat_provider':'chosen','chat_channel':'#all'");
    breaks("chosen", "BUSY");
    DECLARE();
    TURN(1, "RESOLVED");
    until(1);
    SENT("0 #all incident.declared", "fra chosen");
    SENT("0 #all incident.declared", "fra another");
    broken = "";
    until(2);
    SENT("1 #all incident.resolved", "fra chosen");
}

static void a_failing_chat_channel_is_listed_and_resumes(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'chat','channel':'CHANNEL_SLACK','chat_channel':'#all'}");
    breaks("chat", "BUSY");
    DECLARE();
    until(300);
    unreached("Chat channel #all retrying");
    drain();
    broken = "";
    CHECK("chat", "FAILING");
    CHECK("chat", "GOOD");
    until(300);
    assert_int_equal(drain(), 1);
    unreached("");
    recorded("#all");
}

static void what_was_queued_in_a_backup_is_labelled(void **state)
{
    (void)state;
    STAKEHOLDER("s", STAFF);
    SITE(",'mail_provider':'first'");
    ADD("c@x.example", "");
    DECLARE();
    POST(1, "ISSUE", "One.", "");
    rig.w.now += 60000;
    ok(NULL, "members",
       "'incarnation':2,'configuration':2,'members':"
       "[{'name':'fra','region':'fra','address':'fra:1','role':3}]");
    until(61);
    SENT("c@x.example: One.", "fra first repeat");
    SENT("60 a@x.example incident.declared", "fra first repeat");
    TURN(1, "RESOLVED");
    until(62);
    SENT("61 a@x.example incident.resolved", "fra first");
}

static void deliveries_survive_the_migration(void **state)
{
    (void)state;
    STAKEHOLDER("s", "'emails':['a@x.example','b@x.example']");
    DECLARE();
    TURN(1, "RESOLVED");
    until(10);
    ok(NULL, "migrate", "'schema':5");
    ok(NULL, "outbound_result", "'id':1,'ok':true"); // the leader had this request in flight
    until(20);
    SENT("10 a@x.example incident.resolved", "fra first");
    SENT("12 b@x.example incident.declared", "fra first repeat");
    SENT("12 b@x.example incident.resolved", "fra first");
}

static void a_report_outlasts_an_outage(void **state)
{
    (void)state;
    contact("ada", "EMAIL", "");
    breaks("first", "BUSY");
    ok(NULL, "mail_report", "'user':'ada','name':'weekly','text':'Report'");
    until(300);
    drain();
    broken = "";
    until(600);
    assert_int_equal(drain(), 1);
    recorded("A report");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_rig, close_rig)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_only_server_that_reaches_the_outside_sends),
        TEST(a_hanging_provider_is_cut_short_and_then_avoided),
        TEST(a_repeat_is_labelled_in_every_later_round),
        TEST(a_hanging_recipient_holds_up_only_itself),
        TEST(an_address_in_two_stakeholders_keeps_its_order),
        TEST(a_new_request_waits_for_a_cancelled_one),
        TEST(everything_resumes_when_the_health_check_recovers),
        TEST(a_recovery_does_not_shorten_retry_after),
        TEST(a_delivery_is_given_up_after_80_minutes_unless_deferred),
        TEST(a_lasting_fault_of_all_senders_is_reported_and_given_up),
        TEST(an_update_to_a_full_mailbox_is_retried),
        TEST(a_refused_update_is_listed_until_a_later_one_arrives),
        TEST(the_sites_provider_is_the_first_choice_while_it_works),
        TEST(subscribers_keep_off_the_paging_account),
        TEST(an_email_outlasts_a_refusal_of_its_sender),
        TEST(a_subscribers_repeat_has_a_label_and_the_same_key),
        TEST(subscribers_resume_without_a_health_check),
        TEST(a_chat_update_moves_to_another_provider),
        TEST(a_failing_chat_channel_is_listed_and_resumes),
        TEST(what_was_queued_in_a_backup_is_labelled),
        TEST(a_report_outlasts_an_outage),
        cmocka_unit_test_setup_teardown(deliveries_survive_the_migration, open_at_schema_4,
                                        close_rig),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
