// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "base/version.h"
#include "state/degraded/lost_time.h"
#include "state/probes/probe.h"

#define is(n, s)  assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)
#define set(json) ok("sam", "update_probe", "'probe':{'name':'shop'," json "}")

static const Wf__ListProbesResponse *list(void)
{
    Wf__ListProbesRequest q = WF__LIST_PROBES_REQUEST__INIT;

    return (void *)query(&rig.w, &q.base);
}

static void shop(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
    ok("sam", "create_probe", "'probe':{'name':'shop','url':'https://shop/','service':'web'}");
}

static void verdict_of(uint64_t revision, const char *word, const char *syd)
{
    ok(NULL, "probe_verdict",
       "'revision':%llu,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_%s',"
       "'feared_down':%s,'votes':[{'region':'syd','vote':'VOTE_%s'}]}}",
       (unsigned long long)revision, word,
       strcmp(word, "UNKNOWN") == 0 && *syd == 'F' ? "true" : "false", syd);
}

static void verdict(const char *word, const char *syd)
{
    verdict_of(list()->probes[0]->revision, word, syd);
}

static void a_ticket_becomes_a_page_and_only_a_sure_verdict_ends_it(void **state)
{
    (void)state;
    shop();
    verdict("PARTIAL", "FAILS");
    until(100);
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    verdict("DOWN", "FAILS");
    verdict("DOWN", "FAILS");
    got("100 sam SMS ALT-1");
    assert_int_equal(recorded("Probe shop is down"), 1);
    verdict("UNKNOWN", "SILENT");
    verdict("FLAPPING", "PASSES");
    verdict_of(1, "UP", "PASSES");
    is(1, TRIGGERED);
    assert_string_equal(list()->probes[0]->condition->alert_id, "ALT-1");
    verdict("UP", "EXPIRING");
    is(1, RESOLVED);
    assert_int_equal(alert(2)->urgency, WF__URGENCY__LOW);
    verdict("UP", "PASSES");
    is(2, RESOLVED);
    recorded("nobody");
    assert_int_equal(recorded("no contact for low urgency"), 2);
}

static void the_last_vantage_pages_and_a_pause_ends_that(void **state)
{
    (void)state;
    shop();
    set("'on_unknown':'PROBE_ACTION_NOTE'");
    verdict("UNKNOWN", "PASSES");
    assert_string_equal(list()->probes[0]->condition->alert_id, "");
    verdict("UNKNOWN", "FAILS");
    got("0 sam SMS ALT-1");
    set("'paused':true");
    verdict("DOWN", "FAILS");
    is(1, RESOLVED);
    assert_int_equal(list()->probes[0]->condition->verdict, WF__PROBE_VERDICT__PAUSED);
}

// "START-END VERDICT REGIONS ALERT" for each failure. Times are seconds, and 0 is no limit.
// After a result that ends with "more", it reads the next page.
static const char *failures(int64_t from, int64_t to, uint32_t limit)
{
    static char text[400], token[32];
    Wf__ListProbeFailuresRequest q = WF__LIST_PROBE_FAILURES_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;
    int len = 0;

    wf_timestamp_init(&starts, rig.began + from * 1000);
    wf_timestamp_init(&ends, rig.began + to * 1000);
    q.name = "shop";
    q.page_size = limit;
    q.page_token = token;
    q.starts_at = from ? &starts : NULL;
    q.ends_at = to ? &ends : NULL;
    const Wf__ListProbeFailuresResponse *r = (void *)query(&rig.w, &q.base);
    for (size_t i = 0; i < r->n_failures; i++) {
        const Wf__ProbeFailure *f = r->failures[i];
        len += snprintf(text + len, sizeof text - (size_t)len, "%d-%d %s %s %s; ",
                        (int)((wf_timestamp_ms(f->starts_at) - rig.began) / 1000),
                        f->ends_at ? (int)((wf_timestamp_ms(f->ends_at) - rig.began) / 1000) : 0,
                        f->verdict == WF__PROBE_VERDICT__DOWN ? "down" : "other",
                        f->n_votes == 1 ? f->votes[0]->region : "?", f->alert_id);
    }
    snprintf(token, sizeof token, "%s", r->next_page_token);
    snprintf(text + len, sizeof text - (size_t)len, "%s", *token ? "more" : "");
    return text;
}

static void verdict_at(int64_t s, const char *word, const char *syd)
{
    until(s);
    verdict(word, syd);
}

static void failures_are_listed_with_their_alerts(void **state)
{
    (void)state;
    shop();
    assert_string_equal(failures(0, 0, 0), "");
    verdict_at(10, "UP", "PASSES");
    verdict_at(100, "PARTIAL", "FAILS");
    verdict_at(110, "DOWN", "FAILS");
    verdict_at(180, "PARTIAL", "FAILS"); // resolves the page, and opens a ticket
    verdict_at(190, "UP", "PASSES");
    verdict_at(300, "DOWN", "FAILS");
    assert_string_equal(failures(0, 0, 0), "300-0 down syd ALT-3; 100-190 down syd ALT-1; ");
    assert_string_equal(failures(310, 0, 0), "300-0 down syd ALT-3; ");
    until(320);
    set("'paused':true");
    until(400);
    ok("sam", "update_probe", "'probe':{'name':'shop'},'update_mask':'paused'");
    verdict_at(410, "UNKNOWN", "SILENT");
    verdict_at(420, "UP", "PASSES");
    assert_string_equal(failures(200, 0, 0), "410-420 other syd ALT-4; 300-320 down syd ALT-3; ");
    assert_string_equal(failures(150, 160, 0), "100-190 down syd ALT-1; ");
    assert_string_equal(failures(200, 300, 0), "");
    assert_string_equal(failures(421, 0, 0), "");
    assert_string_equal(failures(0, 0, 1), "410-420 other syd ALT-4; more");
    assert_string_equal(failures(0, 0, 0), "300-320 down syd ALT-3; 100-190 down syd ALT-1; ");
    ok("sam", "delete_probe", "'name':'shop'");
    ok("sam", "create_probe", "'probe':{'name':'shop','url':'https://shop/'}");
    assert_string_equal(failures(0, 0, 0), "");
    recorded("nobody");
    recorded("no contact for low urgency");
    while (next_message())
        continue;
}

static void a_planted_ticket_keeps_no_page_back(void **state)
{
    static const char ticket[] = "'service':'web','signal':{'key':'%s','ticket':true,"
                                 "'severity':'ALERT_SEVERITY_CRITICAL'}";
    (void)state;
    shop();
    ok("tia", "trigger_alert", ticket, "probe/shop");
    ok("tia", "trigger_alert", ticket, "db");
    verdict("DOWN", "FAILS");
    got("0 sam SMS ALT-1");
    fire("db");
    assert_int_equal(alert(2)->urgency, WF__URGENCY__HIGH);
    ok("tia", "trigger_alert", ticket, "db");
    assert_false(alert(2)->signal->ticket);
    assert_int_equal(recorded("no contact for low urgency"), 2);
    while (next_message())
        continue;
}

static void a_verdict_after_a_lost_quorum_may_be_a_repeat(void **state)
{
    (void)state;
    shop();
    ok(NULL, "probe_verdict",
       "'revision':%llu,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_DOWN',"
       "'since':'2026-01-01T00:00:00Z'}}",
       (unsigned long long)list()->probes[0]->revision);
    assert_non_null(strstr(got("0 sam SMS ALT-1")->way, "repeat"));
    verdict("UP", "PASSES");
    until(1000);
    while (next_message())
        continue;
    verdict("DOWN", "FAILS");
    assert_null(strstr(got("1000 sam SMS ALT-2")->way, "repeat"));
}

static void what_cannot_work_is_refused(void **state)
{
    static const char *const wrong[] = {"'file:///etc/passwd'",
                                        "'https://'",
                                        "'https://u:p@shop'",
                                        "'tcp://shop'",
                                        "'tls://shop:1/x'",
                                        "'dns://shop/PTR'",
                                        "'tcp://shop:1','statuses':[200]",
                                        "'http://shop','statuses':[99]",
                                        "'http://shop','headers':['a: b\\r\\nc: d']",
                                        "'http://shop','method':'GET /'",
                                        "'http://shop','pattern':'('",
                                        "'http://shop','every':'0.1s'",
                                        "'http://shop','ca':'ca.pem'"};
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        assert_int_equal(ask("sam", "create_probe", "'probe':{'name':'p','url':%s}", wrong[i]),
                         WF_INVALID_ARGUMENT);
    assert_int_equal(
        ask("sam", "create_probe", "'probe':{'name':'p','url':'icmp://a','canary':true}"),
        WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "probe_verdict", "'changed':{'region':'syd'}"),
                     WF_PERMISSION_DENIED);
}

static void an_alert_that_may_have_ended_in_a_lost_time_pages_again(void **state)
{
    struct wf_probe_record record;

    (void)state;
    shop();
    verdict("DOWN", "FAILS");
    got("0 sam SMS ALT-1");
    act("sam", "snooze", 1);
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    until(100);
    assert_int_equal(wf_state_probe(rig.w.r, "shop", &record, NULL), WF_OK);
    assert_true(record.open < WF__PROBE_ACTION__PAGE); // so the lookout speaks again
    verdict("DOWN", "FAILS");
    got("100 sam SMS ALT-1");
    assert_int_equal(wf_state_probe(rig.w.r, "shop", &record, NULL), WF_OK);
    assert_int_equal(record.open, WF__PROBE_ACTION__PAGE);
}

static struct wf_probe_overview overview(void)
{
    struct wf_probe_overview o;

    assert_int_equal(wf_state_probe_overview(rig.w.r, &o, NULL), WF_OK);
    return o;
}

static void the_overview_changes_with_definitions_only(void **state)
{
    struct wf_probe_record record;

    (void)state;
    shop();
    uint64_t created = overview().newest;
    verdict("UP", "PASSES");
    assert_int_equal(overview().newest, created);
    set("'paused':true");
    assert_true(overview().newest > created);
    assert_int_equal(wf_state_probe(rig.w.r, "shop", &record, NULL), WF_OK);
    assert_null(record.probe);
    ok("sam", "delete_probe", "'name':'shop'");
    assert_int_equal(overview().count, 0);
}

static void heartbeats_beyond_one_page_are_listed(void **state)
{
    Wf__ListProbesRequest q = WF__LIST_PROBES_REQUEST__INIT;

    (void)state;
    shop();
    for (int i = 0; i <= WF_PAGE_SIZE_MAX; i++)
        ok("ada", "create_heartbeat",
           "'heartbeat':{'name':'job%04d','service':'web','every':'3600s'}", i);
    const Wf__ListProbesResponse *page = list();
    assert_int_equal(page->n_heartbeats, WF_PAGE_SIZE_MAX);
    assert_int_equal(page->n_probes, 0);
    assert_string_equal(page->next_page_token, "job0999");
    q.page_token = "job0999";
    page = (void *)query(&rig.w, &q.base);
    assert_int_equal(page->n_heartbeats, 1);
    assert_int_equal(page->n_probes, 1);
    assert_string_equal(page->next_page_token, "");
}

#define CONDITION "'probe':{'name':'p','url':'https://shop/','json_conditions':['%s']}"

static void conditions_of_gatus_are_refused_with_advice(void **state)
{
    static const char *const rows[][2] = {
        {"[BODY].status == UP", "write status == UP"},
        {"len([BODY].data) < 5", "write len(data) < 5"},
        {"[BODY][0].id == 1", "write $[0].id == 1"},
        {"[BODY] == OK", "expect and pattern"},
        {"[BODY].a == [BODY].b", "fixed value"},
        {"[BODY].name == pat(a*)", "pat() and any()"},
        {"status == any(UP,OK)", "pat() and any()"},
        {"has([BODY].errors) == false", "has()"},
        {"[STATUS] == any(200, 429)", "statuses"},
        {"200 == [STATUS]", "statuses"},
        {"[RESPONSE_TIME] < 300", "max_latency_ms"},
        {"[CERTIFICATE_EXPIRATION] > 48h", "warn_days"},
        {"[CONNECTED] == true", "leave it out"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_int_equal(ask("sam", "create_probe", CONDITION, rows[i][0]), WF_INVALID_ARGUMENT);
        refused(&rig.w, "MALFORMED", rows[i][1]);
    }
    ok("sam", "create_probe", CONDITION, "[\\'STATUS\\'] == \\'pat(a)\\'");
}

static int open_at_schema_3(void **state)
{
    world_schema = WF_SCHEMA_3;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void schema_3_accepts_conditions_of_gatus(void **state)
{
    (void)state;
    ok("sam", "create_probe", CONDITION, "[BODY].status == UP");
}

static void acknowledge_and_flap(void)
{
    shop();
    verdict("DOWN", "FAILS");
    got("0 sam SMS ALT-1");
    act("sam", "acknowledge", 1);
    verdict("FLAPPING", "PASSES");
    until(2000);
    is(1, ACKNOWLEDGED);
}

static void a_flapping_probe_that_recovers_pages_no_more(void **state)
{
    (void)state;
    acknowledge_and_flap();
    verdict("UP", "PASSES");
    is(1, RESOLVED);
}

static void a_flapping_probe_that_goes_down_pages_again(void **state)
{
    (void)state;
    acknowledge_and_flap();
    verdict("DOWN", "FAILS");
    until(2100);
    got("2010 sam SMS ALT-1");
}

static void crashing(void)
{
    ok(NULL, "probe_verdict",
       "'revision':%llu,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_FLAPPING',"
       "'crashing':true}}",
       (unsigned long long)list()->probes[0]->revision);
}

static void a_crashing_target_pages_unless_somebody_chose_otherwise(void **state)
{
    (void)state;
    shop();
    set("'on_flapping':'PROBE_ACTION_TICKET'");
    crashing();
    ok("sam", "update_probe",
       "'probe':{'name':'shop','on_down':'PROBE_ACTION_TICKET'},'update_mask':'onDown,onFlapping'");
    crashing();
    until(10);
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    recorded("no contact for low urgency");
    ok("sam", "update_probe", "'probe':{'name':'shop'},'update_mask':'onDown'");
    verdict("FLAPPING", "PASSES");
    until(20);
    crashing();
    got("20 sam SMS ALT-1");
}

static void an_acknowledgement_expires_while_the_target_crashes(void **state)
{
    (void)state;
    acknowledge_and_flap();
    crashing();
    until(2100);
    got("2010 sam SMS ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_flapping_probe_that_recovers_pages_no_more),
        PAGING_TEST(a_flapping_probe_that_goes_down_pages_again),
        PAGING_TEST(a_crashing_target_pages_unless_somebody_chose_otherwise),
        PAGING_TEST(an_acknowledgement_expires_while_the_target_crashes),
        PAGING_TEST(a_ticket_becomes_a_page_and_only_a_sure_verdict_ends_it),
        PAGING_TEST(the_last_vantage_pages_and_a_pause_ends_that),
        PAGING_TEST(failures_are_listed_with_their_alerts),
        PAGING_TEST(a_planted_ticket_keeps_no_page_back),
        PAGING_TEST(a_verdict_after_a_lost_quorum_may_be_a_repeat),
        PAGING_TEST(the_overview_changes_with_definitions_only),
        PAGING_TEST(heartbeats_beyond_one_page_are_listed),
        PAGING_TEST(what_cannot_work_is_refused),
        PAGING_TEST(an_alert_that_may_have_ended_in_a_lost_time_pages_again),
        PAGING_TEST(conditions_of_gatus_are_refused_with_advice),
        cmocka_unit_test_setup_teardown(schema_3_accepts_conditions_of_gatus, open_at_schema_3,
                                        rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
