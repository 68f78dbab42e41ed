// SPDX-License-Identifier: Apache-2.0
// watchfire brief for somebody who was just woken: which incident, and what is known of it although
// nobody leads the cluster.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/exit.h"
#include "run_cli.h"
#include "proto/time.h"
#include "watchfire/v1/incident.pb-c.h"

static unsigned open_incidents;
static bool leads;         // else only stale reads are answered, and then somebody does
static uint64_t seq, then; // of the record, now and when somebody leads

static void list(struct wf_call *call)
{
    Wf__ListIncidentsResponse a = WF__LIST_INCIDENTS_RESPONSE__INIT;
    Wf__Incident i[2], *all[] = {&i[0], &i[1]};
    static const char *const ids[] = {"INC-7", "INC-5"};
    for (int n = 0; n < 2; n++) {
        wf__incident__init(&i[n]);
        i[n].id = ids[n];
        i[n].title = "Routing";
        i[n].severity = n == 0 ? WF__SEVERITY__SEV4 : WF__SEVERITY__SEV1;
    }
    a.n_incidents = open_incidents;
    a.incidents = all;
    wf_call_reply(call, &a.base);
}

static void on_call(void *ctx, struct wf_call *call)
{
    (void)ctx;
    if (strcmp(wf_call_method(call)->name, "ListIncidents") == 0) {
        list(call);
        return;
    }
    const Wf__GetBriefRequest *r = (const void *)wf_call_request(call);
    if (!leads && !(r->read && r->read->stale)) {
        struct wf_err err;
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_NO_LEADER, "nobody leads");
        wf_call_fail(call, &err, NULL);
        return;
    }
    if (!leads && strcmp(r->incident_id, "INC-8") == 0) {
        wf_call_refuse(call, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT, "there is no incident INC-8");
        leads = true;
        return;
    }
    Wf__GetBriefResponse a = WF__GET_BRIEF_RESPONSE__INIT;
    Wf__Incident i = WF__INCIDENT__INIT;
    Wf__ReadInfo info = WF__READ_INFO__INIT;
    Google__Protobuf__Duration age;
    i.id = r->incident_id;
    i.title = (seq == 5 ? "Routing" : "Routing and mail");
    info.seq = seq;
    info.stale = r->read && r->read->stale;
    wf_duration_init(&age, 180000);
    info.age = &age;
    info.node = "fra-1";
    Wf__TimelineLine lines[3], *own[] = {&lines[1]}, *others[] = {&lines[0], &lines[2]};
    for (size_t n = 0; n < 3; n++) {
        wf__timeline_line__init(&lines[n]);
        lines[n].seq = n + 1;
        lines[n].text = (const char *[]){"Note on ALT-1", "declared", "Accepted"}[n];
    }
    a.timeline = own;
    a.n_timeline = 1;
    a.alert_timeline = others;
    a.n_alert_timeline = 2;
    a.incident = &i;
    a.read = &info;
    wf_call_reply(call, &a.base);
    leads = true;
    seq = then;
}

static unsigned count(const char *text)
{
    unsigned n = 0;
    for (const char *at = screen; (at = strstr(at, text)); at++)
        n++;
    return n;
}

static int brief(const char *incident)
{
    return run_at_terminal((const char *const[]){"brief", incident, NULL},
                           (const char *const[][2]){{NULL, NULL}});
}

static void what_a_node_has_is_shown_while_nobody_leads(void **state)
{
    (void)state;
    leads = false;
    seq = then = 5;
    assert_int_equal(brief("7"), WF_CLI_EXIT_OK);
    assert_int_equal(count("INC-7"), 1);
    assert_non_null(strstr(screen, "(stale: as fra-1 had it 3 min ago)"));
    assert_non_null(strstr(screen, "(the data above is current"));
}

static void what_was_written_since_is_shown_then(void **state)
{
    (void)state;
    leads = false;
    seq = 5;
    then = 6;
    assert_int_equal(brief("7"), WF_CLI_EXIT_OK);
    assert_int_equal(count("INC-7"), 2);
    assert_int_equal(count("Routing and mail"), 1);
    assert_int_equal(count("(stale"), 1);
}

static void a_node_that_is_behind_denies_nothing(void **state)
{
    (void)state;
    leads = false;
    assert_int_equal(brief("8"), WF_CLI_EXIT_OK);
    assert_int_equal(count("there is no"), 0);
}

static void the_only_open_incident_needs_no_name(void **state)
{
    (void)state;
    leads = true;
    open_incidents = 1;
    assert_int_equal(brief(NULL), WF_CLI_EXIT_OK);
    assert_int_equal(count("INC-7"), 1);
    open_incidents = 2;
    assert_int_equal(brief(NULL), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(screen, "INC-5"));
    assert_non_null(strstr(screen, "2 incidents are open; choose one: watchfire brief INC-5"));
    // So it is with all that only looks at one.
    assert_int_equal(RUN(NULL, "ic", "who"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "choose one: watchfire ic who INC-5"));
    open_incidents = 0;
    assert_int_equal(brief(NULL), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(screen, "no incident is open"));
}

static void the_timeline_includes_alerts_and_requests(void **state)
{
    (void)state;
    leads = true;
    assert_int_equal(brief("7"), WF_CLI_EXIT_OK);
    const char *note = strstr(screen, "Note on ALT-1");
    assert_non_null(note);
    const char *declared = strstr(note, "declared");
    assert_non_null(declared);
    assert_non_null(strstr(declared, "Accepted"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_a_node_has_is_shown_while_nobody_leads),
        cmocka_unit_test(the_timeline_includes_alerts_and_requests),
        cmocka_unit_test(what_was_written_since_is_shown_then),
        cmocka_unit_test(a_node_that_is_behind_denies_nothing),
        cmocka_unit_test(the_only_open_incident_needs_no_name),
    };
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    return failed;
}
