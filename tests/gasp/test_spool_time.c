// SPDX-License-Identifier: Apache-2.0
// The true time is 0 here.
#include "gasp/spool_time.h"

#include "gasp_rig.h"

enum { HOUR = 3600000 };
static struct wf_spool_time t;

#define follow(...) wf_spool_time_follow(&t, &(struct wf_time_sources){__VA_ARGS__})

static void a_quorum_outvotes_the_machine(void **state)
{
    (void)state;
    wf_spool_time_init(&t, HOUR, 7);
    follow(.machine = HOUR, .quorum = true, .applied = 7);
    follow(.machine = HOUR, .cluster = -HOUR, .applied = 7);
    assert_int_equal(t.base, 0);
    assert_false(t.in_doubt);
}

static void the_last_entry_sets_nothing_back(void **state)
{
    (void)state;
    wf_spool_time_init(&t, 0, 7);
    follow(.cluster = -HOUR, .cluster_unknown = true, .quorum = true, .applied = 7);
    assert_int_equal(t.base, 0);
}

static void nor_do_a_thiefs_heartbeats(void **state)
{
    (void)state;
    wf_spool_time_init(&t, 0, 7);
    follow(.cluster = -HOUR, .quorum = true, .applied = 7);
    follow(.cluster = -HOUR, .applied = 7, .behind = true);
    assert_int_equal(t.base, 0);
}

static void his_entry_leaves_the_time_in_doubt(void **state)
{
    (void)state;
    wf_spool_time_init(&t, 0, 7);
    follow(.cluster = -HOUR, .quorum = true, .applied = 8);
    follow(.cluster = -HOUR, .applied = 8, .behind = true);
    assert_true(t.in_doubt);
}

static void a_clock_that_was_mended_is_no_floor(void **state)
{
    (void)state;
    wf_spool_time_init(&t, 12 * HOUR, 7);
    follow(.machine = 12 * HOUR, .quorum = true, .applied = 7);
    follow(.applied = 7, .behind = true);
    assert_int_equal(t.base, 0);
    assert_false(t.in_doubt);
}

static void one_that_stays_wrong_leaves_the_time_in_doubt(void **state)
{
    (void)state;
    wf_spool_time_init(&t, 12 * HOUR, 7);
    follow(.machine = 12 * HOUR, .quorum = true, .applied = 7);
    follow(.machine = 12 * HOUR, .applied = 7, .behind = true);
    assert_true(t.in_doubt);
    follow(.applied = 7, .behind = true);
    assert_true(t.in_doubt);
}

static void nor_is_one_that_goes_wrong_later(void **state)
{
    (void)state;
    wf_spool_time_init(&t, 0, 7);
    follow(.machine = HOUR, .applied = 7, .behind = true);
    assert_int_equal(t.base, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_quorum_outvotes_the_machine),
        cmocka_unit_test(the_last_entry_sets_nothing_back),
        cmocka_unit_test(nor_do_a_thiefs_heartbeats),
        cmocka_unit_test(his_entry_leaves_the_time_in_doubt),
        cmocka_unit_test(a_clock_that_was_mended_is_no_floor),
        cmocka_unit_test(nor_is_one_that_goes_wrong_later),
        cmocka_unit_test(one_that_stays_wrong_leaves_the_time_in_doubt),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
