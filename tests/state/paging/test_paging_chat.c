// SPDX-License-Identifier: Apache-2.0
// Chat channels, notices of who is on call, calendar feeds, and tests of providers and contacts.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/paging.h"

static const char *answer_of_chat;

static const char *outcome(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "slack") == 0 ? answer_of_chat : "SENT";
}

#define WITH_ID "SENT','message':'C1 1.5"

static void slack(const char *more)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'%s}", more);
    answer_of_chat = WITH_ID;
    rig.outcome = outcome;
}

static void team_with_channel(void)
{
    slack("");
    contact("sam", "SMS", "");
    contact("tia", "SLACK", "");
    steps(STEP("sam", 300) "," STEP("tia", 86400));
    ok("ada", "create_team", "'team':{'name':'t','chat_channel':'#web'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
}

static const char *at(int64_t s)
{
    static char text[WF_RFC3339_SIZE];
    return wf_rfc3339(rig.began + s * 1000, text);
}

// "ops" has these turns of an hour each: 1 is sam, 2 tia, 0 nobody.
static void schedule(const char *more, const char *four_turns)
{
    int minute = (int)(rig.began / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','manager':'sam','time_zone':'UTC','layers':[{'users':['sam','tia']"
       ","
       "'unit':1,'first_handover':'2012-01-01T00:18'}]%s}},'plan':{'time_zones':'2026a','starts':%"
       "d,"
       "'ends':%d,'layers':[{'minutes':[60,60,60,60],'users':[%s]}]",
       more, minute, minute + 240, four_turns);
}

// --- chat ---------------------------------------------------------------------------------------

static void b27_one_message_for_an_alert_and_pages_in_its_thread(void **state)
{
    (void)state;
    team_with_channel();
    fire("a");
    fire("a");
    until(400);
    got("0 sam SMS ALT-1");
    unsigned card = got("0 #web card ALT-1")->page;
    got("300 tia SLACK ALT-1");
    got("300 #web thread: ALT-1 now pages tia (step 2 of the escalation policy)");
    ok(NULL, "button", "'page':%u,'answer':1,'member':'Ustranger'", card);
    assert_non_null(strstr(answered(), "Nothing was done"));
    assert_int_equal(ask(NULL, "answer", "'page':%u,'answer':1", card), WF_FAILED_PRECONDITION);
    ok(NULL, "button", "'page':%u,'answer':1,'member':'Ut'", card);
    assert_string_equal(alert(1)->acknowledged_by, "tia");
    until(500);
    got("400 #web edit ALT-1");
    got("400 tia edit: Acknowledged by tia");
    act("sam", "resolve", 1);
    until(9000);
    got("500 #web edit ALT-1");
    got("500 tia edit: Resolved by sam");
}

static void declared(int number, const char *channel)
{
    char line[200];
    int now = (int)((rig.w.now - rig.began) / 1000);

    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    until(now + 10);
    snprintf(line, sizeof line, "%d %s New: Ricardo declared INC-%d: Down", now, channel, number);
    assert_memory_equal(next_message()->line, line, strlen(line));
    snprintf(line, sizeof line, "%d %s @all: Ricardo is now the incident commander in INC-%d",
             now + 1, channel, number);
    got(line);
}

static void b27_an_incident_has_its_announcements_and_calls_in_its_channel(void **state)
{
    (void)state;
    slack(",'incident_channels':['#a','#b']");
    contact("sam", "SMS", "");
    declared(1, "#a");
    declared(2, "#b");
    ok("tia", "call_people", "'targets':['sam'],'why':'come','incident_id':'INC-2'");
    assert_int_equal(note(&rig.w, "sam", "this is no announcement"), WF_OK);
    ok("ricardo", "change_incident_state", "'incident_id':'INC-2','to':4,'reason':'over'");
    until(30);
    got("20 sam SMS ALT-1");
    assert_non_null(strstr(next_message()->line, "20 #b @all: "));
    got("21 #b card ALT-1");
    declared(3, "#b"); // it is free again
    declared(4, "#a"); // none is
}

static void the_channel_of_a_duplicate_hears_the_end(void **state)
{
    (void)state;
    slack(",'incident_channels':['#a','#b']");
    declared(1, "#a");
    declared(2, "#b");
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    until(30);
    got("20 #b @all: INC-2 was merged into INC-1");
    ok("ricardo", "change_incident_state", "'incident_id':'INC-1','to':4");
    until(40);
    got("30 #a @all: Incident Resolved (INC-1)");
    got("30 #b INC-2 was merged into INC-1, which is now resolved.");
}

static void a_storm_is_counted_and_not_shown(void **state)
{
    (void)state;
    team_with_channel();
    for (int i = 0; i < 100; i++)
        fire("");
    until(59);
    got("0 sam SMS ALT-1");
    for (int i = 0; i < WF_CHAT_PAGES_MAX; i++) {
        char line[60];
        snprintf(line, sizeof line, "%d #web card ALT-%d", i, i + 1);
        got(line);
    }
    got("10 #web Too much at once, 90 more not shown here: see the dashboard");
}

static void a_chat_that_fails_keeps_its_order_and_gets_a_new_card(void **state)
{
    (void)state;
    team_with_channel();
    answer_of_chat = NULL;
    fire("a");
    until(1);
    answer_of_chat = WITH_ID;
    act("sam", "acknowledge", 1);
    until(11);
    answer_of_chat = "REFUSED";
    until(20);
    answer_of_chat = WITH_ID;
    act("sam", "resolve", 1);
    until(9000);
    got("0 sam SMS ALT-1");
    got("0 #web card ALT-1");
    assert_string_equal(got("10 #web card ALT-1")->way, "iad slack repeat");
    got("11 #web edit ALT-1");
    got("20 #web card ALT-1");
    assert_int_equal(recorded("no word") + recorded("has failed") + recorded("no provider"), 3);
}

// --- who is on call -----------------------------------------------------------------------------

static void b31_a_change_of_who_is_on_call_is_announced_once(void **state)
{
    (void)state;
    slack("");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "SLACK", ""));
    contact("tia", "SLACK", ""); // takes no updates
    schedule(",'notices':true,'chat_channel':'#ops','chat_group':'S1'", "1,2,1,2");
    until(100);
    assert_non_null(strstr(next_message()->line, "0 sam SLACK Ada gave you new shifts in ops."));
    got("0 #ops On call in ops now: sam");
    got("0 S1 group: Us");
    ok("sam", "update_schedule", "'schedule':{'name':'ops','display_name':'Ops'}");
    assert_int_equal(ask("sam", "update_schedule", "'schedule':{'name':'ops','chat_group':'S2'}"),
                     WF_PERMISSION_DENIED);
    until(200);
    ok("sam", "create_override", "'override':{'schedule':'ops','user':'tia','ends_at':'%s'}",
       at(3600));
    until(3700);
    got("200 #ops On call in Ops now: sam, tia");
    got("200 S1 group: Us,Ut");
    assert_non_null(strstr(next_message()->line, "1800 sam SLACK Your shift in Ops ends"));
    got("3600 sam SLACK On call in Ops now: tia. No longer: sam");
    got("3600 #ops On call in Ops now: tia. No longer: sam");
    got("3600 S1 group: Ut");
    stall_until(11000); // sam's next turn is over
    ok("sam", "delete_schedule", "'name':'ops'");
    until(20000);
    assert_int_equal(recorded("On call in ops now"), 3);
}

// Returns the feed whose hash is KEY, or "".
static const char *feed(void)
{
    static char text[4096];
    uint8_t hash[WF_HASH_SIZE];
    struct wf_ical c;
    struct wf_buf out;
    struct wf_err err;

    memset(hash, 1, sizeof hash);
    if (wf_state_calendar(rig.w.r, hash, rig.w.now, NULL, &c, &err) != WF_OK)
        return "";
    c.id = "cal";
    wf_buf_init(&out, sizeof text - 1);
    wf_ical_write(&out, &c, rig.began);
    snprintf(text, sizeof text, "%s", wf_buf_cstr(&out));
    wf_buf_free(&out);
    return text;
}

#define FIRST_SHIFT                                                                                \
    "UID:1341026280.ops.cal@watchfire\r\nDTSTAMP:20120630T031800Z\r\nDTSTART:20120630T031800Z\r\n"

static void b31_a_feed_has_final_spans_with_stable_ids_until_it_is_revoked(void **state)
{
    (void)state;
    schedule("", "1,2,1,0");
    ok("sam", "create_calendar", "'secret_hash':" KEY);
    int id = (int)wf_state_last_seq(rig.w.s);
    assert_non_null(strstr(feed(), FIRST_SHIFT "DTEND:20120630T041800Z"));
    until(600);
    ok("sam", "create_override",
       "'override':{'schedule':'ops','user':'tia','instead_of':'sam','ends_at':'%s'}", at(3600));
    assert_non_null(strstr(feed(), FIRST_SHIFT "DTEND:20120630T032800Z"));
    assert_true(strstr(feed(), "SEQUENCE:2") && !strstr(feed(), "tia"));
    assert_int_equal(ask("tia", "revoke_calendar", "'id':'cal-%d'", id), WF_PERMISSION_DENIED);
    ok("sam", "revoke_calendar", "'id':'cal-%d'", id);
    assert_string_equal(feed(), "");
    ok("vic", "create_calendar", "'schedule':'ops','secret_hash':" KEY);
    assert_non_null(strstr(feed(), "On call in ops: tia"));
    ok("ada", "revoke_role", "'name':'vic'");
    ok("tia", "create_calendar", "'schedule':'ops','secret_hash':" KEY); // vic's is gone
    ok("sam", "delete_schedule", "'name':'ops'");
    assert_string_equal(feed(), "");
    for (int i = 0; i <= WF_CALENDARS_MAX; i++)
        assert_int_equal(ask("sam", "create_calendar", "'secret_hash':'%042dA='", i),
                         i < WF_CALENDARS_MAX ? WF_OK : WF_RESOURCE_EXHAUSTED);
}

// --- tests --------------------------------------------------------------------------------------

static const Wf__ProviderCondition *condition(void)
{
    Wf__GetProviderRequest q = WF__GET_PROVIDER_REQUEST__INIT;

    q.name = "slack";
    return ((Wf__GetProviderResponse *)query(&rig.w, &q.base))->condition;
}

#define SYNTHETIC " sam SLACK This tests the provider slack. There is nothing to do."

static void a_synthetic_page_that_fails_opens_an_alert(void **state)
{
    (void)state;
    schedule("", "0,1,0,1");
    slack(",'test_schedule':'ops','test_service':'web'");
    ok("ada", "create_provider", "'provider':{'name':'other','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", "");
    contact("tia", "SMS", "");
    steps(STEP("tia", 86400));
    answer_of_chat = "REFUSED','detail':'HTTP 401";
    until(4000);
    assert_string_equal(got("3600" SYNTHETIC)->way, "fra slack"); // and no other stands in
    got("3600 tia SMS ALT-1");
    assert_true(condition()->failing && !condition()->succeeded_at);
    assert_string_equal(condition()->failure, "HTTP 401");
    answer_of_chat = "SENT";
    until(11000);
    got("10800" SYNTHETIC);
    assert_true(!condition()->failing && condition()->failed_at && condition()->succeeded_at);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    ok("ada", "revoke_role", "'name':'sam'");
    until(12000);
    got("11000 tia SMS ALT-2");
    assert_true(recorded("HTTP 401") && recorded("no provider") &&
                recorded("nobody on call in ops"));
}

static size_t risks(void)
{
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(q.at = &now, rig.w.now);
    return ((Wf__ListRisksResponse *)query(&rig.w, &q.base))->n_risks;
}

static void gaps_between_synthetic_pages_are_no_risk(void **state)
{
    (void)state;
    schedule("", "0,1,0,1");
    size_t untested = risks() - 1; // one is the policy, which has no steps yet
    slack(",'test_schedule':'ops','test_service':'web'");
    assert_int_equal(risks(), 1);
    steps("{'schedules':['ops']}");
    assert_true(risks() > untested);
}

static void a_test_comes_at_the_hour_that_was_chosen_last(void **state)
{
    (void)state;
    assert_int_equal(ask("sam", "test_contact", " "), WF_FAILED_PRECONDITION);
    contact("sam", "VOICE", "");
    int sms = contact("sam", "SMS", "");
    assert_int_equal(ask("sam", "test_contact", "'at':'%s'", at(7 * 86400 + 1)),
                     WF_INVALID_ARGUMENT);
    ok("sam", "test_contact", "'at':'%s'", at(100));
    ok("sam", "test_contact", "'contact_id':'con-%d','at':'%s'", sms, at(200));
    until(9000);
    got("100 sam VOICE This is the test that you asked for.");
    got("200 sam SMS This is the test that you asked for.");
}

static void count_awaited(void *n, uint64_t page, uint32_t attempt, bool awaited)
{
    (void)page, (void)attempt;
    *(int *)n += awaited;
}

static void every_node_knows_of_a_receipt_that_is_awaited(void **state)
{
    int n = 0;

    (void)state;
    team_with_channel();
    answer_of_chat = "RECEIPT";
    ok("tia", "test_contact", " ");
    assert_string_equal(next_message()->way, "fra slack");
    assert_int_equal(wf_state_outbox(rig.w.r, "syd", count_awaited, &n, NULL), WF_OK);
    assert_int_equal(n, 1);
}

static void a_press_counts_once(void **state)
{
    static const char press[] = "'page':%u,'answer':1,'member':'Ut','id':'%s'";

    (void)state;
    team_with_channel();
    fire("a");
    until(10);
    got("0 sam SMS ALT-1");
    unsigned card = got("0 #web card ALT-1")->page;
    ok(NULL, "button", press, card, "first");
    until(20);
    got("10 #web edit ALT-1");
    act("sam", "escalate", 1);
    ok(NULL, "button", press, card, "first");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    ok(NULL, "button", press, card, "second");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    got("20 tia SLACK ALT-1");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(b27_one_message_for_an_alert_and_pages_in_its_thread),
        PAGING_TEST(b27_an_incident_has_its_announcements_and_calls_in_its_channel),
        PAGING_TEST(the_channel_of_a_duplicate_hears_the_end),
        PAGING_TEST(a_storm_is_counted_and_not_shown),
        PAGING_TEST(a_chat_that_fails_keeps_its_order_and_gets_a_new_card),
        PAGING_TEST(b31_a_change_of_who_is_on_call_is_announced_once),
        PAGING_TEST(b31_a_feed_has_final_spans_with_stable_ids_until_it_is_revoked),
        PAGING_TEST(a_synthetic_page_that_fails_opens_an_alert),
        PAGING_TEST(gaps_between_synthetic_pages_are_no_risk),
        PAGING_TEST(a_test_comes_at_the_hour_that_was_chosen_last),
        PAGING_TEST(every_node_knows_of_a_receipt_that_is_awaited),
        PAGING_TEST(a_press_counts_once),
    };
    if (argc > 1)
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
