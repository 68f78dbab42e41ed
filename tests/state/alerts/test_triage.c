// SPDX-License-Identifier: Apache-2.0
// Searching alerts, bulk actions, notes, and edits by an integration key.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#define LIST(...)                                                                                  \
    ({                                                                                             \
        Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;                                   \
        __VA_ARGS__;                                                                               \
        (Wf__ListAlertsResponse *)query(&rig.w, &q.base);                                          \
    })
#define FINDS(ids, ...) assert_string_equal(numbers(LIST(__VA_ARGS__)), ids)
#define EDIT(what, more)                                                                           \
    ask(NULL, "alert_edit", "'key_hash':" KEY ",'edit':'ALERT_EDIT_" what "'," more)

static const char *numbers(const Wf__ListAlertsResponse *r)
{
    static char text[200];
    int len = 0;

    text[0] = '\0';
    for (size_t i = 0; i < r->n_alerts; i++)
        len += snprintf(text + len, sizeof text - (size_t)len, "%s%s", i ? " " : "",
                        r->alerts[i]->id + 4);
    return text;
}

static void trigger(const char *service, const char *summary, const char *severity)
{
    ok("ada", "trigger_alert",
       "'service':'%s','signal':{'summary':'%s','severity':'ALERT_SEVERITY_%s',"
       "'labels':[{'name':'tier','value':'%s'}]}",
       service, summary, severity, service);
}

// Services in shadow mode send nothing, so these tests need not account for pages.
static void four_alerts(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 300));
    ok("ada", "create_team", "'team':{'name':'data'}");
    ok("ada", "create_service", "'service':{'name':'db','team':'data','policy':'p','shadow':true}");
    ok("ada", "create_service", "'service':{'name':'shop','policy':'p','shadow':true}");
    trigger("db", "Disk full", "CRITICAL");
    trigger("db", "ÜBERLAST", "WARNING");
    trigger("shop", "Full disk", "ERROR");
    trigger("shop", "Slow", "CRITICAL");
    act("tia", "acknowledge", 4);
}

static void filters_combine(void **state)
{
    (void)state;
    four_alerts();
    const char *matcher = "tier=shop";
    FINDS("3 1", q.query = " FULL disk");
    FINDS("2", q.query = "überlast");
    FINDS("2 1", q.query = "tier=db");
    FINDS("1", q.query = "disk", q.team = "data");
    FINDS("4 1", q.severity = WF__ALERT_SEVERITY__CRITICAL);
    FINDS("3 2 1", q.assignee = "sam");
    FINDS("4", q.assignee = "tia");
    FINDS("3", q.matchers = &matcher, q.n_matchers = 1, q.state = WF__ALERT_STATE__TRIGGERED);
    act("tia", "resolve", 1);
    FINDS("1", q.state = WF__ALERT_STATE__RESOLVED);
    FINDS("2", q.service = "db", q.open = true);
    assert_null(LIST(q.team = "dta"));
    assert_null(LIST(q.count = true));
}

static void counts_and_ids_cover_all_pages(void **state)
{
    char token[20];

    (void)state;
    four_alerts();
    const Wf__ListAlertsResponse *r =
        LIST(q.open = q.problems_first = q.all_ids = true, q.page_size = 2);
    assert_string_equal(numbers(r), "1 3");
    assert_int_equal(r->n_alert_ids, 4);
    snprintf(token, sizeof token, "%s", r->next_page_token);
    FINDS("2 4", q.open = q.problems_first = true, q.page_token = token);
    r = LIST(q.count = true, q.service = "shop", q.state = WF__ALERT_STATE__TRIGGERED);
    assert_true(r->counts->triggered == 1 && r->counts->acknowledged == 1 &&
                r->counts->unfiltered == 4);
}

static void merged_alerts_fold_into_a_listed_alert(void **state)
{
    (void)state;
    four_alerts();
    ok("sam", "merge_alert", "'alert_id':'ALT-3','into':'ALT-1'");
    ok("sam", "merge_alert", "'alert_id':'ALT-4','into':'ALT-1'");
    const Wf__ListAlertsResponse *r = LIST(q.open = q.fold_merged = q.count = q.all_ids = true);
    assert_string_equal(numbers(r), "2 1");
    assert_true(r->n_folded == 2 && r->folded[0] == 0 && r->folded[1] == 2);
    assert_true(r->counts->triggered == 2 && r->counts->acknowledged == 0 && r->n_alert_ids == 2);
    FINDS("", q.fold_merged = true, q.state = WF__ALERT_STATE__ACKNOWLEDGED);
    FINDS("4 3", q.open = q.fold_merged = true, q.service = "shop");
    FINDS("", q.open = q.fold_merged = true, q.query = "nothing");
    FINDS("4 3", q.merged_into = "ALT-1");
    FINDS("4 3 2 1", q.open = true);
    assert_null(LIST(q.fold_merged = true));
    assert_null(LIST(q.merged_into = "first"));
}

static void silence(const char *name, int64_t from_s, int64_t until_s)
{
    char from[WF_RFC3339_SIZE], end[WF_RFC3339_SIZE];

    ok("ada", "create_silence",
       "'silence':{'name':'%s','matchers':['tier=shop'],'starts_at':'%s','ends_at':'%s'}", name,
       wf_rfc3339(rig.began + from_s * 1000, from), wf_rfc3339(rig.began + until_s * 1000, end));
}

static void an_acknowledged_alert_shows_the_silence_that_matches_it(void **state)
{
    (void)state;
    four_alerts();
    act("tia", "acknowledge", 1);
    assert_null(alert(4)->silence);
    silence("short", 0, 60);
    assert_string_equal(alert(4)->silence->name, "short");
    assert_null(alert(1)->silence);
    until(61);
    assert_null(alert(4)->silence);
    silence("later", 600, 7200); // the acknowledgement expires after 1800 s
    const Wf__Hold *hold = LIST(q.open = true)->alerts[0]->silence;
    assert_string_equal(hold->name, "later");
    assert_int_equal(wf_timestamp_ms(hold->ends_at), rig.began + 7200000);
    until(1801);
    assert_int_equal(alert(4)->state, WF__ALERT_STATE__SILENCED);
    assert_null(alert(4)->silence);
    recorded("cannot reach ada"); // the other alerts have passed their last step
}

static void bulk(const char *action, const char *more, size_t updated, const char *failure)
{
    ok("sam", "bulk_update_alerts",
       "'alert_ids':['ALT-1','ALT-2','ALT-3','ALT-3'],'action':'BULK_ACTION_%s'%s", action, more);
    Wf__BulkUpdateAlertsResponse *r = wf__bulk_update_alerts_response__unpack(
        NULL, rig.w.result->response.len, rig.w.result->response.data);
    assert_int_equal(r->n_updated, updated);
    assert_string_equal(r->n_failures ? r->failures[0]->reason : "", failure);
    protobuf_c_message_free_unpacked(&r->base, NULL);
}

static void a_failure_does_not_stop_a_bulk_action(void **state)
{
    (void)state;
    four_alerts();
    act("tia", "resolve", 2);
    bulk("SNOOZE", ",'duration':'60s'", 2, "ALERT_RESOLVED");
    assert_int_equal(wf_timestamp_ms(alert(3)->ack_ends_at), rig.w.now + 60000);
    bulk("REASSIGN", ",'targets':['sam']", 2, "ALERT_RESOLVED");
    FINDS("3 1", q.state = WF__ALERT_STATE__TRIGGERED);
    bulk("MERGE", ",'into':'ALT-1'", 1, "ALERT_RESOLVED");
    assert_string_equal(alert(3)->merged_into, "ALT-1");
    assert_int_equal(
        ask("vic", "bulk_update_alerts", "'alert_ids':['ALT-1'],'action':'BULK_ACTION_RESOLVE'"),
        WF_PERMISSION_DENIED);
    bulk("RESOLVE", "", 3, "");
    FINDS("4", q.open = true);
}

static void a_delayed_bulk_resolve_spares_an_alert_that_fired_since(void **state)
{
    (void)state;
    four_alerts();
    until(10);
    trigger("db", "New", "ERROR");
    rig.said = rig.w.now - 5000;
    ok("sam", "bulk_update_alerts", "'alert_ids':['ALT-5','ALT-1'],'action':'BULK_ACTION_RESOLVE'");
    FINDS("5 4 3 2", q.open = true);
}

static void earlier_occurrences_come_with_their_notes(void **state)
{
    Wf__ListAlertOccurrencesRequest q = WF__LIST_ALERT_OCCURRENCES_REQUEST__INIT;

    (void)state;
    four_alerts();
    act("sam", "resolve", 1);
    ok("sam", "add_alert_note", "'alert_id':'ALT-1','text':'Rotate the logs'");
    trigger("shop", "Disk full", "ERROR");
    trigger("db", "Disk full again", "ERROR");
    trigger("db", "Disk full", "ERROR");
    q.alert_id = "ALT-7";
    const Wf__ListAlertOccurrencesResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_occurrences, 1);
    assert_string_equal(r->occurrences[0]->notes[0]->text, "Rotate the logs");
    assert_string_equal(r->occurrences[0]->notes[0]->author, "sam");
}

static void unacknowledging_pages_again(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 300));
    fire("disk");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    until(100);
    act("sam", "unacknowledge", 1);
    got("100 sam NTFY ALT-1");
}

static void a_higher_priority_pages_and_a_key_keeps_to_its_service(void **state)
{
    (void)state;
    four_alerts();
    assert_int_equal(EDIT("RESOLVE", "'alert':1,'signal':{}"), WF_NOT_FOUND);
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':'ALERT_SEVERITY_CRITICAL'}");
    fire("disk");
    got("0 sam NTFY ALT-5"); // with low urgency
    assert_int_equal(
        EDIT("SEVERITY", "'alias':'disk','signal':{'severity':'ALERT_SEVERITY_CRITICAL'}"), WF_OK);
    got("0 sam NTFY ALT-5");
    assert_int_equal(EDIT("SEVERITY", "'alert':5,'signal':{'severity':'ALERT_SEVERITY_INFO'}"),
                     WF_OK);
    assert_non_null(alert(5)->escalates_at);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(filters_combine),
        PAGING_TEST(counts_and_ids_cover_all_pages),
        PAGING_TEST(merged_alerts_fold_into_a_listed_alert),
        PAGING_TEST(an_acknowledged_alert_shows_the_silence_that_matches_it),
        PAGING_TEST(a_failure_does_not_stop_a_bulk_action),
        PAGING_TEST(a_delayed_bulk_resolve_spares_an_alert_that_fired_since),
        PAGING_TEST(earlier_occurrences_come_with_their_notes),
        PAGING_TEST(unacknowledging_pages_again),
        PAGING_TEST(a_higher_priority_pages_and_a_key_keeps_to_its_service),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
