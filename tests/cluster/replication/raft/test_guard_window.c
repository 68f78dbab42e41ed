// SPDX-License-Identifier: Apache-2.0
// Which entries keep their bytes in memory, and how the others are got back.
#include "check.h"

#include "guard_rig.h"

static struct wf_record ours = {2, WF_RECORD_COMMAND, {(const uint8_t *)"ours....", 8}};
static struct wf_record theirs = {2, WF_RECORD_COMMAND, {(const uint8_t *)"theirs..", 8}};

// A follower that starts with commands 2 to 7, and keeps two in memory.
static void begin(struct rig *r)
{
    rig_init(r, 2, 3);
    r->term = 2;
    r->memory_bytes = 16;
    for (unsigned i = 2; i <= 7; i++)
        rig_add(r, ours.term, ours.type, ours.data);
    rig_start(r, WF_GUARD_ALL);
}

static void offer(struct rig *r, uint64_t prev, uint64_t commit, struct wf_record *record)
{
    rig_receive(r, 3,
                (struct wf_msg){.kind = WF_MSG_APPEND,
                                .append = {2, prev, prev > 1 ? 2 : 1, commit, record, !!record}});
}

static bool in_memory(struct rig *r, uint64_t index)
{
    struct wf_record record;

    assert_true(wf_raft_entry(&r->guard->raft, index, &record));
    return record.data.data != NULL;
}

static void a_start_keeps_the_newest_and_the_memberships(void **state)
{
    struct rig r;
    struct wf_record record;

    (void)state;
    begin(&r);
    for (uint64_t i = 1; i <= 7; i++)
        assert_int_equal(in_memory(&r, i), i == 1 || i >= 6);
    for (uint64_t i = 2; i <= 7; i++) {
        assert_true(wf_guard_entry(r.guard, i, &record));
        assert_memory_equal(record.data.data, ours.data.data, 8);
    }
    assert_int_equal(r.waits, 1);
    assert_false(wf_guard_entry(r.guard, 8, &record));
    rig_stop(&r);
}

static void only_what_is_stored_and_applied_leaves(void **state)
{
    struct rig r;

    (void)state;
    begin(&r);
    for (uint64_t prev = 7; prev < 12; prev++)
        offer(&r, prev, 1, &ours);
    rig_complete_all(&r);
    assert_true(in_memory(&r, 6));
    offer(&r, 12, 11, NULL);
    for (uint64_t i = 6; i <= 12; i++)
        assert_int_equal(in_memory(&r, i), i >= 10);
    for (uint64_t prev = 12; prev < 17; prev++)
        offer(&r, prev, prev + 1, &ours);
    assert_true(in_memory(&r, 13)); // it is committed, and still being written
    rig_stop(&r);
}

// B36
static void an_entry_on_disk_is_compared_with_the_leaders(void **state)
{
    struct rig r;
    struct wf_record record;

    (void)state;
    begin(&r);
    offer(&r, 1, 1, &ours);
    assert_int_equal(r.conflict, 0);
    offer(&r, 2, 1, &theirs);
    assert_int_equal(r.conflict, 3);
    rig_complete_all(&r);
    assert_int_equal(wf_raft_last(&r.guard->raft), 3);
    assert_true(wf_guard_entry(r.guard, 3, &record));
    assert_memory_equal(record.data.data, theirs.data.data, 8);
    assert_false(r.fatal);
    rig_stop(&r);
}

static void what_cannot_be_compared_is_not_acknowledged(void **state)
{
    struct rig r;

    (void)state;
    begin(&r);
    r.unreadable = true;
    offer(&r, 2, 1, &theirs);
    assert_true(r.fatal);
    assert_int_equal(r.n_sent, 0);
    assert_int_equal(r.conflict, 0);
    rig_stop(&r);
}

static void a_stale_record_is_not_taken_for_the_entry(void **state)
{
    struct rig r;
    struct wf_record record;

    (void)state;
    begin(&r);
    r.log[2].term = 1; // entry 3
    assert_true(wf_guard_entry(r.guard, 2, &record));
    assert_false(wf_guard_entry(r.guard, 3, &record));
    assert_true(r.fatal);
    rig_stop(&r);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_start_keeps_the_newest_and_the_memberships),
        cmocka_unit_test(only_what_is_stored_and_applied_leaves),
        cmocka_unit_test(an_entry_on_disk_is_compared_with_the_leaders),
        cmocka_unit_test(what_cannot_be_compared_is_not_acknowledged),
        cmocka_unit_test(a_stale_record_is_not_taken_for_the_entry),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
