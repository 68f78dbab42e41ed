// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "cluster/replication/node/clock_bounds.h"

enum { NOW = 1000, HOURS = 100 };

static void expect(wf_unix_ms t, wf_unix_ms held, unsigned voters, unsigned n,
                   const wf_unix_ms *exact)
{
    struct wf_clock_bounds clocks[5];

    for (unsigned i = 0; i < n; i++)
        clocks[i] = (struct wf_clock_bounds){exact[i], exact[i]};
    assert_int_equal(wf_clock_hold(wf_clock_majority(clocks, n, voters), t), held);
}

#define HELD(t, held, voters, ...)                                                                 \
    expect(t, held, voters, sizeof((wf_unix_ms[]){__VA_ARGS__}) / sizeof(wf_unix_ms),              \
           (wf_unix_ms[]){__VA_ARGS__})

static void a_minority_moves_nothing(void **state)
{
    (void)state;
    HELD(NOW, NOW, 3, NOW, NOW, NOW + HOURS);
    HELD(NOW, NOW, 3, NOW - HOURS, NOW, NOW);
    HELD(NOW, NOW, 3, NOW + HOURS, NOW, NOW - HOURS);
    HELD(NOW, NOW, 5, NOW + HOURS, NOW + HOURS, NOW, NOW, NOW);
    HELD(NOW, NOW, 5, NOW - HOURS, NOW + HOURS, NOW, NOW, NOW);
}

static void a_majority_is_followed_both_ways(void **state)
{
    (void)state;
    HELD(NOW + HOURS, NOW, 3, NOW, NOW, NOW + HOURS);
    HELD(NOW - HOURS, NOW, 3, NOW, NOW, NOW + HOURS);
    HELD(NOW - HOURS, NOW, 1, NOW);
    HELD(NOW + HOURS, NOW, 1, NOW);
}

static void where_two_differ_time_goes_on_between_them(void **state)
{
    (void)state;
    HELD(NOW, NOW, 2, NOW, NOW + HOURS);
    HELD(NOW, NOW, 3, NOW - HOURS, NOW);
    HELD(NOW - HOURS, NOW, 3, NOW, NOW + HOURS);
    HELD(NOW + 2 * HOURS, NOW + HOURS, 2, NOW, NOW + HOURS);
}

static void too_few_say_nothing(void **state)
{
    (void)state;
    HELD(NOW, NOW, 3, NOW + HOURS);
    HELD(NOW, NOW, 2, NOW - HOURS);
}

static void assert_bounds(struct wf_clock_bounds b, wf_unix_ms least, wf_unix_ms most)
{
    assert_int_equal(b.least, least);
    assert_int_equal(b.most, most);
}

static void what_is_known_badly_bounds_little(void **state)
{
    struct wf_clock_bounds three[] = {{NOW, NOW}, {NOW - 5, NOW + 40}, {NOW - 30, NOW + 6}};
    struct wf_clock_bounds two[] = {{NOW, NOW}, {NOW - 5, NOW + 40}};

    (void)state;
    assert_bounds(wf_clock_majority(three, 3, 3), NOW - 5, NOW + 6);
    assert_bounds(wf_clock_majority(two, 2, 3), NOW - 5, NOW + 40);
}

static void measurements_narrow_each_other_down_until_the_clock_is_set(void **state)
{
    struct wf_clock_bounds far = {NOW - 50, NOW + 50}, late = {NOW - 900, NOW + 10};

    (void)state;
    assert_bounds(wf_clock_measured(far, late), NOW - 50, NOW + 10);
    assert_bounds(wf_clock_measured(late, far), NOW - 50, NOW + 10);
    assert_bounds(wf_clock_measured(far, (struct wf_clock_bounds){NOW + HOURS, NOW + HOURS + 9}),
                  NOW + HOURS, NOW + HOURS + 9);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_minority_moves_nothing),
        cmocka_unit_test(a_majority_is_followed_both_ways),
        cmocka_unit_test(where_two_differ_time_goes_on_between_them),
        cmocka_unit_test(too_few_say_nothing),
        cmocka_unit_test(what_is_known_badly_bounds_little),
        cmocka_unit_test(measurements_narrow_each_other_down_until_the_clock_is_set),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
