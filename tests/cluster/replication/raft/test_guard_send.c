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

static void stored_by(struct rig *r, uint64_t follower, uint64_t index)
{
    rig_receive(r, follower,
                (struct wf_msg){.kind = WF_MSG_APPEND_RESULT,
                                .append_result = {wf_raft_term(&r->guard->raft), 0, index}});
}

// Lets heartbeats pass for ms. Returns how many entries node 3 was sent meanwhile.
static unsigned entries_to_3(struct rig *r, unsigned ms)
{
    unsigned n = 0;

    for (unsigned passed = 0; passed < ms; passed += RIG_HEARTBEAT_MS) {
        unsigned appends = 0;

        rig_forget(r);
        rig_pass(r, RIG_HEARTBEAT_MS);
        stored_by(r, 2, 2);
        rig_tick(r);
        for (unsigned i = 0; i < r->n_sent; i++) {
            if (r->sent[i].to == 3 && r->sent[i].msg.kind == WF_MSG_APPEND) {
                appends++;
                n += r->sent[i].msg.append.n;
            }
        }
        assert_int_equal(appends, 1);
    }
    return n;
}

static void a_large_probe_is_not_repeated_while_it_may_be_on_its_way(void **state)
{
    static const uint8_t bytes[160000];
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    for (int i = 0; i < 3; i++)
        rig_add(&r, 1, WF_RECORD_COMMAND, (struct wf_bytes){bytes, sizeof bytes});
    rig_start(&r, WF_GUARD_ALL);
    rig_elect(&r);
    rig_complete_all(&r);
    r.send_rc = WF_UNAVAILABLE; // what was not sent is not waited for
    rig_receive(&r, 3,
                (struct wf_msg){.kind = WF_MSG_APPEND_RESULT,
                                .append_result = {wf_raft_term(&r.guard->raft), 4, 1}});
    r.send_rc = WF_OK;
    assert_int_equal(entries_to_3(&r, RIG_HEARTBEAT_MS), 1);
    assert_int_equal(entries_to_3(&r, 900), 0);
    assert_int_equal(entries_to_3(&r, 200), 1); // it may be lost
    rig_forget(&r);
    stored_by(&r, 3, 2);
    assert_int_equal(rig_last(&r, WF_MSG_APPEND)->append.n, 3); // the rest, and the barrier
    rig_stop(&r);
}

// Node 1 leads, both followers have its barrier at index 2, and neither knows that it is committed.
static void commit_the_barrier(struct rig *r)
{
    rig_init(r, 1, 3);
    rig_start(r, WF_GUARD_ALL);
    rig_elect(r);
    rig_complete_all(r);
    stored_by(r, 2, 2);
    stored_by(r, 3, 2);
    assert_int_equal(wf_raft_commit(&r->guard->raft), 2);
    rig_forget(r);
}

static void let_the_timer_run_out(struct rig *r)
{
    for (struct wf_timer *t; (t = r->once);) {
        r->once = NULL;
        t->fire(t->arg);
    }
}

static void followers_learn_of_a_commit_before_the_next_heartbeat(void **state)
{
    struct rig r;

    (void)state;
    commit_the_barrier(&r);
    let_the_timer_run_out(&r);
    assert_int_equal(rig_count(&r, WF_MSG_APPEND), 2);
    assert_int_equal(rig_last(&r, WF_MSG_APPEND)->append.commit, 2);
    rig_stop(&r);
}

static void a_follower_is_told_of_a_commit_once(void **state)
{
    struct rig r;

    (void)state;
    commit_the_barrier(&r);
    wf_guard_tell_commit(r.guard, 3, 2); // as for a read
    wf_guard_tell_commit(r.guard, 3, 2);
    assert_int_equal(r.n_sent, 1);
    assert_int_equal(r.sent[0].to, 3);
    let_the_timer_run_out(&r);
    assert_int_equal(r.n_sent, 2);
    assert_int_equal(r.sent[1].to, 2);
    rig_stop(&r);
}

static void a_follower_applies_while_its_disk_writes_the_next_entry(void **state)
{
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    rig_start(&r, WF_GUARD_ALL);
    rig_append(&r, 2, 1, 1, 1, 1, 1, (uint64_t[]){1});
    rig_complete_all(&r);
    rig_forget(&r);
    rig_append(&r, 2, 1, 2, 1, 2, 1, (uint64_t[]){1});
    assert_int_equal(wf_raft_applied(&r.guard->raft), 2);
    assert_int_equal(r.n_sent, 0);
    rig_complete_all(&r);
    assert_int_equal(r.n_sent, 1);
    assert_int_equal(rig_last(&r, WF_MSG_APPEND_RESULT)->append_result.last_index, 3);
    rig_stop(&r);
}

static void a_commit_that_overtakes_the_disk_is_not_forgotten(void **state)
{
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    rig_start(&r, WF_GUARD_ALL);
    rig_append(&r, 2, 1, 1, 1, 1, 1, (uint64_t[]){1});
    rig_append(&r, 2, 1, 2, 1, 2, 0, NULL);
    assert_int_equal(wf_raft_applied(&r.guard->raft), 1);
    rig_complete_all(&r);
    assert_int_equal(wf_raft_applied(&r.guard->raft), 2);
    rig_stop(&r);
}

static void a_commit_index_is_forgotten_with_its_leader(void **state)
{
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    rig_start(&r, WF_GUARD_ALL);
    rig_append(&r, 2, 1, 1, 1, 1, 1, (uint64_t[]){1});
    rig_append(&r, 2, 1, 2, 1, 2, 0, NULL);
    rig_append(&r, 3, 2, 2, 1, 1, 0, NULL);
    rig_complete_all(&r);
    assert_int_equal(wf_raft_applied(&r.guard->raft), 1);
    rig_stop(&r);
}

// Two nodes are given terms as high as they take, one of them many times. The other must still hear it.
static void nobody_is_pushed_out_of_reach_by_terms(void **state)
{
    struct rig pushed, other;

    (void)state;
    rig_init(&pushed, 1, 3);
    rig_init(&other, 2, 3);
    rig_start(&pushed, WF_GUARD_ALL);
    rig_start(&other, WF_GUARD_ALL);
    for (uint64_t step = 1ull << 62; step > 0; step /= 2)
        for (int i = 0; i < 2; i++) {
            rig_forget(&pushed);
            rig_append(&pushed, 3, wf_raft_term(&pushed.guard->raft) + step, 1, 1, 1, 0, NULL);
        }
    uint64_t term = wf_raft_term(&pushed.guard->raft);
    assert_in_range(term, RIG_UNIX_MS, 2 * RIG_UNIX_MS);
    rig_pass(&other, 1);
    rig_append(&other, 1, term + 1, 1, 1, 1, 0, NULL);
    assert_int_equal(wf_raft_term(&other.guard->raft), term + 1);
    rig_stop(&pushed);
    rig_stop(&other);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_long_apply_costs_no_leader),
        cmocka_unit_test(a_large_probe_is_not_repeated_while_it_may_be_on_its_way),
        cmocka_unit_test(a_follower_in_a_long_apply_answers_and_does_not_stand),
        cmocka_unit_test(followers_learn_of_a_commit_before_the_next_heartbeat),
        cmocka_unit_test(a_follower_is_told_of_a_commit_once),
        cmocka_unit_test(a_follower_applies_while_its_disk_writes_the_next_entry),
        cmocka_unit_test(a_commit_that_overtakes_the_disk_is_not_forgotten),
        cmocka_unit_test(a_commit_index_is_forgotten_with_its_leader),
        cmocka_unit_test(nobody_is_pushed_out_of_reach_by_terms),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
