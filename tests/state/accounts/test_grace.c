// SPDX-License-Identifier: Apache-2.0
// The hour between a deactivation and the offboarding counts only time in which the user can be reactivated.
#include "deactivation_rig.h"

static void time_without_a_quorum_does_not_count(void **state)
{
    (void)state;
    deactivate("sam");
    until(HOUR / 2);
    stall_until(2 * HOUR);
    assert_int_equal(state_of("sam"), STATE(DEACTIVATED));
    until(2 * HOUR + HOUR / 2 - 1);
    assert_int_equal(state_of("sam"), STATE(DEACTIVATED));
    until(2 * HOUR + HOUR / 2 + 60);
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));
    assert_int_equal(wf_due_at(DB, WF_DUE_GRACE, ""), 0);
}

static void nor_does_an_outage_in_the_last_minute(void **state)
{
    (void)state;
    deactivate("sam");
    until(20);
    deactivate("tia");
    until(HOUR - 5);
    stall_until(2 * HOUR);
    until(2 * HOUR + 5);
    assert_int_equal(state_of("sam"), STATE(DEACTIVATED));
    assert_int_equal(state_of("tia"), STATE(DEACTIVATED));
    until(2 * HOUR + 80);
    assert_int_equal(state_of("sam"), STATE(OFFBOARDED));
    assert_int_equal(state_of("tia"), STATE(OFFBOARDED));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(time_without_a_quorum_does_not_count),
        PAGING_TEST(nor_does_an_outage_in_the_last_minute),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
