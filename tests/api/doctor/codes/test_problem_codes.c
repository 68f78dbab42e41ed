// SPDX-License-Identifier: Apache-2.0
// Raises and clears every problem of domain/wording/problem_table.inc, and checks its finding and its alert.
// An argument such as "HOTLINE_*" selects codes.
#include <string.h>

#include "cases.h"
#include "state/self_monitoring/owners.h"
#include "domain/wording/problems.h"

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names
uint64_t __real_uv_now(const uv_loop_t *loop);
uint64_t __wrap_uv_now(const uv_loop_t *loop);

uint64_t __wrap_uv_now(const uv_loop_t *loop)
{
    return __real_uv_now(loop) + cluster.skipped_ms;
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

static const struct problem_case *case_of(const char *code)
{
    static const struct problem_case *const lists[] = {
        people_cases, sending_cases, receiving_cases, address_cases,
        key_cases,    quorum_cases,  server_cases};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
        for (const struct problem_case *c = lists[i]; c->code; c++)
            if (strcmp(c->code, code) == 0)
                return c;
    return NULL;
}

static const Wf__DiagnoseResponse *diagnose(void)
{
    const Wf__DiagnoseResponse *r =
        parse_json(&wf__diagnose_response__descriptor, call("DoctorService/Diagnose", "{}"));
    assert_string_equal(r->next_page_token, "");
    return r;
}

// Only advice about other problems may be listed.
static void assert_healthy(const struct wf_problem *row, const char *when)
{
    const Wf__DiagnoseResponse *r = diagnose();
    for (size_t i = 0; i < r->n_findings; i++) {
        const Wf__DoctorFinding *f = r->findings[i];
        if (strcmp(f->code, row->code) == 0 || f->alerting != WF__DOCTOR_ALERTING__ADVICE)
            fail_msg("%s is listed %s: %s", f->code, when, f->description);
    }
    const Wf__Alert *alert = open_alert(WF_PROBLEM_KEY);
    if (!alert && row->alert.prefix)
        alert = open_alert(row->alert.prefix);
    if (alert)
        fail_msg("the alert %s is open %s", alert->signal->key, when);
}

static const Wf__Alert *own_alert(const struct wf_problem *row)
{
    const Wf__Alert *alert = open_alert(row->alert.prefix);
    assert_non_null(alert);
    assert_string_equal(alert->signal->runbook_text, row->runbook);
    return alert;
}

static void assert_alert_of(const Wf__DoctorFinding *f)
{
    assert_string_not_equal(f->alert_id, "");
    const Wf__GetAlertResponse *r =
        parse_json(&wf__get_alert_response__descriptor,
                   call("AlertService/GetAlert", "{'alertId':'%s'}", f->alert_id));
    assert_int_equal(r->alert->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(r->alert->urgency, f->alerting == WF__DOCTOR_ALERTING__URGENT
                                            ? WF__URGENCY__HIGH
                                            : WF__URGENCY__LOW);
}

static void assert_listed(const struct wf_problem *row, const struct problem_case *c)
{
    const Wf__DiagnoseResponse *r = diagnose();
    const char *others = "";
    for (size_t i = 0; i < r->n_findings; i++) {
        const Wf__DoctorFinding *f = r->findings[i];
        if (strcmp(f->code, row->code) != 0) {
            others = TEXT("%s %s", others, f->code);
            continue;
        }
        assert_has(TEXT("%s: %s", f->subject, f->description), c->words);
        assert_string_equal(f->runbook, row->runbook);
        assert_string_not_equal(f->fix, "");
        assert_int_equal(f->alerting, c->alerting);
        if (c->alerting == WF__DOCTOR_ALERTING__ADVICE || c->no_commits)
            assert_string_equal(f->alert_id, "");
        else if (c->alerting == WF__DOCTOR_ALERTING__OWN_ALERT)
            assert_string_equal(f->alert_id, own_alert(row)->id);
        else
            assert_alert_of(f);
        return;
    }
    fail_msg("%s is not among the findings:%s", row->code, others);
}

// Returns the ID and key of the newest open self-monitoring alert, or "".
static const char *newest_self_alert(void)
{
    const Wf__ListAlertsResponse *r = parse_json(&wf__list_alerts_response__descriptor,
                                                 call("AlertService/ListAlerts", "{'open':true}"));
    for (size_t i = 0; i < r->n_alerts; i++)
        if (wf_is_self_alert(r->alerts[i]))
            return TEXT("%s %s", r->alerts[i]->id, r->alerts[i]->signal->key);
    return "";
}

// A rule with a longer delay must not open a second alert for the same fault.
static void assert_no_later_alert(void)
{
    const char *first = newest_self_alert();
    assert_string_not_equal(first, "");
    pass_time(10 * MINUTE_MS);
    settle();
    assert_string_equal(newest_self_alert(), first);
}

static void try_case(const struct wf_problem *row, const struct problem_case *c)
{
    if (!c) {
        fail_msg("%s has no case: add one in tests/api/doctor/codes", row->code);
        return;
    }
    if (c->prepare)
        c->prepare();
    settle();
    assert_healthy(row, "before the fault");

    c->set(true);
    settle();
    if (c->only_alert)
        assert_has(own_alert(row)->signal->summary, c->words);
    else
        assert_listed(row, c);
    if (c->alerting != WF__DOCTOR_ALERTING__ADVICE && !c->no_commits && !c->ends_by_itself)
        assert_no_later_alert();

    c->set(false);
    settle();
    assert_healthy(row, "after the repair");
}

static void raise_and_clear(void **state)
{
    const struct wf_problem *row = *state;
    try_case(row, case_of(row->code));
}

static void hung_work_is_found_by_its_age(void **state)
{
    (void)state;
    try_case(&wf_problems[WF_PROBLEM_RENEWAL_FAILING], &hung_order_case);
    try_case(&wf_problems[WF_PROBLEM_BACKUPS_UNSAFE], &hung_upload_case);
}

static void check_from(const char *member, const char *provider, const char *state)
{
    command(member, "sounding", "{'provider':'%s','state':'SOUNDING_STATE_%s'}", provider, state);
}

static void providers_that_fail_from_one_server_share_an_alert(void **state)
{
    (void)state;
    check_from("syd-1", "sms", "FAILING");
    check_from("syd-1", "voice", "FAILING");
    settle();
    assert_string_equal(newest_self_alert(), "ALT-1 problem/providers-failing-from/syd-1");
    assert_has(open_alert("problem/")->signal->summary, "1 more provider fails only from syd-1");
    check_from("syd-1", "sms", "GOOD");
    settle();
    assert_has(newest_self_alert(), "ALT-1 ");

    report_health_checks("email", "FAILING", "its certificate has expired");
    settle();
    assert_string_equal(newest_self_alert(), "ALT-2 problem/provider-failing/email");
    assert_null(strstr(open_alert("problem/")->signal->details, "secret"));
    report_health_checks("email", "GOOD", "");
    check_from("syd-1", "voice", "GOOD");
    settle();
    assert_string_equal(newest_self_alert(), "");
}

static void a_later_provider_joins_the_open_alert_of_its_server(void **state)
{
    (void)state;
    check_from("syd-1", "voice", "FAILING");
    settle();
    check_from("syd-1", "sms", "FAILING");
    settle();
    assert_string_equal(newest_self_alert(), "ALT-1 problem/provider-failing/voice");
    check_from("iad-1", "email", "FAILING");
    settle();
    assert_string_equal(newest_self_alert(), "ALT-2 problem/provider-failing/email");
}

static void an_old_alert_of_one_provider_hides_no_blocked_server(void **state)
{
    (void)state;
    report_health_checks("email", "FAILING", "its certificate has expired");
    settle();
    report_health_checks("email", "GOOD", "");
    check_from("syd-1", "email", "FAILING");
    check_from("syd-1", "sms", "FAILING");
    check_from("syd-1", "voice", "FAILING");
    settle();
    assert_string_equal(newest_self_alert(), "ALT-2 problem/providers-failing-from/syd-1");
}

static int set_up(void **state)
{
    (void)state;
    cluster_open();
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    cluster_close();
    return 0;
}

int main(int argc, char **argv)
{
    struct wf_problem rows[WF_PROBLEM_CODES]; // cmocka's state cannot be const
    struct CMUnitTest tests[] = {
        [WF_PROBLEM_CODES] =
            cmocka_unit_test_setup_teardown(hung_work_is_found_by_its_age, set_up, tear_down),
        cmocka_unit_test_setup_teardown(providers_that_fail_from_one_server_share_an_alert, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(an_old_alert_of_one_provider_hides_no_blocked_server,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_later_provider_joins_the_open_alert_of_its_server, set_up,
                                        tear_down)};
    for (size_t i = 0; i < WF_PROBLEM_CODES; i++) {
        rows[i] = wf_problems[i];
        tests[i] = (struct CMUnitTest){rows[i].code, raise_and_clear, set_up, tear_down, &rows[i]};
    }
    if (argc > 1)
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, mock_parser_start, mock_parser_remove);
}
