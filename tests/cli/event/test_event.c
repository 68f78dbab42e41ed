// SPDX-License-Identifier: Apache-2.0
// watchfire event: Nagios' words, every node in turn, and what waits comes in order.
#include "check.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/exit.h"
#include "fake_node.h"
#include "run_cli.h"

#define EVENT(...) RUN(NULL, "event", "-k", "good", __VA_ARGS__)

static struct testcert_dir certs, spool;
static char endpoints[200];
static int statuses[2];               // of the two nodes
static bool limited;                  // the key "loud" is over its limit
static char taken[4096], last[16384]; // the keys of all events that were taken; the last one

static void enqueue(void *ctx, struct wf_request *r, const char *const *parts)
{
    const char *key = "", *dedup = "";
    json_t *e = json_loadb((const char *)r->body.data, r->body.len, 0, NULL);
    int status = *(int *)ctx;
    (void)parts;
    if (json_unpack(e, "{ssss}", "routing_key", &key, "dedup_key", &dedup) != 0 ||
        strcmp(key, "bad") == 0)
        status = 400;
    if (limited && strcmp(key, "loud") == 0 && strcmp(dedup, "a") == 0)
        status = 429;
    if (status == 202) {
        snprintf(taken + strlen(taken), sizeof taken - strlen(taken), "%s ", dedup);
        snprintf(last, sizeof last, "%.*s", (int)r->body.len, (const char *)r->body.data);
    }
    json_decref(e);
    wf_request_reply_text(r, status, "as \033 told");
}

static int set_up(void **state)
{
    (void)state;
    spool = testcert_new();
    statuses[0] = statuses[1] = 202;
    *taken = '\0';
    run_cli_ask(&certs, endpoints);
    return setenv("WATCHFIRE_SPOOL", spool.path, 1);
}

static int tear_down(void **state)
{
    (void)state;
    testcert_remove(&spool);
    return 0;
}

static void nagios_is_understood(void **state)
{
    (void)state;
    assert_int_equal(
        EVENT("-a", "PROBLEM", "-s", "DOWN", "--dedup", "a", "--summary", "caf\xe9 gone"), 0);
    assert_non_null(strstr(last, "\"event_action\":\"trigger\""));
    assert_non_null(strstr(last, "\"severity\":\"critical\""));
    assert_non_null(strstr(last, "\"summary\":\"caf gone\""));
    assert_string_equal(out, ""); // cron would mail it
    assert_string_equal(errors, "");
    assert_int_equal(EVENT("-a", "ACKNOWLEDGEMENT", "-s", "UNKNOWN", "--dedup", "b"), 0);
    assert_non_null(strstr(last, "\"acknowledge\""));
    assert_non_null(strstr(last, "\"error\""));
    assert_int_equal(EVENT("-a", "RECOVERY", "--dedup", "c"), 0);
    assert_non_null(strstr(last, "\"resolve\""));
    assert_int_equal(EVENT("-a", "DOWNTIMESTART", "--dedup", "d"), 0);
    assert_int_equal(EVENT("-a", "reslove", "--dedup", "e"), WF_CLI_EXIT_USAGE);
    assert_int_equal(EVENT("-a", "resolve", "--summary", "which?"), WF_CLI_EXIT_USAGE);
    assert_string_equal(taken, "a b c ");
}

static void the_end_of_downtime_or_flapping_reports_the_state(void **state)
{
    (void)state;
    assert_int_equal(EVENT("-a", "DOWNTIMEEND", "-s", "OK", "--dedup", "a"), 0);
    assert_int_equal(EVENT("-a", "FLAPPINGSTOP", "-s", "UP", "--dedup", "b"), 0);
    assert_non_null(strstr(last, "\"resolve\""));
    assert_int_equal(EVENT("-a", "DOWNTIMEEND", "-s", "CRITICAL", "--dedup", "c"), 0);
    assert_int_equal(EVENT("-a", "FLAPPINGSTART", "-s", "OK", "--dedup", "d"), 0);
    assert_int_equal(EVENT("-a", "DOWNTIMEEND", "-s", "OK", "--summary", "no key"), 0);
    assert_int_equal(EVENT("-a", "FLAPPINGEND", "-s", "CRITICAL", "--dedup", "e"), 0);
    assert_non_null(strstr(last, "\"trigger\""));
    assert_string_equal(taken, "a b e ");
}

static void long_texts_are_cut_and_long_keys_stay_apart(void **state)
{
    (void)state;
    static char text[100000];
    memset(text, 'x', sizeof text - 1);
    assert_int_equal(EVENT("--dedup", text, "--summary", text, "--details", text), 0);
    assert_int_equal(EVENT("--dedup", text + 1), 0);
    assert_int_equal(EVENT("--dedup", text), 0);
    assert_int_equal(EVENT("--summary", ""), 0); // gets a key of its own
    assert_int_equal(strlen(taken), 4 * 65);
    assert_memory_not_equal(taken, taken + 65, 64);
    assert_memory_equal(taken, taken + 2 * 65, 64);
}

static void every_node_is_asked(void **state)
{
    (void)state;
    statuses[0] = 503;
    assert_int_equal(EVENT("--dedup", "a"), 0);
    statuses[0] = 400; // it lags, and does not know the key yet
    assert_int_equal(EVENT("--dedup", "b"), 0);
    assert_string_equal(taken, "a b ");
}

static void what_waits_comes_first_and_a_refused_one_holds_up_nothing(void **state)
{
    (void)state;
    run_cli_ask(&certs, "127.0.0.1:1");
    assert_int_equal(EVENT("--dedup", "a", "--timeout", "1"), WF_CLI_EXIT_UNREACHABLE);
    assert_int_equal(RUN(NULL, "event", "-k", "bad", "--dedup", "b", "--timeout", "1"),
                     WF_CLI_EXIT_UNREACHABLE);
    assert_non_null(strstr(errors, "2 events wait in"));
    run_cli_ask(&certs, endpoints);
    assert_int_equal(EVENT("--dedup", "c"), WF_CLI_EXIT_REFUSED);
    assert_non_null(strstr(errors, "answered 400: as ? told"));
    assert_int_equal(RUN(NULL, "event", "--flush"), 0);
    assert_string_equal(taken, "a c ");
}

static void a_key_over_its_limit_holds_up_only_its_own(void **state)
{
    (void)state;
    limited = true;
    assert_int_equal(RUN(NULL, "event", "-k", "loud", "--dedup", "a"), WF_CLI_EXIT_UNREACHABLE);
    assert_int_equal(RUN(NULL, "event", "-k", "loud", "--dedup", "b"), WF_CLI_EXIT_UNREACHABLE);
    assert_int_equal(EVENT("--dedup", "c"), WF_CLI_EXIT_UNREACHABLE);
    limited = false;
    assert_int_equal(RUN(NULL, "event", "--flush"), 0);
    assert_string_equal(taken, "c a b ");
}

static void without_a_spool_the_event_is_still_sent(void **state)
{
    (void)state;
    assert_int_equal(EVENT("--dedup", "a", "--spool", "/dev/null/spool"), 0);
    assert_non_null(strstr(errors, "sent without the spool"));
    assert_string_equal(taken, "a ");
    run_cli_ask(&certs, "127.0.0.1:1");
    assert_int_equal(EVENT("--dedup", "b", "--spool", "/dev/null/spool", "--timeout", "1"),
                     WF_CLI_EXIT_LOCAL);
    assert_non_null(strstr(errors, "the event is lost"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(nagios_is_understood, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_end_of_downtime_or_flapping_reports_the_state, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(long_texts_are_cut_and_long_keys_stay_apart, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(every_node_is_asked, set_up, tear_down),
        cmocka_unit_test_setup_teardown(what_waits_comes_first_and_a_refused_one_holds_up_nothing,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_key_over_its_limit_holds_up_only_its_own, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(without_a_spool_the_event_is_still_sent, set_up, tear_down),
    };
    const struct wf_http_route route = {
        .method = "POST", .path = "/v2/enqueue", .body_max = sizeof last, .fn = enqueue};
    struct fake_node *nodes[2];
    certs = fake_node_certs();
    for (int i = 0; i < 2; i++) {
        nodes[i] = fake_node_start(&certs, NULL, &statuses[i]);
        fake_node_route(nodes[i], &route);
    }
    snprintf(endpoints, sizeof endpoints, "127.0.0.1:1,%s,%s", fake_node_address(nodes[0]),
             fake_node_address(nodes[1]));
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fake_node_stop(nodes[0]);
    fake_node_stop(nodes[1]);
    testcert_remove(&certs);
    run_cli_free();
    return failed;
}
