// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/heap_trim.h"

#include "check.h"

enum { MIB = 1024 * 1024 };

static bool look(struct wf_heap_trim *t, size_t mib)
{
    return wf_heap_trim_due(t, mib * MIB, mib * MIB);
}

static void when_most_is_free(void **state)
{
    struct wf_heap_trim t = {0};
    (void)state;
    for (size_t n = 0; n <= 100; n += 10)
        assert_false(look(&t, n));
    assert_false(look(&t, 100));
    assert_false(look(&t, 60));
    assert_false(look(&t, 60)); // most is held
    assert_false(look(&t, 30)); // more is being given back
    assert_false(look(&t, 1));
    assert_true(look(&t, 1));
    assert_false(look(&t, 1)); // once
}

static void a_burst_between_two_looks_counts(void **state)
{
    struct wf_heap_trim t = {0};
    (void)state;
    assert_false(look(&t, 1));
    assert_true(wf_heap_trim_due(&t, MIB, 100 * MIB));
    assert_false(look(&t, 1));
}

static void a_little_is_not_worth_it(void **state)
{
    struct wf_heap_trim t = {0};
    (void)state;
    assert_false(look(&t, 15));
    assert_false(look(&t, 0));
    assert_false(look(&t, 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(when_most_is_free),
        cmocka_unit_test(a_burst_between_two_looks_counts),
        cmocka_unit_test(a_little_is_not_worth_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
