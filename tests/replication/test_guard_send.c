// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "guard_rig.h"

static void a_long_apply_costs_no_leader(void **state)
{
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    rig_start(&r, WF_GUARD_ALL);
    rig_elect(&r);
    rig_complete_all(&r);
    struct raft *raft = &r.guard->raft;
    rig_receive(
        &r, 2,
        (struct wf_msg){.kind = WF_MSG_APPEND_RESULT, .append_result = {wf_raft_term(raft), 0, 2}});
    for (int i = 0; i < 3; i++) {
        rig_pass(&r, 2 * RIG_ELECTION_MS);
        rig_forget(&r);
        wf_guard_keep_alive(r.guard);
        assert_int_equal(rig_count(&r, WF_MSG_APPEND), 1);
        assert_int_equal(rig_last(&r, WF_MSG_APPEND)->append.commit, 2);
        rig_tick(&r);
        assert_int_equal(wf_raft_state(raft), RAFT_LEADER);
    }
    rig_stop(&r);
}

static void a_follower_in_a_long_apply_answers_and_does_not_stand(void **state)
{
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    rig_start(&r, WF_GUARD_ALL);
    rig_append(&r, 2, 1, 1, 1, 1, 2, (uint64_t[]){1, 1});
    rig_complete_all(&r);
    rig_append(&r, 2, 1, 3, 1, 2, 0, NULL);
    rig_pass(&r, 3 * RIG_ELECTION_MS);
    rig_forget(&r);
    wf_guard_keep_alive(r.guard);
    rig_tick(&r);
    assert_int_equal(rig_last(&r, WF_MSG_APPEND_RESULT)->append_result.last_index, 2);
    assert_int_equal(rig_count(&r, WF_MSG_VOTE), 0);
    rig_stop(&r);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_long_apply_costs_no_leader),
        cmocka_unit_test(a_follower_in_a_long_apply_answers_and_does_not_stand),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
