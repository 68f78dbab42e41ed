// SPDX-License-Identifier: Apache-2.0
// Many labels, several recipients, matchers as typed, and updated text.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "state/core/machine.h"
#include "state/paging.h"

#define LABEL(n, v) "{'name':'" n "','value':'" v "'}"
#define TO(v)       LABEL("responder", v)
#define BOTH        "'labels':[" TO("Web") "," TO("DB") "]"
#define silence(service, m)                                                                        \
    ask("sam", "create_silence",                                                                   \
        "'silence':{'name':'s','service':'" service                                                \
        "','ends_at':'2012-06-30T04:18:00Z','matchers':['" m "']}")
#define route(name, m, to)                                                                         \
    ok("ada", "create_route",                                                                      \
       "'route':{'name':'" name "','service':'web','matchers':[" m "],'to_service':'" to "'}")
#define is(n, s) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)

// sam is paged for web, and tia for db.
static void two_services(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_policy", "'policy':{'name':'q','steps':[" STEP("tia", 86400) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
}

static void item(const char *action, const char *key, const char *json)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_%s','signal':{'key':'%s',%s}}]",
       action, key, json);
}

// Returns n labels, followed by env.
static const char *labels(int n, const char *env)
{
    static char json[32000];
    char *p = stpcpy(json, "'labels':[");

    for (int i = 0; i < n; i++)
        p += snprintf(p, 30, "{'name':'%x'},", i);
    snprintf(p, 100, LABEL("env", "%s") "]", env);
    return json;
}

static void a_silence_sees_the_last_of_300_labels(void **state)
{
    (void)state;
    two_services();
    assert_int_equal(silence("web", "env!=prod"), WF_OK);
    item("TRIGGER", "a", labels(300, "test"));
    item("TRIGGER", "b", labels(300, "prod"));
    is(1, SILENCED);
    got("0 sam NTFY ALT-2");
}

static void a_dropped_label_neither_silences_nor_routes_nor_groups(void **state)
{
    (void)state;
    two_services();
    assert_int_equal(silence("web", "env!=prod"), WF_OK);
    ok("ada", "update_service", "'service':{'name':'web','group_by':['severity','env']}");
    ok("ada", "create_service", "'service':{'name':'void'}");
    route("a", "'env!=prod'", "db");
    route("b", "", "void");
    item("TRIGGER", "a", labels(WF_LABELS_MAX, "prod"));
    got("0 sam NTFY ALT-1");
    until(400);
    item("TRIGGER", "b", labels(WF_LABELS_MAX, "live"));
    got("400 sam NTFY ALT-2");
    assert_int_equal(recorded("1 label dropped (env)"), 2);
}

static void a_service_without_steps_takes_a_route_that_may_match(void **state)
{
    (void)state;
    two_services();
    ok("ada", "create_policy", "'policy':{'name':'empty'}");
    ok("ada", "update_service", "'service':{'name':'web','policy':'empty'}");
    route("a", "'env=prod'", "db");
    item("TRIGGER", "a", labels(WF_LABELS_MAX, "prod"));
    got("0 tia NTFY ALT-1");
}

static void a_repeat_that_no_silence_matches_pages(void **state)
{
    (void)state;
    two_services();
    assert_int_equal(silence("web", "env!=prod"), WF_OK);
    item("TRIGGER", "a", labels(0, "test"));
    item("TRIGGER", "a", labels(0, "dev"));
    is(1, SILENCED);
    item("TRIGGER", "a", labels(0, "prod"));
    got("0 sam NTFY ALT-1");
}

static void each_responder_gets_an_alert_and_the_key_reaches_all(void **state)
{
    (void)state;
    two_services();
    route("r", "'responder=DB'", "db");
    item("TRIGGER", "a", BOTH);
    got("0 sam NTFY ALT-1");
    got("0 tia NTFY ALT-2");
    ok("ada", "delete_route", "'name':'r'");
    world_reopen(&rig.w);
    item("TRIGGER", "a", BOTH);
    fire("a");
    assert_int_equal(alert(1)->count, 3);
    assert_int_equal(alert(2)->count, 3);
    act("sam", "acknowledge", 1);
    is(2, TRIGGERED);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    is(1, RESOLVED);
    is(2, RESOLVED);
}

static void a_responder_that_a_repeat_adds_is_paged(void **state)
{
    (void)state;
    two_services();
    route("r", "'responder=DB'", "db");
    item("TRIGGER", "a", "'labels':[" TO("DB") "]");
    got("0 tia NTFY ALT-1");
    item("TRIGGER", "a", "'labels':[" TO("Web") "]");
    got("0 sam NTFY ALT-2");
    item("TRIGGER", "a", BOTH);
    assert_int_equal(alert(1)->count, 3);
}

static void a_silence_for_one_responder_leaves_the_other(void **state)
{
    (void)state;
    two_services();
    assert_int_equal(silence("", "responder=Web"), WF_OK);
    item("TRIGGER", "a", BOTH);
    got("0 sam NTFY ALT-1");
    route("r", "'responder=DB'", "db");
    item("TRIGGER", "b", BOTH);
    is(2, SILENCED);
    got("0 tia NTFY ALT-3");
}

static void new_matchers_are_normalized_or_refused(void **state)
{
    (void)state;
    Wf__MatchAlertsRequest q = WF__MATCH_ALERTS_REQUEST__INIT;

    two_services();
    assert_int_equal(silence("web", "env!=prod,live"), WF_INVALID_ARGUMENT);
    route("r", "'env==prod,service=web'", "db");
    item("TRIGGER", "a", labels(0, "prod"));
    got("0 tia NTFY ALT-1");
    item("TRIGGER", "b", labels(0, "test"));
    got("0 sam NTFY ALT-2");
    q.service = "web";
    q.matchers = (const char *[]){"env='prod'"};
    q.n_matchers = 1;
    const Wf__MatchAlertsResponse *r = query(&rig.w, &q.base);
    assert_true(r->checked == 1 && r->matched == 0);
    q.route = true;
    r = query(&rig.w, &q.base);
    assert_true(r->checked == 2 && r->matched == 1);
    assert_string_equal(r->alerts[0]->id, "ALT-1");
}

// Otherwise a node that has restarted since would log other events.
static void a_deleted_route_leaves_no_trace(void **state)
{
    (void)state;
    char json[2000];
    char *p = stpcpy(json, "'labels':[{'name':'responder','value':'x','more_values':['y'");

    for (int i = 0; i < WF_RECIPIENTS_MAX; i++)
        p += snprintf(p, 20, ",'%d'", i);
    stpcpy(p, "]}]");
    two_services();
    route("r", "'responder=DB'", "db");
    item("TRIGGER", "a", json);
    got("0 sam NTFY ALT-1");
    ok("ada", "delete_route", "'name':'r'");
    until(400);
    item("TRIGGER", "b", json);
    got("400 sam NTFY ALT-2");
    assert_int_equal(recorded("too many recipients"), 1);
}

static int open_at_schema_2(void **state)
{
    world_schema = WF_SCHEMA_2;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void stored_matchers_keep_their_meaning_and_are_reported(void **state)
{
    (void)state;
    Wf__ListRisksRequest q = WF__LIST_RISKS_REQUEST__INIT;

    two_services();
    route("r", "'env==prod'", "db");
    item("TRIGGER", "a", labels(40, "=prod"));
    got("0 sam NTFY ALT-1");
    assert_int_equal(alert(1)->signal->n_labels, WF_LABELS_V2_MAX);
    ok(NULL, "migrate", "'schema':3");
    ok("ada", "update_route", "'route':{'name':'r','position':2,'matchers':['env==prod']}");
    item("TRIGGER", "b", labels(40, "=prod"));
    got("0 tia NTFY ALT-2");
    const Wf__ListRisksResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->risks[r->n_risks - 1]->kind, WF__RISK_KIND__MATCHER);
    assert_string_equal(r->risks[r->n_risks - 1]->where, "route r");
}

static void updated_text_is_kept_and_pages_nobody(void **state)
{
    (void)state;
    two_services();
    item("TRIGGER", "a", "'summary':'1 down','details':'x'");
    got("0 sam NTFY ALT-1");
    item("TRIGGER", "a", "'summary':'2 down','details':'x, y'");
    assert_string_equal(alert(1)->signal->summary, "1 down");
    assert_string_equal(alert(1)->latest->details, "x, y");
    item("UPDATE", "a", "'details':'edited'");
    assert_null(alert(1)->latest);
    assert_string_equal(alert(1)->signal->summary, "2 down");
    assert_string_equal(alert(1)->signal->details, "edited");
    for (int i = 0; i < 40; i++)
        item("RENEW", "a", i % 2 ? "'summary':'3 down'" : "'summary':'4 down'");
    assert_string_equal(alert(1)->latest->summary, "3 down");
    assert_int_equal(recorded("has new text"), WF_TEXT_UPDATES_LOGGED + 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_silence_sees_the_last_of_300_labels),
        PAGING_TEST(a_dropped_label_neither_silences_nor_routes_nor_groups),
        PAGING_TEST(a_service_without_steps_takes_a_route_that_may_match),
        PAGING_TEST(a_repeat_that_no_silence_matches_pages),
        PAGING_TEST(each_responder_gets_an_alert_and_the_key_reaches_all),
        PAGING_TEST(a_responder_that_a_repeat_adds_is_paged),
        PAGING_TEST(a_silence_for_one_responder_leaves_the_other),
        PAGING_TEST(new_matchers_are_normalized_or_refused),
        cmocka_unit_test_setup_teardown(stored_matchers_keep_their_meaning_and_are_reported,
                                        open_at_schema_2, rig_close),
        PAGING_TEST(a_deleted_route_leaves_no_trace),
        PAGING_TEST(updated_text_is_kept_and_pages_nobody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
