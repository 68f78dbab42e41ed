// SPDX-License-Identifier: Apache-2.0
// Writes against a server whose dry runs fail.
#include "check.h"

#include <string.h>

#include "cli/core/exit.h"
#include "run_cli.h"
#include "watchfire/v1/service.pb-c.h"

static int deletions;

static void on_call(void *ctx, struct wf_call *call)
{
    Wf__DeleteServiceResponse response = WF__DELETE_SERVICE_RESPONSE__INIT;
    (void)ctx;
    deletions++;
    wf_call_reply(call, &response.base);
}

static void a_failed_dry_run_does_not_stop_the_write(void **state)
{
    (void)state;
    deletions = 0;
    assert_int_equal(RUN(NULL, "service", "delete", "shop", "-y"), WF_CLI_EXIT_OK);
    assert_int_equal(deletions, 1);
    assert_non_null(strstr(errors, "consequences of this change are unknown"));
}

static void a_requested_dry_run_never_becomes_a_write(void **state)
{
    (void)state;
    deletions = 0;
    assert_int_equal(RUN(NULL, "service", "delete", "shop", "-y", "--dry-run"),
                     WF_CLI_EXIT_REFUSED);
    assert_int_equal(deletions, 0);
}

static void a_person_learns_that_nothing_was_checked(void **state)
{
    static const char *const words[] = {"service", "delete", "shop", NULL};
    static const char *const script[][2] = {{"Continue?", "n\n"}, {NULL, NULL}};
    (void)state;
    assert_int_equal(run_at_terminal(words, script), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(screen, "consequences of this change are unknown"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failed_dry_run_does_not_stop_the_write),
        cmocka_unit_test(a_requested_dry_run_never_becomes_a_write),
        cmocka_unit_test(a_person_learns_that_nothing_was_checked),
    };
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    return failed;
}
