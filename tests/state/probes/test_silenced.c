// SPDX-License-Identifier: Apache-2.0
// Labels of monitors, and the monitors that a silence would suppress.
#include "paging_rig.h"

#include <string.h>

#include "base/version.h"
#include "proto/fields.h"
#include "state/core/machine.h"

#define NOT_PROD "'service':'web','matchers':['env!=prod']"

static void silence(const char *fields)
{
    char end[WF_RFC3339_SIZE];

    ok("ada", "create_silence", "'silence':{'name':'s','ends_at':'%s',%s}",
       wf_rfc3339(rig.w.now + 3600000, end), fields);
}

static void heartbeat(const char *name, const char *more)
{
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'%s','service':'web','every':'600s'%s}",
       name, more);
}

static void probe(const char *name, const char *more)
{
    ok("ada", "create_probe", "'probe':{'name':'%s','url':'https://shop/','service':'web'%s}", name,
       more);
}

static void assert_names(const Wf__SilencedMonitors *found, const char *wanted)
{
    WF_SCOPED_BUF(text, 4096);

    for (size_t i = 0; found && i < found->n_monitors; i++)
        wf_buf_printf(&text, "%s%s/%s", i > 0 ? " " : "", found->monitors[i]->kind,
                      found->monitors[i]->name);
    assert_string_equal(wf_buf_text(&text), wanted);
}

static void assert_answer(const ProtobufCMessageDescriptor *type, const char *wanted)
{
    const ProtobufCBinaryData packed = rig.w.result->response;
    ProtobufCMessage *m = protobuf_c_message_unpack(type, NULL, packed.len, packed.data);

    assert_names((const void *)wf_field_message(m, "silenced"), wanted);
    protobuf_c_message_free_unpacked(m, NULL);
}

static const Wf__SilencedMonitors *preview(const char *service, const char *matcher)
{
    Wf__MatchAlertsRequest q = WF__MATCH_ALERTS_REQUEST__INIT;

    q.service = service;
    q.matchers = &matcher;
    q.n_matchers = 1;
    return ((const Wf__MatchAlertsResponse *)query(&rig.w, &q.base))->silenced;
}

static void the_preview_and_the_answer_name_what_is_hidden(void **state)
{
    (void)state;
    heartbeat("backup", "");
    heartbeat("labelled", ",'labels':['env=prod']");
    heartbeat("paused", ",'paused':true");
    probe("shop", "");
    probe("live", ",'labels':['team=a','env=prod']");
    ok("ada", "create_vital",
       "'vital':{'name':'apps','source':'VITAL_SOURCE_PUSHED','bad_below':'1','service':'web'}");
    assert_names(preview("web", "env!=prod"), "heartbeat/backup probe/shop vital/apps");
    assert_names(preview("", "env=prod"), "heartbeat/labelled probe/live");
    assert_names(preview("", "heartbeat=backup"), "heartbeat/backup");
    assert_names(preview("web", "summary=~\".*reports a failure\""),
                 "heartbeat/backup heartbeat/labelled");
    assert_null(preview("web", "env=staging"));
    assert_null(preview("web", "severity=warning"));
    silence(NOT_PROD);
    assert_answer(&wf__create_silence_response__descriptor,
                  "heartbeat/backup probe/shop vital/apps");
}

static void a_new_monitor_is_told_of_its_silence(void **state)
{
    (void)state;
    silence(NOT_PROD);
    heartbeat("backup", "");
    assert_answer(&wf__create_heartbeat_response__descriptor, "heartbeat/backup");
    probe("shop", ",'labels':['env=prod']");
    assert_answer(&wf__create_probe_response__descriptor, "");
    ok("ada", "stage_changes",
       "'name':'x','changes':[{'change':{'config':{'action':'CONFIG_ACTION_CREATED',"
       "'probe':{'name':'new','url':'https://shop/','service':'web'}}}}]");
    ok("ada", "apply_changes", "'name':'x','staged':1,'dry_run':true");
    assert_answer(&wf__apply_changes_response__descriptor, "probe/new");
}

static void a_routed_probe_counts_for_the_service_that_gets_it(void **state)
{
    (void)state;
    ok("ada", "create_service", "'service':{'name':'db'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['team=data'],'to_service':'db'}");
    probe("routed", ",'labels':['team=data']");
    probe("shop", "");
    heartbeat("backup", ",'labels':['team=data']");
    assert_names(preview("db", "env!=prod"), "probe/routed");
    assert_names(preview("web", "env!=prod"), "heartbeat/backup probe/shop");
}

static void a_labelled_heartbeat_pages_through_a_negative_silence(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
    heartbeat("a", ",'labels':['env=prod']");
    heartbeat("b", "");
    silence(NOT_PROD);
    until(800);
    got("660 sam SMS ALT-1");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__SILENCED);
    ok("ada", "update_heartbeat", "'heartbeat':{'name':'b','labels':['env=prod']}");
    until(801);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    assert_non_null(next_message());
}

static void a_relabelled_probe_leaves_its_silence_at_once(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
    probe("shop", "");
    silence(NOT_PROD);
    ok(NULL, "probe_verdict",
       "'revision':%d,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_DOWN'}}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT made FROM probes", ""));
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    ok("ada", "update_probe", "'probe':{'name':'shop','labels':['env=prod']}");
    until(1);
    got("0 sam SMS ALT-1");
}

static void labels_do_not_group_heartbeats(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['env']}");
    heartbeat("a", ",'labels':['env=prod']");
    heartbeat("b", ",'labels':['env=prod']");
    until(800);
    got("660 sam SMS ALT-1+1");
    act("sam", "resolve", 1);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void bad_labels_are_refused(void **state)
{
    static const char *const bad[] = {"'env'",           "'=prod'",       "'env='",
                                      "'env!=prod'",     "'env=~prod'",   "'a b=c'",
                                      "'env= prod'",     "'heartbeat=x'", "'env=a','env=b'",
                                      "'severity=info'", "'summary=x'"};

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        assert_int_equal(ask("ada", "create_heartbeat",
                             "'heartbeat':{'name':'h','service':'web','every':'60s','labels':[%s]}",
                             bad[i]),
                         WF_INVALID_ARGUMENT);
        blamed(&rig.w, 0, "heartbeat.labels", 0);
    }
}

static void nothing_changes_before_the_migration(void **state)
{
    rig_close(state);
    world_schema = WF_SCHEMA_3;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    heartbeat("backup", "");
    silence(NOT_PROD);
    assert_answer(&wf__create_silence_response__descriptor, "");
    assert_names(preview("web", "env!=prod"), "heartbeat/backup");
    until(700);
    assert_int_equal(alert(1)->signal->n_labels, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_preview_and_the_answer_name_what_is_hidden),
        PAGING_TEST(a_new_monitor_is_told_of_its_silence),
        PAGING_TEST(a_routed_probe_counts_for_the_service_that_gets_it),
        PAGING_TEST(a_labelled_heartbeat_pages_through_a_negative_silence),
        PAGING_TEST(a_relabelled_probe_leaves_its_silence_at_once),
        PAGING_TEST(labels_do_not_group_heartbeats),
        PAGING_TEST(bad_labels_are_refused),
        PAGING_TEST(nothing_changes_before_the_migration),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
