// SPDX-License-Identifier: Apache-2.0
// The true time is 0 here.
#include "delivery/degraded/spool_time.h"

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

// The cluster resolves an alert in second 80. In second 90 fra hears a leader, and then spools a firing
// that it dates to second 70. It restarts before the merge, so it never sees its time jump.
static void spool_a_firing_dated_before_the_resolve(bool time_unknown)
{
    heal();
    nodes[FRA].dead = true;
    run(10);
    fire("a");
    got("10 sam NTFY ALT-1");
    run(80);
    intake("RESOLVE", "a");
    run(90);
    wf_gasp_beat(nodes[FRA].g, &(struct wf_gasp_moment){.now = rig.began + 70000,
                                                        .quorum = true,
                                                        .time_unknown = time_unknown});
    fire_at(FRA, "a");
    end(FRA);
    start(FRA);
    nodes[FRA].dead = false;
    run(100);
}

static void a_quorum_without_the_time_does_not_confirm_a_slow_clock(void **state)
{
    (void)state;
    spool_a_firing_dated_before_the_resolve(true);
    got("91 sam NTFY ALT-2");
}

static void a_firing_with_a_confirmed_time_is_dropped(void **state)
{
    (void)state;
    spool_a_firing_dated_before_the_resolve(false);
    assert_int_equal(recorded("ALT-1 was resolved after it"), 1);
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
        CASE(a_quorum_without_the_time_does_not_confirm_a_slow_clock),
        CASE(a_firing_with_a_confirmed_time_is_dropped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
