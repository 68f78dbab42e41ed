// SPDX-License-Identifier: Apache-2.0
// The pager beyond its numbered behaviours: rights, limits, time that goes back, random nights.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>
#include <stdlib.h>

#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "base/limits/state.h"

static void what_is_used_stays(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t'}");
    steps("{'managers_of':['t']}");
    ask("ada", "delete_team", "'name':'t'");
    refused(&rig.w, "STILL_USED", "by policy p");
    ask("ada", "delete_policy", "'name':'p'");
    refused(&rig.w, "STILL_USED", "by service web");
    ask("ada", "create_policy", "'policy':{'name':'q','steps':[{'schedules':['none']}]}");
    refused(&rig.w, "UNKNOWN_NAME", "no schedule");
    fire("a");
    assert_int_equal(recorded("cannot reach ada"), 1);
    ask("ada", "delete_service", "'name':'web'");
    refused(&rig.w, "STILL_USED", "open alerts");
    intake("RESOLVE", "a");
    ok("ada", "delete_service", "'name':'web'");
    ok("ada", "delete_policy", "'name':'p'");
    ok("ada", "delete_team", "'name':'t'");
    ok("sam", "create_service", "'service':{'name':'web'}");
    intake("TRIGGER", "a");
    refused(&rig.w, "UNKNOWN_KEY", "");
}

static void rights(void **state)
{
    (void)state;
    int c = contact("sam", "SMS", "");
    ask("tia", "delete_contact", "'contact_id':'con-%d'", c);
    refused(&rig.w, "NOT_OWNER", "");
    ask("tia", "create_contact",
        "'code':123456,'request':{'contact':{'channel':'CHANNEL_SMS','address':'%s'}}",
        phone_of("sam"));
    refused(&rig.w, "ADDRESS_TAKEN", "of sam");
    ask("sam", "create_routing_key", "'service':'web','secret_hash':" KEY);
    refused(&rig.w, "NOT_MANAGER", "");
    ask("chris", "create_provider", "'provider':{'name':'x','channel':'CHANNEL_NTFY'}");
    refused(&rig.w, "ROLE_TOO_LOW", "");
    ask("ada", "intake", "'key_hash':" KEY);
    refused(&rig.w, "NODES_ONLY", "");
    ok("sam", "create_service", "'service':{'name':'zoo'}");
    ok("sam", "create_heartbeat", "'heartbeat':{'name':'cron','service':'zoo','every':'9s'}");
    intake("PING", "cron");
    refused(&rig.w, "UNKNOWN_NAME", "web has no heartbeat");
    ok("ada", "revoke_role", "'name':'sam'");
    ask("ada", "delete_contact", "'contact_id':'con-%d'", c);
    refused(&rig.w, "UNKNOWN_CONTACT", "");
}

static const char *times(int n, const char *item)
{
    static char list[8192];
    int at = 0;

    for (int i = 0; i < n; i++)
        at += snprintf(list + at, sizeof list - (size_t)at, "%s%s", i ? "," : "", item);
    return list;
}

static void limits_and_one_more(void **state)
{
    (void)state;
    int c = contact("sam", "SMS", times(WF_RULES_MAX, AFTER(9)));
    ask("sam", "update_contact", "'contact':{'id':'con-%d','rules':[%s]}", c,
        times(WF_RULES_MAX + 1, AFTER(9)));
    blamed(&rig.w, 0, "contact.rules", WF_RULES_MAX);
    steps(times(WF_STEPS_MAX, STEP("sam", 9)));
    ask("ada", "update_policy", "'policy':{'name':'p','repeats':10,'steps':[%s]}",
        times(WF_STEPS_MAX + 1, "{}"));
    blamed(&rig.w, 0, "policy.repeats", WF_REPEATS_MAX);
    blamed(&rig.w, 1, "policy.steps", WF_STEPS_MAX);
    for (int i = 1; i < WF_TESTS_HOURLY; i++) {
        ok("sam", "test_contact", "'contact_id':'con-%d'", c);
        assert_non_null(next_message());
    }
    ask("sam", "test_contact", "'contact_id':'con-%d'", c);
    refused(&rig.w, "TOO_MANY", "within an hour");
    fire("a");
    for (int i = 0; i < WF_ALERTS_OPEN_MAX / WF_INTAKE_MAX; i++)
        ok(NULL, "intake", "'key_hash':" KEY ",'items':[%s]",
           times(WF_INTAKE_MAX - (i == 0), "{'action':1,'signal':{}}"));
    intake("TRIGGER", "b");
    refused(&rig.w, "TOO_MANY", "10000 open alerts");
    fire("a");
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    fire("b");
}

static void one_entry_pages_a_bounded_number_of_people(void **state)
{
    char names[1024] = "'sam'";
    (void)state;
    contact("sam", "SMS", AFTER(5));
    for (int i = 1; i < WF_LIST_MAX; i++) {
        char name[16];
        snprintf(name, sizeof name, "u%d", i);
        set_user(&rig.w, "ada", name, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
        snprintf(names + strlen(names), sizeof names - strlen(names), ",'%s'", name);
    }
    ok("ada", "create_team", "'team':{'name':'all','members':[%s]}", names);
    steps("{'teams':['all']}");
    ok(NULL, "intake", "'key_hash':" KEY ",'items':[%s]", times(50, "{'action':1,'signal':{}}"));
    assert_int_equal(recorded("cannot reach"), WF_ENTRY_PEOPLE / WF_LIST_MAX);
    until(5); // the others with the next ticks
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", got("5 sam SMS ALT-1+49")->page);
    assert_int_equal(recorded("sam resolved"), WF_ENTRY_PEOPLE / WF_LIST_MAX);
    until(5);
    assert_int_equal(recorded("sam resolved"), 50);
}

static void turns_pass_over_who_cannot_be_reached(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "SMS", "");
    steps("{'users':['sam','chris','tia'],'round_robin':true}");
    fire("a");
    fire("b");
    fire("c");
    until(100);
    got("0 sam SMS ALT-1");
    got("0 tia SMS ALT-2");
    got("60 sam SMS ALT-3");
}

static void low_urgency_wakes_nobody_until_it_gets_worse(void **state)
{
    (void)state;
    contact("sam", "VOICE", "");
    contact("sam", "NTFY", "{'urgency':'URGENCY_LOW'}");
    steps(STEP("sam", 100) "," STEP("sam", 100));
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':1}");
    fire("a");
    until(1000);
    ok("tia", "trigger_alert", "'service':'web','signal':{'key':'a','severity':1}");
    got("0 sam NTFY ALT-1");
    got("1000 sam VOICE ALT-1");
}

static void what_a_limit_holds_goes_to_the_next_contact(void **state)
{
    (void)state;
    contact("sam", "VOICE", "");
    contact("sam", "NTFY", AFTER(80000));
    steps(STEP("sam", 86400));
    for (int i = 0; i < 4; i++) {
        until(i * 100);
        fire("");
    }
    until(5000);
    got("0 sam VOICE ALT-1");
    got("100 sam VOICE ALT-2");
    got("200 sam VOICE ALT-3");
    got("300 sam NTFY ALT-4");
    got("900 sam VOICE ALT-4");
}

static void people_are_called_by_hand(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0) "," AFTER(100));
    contact("tia", "SMS", AFTER(100));
    ok("ada", "create_team", "'team':{'name':'web','members':['sam','tia']}");
    ask("ada", "call_people", "'targets':['web'],'why':'help'");
    refused(&rig.w, "AMBIGUOUS_NAME", "team:web or service:web");
    ask("ada", "call_people", "'targets':['chris'],'why':'help'");
    refused(&rig.w, "NOBODY_TO_PAGE", "");
    ok("ada", "call_people", "'targets':['sam','tia','team:web'],'why':'help'");
    act("sam", "acknowledge", 1);
    until(200);
    act("tia", "escalate", 1);
    got("0 sam SMS ALT-1");
    got("100 tia SMS ALT-1");
    assert_int_equal(alert(1)->people[0]->answer, WF__ANSWER__ACKNOWLEDGE);
    assert_int_equal(alert(1)->people[1]->answer, WF__ANSWER__ESCALATE);
    until(86400);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void time_that_is_set_back_delays_nothing(void **state)
{
    (void)state;
    until(43200);
    contact("sam", "SMS", AFTER(0) "," AFTER(200));
    contact("tia", "SMS", "");
    steps(STEP("sam", 300) "," STEP("tia", 86400));
    fire("a");
    got("43200 sam SMS ALT-1");
    rig.w.now = rig.began;
    world_tick(&rig.w);
    until(1000);
    got("200 sam SMS ALT-1");
    got("300 tia SMS ALT-1");
}

static const char *busy(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "BUSY";
}

static void attempts_end_with_the_acknowledgement_or_their_limit(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    rig.outcome = busy;
    fire("a");
    until(5);
    act("sam", "acknowledge", 1);
    until(80000);
    got("0 sam SMS ALT-1");
    got("2 sam SMS ALT-1");
    unsigned page = got("1805 sam SMS ALT-1")->page;
    for (int i = 1; i < WF_ATTEMPTS_MAX; i++)
        assert_int_equal(next_message()->page, page);
    for (const struct message *m; (m = next_message());) // it has reached nobody, and tries anew
        assert_int_not_equal(m->page, page);
    assert_true(recorded("cannot take it now") > 2 + WF_ATTEMPTS_MAX);
    assert_true(recorded("no provider is left") > 1);
    assert_int_equal(recorded("ALT-2 cannot reach ada"), 1); // the owners' alert
}

// --- a random night -----------------------------------------------------------------------------

static const char *anything(const char *node, const char *provider)
{
    static const char *const all[] = {"SENT", "SENT",    "RECEIPT", "UNREACHABLE",
                                      "BUSY", "REFUSED", NULL};
    (void)node, (void)provider;
    return all[random() % 7];
}

static void do_anything(void)
{
    static const char *const who[] = {"sam", "tia"}, *const keys[] = {"a", "b", "c", "d"};
    static const char *const texts[] = {"1a", "2c", "e", "later", "stop", "start", "start", "?"};
    long a = random(), b = random();

    switch (random() % 8) {
    case 0:
        intake(a % 2 ? "RESOLVE" : "ACKNOWLEDGE", keys[b % 4]);
        break;
    case 1:
        sms_from(who[a % 2], texts[b % 8]);
        break;
    case 2:
        ask(NULL, "answer", "'page':%ld,'answer':%ld", a % 300, b % 5);
        break;
    case 3:
        ask(NULL, "outcome", "'page':%ld,'attempt':%ld,'outcome':%ld", a % 300, b % 3, b % 7);
        break;
    case 4:
        ask("ada", "update_policy",
            "'policy':{'name':'p','steps':[{'users':['sam','tia'],'everybody':%s},{},%s]}",
            a % 2 ? "true" : "false", STEP("tia", 100));
        break;
    default:
        fire(keys[a % 4]);
    }
}

// Returns with the digest. A restart now and then must not change it.
static void night(bool restarts, uint8_t digest[WF_HASH_SIZE])
{
    int64_t now = 0;

    srandom(1);
    contact("sam", "SMS", "");
    contact("sam", "VOICE", AFTER(60));
    contact("tia", "SMS", "");
    contact("tia", "NTFY", "");
    rig.outcome = anything;
    for (int i = 0; i < 600; i++) {
        do_anything();
        (i % 20 ? until : stall_until)(now += random() % 90);
        if (restarts && i % 50 == 0)
            world_reopen(&rig.w);
    }
    for (int i = 1; alert(i); i++)
        act("ada", "resolve", i);
    while (next_message())
        continue;
    until(now + 86400);
    for (const struct message *m; (m = next_message());)
        assert_null(strstr(m->line, "VOICE")); // only replies to SMS may still be under way
    assert_true(wf_state_next_due(rig.w.s) == INT64_MAX);
    assert_true(recorded("may be a repeat") > 0 && recorded("") > 0);
    wf_state_digest(rig.w.s, digest);
}

static void a_random_night_ends_quiet_and_the_same_each_time(void **state)
{
    (void)state;
    uint8_t first[WF_HASH_SIZE], second[WF_HASH_SIZE];
    night(false, first);
    rig_close(NULL);
    rig_open(NULL);
    night(true, second);
    assert_memory_equal(first, second, WF_HASH_SIZE);
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static void an_alert_is_found_by_its_summary(void **state)
{
    const struct wf_state_limit no_limit = {never, NULL};
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    ProtobufCMessage *found;
    bool complete;

    (void)state;
    steps(STEP("sam", 60));
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'the boiler leaks'}");
    recorded("cannot reach");
    r.query = "boiler";
    assert_int_equal(wf_state_index(rig.w.r, &no_limit, &complete, &rig.w.err), WF_OK);
    assert_int_equal(wf_state_search(rig.w.r, &r.base, &no_limit, &found, &rig.w.err), WF_OK);
    assert_int_equal(((const Wf__SearchEventsResponse *)found)->n_hits, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(what_is_used_stays),
        PAGING_TEST(rights),
        PAGING_TEST(limits_and_one_more),
        PAGING_TEST(one_entry_pages_a_bounded_number_of_people),
        PAGING_TEST(turns_pass_over_who_cannot_be_reached),
        PAGING_TEST(low_urgency_wakes_nobody_until_it_gets_worse),
        PAGING_TEST(what_a_limit_holds_goes_to_the_next_contact),
        PAGING_TEST(people_are_called_by_hand),
        PAGING_TEST(time_that_is_set_back_delays_nothing),
        PAGING_TEST(attempts_end_with_the_acknowledgement_or_their_limit),
        PAGING_TEST(a_random_night_ends_quiet_and_the_same_each_time),
        PAGING_TEST(an_alert_is_found_by_its_summary),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
