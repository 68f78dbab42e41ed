// SPDX-License-Identifier: Apache-2.0
// Calls whose reports are late, lost or out of order.
#include <string.h>

#include "paging_rig.h"
#include "state/core/queries/read_time.h"

static int phone;

static void begin(void)
{
    phone = contact("tia", "VOICE", AFTER(0));
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    ok("ada", "create_hotline", "'hotline':{'name':'line','service':'web','provider':'voice'}");
}

static void report(const char *state, const char *more)
{
    ok(NULL, "hotline_report",
       "'hotline':'line','call':'c1','caller':'+14155550123','contacts':[%d],'state':'HOTLINE_CALL_"
       "STATE_%s'%s",
       phone, state, more);
}

static size_t count_calls(void)
{
    Wf__ListHotlineCallsRequest q = WF__LIST_HOTLINE_CALLS_REQUEST__INIT;

    q.name = "line";
    return ((const Wf__ListHotlineCallsResponse *)query(&rig.w, &q.base))->n_calls;
}

static void a_silent_call_pages_and_a_late_answer_resolves(void **state)
{
    (void)state;
    begin();
    report("WAITING", ",'wait_seconds':40");
    until(30);
    report("WAITING", ",'wait_seconds':40");
    until(80);
    got("70 sam NTFY ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
    report("ANSWERED", "");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void an_answered_call_pages_nobody_and_is_deleted_later(void **state)
{
    (void)state;
    begin();
    report("MISSED", ",'only_if_known':true");
    assert_int_equal(count_calls(), 0);
    report("ANSWERED", "");
    report("WAITING", ",'wait_seconds':40");
    report("MISSED", ",'only_if_known':true");
    until(INT64_C(29) * 86400);
    assert_int_equal(count_calls(), 1);
    until(INT64_C(31) * 86400);
    assert_int_equal(count_calls(), 0);
}

static void a_key_press_without_a_connection_is_no_answer(void **state)
{
    (void)state;
    begin();
    report("ANSWERED", "");
    report("MISSED", ",'unconnected':1");
    report("ANSWERED", "");
    got("0 sam NTFY ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_message_updates_the_alert_of_a_missed_call(void **state)
{
    (void)state;
    begin();
    report("MISSED", "");
    got("0 sam NTFY ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
    report("VOICEMAIL", ",'transcript':'Help'");
    report("VOICEMAIL", ",'recording_id':'RE1','recording_url':'https://h/m'");
    assert_string_equal(alert(1)->signal->summary, "Voicemail from +14155550123 on line: Help");
    assert_string_equal(alert(1)->signal->url, "https://h/m");
}

static void after_a_stall_the_spools_get_time_to_report(void **state)
{
    (void)state;
    begin();
    report("WAITING", ",'wait_seconds':40");
    stall_until(300);
    until(400);
    got("315 sam NTFY ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
}

static void deleting_a_hotline_loses_no_caller(void **state)
{
    (void)state;
    begin();
    report("WAITING", ",'wait_seconds':40");
    ask("sam", "delete_hotline", "'name':'line'");
    refused(&rig.w, "NOT_MANAGER", "");
    ok("ada", "delete_hotline", "'name':'line'");
    until(100);
    got("0 sam NTFY ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
}

static void a_caller_suppresses_no_alert_and_posts_no_status(void **state)
{
    (void)state;
    begin();
    ok("ada", "create_site",
       "'site':{'name':'status','url':'https://s.example.net',"
       "'groups':['Web'],'auto_post':['service=web']}");
    ok("ada", "create_service", "'service':{'name':'shop','policy':'p','depends_on':['web']}");
    report("MISSED", "");
    until(5);
    got("0 sam NTFY ALT-1");
    uint64_t events = count_events(&rig.w);
    until(200);
    assert_int_equal(count_events(&rig.w), events);
    ok("ada", "trigger_alert",
       "'service':'shop','signal':{'summary':'Down','severity':'ALERT_SEVERITY_CRITICAL'}");
    got("200 sam NTFY ALT-2");
}

#define RECORDING  ",'recording_id':'RE1','recording_url':'https://h/voicemail/c1/token'"
#define TRANSCRIPT ",'transcript':'my password is tulip nine'"

static const Wf__HotlineCall *newest_call(void)
{
    Wf__ListHotlineCallsRequest q = WF__LIST_HOTLINE_CALLS_REQUEST__INIT;

    q.name = "line";
    return ((const Wf__ListHotlineCallsResponse *)query(&rig.w, &q.base))->calls[0];
}

static void leave_a_message(void)
{
    begin();
    report("VOICEMAIL", RECORDING);
    got("0 sam NTFY ALT-1");
}

// Redacts one whole field of an alert.
static void redact_field(const char *alert_id, const char *path)
{
    Wf__GetRedactableTextRequest q = WF__GET_REDACTABLE_TEXT_REQUEST__INIT;
    size_t i = 0;

    q.alert_id = alert_id;
    const Wf__GetRedactableTextResponse *text = query(&rig.w, &q.base);
    while (i < text->n_fields && strcmp(text->fields[i]->path, path) != 0)
        i++;
    assert_true(i < text->n_fields);
    ok("ada", "redact_text", "'alert_id':'%s','selections':[{'path':'%s','checksum':%u}]", alert_id,
       path, text->fields[i]->checksum);
}

static void assert_message_is_gone(void)
{
    const Wf__HotlineCall *call = newest_call();

    assert_null(strstr(call->transcript, "tulip"));
    assert_string_equal(call->recording_url, "");
    assert_string_not_equal(call->recording_id, "RE1");
}

static void redacting_an_alert_covers_its_call_for_good(void **state)
{
    (void)state;
    leave_a_message();
    act("sam", "resolve", 1);
    report("VOICEMAIL", TRANSCRIPT); // too late for the alert
    ok("ada", "redact_text", "'alert_id':'ALT-1'");
    until(5);
    assert_message_is_gone();
    assert_string_equal(newest_call()->caller, "[redacted]");
    report("VOICEMAIL", RECORDING TRANSCRIPT);
    assert_message_is_gone();
}

static void redacting_the_details_covers_the_transcript(void **state)
{
    (void)state;
    leave_a_message();
    report("VOICEMAIL", TRANSCRIPT);
    redact_field("ALT-1", "signal.details");
    until(5);
    assert_message_is_gone();
    assert_string_equal(newest_call()->caller, "+14155550123");
}

static void redacting_another_alert_leaves_the_call(void **state)
{
    (void)state;
    leave_a_message();
    report("VOICEMAIL", TRANSCRIPT);
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'summary':'my password is tulip "
       "nine','severity':'ALERT_SEVERITY_INFO'}");
    ok("ada", "redact_text", "'alert_id':'ALT-2'");
    until(5);
    while (next_message())
        ;
    assert_string_equal(newest_call()->transcript, "my password is tulip nine");
    assert_string_equal(newest_call()->recording_id, "RE1");
}

// The call's timer has a higher number than the contact's, and the heartbeat's a lower number.
static void a_missed_call_shares_the_page_of_its_moment(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 3600));
    phone = contact("tia", "VOICE", AFTER(0));
    ok("ada", "create_hotline", "'hotline':{'name':'line','service':'web','provider':'voice'}");
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'h','service':'web','every':'30s','grace':'10s'}");
    report("WAITING", ",'wait_seconds':40");
    until(200);
    got("40 sam SMS ALT-1+1");
    assert_int_equal(recorded("CRITICAL: Missed call"), 1);
}

static const Wf__HotlineCondition *condition_at(int64_t s)
{
    Wf__GetHotlineRequest q = WF__GET_HOTLINE_REQUEST__INIT;

    q.name = "line";
    wf_reader_set_time(rig.w.r, rig.began + s * 1000);
    return ((const Wf__GetHotlineResponse *)query(&rig.w, &q.base))->hotline->condition;
}

// The day begins after 2,520 seconds.
static void a_call_follows_the_after_hours_policy(void **state)
{
    (void)state;
    begin();
    ok("ada", "create_policy", "'policy':{'name':'night','steps':[" STEP("tia", 3600) "]}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','policy':'night','outside_hours':true,'hours':[{'"
       "starts':'06:00','ends':'18:00'}],'time_zone':'Europe/Prague'}},"
       "'clock':{'name':'Europe/Prague','time_zones':'2012b','starts':[0],'offsets':[7200]");
    assert_int_equal(condition_at(0)->n_rings, 1);
    assert_int_equal(condition_at(2520)->n_rings, 0); // sam has no phone
    assert_true(wf_reader_used_time(rig.w.r));
    report("MISSED", "");
    got("0 tia VOICE ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
}

static void a_route_that_pages_nobody_loses_no_caller(void **state)
{
    (void)state;
    begin();
    ok("ada", "create_service", "'service':{'name':'sink'}");
    ok("ada", "create_route", "'route':{'name':'r','service':'web','to_service':'sink'}");
    report("MISSED", "");
    got("0 sam NTFY ALT-1");
    assert_int_equal(recorded("CRITICAL: Missed call from +14155550123 on line"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_call_follows_the_after_hours_policy),
        PAGING_TEST(a_route_that_pages_nobody_loses_no_caller),
        PAGING_TEST(a_silent_call_pages_and_a_late_answer_resolves),
        PAGING_TEST(an_answered_call_pages_nobody_and_is_deleted_later),
        PAGING_TEST(a_key_press_without_a_connection_is_no_answer),
        PAGING_TEST(a_message_updates_the_alert_of_a_missed_call),
        PAGING_TEST(after_a_stall_the_spools_get_time_to_report),
        PAGING_TEST(a_missed_call_shares_the_page_of_its_moment),
        PAGING_TEST(deleting_a_hotline_loses_no_caller),
        PAGING_TEST(a_caller_suppresses_no_alert_and_posts_no_status),
        PAGING_TEST(redacting_an_alert_covers_its_call_for_good),
        PAGING_TEST(redacting_the_details_covers_the_transcript),
        PAGING_TEST(redacting_another_alert_leaves_the_call),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
