// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"

static void declaring_makes_the_first_responder_commander(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    uint64_t before = count_events(&w);
    assert_int_equal(declare(&w, "ricardo", "Widespread Application Outage"), WF_OK);
    assert_int_equal(w.result->seq, before + 2);
    Wf__Incident *inc = incident(&w, INC);
    assert_string_equal(inc->title, "Widespread Application Outage");
    assert_string_equal(inc->commander, "ricardo");
    assert_int_equal(inc->command_epoch, 1);
    assert_int_equal(inc->state, WF__INCIDENT_STATE__INVESTIGATING);
    assert_int_equal(inc->severity, WF__SEVERITY__SEV3);
    assert_true(wf_timestamp_ms(inc->declared_at) == w.now);
    assert_true(wf_timestamp_ms(inc->updated_at) == w.now);
    assert_true(wf_timestamp_ms(inc->next_sitrep_due_at) == w.now + 3600000);
    assert_null(inc->resolved_at);
    assert_int_equal(inc->last_seq, before + 2);
    assert_int_equal(inc->n_roles, 1);
    assert_string_equal(inc->roles[0]->holder, "ricardo");
    announced(&w, "@all: IC -> Ricardo");
    assert_string_equal(newest_event(&w)->incident_id, INC);
    assert_int_equal(declare(&w, "chris", "Another"), WF_OK);
    assert_string_equal(incident(&w, "INC-2")->commander, "chris");
    world_close(&w);
}

static void declaring_is_refused(void **state)
{
    struct world w;
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    char title[WF_TITLE_MAX + 2];

    (void)state;
    world_open(&w);
    assert_int_equal(declare(&w, "vic", "x"), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs RESPONDER");
    assert_int_equal(declare(&w, "stranger", "x"), WF_PERMISSION_DENIED);
    assert_int_equal(declare(&w, "ricardo", ""), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "title");
    assert_int_equal(declare(&w, "ricardo", "two\nlines"), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_ONE_LINE", "byte 3");
    memset(title, 'x', sizeof title);
    title[WF_TITLE_MAX + 1] = '\0';
    assert_int_equal(declare(&w, "ricardo", title), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_LONG", "201 bytes, at most 200");
    blamed(&w, 0, "title", WF_TITLE_MAX);
    assert_int_equal(declare(&w, "auto", "x"), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_A_PERSON", "service account");
    r.title = "x";
    r.first_responder = "vic";
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_FAILED_PRECONDITION);
    refused(&w, "RECIPIENT_ROLE", "vic has role VIEWER");
    r.first_responder = "nobody";
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_USER", "nobody");
    r.first_responder = "auto";
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_A_PERSON", "auto");
    r.first_responder = "chris";
    assert_int_equal(world_do(&w, "auto", &r.base), WF_OK);
    assert_string_equal(incident(&w, INC)->commander, "chris");
    world_close(&w);
}

static void lists_are_bounded(void **state)
{
    struct world w;
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    char names[WF_LIST_MAX + 1][16], longer[WF_NAME_MAX + 2];
    const char *list[WF_LIST_MAX + 1];

    (void)state;
    world_open(&w);
    for (int i = 0; i <= WF_LIST_MAX; i++) {
        snprintf(names[i], sizeof names[i], "svc-%d", i);
        list[i] = names[i];
    }
    r.title = "x";
    r.services = list;
    r.n_services = WF_LIST_MAX + 1;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_MANY", "65 names, at most 64");
    r.n_services = WF_LIST_MAX;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    assert_int_equal(incident(&w, INC)->n_services, WF_LIST_MAX);
    list[1] = list[0];
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "TWICE", "svc-0 twice");
    memset(longer, 'y', sizeof longer);
    longer[WF_NAME_MAX + 1] = '\0';
    list[1] = longer;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_LONG", "services[1] has 121 bytes, at most 120");
    world_close(&w);
}

// From a new incident, walk there; then every state as the next.
static const int walks[5][3] = {
    [WF__INCIDENT_STATE__INVESTIGATING] = {0},
    [WF__INCIDENT_STATE__CONFIRMED] = {WF__INCIDENT_STATE__CONFIRMED},
    [WF__INCIDENT_STATE__MAJOR] = {WF__INCIDENT_STATE__MAJOR},
    [WF__INCIDENT_STATE__RESOLVED] = {WF__INCIDENT_STATE__CONFIRMED, WF__INCIDENT_STATE__RESOLVED},
};
static const char *const line[5][5] = {
    [WF__INCIDENT_STATE__INVESTIGATING] = {[WF__INCIDENT_STATE__CONFIRMED] =
                                               "@all: Incident Confirmed",
                                           [WF__INCIDENT_STATE__MAJOR] = "@all: Major Incident",
                                           [WF__INCIDENT_STATE__RESOLVED] =
                                               "@all: Incident Resolved"},
    [WF__INCIDENT_STATE__CONFIRMED] = {[WF__INCIDENT_STATE__INVESTIGATING] =
                                           "@all: Incident Not Confirmed",
                                       [WF__INCIDENT_STATE__MAJOR] = "@all: Major Incident",
                                       [WF__INCIDENT_STATE__RESOLVED] = "@all: Incident Resolved"},
    [WF__INCIDENT_STATE__MAJOR] = {[WF__INCIDENT_STATE__CONFIRMED] = "@all: Incident Downgraded",
                                   [WF__INCIDENT_STATE__RESOLVED] = "@all: Incident Resolved"},
    [WF__INCIDENT_STATE__RESOLVED] = {[WF__INCIDENT_STATE__INVESTIGATING] =
                                          "@all: Incident Reopened"},
};

static void only_legal_edges(void **state)
{
    struct world w;

    (void)state;
    for (int from = 1; from <= 4; from++) {
        for (int to = 0; to <= 4; to++) {
            world_open(&w);
            declare(&w, "ricardo", "x");
            for (int i = 0; walks[from][i] != 0; i++)
                assert_int_equal(change(&w, "ricardo", walks[from][i]), WF_OK);
            if (line[from][to]) {
                assert_int_equal(change(&w, "ricardo", to), WF_OK);
                announced(&w, line[from][to]);
                assert_int_equal(incident(&w, INC)->state, to);
            } else {
                assert_int_equal(change(&w, "ricardo", to), WF_FAILED_PRECONDITION);
                refused(&w, "ILLEGAL_EDGE", "it can change to");
                assert_int_equal(incident(&w, INC)->state, from);
            }
            world_close(&w);
        }
    }
}

static void the_commander_decides(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(change(&w, "chris", WF__INCIDENT_STATE__CONFIRMED), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "Ricardo commands INC-1");
    assert_string_equal(w.result->detail->holder, "ricardo");
    assert_int_equal(w.result->detail->epoch, 1);
    assert_int_equal(change(&w, "vic", WF__INCIDENT_STATE__CONFIRMED), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "VIEWER");
    assert_int_equal(change(&w, "ada", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    assert_true(newest_event(&w)->state_changed->by_admin);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__MAJOR), WF_OK);
    assert_false(newest_event(&w)->state_changed->by_admin);
    w.epoch = 7;
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_ABORTED);
    refused(&w, "STALE_EPOCH", "Ricardo commands it, epoch 1");
    assert_int_equal(change(&w, "ada", WF__INCIDENT_STATE__RESOLVED), WF_ABORTED);
    assert_string_equal(w.result->detail->holder, "ricardo");
    w.epoch = 1;
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    world_close(&w);
}

static void a_demoted_commander_commands_no_more(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(set_user(&w, "ada", "ricardo", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs RESPONDER");
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_close(&w);
}

static void unknown_incidents_are_named(void **state)
{
    static const char *const bad[] = {
        "INC-2", "INC-0", "INC-01", "inc-1", "1", "", "INC-", "INC-1x", "INC-18446744073709551617",
        "INC-1 "};
    struct world w;
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    r.text = "x";
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        r.incident_id = bad[i];
        assert_int_equal(world_do(&w, "sam", &r.base), WF_NOT_FOUND);
        refused(&w, "UNKNOWN_INCIDENT", bad[i]);
    }
    world_close(&w);
}

static void resolving_and_reopening(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    world_pass(&w, 100);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    Wf__Incident *inc = incident(&w, INC);
    assert_true(wf_timestamp_ms(inc->resolved_at) == w.now);
    assert_null(inc->next_sitrep_due_at);
    assert_int_equal(sitrep(&w, "ricardo", "x"), WF_FAILED_PRECONDITION);
    refused(&w, "INCIDENT_RESOLVED", "reopen it to post a sitrep");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris"),
                     WF_FAILED_PRECONDITION);
    refused(&w, "INCIDENT_RESOLVED", "change its roles");
    assert_int_equal(note(&w, "sam", "afterthought"), WF_OK);
    world_pass(&w, 100);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    inc = incident(&w, INC);
    assert_null(inc->resolved_at);
    assert_true(wf_timestamp_ms(inc->reopened_at) == w.now); // customers were told that it was over
    assert_true(wf_timestamp_ms(inc->next_sitrep_due_at) == w.now + 3600000);
    world_close(&w);
}

static void facts_are_corrected(void **state)
{
    struct world w;
    Wf__UpdateIncidentRequest r = WF__UPDATE_INCIDENT_REQUEST__INIT;
    Wf__Incident to = WF__INCIDENT__INIT;
    const char *production = "Production";

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "incident is missing");
    r.incident = &to;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_NOT_FOUND);
    blamed(&w, 0, "incident.id", 0);
    to.id = INC;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "NOTHING_TO_CHANGE", INC);
    to.component_groups = &production;
    to.n_component_groups = 1;
    to.title = "y";
    to.severity = WF__SEVERITY__SEV1;
    to.state =
        WF__INCIDENT_STATE__RESOLVED; // as an incident that was read has it: not for this request to change
    assert_int_equal(world_do(&w, "chris", &r.base), WF_PERMISSION_DENIED);
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    Wf__Event *e = newest_event(&w);
    assert_string_equal(e->text,
                        "Ricardo corrected INC-1: title: y, severity: SEV1, component groups");
    assert_string_equal(e->updated->title, "y");
    Wf__Incident *inc = incident(&w, INC);
    assert_string_equal(inc->title, "y");
    assert_int_equal(inc->severity, 1);
    assert_int_equal(inc->state, WF__INCIDENT_STATE__INVESTIGATING);
    assert_string_equal(inc->component_groups[0], "Production");
    world_close(&w);
}

static void a_mask_names_what_changes(void **state)
{
    struct world w;
    Wf__UpdateIncidentRequest r = WF__UPDATE_INCIDENT_REQUEST__INIT;
    Wf__Incident to = WF__INCIDENT__INIT;
    const char *names[] = {"api", "web"};

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    r.incident = &to;
    to.id = INC;
    to.title = "not named";
    to.services = names;
    to.n_services = 2;
    r.update_mask = MASK("services");
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    Wf__Incident *inc = incident(&w, INC);
    assert_string_equal(inc->title, "x");
    assert_int_equal(inc->n_services, 2);
    to.n_services = 0; // named and empty: cleared
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    assert_int_equal(incident(&w, INC)->n_services, 0);
    to.title = "";
    r.update_mask = MASK("title", "severity");
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "incident.title", 0);
    blamed(&w, 1, "incident.severity", 0);
    r.update_mask = MASK("state");
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_CHANGEABLE", "changes title, severity, services, component_groups");
    r.update_mask = MASK("titel");
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "UNKNOWN_FIELD", "no field \"titel\"");
    blamed(&w, 0, "update_mask", 0);
    world_close(&w);
}

static void all_fields_at_fault_are_told_of(void **state)
{
    struct world w;
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    const char *services[WF_LIST_MAX];
    char text[WF_LIST_MAX][8];

    (void)state;
    world_open(&w);
    services[0] = services[1] = "api";
    r.services = services;
    r.n_services = 2;
    r.first_responder = "nobody";
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    assert_int_equal(w.result->detail->n_violations, 3);
    assert_string_equal(w.result->detail->reason, "REQUIRED");
    blamed(&w, 0, "title", 0);
    blamed(&w, 1, "services[1]", 0);
    blamed(&w, 2, "first_responder", 0);
    assert_string_equal(w.result->detail->violations[2]->reason, "UNKNOWN_USER");
    assert_non_null(strstr(w.result->messages[2], "no user \"nobody\""));
    // Not of more than fit a header.
    for (int i = 0; i < WF_LIST_MAX; i++) {
        snprintf(text[i], sizeof text[i], "%d\n", i);
        services[i] = text[i];
    }
    r.n_services = WF_LIST_MAX;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
    assert_int_equal(w.result->detail->n_violations, WF_VIOLATIONS_MAX);
    world_close(&w);
}

// Whoever resolved it sleeps, it comes back: "claim the command" said one refusal, "reopen it" the
// other.
static void whoever_reopens_takes_command(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(change(&w, "vic", WF__INCIDENT_STATE__INVESTIGATING), WF_PERMISSION_DENIED);
    w.epoch = 1;
    assert_int_equal(change(&w, "chris", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    announced(&w, "@all: IC -> Chris Stolt");
    Wf__Incident *inc = incident(&w, INC);
    assert_int_equal(inc->state, WF__INCIDENT_STATE__INVESTIGATING);
    assert_string_equal(inc->commander, "chris");
    assert_int_equal(inc->command_epoch, 2);
    w.epoch = 0;
    change(&w, "chris", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(change(&w, "chris", WF__INCIDENT_STATE__INVESTIGATING),
                     WF_OK); // it is theirs already
    announced(&w, "@all: Incident Reopened");
    assert_int_equal(incident(&w, INC)->command_epoch, 2);
    change(&w, "chris", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(change(&w, "auto", WF__INCIDENT_STATE__INVESTIGATING), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_A_PERSON", "auto is a service account");
    world_close(&w);
}

static void a_strict_cluster_names_its_commanders(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(declare(&w, "sam", "x"), WF_OK);
    assert_int_equal(command_role(&w, "ricardo", WF__ROLE__COMMANDER), WF_PERMISSION_DENIED);
    assert_int_equal(command_role(&w, "ada", WF__ROLE__VIEWER), WF_INVALID_ARGUMENT);
    refused(&w, "OUT_OF_RANGE", "RESPONDER or COMMANDER");
    assert_int_equal(command_role(&w, "ada", WF__ROLE__COMMANDER), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Ada let COMMANDER and above command incidents");
    assert_int_equal(declare(&w, "sam", "x"), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs COMMANDER");
    assert_int_equal(change(&w, "sam", WF__INCIDENT_STATE__CONFIRMED),
                     WF_PERMISSION_DENIED); // sam's no more
    assert_int_equal(declare(&w, "ricardo", "x"), WF_OK);
    assert_int_equal(offer(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, "", "tia"),
                     WF_FAILED_PRECONDITION);
    refused(&w, "RECIPIENT_ROLE", "needs COMMANDER");
    assert_int_equal(command_role(&w, "ada", WF__ROLE__RESPONDER), WF_OK);
    assert_int_equal(change(&w, "sam", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    world_close(&w);
}

static void a_mistaken_confirmed_is_taken_back(void **state)
{
    Wf__ChangeIncidentStateRequest r = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED);
    r.incident_id = INC;
    r.from = WF__INCIDENT_STATE__RESOLVED; // meant to reopen another one
    r.to = WF__INCIDENT_STATE__INVESTIGATING;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_FAILED_PRECONDITION);
    refused(&w, "ILLEGAL_EDGE", "INC-1 is CONFIRMED, not RESOLVED");
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    announced(&w, "@all: Incident Not Confirmed");
    assert_string_equal(newest_event(&w)->text, "Ricardo unconfirmed INC-1");
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_close(&w);
}

static int merge(struct world *w, const char *who, const char *id, const char *into)
{
    Wf__MergeIncidentRequest r = WF__MERGE_INCIDENT_REQUEST__INIT;

    r.incident_id = id;
    r.into = into;
    r.reason = "same disk";
    return world_do(w, who, &r.base);
}

static void duplicates_are_merged(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "chris", "Disk full");
    declare(&w, "ricardo", "No logins");
    offer(&w, "chris", WF__INCIDENT_ROLE__SCRIBE, "", "sam");
    assert_int_equal(merge(&w, "ricardo", INC, "INC-2"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "Chris Stolt");
    assert_int_equal(merge(&w, "chris", INC, INC), WF_INVALID_ARGUMENT);
    refused(&w, "SAME_INCIDENT", "INC-1");
    assert_int_equal(merge(&w, "chris", INC, "INC-3"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_INCIDENT", "INC-3");
    assert_int_equal(merge(&w, "chris", INC, "INC-2"), WF_OK);
    assert_string_equal(newest_event(&w)->incident_id, "INC-2");
    assert_string_equal(newest_event(&w)->note->text, "INC-1 was the same as this: Disk full");
    Wf__Incident *inc = incident(&w, INC);
    assert_int_equal(inc->state, WF__INCIDENT_STATE__RESOLVED);
    assert_string_equal(inc->duplicate_of, "INC-2");
    assert_null(inc->next_sitrep_due_at);
    assert_int_equal(inc->n_roles, 1); // the offer is withdrawn
    assert_int_equal(status(&w, "chris", WF__STATUS_KIND__RESOLVED, "x"), WF_FAILED_PRECONDITION);
    refused(&w, "NOT_RESOLVED", "INC-1 was merged into INC-2");
    assert_int_equal(merge(&w, "ricardo", "INC-2", INC), WF_FAILED_PRECONDITION);
    refused(&w, "INCIDENT_RESOLVED", "INC-1 is resolved");
    assert_int_equal(merge(&w, "chris", INC, "INC-2"), WF_FAILED_PRECONDITION);
    refused(&w, "INCIDENT_RESOLVED", "INC-1 is resolved");
    assert_int_equal(change(&w, "chris", WF__INCIDENT_STATE__INVESTIGATING),
                     WF_OK); // it was none after all
    assert_string_equal(incident(&w, INC)->duplicate_of, "");
    world_close(&w);
}

static void an_admin_in_the_commanders_place_is_named(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(change(&w, "ada", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    announced(&w, "@all: Incident Confirmed, by Ada (admin)");
    assert_string_equal(newest_event(&w)->text, "Ada (admin) confirmed INC-1");
    assert_int_equal(offer(&w, "ada", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Ada (admin) offered Scribe to sam");
    assert_int_equal(sitrep(&w, "ada", "x"), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Sitrep 1 by Ada (admin): x");
    assert_int_equal(status(&w, "ada", WF__STATUS_KIND__UPDATE, "x"), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Status post 1 (UPDATE) by Ada (admin): x");
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone"), WF_OK);
    assert_int_equal(refuse_claim(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    assert_string_equal(newest_event(&w)->text,
                        "The claim of Chris Stolt on IC was refused by Ada (admin)");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(declaring_makes_the_first_responder_commander),
        cmocka_unit_test(declaring_is_refused),
        cmocka_unit_test(lists_are_bounded),
        cmocka_unit_test(only_legal_edges),
        cmocka_unit_test(the_commander_decides),
        cmocka_unit_test(a_demoted_commander_commands_no_more),
        cmocka_unit_test(unknown_incidents_are_named),
        cmocka_unit_test(resolving_and_reopening),
        cmocka_unit_test(facts_are_corrected),
        cmocka_unit_test(a_mask_names_what_changes),
        cmocka_unit_test(all_fields_at_fault_are_told_of),
        cmocka_unit_test(whoever_reopens_takes_command),
        cmocka_unit_test(a_strict_cluster_names_its_commanders),
        cmocka_unit_test(a_mistaken_confirmed_is_taken_back),
        cmocka_unit_test(duplicates_are_merged),
        cmocka_unit_test(an_admin_in_the_commanders_place_is_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
