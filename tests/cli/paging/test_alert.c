// SPDX-License-Identifier: Apache-2.0
// The pager's commands: what they ask of a node, and what they make of its answer.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "cli/core/exit.h"
#include "fake_node.h"
#include "proto/time.h"
#include "net/rpc/json.h"
#include "run_cli.h"
#include "watchfire/v1/alert.pb-c.h"

static struct wf_schema *schema;
static char asked[4096];    // the last request, as JSON with ' for "
static bool fault, overdue; // of the ledger

// Two pages of one line, on both sides of midnight.
static void prove(struct wf_call *call, Wf__Alert *alert)
{
    bool second = *((const Wf__ProveAlertRequest *)wf_call_request(call))->page_token;
    Wf__ProveAlertResponse r = WF__PROVE_ALERT_RESPONSE__INIT;
    Wf__ProofLine line = WF__PROOF_LINE__INIT, *lines = &line;
    Wf__PagerRecord record = WF__PAGER_RECORD__INIT;
    Google__Protobuf__Timestamp at;
    wf_timestamp_init(&at, second ? 1798156800250 : 1798156799007);
    record.meant_at = alert->triggered_at;
    line.at = &at;
    line.record = &record;
    line.text = second ? "step 2" : "step 1";
    line.fault = second && fault;
    r.alert = alert;
    r.lines = &lines;
    r.n_lines = 1;
    r.next_page_token = second ? "" : "2";
    r.overdue_at = overdue ? &at : NULL;
    wf_call_reply(call, &r.base);
}

static void call_people(struct wf_call *call, Wf__Alert alert)
{
    Wf__CallPeopleResponse r = WF__CALL_PEOPLE_RESPONSE__INIT;
    Wf__PagedPerson ada = WF__PAGED_PERSON__INIT, bob = ada, cyd = ada,
                    *people[] = {&ada, &bob, &cyd};
    ada.user = "ada";
    ada.answer = WF__ANSWER__ACKNOWLEDGE;
    bob.user = "bob";
    cyd.user = "cy\033";
    cyd.unreachable = true;
    alert.people = people;
    alert.n_people = 3;
    r.alert = &alert;
    wf_call_reply(call, &r.base);
}

static void on_call(void *ctx, struct wf_call *call)
{
    const char *method = wf_call_method(call)->name;
    Wf__Alert alert = WF__ALERT__INIT;
    Google__Protobuf__Timestamp opened;
    struct wf_buf json;
    (void)ctx;
    wf_buf_init(&json, sizeof asked - 1);
    if (wf_json_write(schema, wf_call_request(call), 0, &json) == WF_OK)
        snprintf(asked, sizeof asked, "%.*s", (int)json.len, (const char *)json.data);
    wf_buf_free(&json);
    for (char *quote; (quote = strchr(asked, '"'));)
        *quote = '\'';
    wf_timestamp_init(&opened, 1798156799000);
    alert.id = "ALT-4";
    alert.triggered_at = &opened;
    if (strcmp(method, "ProveAlert") == 0) {
        prove(call, &alert);
    } else if (strcmp(method, "CallPeople") == 0) {
        call_people(call, alert);
    } else {
        ProtobufCMessage *empty =
            protobuf_c_message_unpack(wf_call_method(call)->response, NULL, 0, (const uint8_t *)"");
        wf_call_reply(call, empty);
        protobuf_c_message_free_unpacked(empty, NULL);
    }
}

static void a_call_needs_no_verb_and_shows_who_comes(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "page", "ada,team:db", "we", "need you", "--incident", "7"), 0);
    assert_non_null(
        strstr(asked, "'targets':['ada','team:db'],'why':'we need you','incidentId':'INC-7'"));
    assert_non_null(strstr(out, "ada  coming\nbob  no response\ncy?  CANNOT BE PAGED\n"));
    assert_non_null(strstr(errors, "watchfire alert show ALT-4"));
    assert_int_equal(RUN(NULL, "page", "call", "prove", "why"), 0);
    assert_non_null(strstr(asked, "'targets':['prove']"));
}

static void ack_needs_no_noun(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "ack", "4"), 0);
    assert_non_null(strstr(asked, "'alertId':'ALT-4'"));
    assert_int_equal(RUN(NULL, "ack", "INC-4"), WF_CLI_EXIT_USAGE);
}

static void a_fault_on_any_page_of_the_ledger_fails_the_proof(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "page", "prove", "4"), 0);
    assert_non_null(strstr(out, "       23:59:59.000  23:59:59.007  step 1\n"));
    assert_non_null(strstr(out, "12-25  23:59:59.000  00:00:00.250  step 2\n"));
    fault = true;
    assert_int_equal(RUN(NULL, "page", "prove", "4"), WF_CLI_EXIT_INVALID);
    assert_non_null(strstr(out, "FAULT  step 2"));
    assert_null(strstr(out, "Nothing is missing"));
    assert_int_equal(RUN(NULL, "page", "prove", "4", "--json"), WF_CLI_EXIT_INVALID);
    assert_null(strstr(out, "nextPageToken"));
    fault = false;
    overdue = true;
    assert_int_equal(RUN(NULL, "page", "prove", "4", "-q"), WF_CLI_EXIT_INVALID);
    assert_non_null(strstr(errors, "has not happened"));
}

static void an_update_can_clear_fields(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "contact", "update", "con-7", "--rule", "none", "--updates"), 0);
    assert_non_null(strstr(asked, "'contact':{'id':'con-7'},'updateMask':'rules,noUpdates'"));
    assert_int_equal(RUN(NULL, "service", "maintenance", "db", "--until", "2h"), 0);
    assert_non_null(strstr(asked, "'updateMask':'maintenanceStartsAt,maintenanceEndsAt'"));
}

static void a_secret_is_never_on_the_command_line_or_the_screen(void **state)
{
    (void)state;
    static const char *const words[] = {"provider", "secret", "sms", NULL};
    static const char *const script[][2] = {{"Secret", "hunter3\n"}, {NULL, NULL}};
    static const char *const ctrl_c[][2] = {{"Secret", "hun\003"}, {NULL, NULL}};
    char longer[WF_SECRET_MAX + 2] = "";
    memset(longer, 'x', WF_SECRET_MAX + 1);
    assert_int_equal(run_cli("hunter2\r\n", words), 0);
    assert_int_equal(run_cli(NULL, words), WF_CLI_EXIT_USAGE); // a broken pipe clears nothing
    assert_int_equal(run_cli("two\nlines", words), WF_CLI_EXIT_USAGE);
    assert_int_equal(run_cli(longer, words), WF_CLI_EXIT_USAGE);
    assert_int_equal(RUN("x", "provider", "secret", "sms", "hunter4"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(asked, "'secret':'hunter2'"));
    assert_int_equal(run_at_terminal(words, script), 0);
    assert_null(strstr(screen, "hunter3"));
    assert_int_equal(run_at_terminal(words, ctrl_c), WF_CLI_EXIT_USAGE);
    fake_node_meet();
    assert_non_null(strstr(asked, "'secret':'hunter3'"));
    assert_int_equal(RUN(NULL, "provider", "secret", "sms", "--clear"), 0);
    assert_null(strstr(asked, "secret"));
}

static void resolving_asks_a_person_whether_it_was_noise(void **state)
{
    static const char *const words[] = {"alert", "resolve", "4", NULL};
    static const char *const yes[][2] = {{"no action?", "y\n"}, {NULL, NULL}};
    (void)state;
    assert_int_equal(run_at_terminal(words, yes), WF_CLI_EXIT_OK);
    assert_non_null(strstr(asked, "'noAction':true"));
    assert_int_equal(run_cli("y\n", words), WF_CLI_EXIT_OK);
    assert_null(strstr(asked, "'noAction':true"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_call_needs_no_verb_and_shows_who_comes),
        cmocka_unit_test(ack_needs_no_noun),
        cmocka_unit_test(resolving_asks_a_person_whether_it_was_noise),
        cmocka_unit_test(a_fault_on_any_page_of_the_ledger_fails_the_proof),
        cmocka_unit_test(an_update_can_clear_fields),
        cmocka_unit_test(a_secret_is_never_on_the_command_line_or_the_screen),
    };
    struct wf_schema_source source = wf_schema_embedded();
    if (wf_schema_new(&source, &schema, NULL) != WF_OK)
        return 1;
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    wf_schema_free(schema);
    return failed;
}
