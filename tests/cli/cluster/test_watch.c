// SPDX-License-Identifier: Apache-2.0
// watchfire watch over nodes that come and go, as a responder sees it.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "fake_node.h"
#include "run_cli.h"
#include "watchfire/v1/log.pb-c.h"

static struct testcert_dir certs;

struct side {
    const char *name;
    const char *ends; // the reason, after one event; NULL: it stays open
};

static void on_call(void *ctx, struct wf_call *call)
{
    const struct side *side = ctx;
    const Wf__WatchEventsRequest *r = (const void *)wf_call_request(call);
    Wf__WatchEventsResponse m = WF__WATCH_EVENTS_RESPONSE__INIT;
    m.node = side->name;
    assert_true(wf_call_send(call, &m.base));
    Wf__Event e = WF__EVENT__INIT;
    e.seq = r->after_seq + 1;
    e.text = "on it";
    m.event = &e;
    assert_true(wf_call_send(call, &m.base));
    if (side->ends) {
        struct wf_err err;
        wf_fail_reason(&err, WF_UNAVAILABLE, wf_reason_of(side->ends), "%s has heard nothing",
                       side->name);
        wf_call_fail(call, &err, NULL);
    }
}

static void who_watches_a_region_that_is_cut_off_is_told_where_it_goes_on(void **state)
{
    (void)state;
    struct side dark = {"fra-1", "BEHIND"}, light = {"iad-1", NULL};
    struct fake_node *a = fake_node_start(&certs, on_call, &dark);
    struct fake_node *b = fake_node_start(&certs, on_call, &light);
    char endpoints[200];
    snprintf(endpoints, sizeof endpoints, "%s,%s", fake_node_address(a), fake_node_address(b));
    run_cli_ask(&certs, endpoints);
    assert_int_equal(RUN(NULL, "watch", "--after", "4", "-n", "2"), 0);
    assert_non_null(strstr(out, "  5  -  on it\n"));
    assert_non_null(strstr(out, "  6  -  on it\n"));
    fake_node_stop(a);
    fake_node_stop(b);
    assert_string_equal(errors, "(fra-1 has heard nothing; looking for another server)\n"
                                "(watching by iad-1, from event 5 on)\n");
}

// A node that was taken over does not drive the terminal of whoever watches it.
static void what_a_node_says_drives_no_terminal(void **state)
{
    (void)state;
    struct side bad = {"fra-1\033[2J", "BEHIND"}, light = {"iad-1\033c", NULL};
    struct fake_node *a = fake_node_start(&certs, on_call, &bad);
    struct fake_node *b = fake_node_start(&certs, on_call, &light);
    char endpoints[200];
    snprintf(endpoints, sizeof endpoints, "%s,%s", fake_node_address(a), fake_node_address(b));
    run_cli_ask(&certs, endpoints);
    assert_int_equal(RUN(NULL, "watch", "--after", "4", "-n", "2"), 0);
    fake_node_stop(a);
    fake_node_stop(b);
    assert_non_null(strstr(errors, "watching by iad-1"));
    assert_null(strchr(errors, '\033'));
}

// A connection that has reached its greatest age is no news.
static void a_connection_that_is_made_anew_is_not_worth_a_word(void **state)
{
    (void)state;
    struct side side = {"fra-1", "DRAINING"};
    struct fake_node *a = fake_node_start(&certs, on_call, &side);
    run_cli_ask(&certs, fake_node_address(a));
    assert_int_equal(RUN(NULL, "watch", "--after", "4", "-n", "2"), 0);
    assert_string_equal(errors, "");
    fake_node_stop(a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_watches_a_region_that_is_cut_off_is_told_where_it_goes_on),
        cmocka_unit_test(what_a_node_says_drives_no_terminal),
        cmocka_unit_test(a_connection_that_is_made_anew_is_not_worth_a_word),
    };
    certs = fake_node_certs();
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_free();
    testcert_remove(&certs);
    return failed;
}
