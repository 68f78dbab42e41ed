// SPDX-License-Identifier: Apache-2.0

#include <stdio.h>
#include <string.h>

#include "base/telemetry/log_limit.h"
#include "check.h"

static uint64_t left_out;

static void the_same_again_is_said_once_and_anything_else_is_news(void **state)
{
    struct wf_repeats r = {0};
    (void)state;
    assert_true(wf_repeats_say(&r, "syd-1", "STRANGER", 0, &left_out));
    assert_false(wf_repeats_say(&r, "syd-1", "STRANGER", 1000, &left_out));
    assert_true(wf_repeats_say(&r, "syd-1", "WRONG_ID", 1000, &left_out));
    assert_true(wf_repeats_say(&r, "iad-1", "STRANGER", 1000, &left_out));
    assert_false(wf_repeats_say(&r, "syd-1", "STRANGER", 2000, &left_out));
    wf_repeats_forget(&r, "syd-1");
    assert_true(wf_repeats_say(&r, "syd-1", "STRANGER", 3000, &left_out));
    assert_false(wf_repeats_say(&r, "iad-1", "STRANGER", 3000, &left_out));
}

static void whoever_is_quiet_for_longest_is_forgotten(void **state)
{
    struct wf_repeats r = {0};
    char who[16];
    (void)state;
    for (int i = 0; i < WF_REPEATS; i++) {
        snprintf(who, sizeof who, "n%d", i);
        assert_true(wf_repeats_say(&r, who, "", 1000 + (uint64_t)i, &left_out));
    }
    assert_false(wf_repeats_say(&r, "n0", "", 2000, &left_out));
    assert_true(wf_repeats_say(&r, "one more", "", 2001, &left_out));
    assert_false(wf_repeats_say(&r, "n0", "", 2002, &left_out));
    assert_true(wf_repeats_say(&r, "n1", "", 2003, &left_out));
}

static void long_names_are_cut(void **state)
{
    struct wf_repeats r = {0};
    char who[1000];
    (void)state;
    memset(who, 'x', sizeof who - 1);
    who[sizeof who - 1] = 0;
    assert_true(wf_repeats_say(&r, who, who, 0, &left_out));
    assert_false(wf_repeats_say(&r, who, who, 1, &left_out));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_again_is_said_once_and_anything_else_is_news),
        cmocka_unit_test(whoever_is_quiet_for_longest_is_forgotten),
        cmocka_unit_test(long_names_are_cut)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
