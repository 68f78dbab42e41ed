// SPDX-License-Identifier: Apache-2.0
// The record read over several pages.
#include "check.h"

#include <string.h>

#include "cli/core/cli.h"
#include "proto/time.h"
#include "run_cli.h"
#include "watchfire/v1/log.pb-c.h"

// Three pages with one event each: of now, of an hour ago, of two hours ago.
static void list_events(void *ctx, struct wf_call *call)
{
    (void)ctx;
    const Wf__ListEventsRequest *r = (const void *)wf_call_request(call);
    Wf__ListEventsResponse a = WF__LIST_EVENTS_RESPONSE__INIT;
    Wf__Event e = WF__EVENT__INIT, *list[] = {&e};
    Google__Protobuf__Timestamp at = GOOGLE__PROTOBUF__TIMESTAMP__INIT;
    static const char *const next[] = {"1", "2", ""};
    int page = *r->page_token ? r->page_token[0] - '0' : 0;
    at.seconds = wf_clock_unix_ms() / 1000 - page * 3600;
    e.seq = 8 - (uint64_t)page;
    e.at = &at;
    a.n_events = 1;
    a.events = list;
    a.next_page_token = next[page];
    wf_call_reply(call, &a.base);
}

static void all_pages_are_shown(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "log", "show", "--all", "-q"), 0);
    assert_string_equal(out, "8\n7\n6\n");
}

static void what_was_said_since_a_time_is_shown_in_order(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "log", "show", "--since", "90m", "-q"), 0);
    assert_string_equal(out, "7\n8\n");
    assert_int_equal(RUN(NULL, "log", "show", "--since", "30", "-q"), 0);
    assert_string_equal(out, "8\n");
    assert_int_equal(RUN(NULL, "log", "show", "--since", "90m", "--newest", "-q"), 0);
    assert_string_equal(out, "8\n7\n");
    assert_int_equal(RUN(NULL, "log", "show", "--since", "noon"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "\"noon\" is not a time such as 45m, 2h or 1d"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_pages_are_shown),
        cmocka_unit_test(what_was_said_since_a_time_is_shown_in_order),
    };
    run_cli_begin(list_events);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    return failed;
}
