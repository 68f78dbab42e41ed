// SPDX-License-Identifier: Apache-2.0
// A person is paged only when a message has left: rate limits that outlast a step, failed messages,
// the reasons that readers are given, and what reports count.
#include <string.h>

#include "paging_rig.h"
#include "base/limits/delivery.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/core/machine.h"
#include "state/alerts/alerts.h"
#include "query/wording/descriptions.h"
#include "query/reports/report.h"

#define SKIPPED        "a rate limit would hold its page"
#define EXCEEDS        "exceeds the rate limit"
#define REASON(name)   WF__NOT_NOTIFIED_REASON__##name
#define seconds_of(at) ((wf_timestamp_ms(at) - rig.began) / 1000)

static void trigger(const char *service, const char *severity)
{
    ok("ada", "trigger_alert",
       "'service':'%s','signal':{'summary':'down','severity':'ALERT_SEVERITY_%s'}", service,
       severity);
    until((rig.w.now - rig.began) / 1000);
}

// Sends sam five texts, one each minute, for ALT-1 to ALT-5. At 300 s the limit holds the next until 900 s.
static void use_up_limit(void)
{
    for (int i = 0; i < 5; i++) {
        trigger("web", "ERROR");
        assert_non_null(next_message());
        act("ada", "resolve", i + 1); // sam's own answer would end the limit
        until(60 * (i + 1));
    }
}

static void sam_then_tia(void)
{
    contact("sam", "SMS", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 120) "," STEP("tia", 9000));
}

static const Wf__NotNotified *unsent(int number, size_t person)
{
    Wf__Alert *a = alert(number);

    wf_state_describe(rig.w.r, NULL, &a->base, (struct wf_time_zone){0});
    return a->people[person]->not_notified;
}

static const Wf__ProveAlertResponse *prove(const char *id)
{
    Wf__ProveAlertRequest q = WF__PROVE_ALERT_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(&now, rig.w.now);
    q.alert_id = id;
    q.at = &now;
    return query(&rig.w, &q.base);
}

static unsigned faults(const char *id)
{
    const Wf__ProveAlertResponse *r = prove(id);
    unsigned n = 0;

    for (size_t i = 0; i < r->n_lines; i++)
        n += r->lines[i]->fault;
    return n;
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static int utc(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
               struct wf_err *err)
{
    (void)name, (void)from, (void)to, (void)err;
    *out = (struct wf_zone){.n = 1};
    return WF_OK;
}

static const Wf__GetPagerReportResponse *report(void)
{
    const struct wf_report_ask asked = {
        .user = "ada", .now = rig.w.now, .zone = utc, .limit = {.over = never}};
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;
    ProtobufCMessage *r;

    q.noisiest = 1;
    assert_int_equal(wf_state_report(rig.w.r, &asked, &q.base, &r, NULL), WF_OK);
    return (void *)r;
}

static const Wf__PagerFigures *figures(const char *user)
{
    const Wf__GetPagerReportResponse *r = report();

    for (size_t i = 0; i < r->n_people; i++)
        if (strcmp(r->people[i]->name, user) == 0)
            return r->people[i];
    fail_msg("the report lacks %s", user);
    return NULL;
}

static const char *busy(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "BUSY" : "SENT";
}

static const char *refusing(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "REFUSED" : "SENT";
}

static const char *silent(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

static void outcome(const struct message *m, const char *name)
{
    ok(NULL, "outcome", "'page':%u,'attempt':%u,'outcome':'OUTCOME_%s'", m->page, m->attempt, name);
}

static unsigned drain(void)
{
    unsigned n = 0;

    while (next_message())
        n++;
    return n;
}

// --- a limit that outlasts the step -------------------------------------------------------------

static void a_critical_alert_exceeds_the_limit_once_in_five_minutes(void **state)
{
    (void)state;
    sam_then_tia();
    use_up_limit();
    trigger("web", "CRITICAL");
    got("300 sam SMS ALT-6");
    act("ada", "resolve", 6);
    until(360);
    trigger("web", "CRITICAL");
    got("360 tia NTFY ALT-7");
    act("tia", "resolve", 7);
    until(600);
    trigger("web", "CRITICAL");
    got("600 sam SMS ALT-8");
    assert_int_equal(recorded(EXCEEDS), 2);
    assert_int_equal(recorded(SKIPPED), 1);
}

static void another_alert_pages_the_next_step_at_once(void **state)
{
    (void)state;
    sam_then_tia();
    use_up_limit();
    trigger("web", "ERROR");
    got("300 tia NTFY ALT-6");
    until(900);
    got("900 sam SMS ALT-6");
    assert_int_equal(recorded(SKIPPED), 1);
}

static void the_limit_of_a_minute_outlasts_a_short_step(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 50) "," STEP("tia", 9000));
    trigger("web", "ERROR");
    got("0 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    until(5);
    trigger("web", "ERROR");
    got("5 tia NTFY ALT-2");
    trigger("web", "CRITICAL"); // joins what waits
    got("5 sam NTFY ALT-3+1");
    assert_int_equal(recorded(SKIPPED), 1);
}

static void a_wait_within_the_step_changes_nothing(void **state)
{
    (void)state;
    sam_then_tia();
    use_up_limit();
    until(780);
    trigger("web", "CRITICAL");
    until(899);
    got("nothing");
    until(900);
    assert_int_equal(drain(), 2);
    assert_int_equal(recorded(EXCEEDS), 0);
}

static void a_wait_that_grows_is_judged_again(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 90) "," STEP("tia", 9000));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    trigger("web", "ERROR");
    got("0 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    trigger("web", "ERROR");
    trigger("db", "ERROR");
    until(60);
    got("60 sam NTFY ALT-3");
    got("60 tia NTFY ALT-2");
    assert_int_equal(recorded(SKIPPED), 1);
}

static void another_contact_method_comes_before_both(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("sam", "NTFY", AFTER(3000));
    contact("tia", "NTFY", "");
    steps(STEP("sam", 30) "," STEP("tia", 9000));
    trigger("web", "ERROR");
    got("0 sam SMS ALT-1");
    act("sam", "resolve", 1);
    trigger("web", "CRITICAL");
    got("0 sam NTFY ALT-2");
    act("sam", "resolve", 2);
    trigger("web", "ERROR"); // both are held now
    got("0 tia NTFY ALT-3");
    assert_true(recorded(EXCEEDS) == 0 && recorded(SKIPPED) == 1);
}

static void email_does_not_replace_a_text(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    sam_then_tia();
    use_up_limit();
    contact("sam", "EMAIL", "");
    trigger("web", "CRITICAL");
    got("300 sam EMAIL ALT-6");
    got("300 sam SMS ALT-6");
}

static void a_step_waits_while_one_of_its_people_is_notified(void **state)
{
    (void)state;
    sam_then_tia();
    use_up_limit();
    contact("ada", "NTFY", "");
    steps("{'users':['sam','ada'],'wait':'120s'}," STEP("tia", 9000));
    trigger("web", "ERROR");
    got("300 ada NTFY ALT-6");
    until(420);
    got("420 tia NTFY ALT-6");
}

static void the_manager_follows_the_last_step(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("ada", "NTFY", "");
    steps(STEP("sam", 120));
    use_up_limit();
    trigger("web", "ERROR");
    got("300 ada NTFY ALT-6");
    assert_int_equal(recorded(SKIPPED), 1);
}

static void a_critical_alert_leaves_when_the_five_minutes_are_over(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    ok("ada", "update_policy", "'policy':{'name':'p','repeats':3,'steps':[%s]}", STEP("sam", 400));
    use_up_limit();
    trigger("web", "CRITICAL");
    got("300 sam SMS ALT-6");
    act("ada", "resolve", 6);
    until(310);
    trigger("web", "CRITICAL");
    assert_int_equal(alert(7)->round, 0);
    assert_int_equal(seconds_of(unsent(7, 0)->until), 600);
    until(600);
    got("600 sam SMS ALT-7");
}

static void a_responder_request_exceeds_the_limit(void **state)
{
    (void)state;
    sam_then_tia();
    use_up_limit();
    ok("ada", "call_people", "'targets':['sam'],'why':'help'");
    until(300);
    got("300 sam SMS ALT-6");
}

static void before_the_upgrade_a_limit_holds_every_alert(void **state)
{
    (void)state;
    world_schema = 3;
    rig_open(NULL);
    world_schema = WF_SCHEMA_VERSION;
    sam_then_tia();
    use_up_limit();
    trigger("web", "CRITICAL");
    assert_int_equal(unsent(6, 0)->reason, REASON(RATE_LIMIT));
    until(420);
    got("420 tia NTFY ALT-6");
    assert_int_equal(figures("sam")->pages, 6);
    rig_close(NULL);
}

// --- failed messages ----------------------------------------------------------------------------

static void a_failed_message_uses_up_no_limit(void **state)
{
    (void)state;
    sam_then_tia();
    rig.outcome = busy;
    trigger("web", "ERROR");
    got("0 sam SMS ALT-1");
    act("ada", "resolve", 1);
    trigger("web", "ERROR");
    got("0 sam SMS ALT-2");
    rig.outcome = NULL;
    trigger("web", "ERROR"); // ALT-2 is still retried
    got("0 sam SMS ALT-3");
    assert_int_equal(recorded("cannot take it now"), 2);
}

static void a_failure_releases_what_waits_behind_it(void **state)
{
    (void)state;
    sam_then_tia();
    rig.outcome = silent;
    trigger("web", "ERROR");
    const struct message *first = got("0 sam SMS ALT-1");
    trigger("web", "ERROR");
    act("ada", "resolve", 1);
    until(2);
    got("nothing");
    outcome(first, "UNREACHABLE");
    got("2 sam SMS ALT-2");
    assert_int_equal(recorded("was not reached"), 1);
}

static void a_message_that_may_have_arrived_counts(void **state)
{
    (void)state;
    sam_then_tia();
    rig.outcome = silent;
    trigger("web", "ERROR");
    act("ada", "resolve", 1);
    outcome(got("0 sam SMS ALT-1"), "UNKNOWN");
    trigger("web", "ERROR");
    until(60);
    got("60 sam SMS ALT-2");
    assert_int_equal(recorded("may have it"), 1);
}

static void failures_do_not_turn_a_storm_into_requests(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 9000));
    rig.outcome = refusing;
    for (int i = 0; i < 30; i++)
        trigger("web", "ERROR");
    assert_int_equal(drain(), WF_FAILED_PAGES_MINUTE);
    assert_true(recorded("has failed") && recorded("no provider is left"));
}

static void few_pages_are_retried_at_once(void **state)
{
    (void)state;
    sam_then_tia();
    rig.outcome = busy;
    for (int i = 0; i < 30; i++)
        trigger("web", "ERROR");
    assert_int_equal(drain(), WF_RETRIED_PAGES_EXEMPT + 1);
    assert_true(recorded("cannot take it now"));
}

// --- what readers are told ----------------------------------------------------------------------

static void a_rate_limit_is_named_and_counts_as_late(void **state)
{
    Wf__ListAlertsRequest list = WF__LIST_ALERTS_REQUEST__INIT;

    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 9000));
    use_up_limit();
    trigger("web", "CRITICAL");
    const Wf__NotNotified *n = unsent(6, 0);
    assert_true(n->reason == REASON(RATE_LIMIT) && n->channel == WF__CHANNEL__SMS);
    assert_true(seconds_of(n->until) == 900 && seconds_of(n->due_at) == 300);
    assert_non_null(strstr(n->description, "SMS rate limit until "));
    const Wf__ListAlertsResponse *listed = query(&rig.w, &list.base);
    assert_int_equal(listed->alerts[0]->people[0]->not_notified->reason, REASON(RATE_LIMIT));
    until(310);
    assert_true(!prove("ALT-6")->overdue_at && figures("sam")->late == 0);
    until(311);
    assert_int_equal(seconds_of(prove("ALT-6")->overdue_at), 300);
    assert_true(figures("sam")->late == 1 && figures("sam")->pages == 5);
    until(895);
    trigger("web", "ERROR");
    until(900);
    got("900 sam SMS ALT-6+1");
    assert_null(unsent(6, 0));
    assert_true(!prove("ALT-6")->overdue_at && faults("ALT-6") == 1 && faults("ALT-7") == 0);
    assert_true(figures("sam")->late == 1 && figures("sam")->pages == 7);
}

static void a_failing_provider_is_named_and_counts_as_late(void **state)
{
    (void)state;
    sam_then_tia();
    rig.outcome = silent;
    trigger("web", "ERROR");
    assert_string_equal(unsent(1, 0)->description, "sending by SMS");
    rig.outcome = busy;
    outcome(got("0 sam SMS ALT-1"), "BUSY");
    assert_int_equal(unsent(1, 0)->reason, REASON(PROVIDER_FAILING));
    until(11);
    assert_true(prove("ALT-1")->overdue_at && figures("sam")->pages == 0);
    rig.outcome = NULL;
    until(60);
    assert_true(!unsent(1, 0) && faults("ALT-1") == 1);
    assert_true(figures("sam")->pages == 1 && figures("sam")->late == 1);
    assert_true(drain() > 0 && recorded("cannot take it now"));
}

static void the_other_reasons_are_named(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "NTFY", AFTER(120));
    steps("{'users':['ricardo','sam','tia'],'wait':'9000s'}");
    rig.outcome = refusing;
    trigger("web", "ERROR");
    got("0 sam SMS ALT-1");
    until(60);
    assert_int_equal(unsent(1, 0)->reason, REASON(NO_CONTACT_METHOD));
    assert_string_equal(unsent(1, 1)->description, "no SMS provider could deliver the message");
    assert_int_equal(unsent(1, 2)->reason, REASON(RULE_DELAY));
    assert_int_equal(seconds_of(unsent(1, 2)->until), 120);
    act("ada", "acknowledge", 1);
    assert_int_equal(unsent(1, 2)->reason, REASON(STOPPED));
    assert_true(figures("tia")->late == 0 && figures("sam")->late == 1);
    assert_int_equal(report()->total->pages, 0);
    assert_true(recorded("has failed") && recorded("no provider is left") &&
                recorded("no contact"));
}

static void a_second_step_knows_of_the_first_message(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 30) "," STEP("sam", 9000));
    trigger("web", "ERROR");
    got("0 sam SMS ALT-1");
    until(30);
    assert_true(unsent(1, 0)->notified_before);
    act("ada", "resolve", 1);
    assert_null(unsent(1, 0));
}

// --- reports ------------------------------------------------------------------------------------

static void only_sent_messages_count(void **state)
{
    (void)state;
    sam_then_tia();
    trigger("web", "ERROR");
    got("0 sam SMS ALT-1");
    trigger("web", "ERROR");
    trigger("web", "ERROR");
    until(10);
    act("ada", "resolve", 2);
    until(11);
    act("ada", "resolve", 3);
    assert_true(figures("sam")->pages == 1 && figures("sam")->late == 1);
    assert_true(report()->services[0]->pages == 1 && report()->noisiest[0]->pages == 1);
    assert_true(faults("ALT-2") == 0 && faults("ALT-3") == 1);
}

static void a_moved_alert_counts_for_its_new_service(void **state)
{
    (void)state;
    sam_then_tia();
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 9000) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    trigger("web", "ERROR");
    ok("sam", "move_alert", "'alert_id':'ALT-1','service':'db'");
    until(10);
    got("0 sam SMS ALT-1");
    got("0 tia NTFY ALT-1");
    const Wf__GetPagerReportResponse *r = report();
    assert_int_equal(r->n_services, 2);
    for (size_t i = 0; i < r->n_services; i++) {
        assert_int_equal(r->services[i]->alerts, strcmp(r->services[i]->name, "db") == 0);
        assert_int_equal(r->services[i]->pages, 1);
    }
}

static void a_step_counts_once_for_each_person(void **state)
{
    (void)state;
    sam_then_tia();
    contact("sam", "NTFY", AFTER(0) "," AFTER(90));
    trigger("web", "ERROR");
    until(120);
    assert_int_equal(drain(), 4);
    assert_true(figures("sam")->pages == 1 && figures("sam")->escalated == 0);
    assert_true(figures("tia")->pages == 1 && figures("tia")->escalated == 1);
    assert_int_equal(report()->noisiest[0]->pages, 2);
}

static void a_message_counts_if_the_alert_is_resolved_meanwhile(void **state)
{
    (void)state;
    sam_then_tia();
    rig.outcome = silent;
    trigger("web", "ERROR");
    act("ada", "resolve", 1);
    const struct message *m = got("0 sam SMS ALT-1");
    outcome(m, "SENT");
    outcome(m, "DELIVERED");
    assert_int_equal(figures("sam")->pages, 1);
}

static void page_about_services(int n)
{
    contact("sam", "NTFY", AFTER(60));
    steps(STEP("sam", 9000));
    for (int i = 0; i < n; i++) {
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p'}", i);
        ok("ada", "trigger_alert", "'service':'s%d','signal':{'summary':'down'}", i);
    }
    until(600);
    assert_in_range(drain(), 1, 3);
    assert_int_equal(figures("sam")->pages, n);
    // Of groups with equal figures, the newest is first.
    assert_int_equal(wf_alert_number(report()->noisiest[0]->alert_id), n);
    assert_int_equal(report()->noisiest[0]->pages, 1);
}

static void a_page_about_many_services_counts_for_each(void **state)
{
    (void)state;
    page_about_services(520);
}

// An event holds the counts of 500 services, so the page's own event looks like that of a single alert.
static void a_page_with_one_count_left_over_counts_for_each(void **state)
{
    (void)state;
    page_about_services(501);
}

static void a_persons_mtta_starts_with_their_message(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    contact("tia", "NTFY", AFTER(30));
    steps(STEP("sam", 120) "," STEP("tia", 9000));
    trigger("web", "ERROR");
    until(157);
    assert_int_equal(drain(), 2);
    act("tia", "acknowledge", 1);
    assert_int_equal(wf_duration_ms(figures("tia")->time_to_acknowledge), 7000);
    assert_int_equal(wf_duration_ms(report()->total->time_to_acknowledge), 157000);
    trigger("web", "ERROR");
    got("157 sam SMS ALT-2");
    until(200);
    act("tia", "acknowledge", 2); // she was not paged for it
    assert_int_equal(figures("tia")->acknowledged, 2);
    assert_int_equal(wf_duration_ms(figures("tia")->time_to_acknowledge), 7000);
}

static bool find_exceeded_contact(void *id, uint64_t seq, const uint8_t *event, size_t len,
                                  const uint8_t hash[WF_HASH_SIZE])
{
    Wf__Event *e = wf__event__unpack(NULL, len, event);

    (void)seq, (void)hash;
    if (e->what_case == WF__EVENT__WHAT_PAGER &&
        e->pager->action == WF__PAGER_ACTION__LIMIT_EXCEEDED)
        snprintf(id, WF_ID_SIZE, "%s", e->pager->contact_id);
    wf__event__free_unpacked(e, NULL);
    return true;
}

static void the_event_of_an_exceeded_limit_names_the_contact_method(void **state)
{
    char expected[WF_ID_SIZE], found[WF_ID_SIZE] = "";

    (void)state;
    snprintf(expected, sizeof expected, "con-%d", contact("sam", "SMS", ""));
    steps(STEP("sam", 120));
    use_up_limit();
    trigger("web", "CRITICAL");
    got("300 sam SMS ALT-6");
    assert_int_equal(wf_state_events(rig.w.r, "", 0, INT32_MAX, find_exceeded_contact, found, NULL),
                     WF_OK);
    assert_string_equal(found, expected);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_critical_alert_exceeds_the_limit_once_in_five_minutes),
        PAGING_TEST(another_alert_pages_the_next_step_at_once),
        PAGING_TEST(the_limit_of_a_minute_outlasts_a_short_step),
        PAGING_TEST(a_wait_within_the_step_changes_nothing),
        PAGING_TEST(a_wait_that_grows_is_judged_again),
        PAGING_TEST(another_contact_method_comes_before_both),
        PAGING_TEST(email_does_not_replace_a_text),
        PAGING_TEST(a_step_waits_while_one_of_its_people_is_notified),
        PAGING_TEST(the_manager_follows_the_last_step),
        PAGING_TEST(a_critical_alert_leaves_when_the_five_minutes_are_over),
        PAGING_TEST(a_responder_request_exceeds_the_limit),
        cmocka_unit_test(before_the_upgrade_a_limit_holds_every_alert),
        PAGING_TEST(a_failed_message_uses_up_no_limit),
        PAGING_TEST(a_failure_releases_what_waits_behind_it),
        PAGING_TEST(a_message_that_may_have_arrived_counts),
        PAGING_TEST(failures_do_not_turn_a_storm_into_requests),
        PAGING_TEST(few_pages_are_retried_at_once),
        PAGING_TEST(a_rate_limit_is_named_and_counts_as_late),
        PAGING_TEST(a_failing_provider_is_named_and_counts_as_late),
        PAGING_TEST(the_other_reasons_are_named),
        PAGING_TEST(a_second_step_knows_of_the_first_message),
        PAGING_TEST(only_sent_messages_count),
        PAGING_TEST(a_moved_alert_counts_for_its_new_service),
        PAGING_TEST(a_step_counts_once_for_each_person),
        PAGING_TEST(a_message_counts_if_the_alert_is_resolved_meanwhile),
        PAGING_TEST(a_page_about_many_services_counts_for_each),
        PAGING_TEST(a_page_with_one_count_left_over_counts_for_each),
        PAGING_TEST(a_persons_mtta_starts_with_their_message),
        PAGING_TEST(the_event_of_an_exceeded_limit_names_the_contact_method),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
