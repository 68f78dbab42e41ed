// SPDX-License-Identifier: Apache-2.0
// `incident hold` and `incident release`: what they ask of a server, and what they tell a person.
#include "check.h"

#include <string.h>

#include "cli/core/exit.h"
#include "fake_node.h"
#include "run_cli.h"
#include "watchfire/v1/incident.pb-c.h"

static int dry_runs, holds;
static bool may_hold_everything;
static char dry_run_id[100], behind[32];

static void answer_hold(struct wf_call *call)
{
    const Wf__HoldPlaceRequest *q = (const void *)wf_call_request(call);
    Wf__HoldPlaceResponse r = WF__HOLD_PLACE_RESPONSE__INIT;
    Wf__PlaceHold hold = WF__PLACE_HOLD__INIT;

    if (q->dry_run)
        snprintf(dry_run_id, sizeof dry_run_id, "%s", q->request_id);
    dry_runs += q->dry_run;
    holds += !q->dry_run && strcmp(dry_run_id, q->request_id) != 0;
    hold.id = "HOLD-3";
    hold.incident_id = q->incident_id;
    hold.place = "eu\033west";
    r.hold = &hold;
    r.alerts = 3;
    r.teams = 2;
    r.services = (const char *[]){"cart", "search"};
    r.n_services = 2;
    r.may_hold_everything = may_hold_everything;
    wf_call_reply(call, &r.base);
}

static void on_call(void *, struct wf_call *call)
{
    const ProtobufCMessage *request = wf_call_request(call);

    if (request->descriptor == &wf__hold_place_request__descriptor) {
        answer_hold(call);
        return;
    }
    if (request->descriptor == &wf__release_alerts_request__descriptor)
        snprintf(behind, sizeof behind, "%s", ((const Wf__ReleaseAlertsRequest *)request)->behind);
    ProtobufCMessage *empty =
        protobuf_c_message_unpack(wf_call_method(call)->response, nullptr, 0, (const uint8_t *)"");
    wf_call_reply(call, empty);
    protobuf_c_message_free_unpacked(empty, nullptr);
}

static int hold_at_terminal(const char *answer, const char *flag)
{
    dry_runs = holds = 0;
    return run_at_terminal(
        (const char *const[]){"incident", "hold", "2", "--match", "region=eu", flag, nullptr},
        (const char *const[][2]){{answer ? "Continue?" : nullptr, answer}, {nullptr, nullptr}});
}

static void a_person_sees_what_would_wait_and_is_asked(void **)
{
    assert_int_equal(hold_at_terminal("n\n", nullptr), WF_CLI_EXIT_USAGE);
    assert_non_null(
        strstr(screen, "INC-2 would hold eu?west. 3 alerts of 2 teams would stop paging"));
    assert_true(dry_runs == 1 && holds == 0);
    assert_int_equal(hold_at_terminal("y\n", nullptr), WF_CLI_EXIT_OK);
    assert_non_null(strstr(screen, "3 alerts of 2 teams wait: cart and search."));
    assert_true(dry_runs == 1 && holds == 1);
    assert_int_equal(hold_at_terminal(nullptr, "-y"), WF_CLI_EXIT_OK);
    assert_true(dry_runs == 0 && holds == 1);
    assert_int_equal(hold_at_terminal(nullptr, "--dry-run"), WF_CLI_EXIT_OK);
    assert_true(dry_runs == 1 && holds == 0);
}

static void a_script_is_warned_too(void **)
{
    may_hold_everything = true;
    assert_int_equal(RUN(nullptr, "incident", "hold", "2", "--match", "region=eu", "-q"), 0);
    may_hold_everything = false;
    assert_string_equal(out, "HOLD-3\n");
    assert_non_null(strstr(errors, "may hold every alert"));
    assert_int_equal(RUN(nullptr, "incident", "hold", "2"), WF_CLI_EXIT_USAGE);
}

static void alerts_are_released_from_a_cause_a_hold_or_an_incident(void **)
{
    static const char *const ids[][2] = {{"9", "ALT-9"}, {"hold-3", "HOLD-3"}, {"INC-2", "INC-2"}};

    for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
        assert_int_equal(RUN(nullptr, "alert", "release", "--behind", ids[i][0]), 0);
        assert_string_equal(behind, ids[i][1]);
    }
    assert_int_equal(RUN(nullptr, "incident", "release", "2"), 0);
    assert_non_null(strstr(out, "Nothing was done"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_person_sees_what_would_wait_and_is_asked),
        cmocka_unit_test(a_script_is_warned_too),
        cmocka_unit_test(alerts_are_released_from_a_cause_a_hold_or_an_incident),
    };
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, nullptr, nullptr);
    run_cli_end();
    return failed;
}
