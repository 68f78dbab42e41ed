// SPDX-License-Identifier: Apache-2.0
// ResolveIncident does all of its parts or none.
#include "state/outages/outage_rig.h"
#include "state/core/db/rows.h"
#include "state/core/machine.h"
#include "state/status_page/site_rig.h"

#include <stdio.h>

#define ONE        "'incident_id':'INC-1'"
#define EVERYTHING ONE ",'resolve_alerts':true,'status_body':'Over.','set_due_dates':true"

static Wf__ResolveIncidentResponse *response;

static void resolve(const char *who, const char *fields)
{
    ok(who, "resolve_incident", "'request':{%s}", fields);
    wf__resolve_incident_response__free_unpacked(response, NULL);
    response = wf__resolve_incident_response__unpack(NULL, rig.w.result->response.len,
                                                     rig.w.result->response.data);
}

static void ignore_messages(void)
{
    while (next_message())
        continue;
}

// ALT-1 is the cause in INC-1. ALT-2 and ALT-3 wait for it, and ALT-2 is attached too.
static void posted_outage(void)
{
    answered_outage();
    SITE("");
    ok("sam", "declare_incident", "'title':'Down','alert_id':'ALT-1','component_groups':['Prod']");
    ok("sam", "attach_alert", "'alert_id':'ALT-2'," ONE);
    ok("sam", "post_status", "'request':{" ONE ",'kind':'STATUS_KIND_ISSUE','body':'Down.'}");
    ok("sam", "add_task", ONE ",'title':'Add a replica','owner':'sam'");
    until(60);
    ignore_messages();
}

static void it_resolves_alerts_and_posts_and_keeps_work_open(void **state)
{
    (void)state;
    posted_outage();
    resolve("sam", EVERYTHING);
    assert_int_equal(response->incident->state, WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(response->alerts_resolved, 1);
    assert_int_equal(response->alerts_waiting, 1);
    assert_int_equal(response->n_tasks, 1);
    assert_string_equal(response->tasks[0]->due_date, "2012-07-14");
    assert_int_equal(response->incident->n_symptom_services, 2);
    shown("1 level 0 'Disruption of Prod' Prod: Resolved Identified");
    is(1, RESOLVED);
    until(3600);
    is(2, TRIGGERED);
    is(3, TRIGGERED);
    ignore_messages();
}

static void a_refused_part_takes_the_others_back(void **state)
{
    (void)state;
    posted_outage();
    uint64_t events = count_events(&rig.w);
    assert_int_not_equal(
        ask("sam", "resolve_incident", "'request':{" EVERYTHING "},'findings':[{'text':'soon'}]"),
        WF_OK);
    refused(&rig.w, "DRAFT_FINDINGS", "soon");
    assert_int_not_equal(ask("sam", "resolve_incident",
                             "'request':{" EVERYTHING ",'ended_at':'2013-01-01T00:00:00Z'}"),
                         WF_OK);
    refused(&rig.w, "OUT_OF_RANGE", "in the future");
    assert_int_equal(count_events(&rig.w), events);
    assert_int_not_equal(ask("tia", "resolve_incident", "'request':{" EVERYTHING "}"), WF_OK);
    refused(&rig.w, "NOT_COMMANDER", "commands INC-1");
    until(120);
    assert_null(incident(&rig.w, "INC-1")->resolved_at);
    is(1, ACKNOWLEDGED);
    resolve("sam", ONE);
    until(180);
    is(1, ACKNOWLEDGED);
    ignore_messages();
}

static void an_incident_that_was_never_posted_gets_no_last_post(void **state)
{
    (void)state;
    SITE("");
    assert_int_equal(declare(&rig.w, "sam", "Internal"), WF_OK);
    assert_int_not_equal(ask("sam", "resolve_incident", "'request':{" EVERYTHING "}"), WF_OK);
    refused(&rig.w, "UNKNOWN_POST", "resolve it without a post");
    shown("");
}

static void a_token_needs_the_scope_of_each_part(void **state)
{
    static const char *const parts[] = {"'resolve_alerts':true", "'status_body':'Over.'",
                                        "'set_due_dates':true"};

    (void)state;
    posted_outage();
    ok("sam", "create_token",
       "'secret_hash':" KEY ",'request':{'name':'t','scopes':['IncidentService']}");
    uint64_t token = (uint64_t)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM tokens", "");
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        rig.w.token = token;
        assert_int_not_equal(ask("-", "resolve_incident", "'request':{" ONE ",%s}", parts[i]),
                             WF_OK);
        refused(&rig.w, "OUT_OF_SCOPE", "which this request includes");
    }
    rig.w.token = token;
    resolve("-", ONE);
    ignore_messages();
}

static void a_private_incident_names_no_services_of_symptoms(void **state)
{
    (void)state;
    answered_outage();
    ok("sam", "declare_restricted",
       "'request':{'title':'Leak','alert_id':'ALT-1'},'visibility':2,'salt':" KEY);
    resolve("sam", ONE);
    assert_int_equal(response->incident->n_symptom_services, 0);
    ignore_messages();
}

enum { MANY = 250 };

static void many_alerts(void)
{
    char key[16];

    without_dependencies();
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    for (int i = 1; i <= MANY + 1; i++) {
        (void)snprintf(key, sizeof key, "k%d", i);
        raise_with("db", key, "INFO", "");
        if (i <= MANY)
            ok("sam", "attach_alert", "'alert_id':'ALT-%d'," ONE, i);
    }
}

static int count_resolved(void)
{
    int n = 0;

    for (int i = 1; i <= MANY + 1; i++)
        n += alert(i)->state == WF__ALERT_STATE__RESOLVED;
    return n;
}

static void the_cluster_finishes_very_many_alerts(void **state)
{
    (void)state;
    many_alerts();
    resolve("sam", ONE ",'resolve_alerts':true");
    assert_int_equal(response->alerts_resolved, MANY);
    assert_true(count_resolved() < MANY);
    until(5);
    assert_int_equal(count_resolved(), MANY);
    assert_string_equal(alert(99)->resolved_by, "sam");
    ignore_messages();
}

static void only_the_alerts_that_were_seen_and_belong_to_it_are_resolved(void **state)
{
    (void)state;
    many_alerts();
    resolve("sam",
            ONE ",'resolve_alerts':true,'alert_ids':['ALT-1','ALT-1','ALT-251','ALT-999','x']");
    assert_int_equal(response->alerts_resolved, 1);
    until(5);
    assert_int_equal(count_resolved(), 1);
    ignore_messages();
}

static void a_reopening_keeps_the_remaining_alerts(void **state)
{
    (void)state;
    many_alerts();
    resolve("sam", ONE ",'resolve_alerts':true");
    ok("sam", "change_incident_state", ONE ",'to':'INCIDENT_STATE_INVESTIGATING'");
    int resolved = count_resolved();
    until(5);
    assert_int_equal(count_resolved(), resolved);
    ignore_messages();
}

static void a_private_incidents_reason_stays_hidden(void **state)
{
    (void)state;
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':2,'salt':" KEY);
    ok("sam", "add_task", ONE ",'title':'Rotate keys'");
    assert_int_not_equal(ask("ada", "resolve_incident", "'request':{" ONE "}"), WF_OK);
    until(60);
    resolve("sam", ONE
            ",'reason':'the secret reason','set_due_dates':true,'ended_at':'2012-06-30T03:18:30Z'");
    assert_int_equal(recorded("secret reason") + recorded("Leak"), 0);
    assert_int_equal(response->incident->open_tasks, 1);
    assert_true(response->incident->end_corrected);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(it_resolves_alerts_and_posts_and_keeps_work_open),
        PAGING_TEST(a_refused_part_takes_the_others_back),
        PAGING_TEST(an_incident_that_was_never_posted_gets_no_last_post),
        PAGING_TEST(a_token_needs_the_scope_of_each_part),
        PAGING_TEST(a_private_incident_names_no_services_of_symptoms),
        PAGING_TEST(the_cluster_finishes_very_many_alerts),
        PAGING_TEST(only_the_alerts_that_were_seen_and_belong_to_it_are_resolved),
        PAGING_TEST(a_reopening_keeps_the_remaining_alerts),
        PAGING_TEST(a_private_incidents_reason_stays_hidden),
    };
    int failed = cmocka_run_group_tests(tests, NULL, NULL);

    wf__resolve_incident_response__free_unpacked(response, NULL);
    return failed;
}
