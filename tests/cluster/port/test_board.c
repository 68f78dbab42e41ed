// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/board.h"

#include <string.h>

#include "check.h"

static void the_board_tells_the_age(void **state)
{
    struct wf_view view = {.ready = true, .leader = "fra-1"}, seen;
    struct wf_board b;
    (void)state;
    wf_board_init(&b);
    assert_int_equal(wf_board_age_ms(&b), -1);
    b.current_at = wf_clock_mono_ns() - 5000000000;
    assert_true(wf_board_age_ms(&b) >= 5000);
    wf_board_view(&b, &seen);
    assert_false(seen.ready);
    assert_string_equal(seen.reason, "the node is starting");
    wf_board_set_view(&b, &view);
    wf_board_view(&b, &seen);
    assert_true(seen.ready);
    assert_string_equal(seen.leader, "fra-1");
    wf_board_destroy(&b);
}

static void a_loop_that_stands_still_serves_nothing(void **state)
{
    struct wf_view view = {.ready = true, .leading = true}, seen;
    struct wf_board b;
    (void)state;
    wf_board_init(&b);
    wf_board_set_view(&b, &view);
    b.turned_at = wf_clock_mono_ns() - (WF_LOOP_STUCK_MS + 1000) * (wf_mono_ns)1000000;
    wf_board_view(&b, &seen);
    assert_false(seen.ready);
    assert_false(seen.leading);
    assert_non_null(strstr(seen.reason, "been stalled for 4 s"));
    assert_null(strstr(seen.reason, "disk"));
    assert_null(strstr(seen.reason, "entry"));
    b.applying = 7;
    wf_board_view(&b, &seen);
    assert_non_null(strstr(seen.reason, "while applying log entry 7"));
    b.turned_at = wf_clock_mono_ns();
    wf_board_view(&b, &seen);
    assert_true(seen.ready);
    wf_board_destroy(&b);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_board_tells_the_age),
        cmocka_unit_test(a_loop_that_stands_still_serves_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
