// SPDX-License-Identifier: Apache-2.0
#include "base/ratelimit.h"

#include "check.h"

static void a_refusal_takes_nothing(void **state)
{
    struct wf_ratelimit r = {0};
    (void)state;
    assert_true(wf_ratelimit_take(&r, 7, 10));
    assert_false(wf_ratelimit_take(&r, 4, 10));
    assert_false(wf_ratelimit_take(&r, UINT64_MAX, 10));
    assert_true(wf_ratelimit_take(&r, 3, 10));
}

static void a_debt_is_paid_first(void **state)
{
    struct wf_ratelimit r = {0};
    (void)state;
    wf_ratelimit_charge(&r, 15);
    wf_ratelimit_give(&r, 5);
    assert_false(wf_ratelimit_take(&r, 1, 10));
    wf_ratelimit_reset(&r);
    assert_true(wf_ratelimit_take(&r, 10, 10));
}

static void time_refills_up_to_the_burst(void **state)
{
    struct wf_ratelimit r = {0};
    unsigned taken = 0;
    (void)state;
    for (uint64_t ms = 0; ms <= 1000; ms++) {
        wf_ratelimit_refill(&r, ms, 100);
        taken += wf_ratelimit_take(&r, 1, 10);
    }
    assert_int_equal(taken, 110);
    wf_ratelimit_refill(&r, 60000, 100);
    assert_true(wf_ratelimit_take(&r, 10, 10));
    assert_false(wf_ratelimit_take(&r, 1, 10));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_refusal_takes_nothing),
        cmocka_unit_test(a_debt_is_paid_first),
        cmocka_unit_test(time_refills_up_to_the_burst),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
