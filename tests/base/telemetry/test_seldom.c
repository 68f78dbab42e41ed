// SPDX-License-Identifier: Apache-2.0

#include "base/telemetry/log_limit.h"
#include "check.h"

static void once_an_hour_with_what_was_left_out(void **state)
{
    struct wf_seldom s = {0};
    uint64_t left_out = 7;
    (void)state;
    assert_true(wf_seldom(&s, 0, &left_out));
    assert_int_equal(left_out, 0);
    for (uint64_t ms = 1000; ms < WF_SELDOM_AGAIN_MS; ms += 1000)
        assert_false(wf_seldom(&s, ms, &left_out));
    assert_true(wf_seldom(&s, WF_SELDOM_AGAIN_MS, &left_out));
    assert_int_equal(left_out, 3599);
    assert_false(wf_seldom(&s, WF_SELDOM_AGAIN_MS + 1, &left_out));
}

static void after_a_pause_it_is_news(void **state)
{
    struct wf_seldom s = {0};
    uint64_t left_out, ms = 1000;
    (void)state;
    assert_true(wf_seldom_is_over(&s, ms));
    assert_true(wf_seldom(&s, ms, &left_out));
    assert_false(wf_seldom(&s, ms += WF_SELDOM_PAUSE_MS - 1, &left_out));
    assert_false(wf_seldom_is_over(&s, ms));
    assert_true(wf_seldom(&s, ms += WF_SELDOM_PAUSE_MS, &left_out));
    assert_int_equal(left_out, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(once_an_hour_with_what_was_left_out),
                                       cmocka_unit_test(after_a_pause_it_is_news)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
