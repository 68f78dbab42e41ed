// SPDX-License-Identifier: Apache-2.0
// A leader serves a follower from its disk, and whatever happens while it reads.
#include "check.h"

#include <string.h>

#include "guard_rig.h"

// The linker sends our objects' malloc here (CMakeLists.txt). So many bytes are refused, and more.
static size_t too_much = SIZE_MAX;

void *__real_malloc(size_t n);
void *__wrap_malloc(size_t n);

void *__wrap_malloc(size_t n)
{
    return n >= too_much ? NULL : __real_malloc(n);
}

enum { SIZE = 1000, LAST = 41, BARRIER = LAST + 1, TERM = 2, BEHIND = 3 };

static void answer(struct rig *r, uint64_t from, uint64_t rejected, uint64_t last)
{
    rig_receive(r, from,
                (struct wf_msg){.kind = WF_MSG_APPEND_RESULT,
                                .append_result = {wf_raft_term(&r->guard->raft), rejected, last}});
}

static void heartbeat(struct rig *r)
{
    rig_pass(r, RIG_HEARTBEAT_MS);
    answer(r, 2, 0, wf_raft_last(&r->guard->raft));
    rig_tick(r);
}

// Returns how many entries node BEHIND was sent since the last call. They must begin at *next, which
// moves on, and each piece must have the bytes of its first entry.
static unsigned sent(struct rig *r, uint64_t *next)
{
    unsigned n = 0;

    for (unsigned i = 0; i < r->n_sent; i++) {
        const struct wf_msg_append *a = &r->sent[i].msg.append;

        if (r->sent[i].to != BEHIND || r->sent[i].msg.kind != WF_MSG_APPEND || a->n == 0)
            continue;
        assert_int_equal(a->prev_index + 1, *next);
        assert_int_equal(a->prev_term, 1);
        assert_int_equal(r->sent[i].first_byte, *next <= LAST ? *next : 0);
        *next += a->n;
        n += a->n;
    }
    rig_forget(r);
    return n;
}

static unsigned sent_from(struct rig *r, uint64_t first)
{
    return sent(r, &first);
}

// Node 1 leads, with commands 2 to LAST of which the last three are in memory; a piece has two. Node
// BEHIND has said that it has entry 1 only.
static void begin(struct rig *r)
{
    static uint8_t bytes[LAST + 1][SIZE];

    rig_init(r, 1, 3);
    r->memory_bytes = 3 * SIZE + 100;
    r->piece_bytes = 2 * SIZE + 100;
    for (unsigned i = 2; i <= LAST; i++)
        rig_add(r, 1, WF_RECORD_COMMAND, (struct wf_bytes){memset(bytes[i], (int)i, SIZE), SIZE});
    rig_start(r, WF_GUARD_ALL);
    rig_elect(r);
    rig_complete_all(r);
    answer(r, 2, 0, BARRIER);
    assert_int_equal(wf_raft_applied(&r->guard->raft), BARRIER);
    answer(r, BEHIND, LAST, 1);
    rig_forget(r);
}

// The follower has taken the probe, entry 2, and the first whole piece is being read.
static void begin_feeding(struct rig *r)
{
    begin(r);
    heartbeat(r);
    assert_int_equal(sent_from(r, 2), 0);
    rig_complete_all(r);
    assert_int_equal(sent_from(r, 2), 1);
    answer(r, BEHIND, 0, 2);
    assert_int_equal(r->reads, 2);
    assert_int_equal(r->ops_asked - r->ops_done, 1);
}

static void a_follower_gets_all_in_order_and_a_few_pieces_at_a_time(void **state)
{
    struct rig r;
    uint64_t next = 3;

    (void)state;
    begin_feeding(&r);
    rig_complete_all(&r);
    assert_int_equal(sent(&r, &next), 2 * FEED_PIECES);
    heartbeat(&r);
    assert_int_equal(rig_last(&r, WF_MSG_APPEND)->append.prev_index, next - 1);
    assert_int_equal(sent(&r, &next), 0);
    while (next <= BARRIER) {
        answer(&r, BEHIND, 0, next - 1);
        rig_complete_all(&r);
        assert_true(sent(&r, &next) > 0);
    }
    assert_int_equal(r.guard->n_feeds, 0);
    assert_int_equal(r.waits, 0); // the consensus thread has never waited for the disk
    rig_stop(&r);
}

static void a_lost_piece_is_sent_again(void **state)
{
    struct rig r;

    (void)state;
    begin_feeding(&r);
    rig_complete(&r, 2);
    assert_int_equal(sent_from(&r, 3), 4);
    answer(&r, BEHIND, 4, 2); // while entries 7 and 8 are being read
    heartbeat(&r);
    rig_complete_all(&r);
    assert_int_equal(sent_from(&r, 3), 1);
    rig_stop(&r);
}

static void a_disk_that_hangs_gets_one_read_and_the_follower_its_heartbeats(void **state)
{
    struct rig r;

    (void)state;
    begin(&r);
    for (unsigned i = 0; i < 20; i++) {
        rig_forget(&r);
        heartbeat(&r);
        assert_int_equal(r.sent[r.n_sent - 1].to, BEHIND);
    }
    assert_int_equal(r.reads, 1);
    rig_stop(&r);
}

static void nothing_is_read_for_a_follower_without_a_link(void **state)
{
    struct rig r;

    (void)state;
    begin(&r);
    r.send_rc = WF_UNAVAILABLE;
    heartbeat(&r);
    assert_int_equal(r.reads, 0);
    rig_stop(&r);
}

static void a_record_that_cannot_be_read_ends_the_node(void **state)
{
    struct rig r;
    struct wf_err err;

    (void)state;
    begin_feeding(&r);
    wf_fail(&err, WF_DATA_LOSS, "damaged");
    r.ops_done++;
    r.ops[r.ops_done - 1].cb(r.ops[r.ops_done - 1].arg, &err);
    assert_true(r.fatal);
    assert_int_equal(sent_from(&r, 3), 0);
    rig_stop(&r);
}

static void a_stale_record_is_not_sent(void **state)
{
    struct rig r;

    (void)state;
    begin_feeding(&r);
    r.log[5].term = 7; // entry 6
    rig_complete_all(&r);
    assert_true(r.fatal);
    assert_int_equal(sent_from(&r, 3), 2);
    rig_stop(&r);
}

static void a_deposed_leader_does_not_send_what_it_has_read(void **state)
{
    struct rig r;

    (void)state;
    begin_feeding(&r);
    rig_append(&r, 2, TERM + 1, BARRIER, TERM, BARRIER, 0, NULL);
    rig_complete_all(&r);
    assert_int_equal(sent_from(&r, 3), 0);
    assert_int_equal(r.guard->n_feeds, 0);
    rig_stop(&r);
}

// Nothing is committed in its term, so all that it has read may be cut off. It then leads again.
static void a_piece_of_a_log_that_was_cut_is_not_sent(void **state)
{
    struct rig r;

    (void)state;
    rig_init(&r, 1, 3);
    r.memory_bytes = 1;
    for (unsigned i = 0; i < 4; i++)
        rig_add(&r, 1, WF_RECORD_COMMAND, (struct wf_bytes){0});
    rig_start(&r, WF_GUARD_ALL);
    rig_elect(&r);
    rig_complete_all(&r);
    answer(&r, BEHIND, 5, 1);
    rig_pass(&r, RIG_HEARTBEAT_MS);
    rig_tick(&r);
    assert_int_equal(r.reads, 1);
    rig_append(&r, 2, 3, 1, 1, 1, 1, (uint64_t[]){3});
    assert_int_equal(wf_raft_last(&r.guard->raft), 2);
    rig_forget(&r);
    rig_complete_all(&r);
    assert_int_equal(sent_from(&r, 2), 0);
    rig_elect(&r);
    rig_complete_all(&r);
    answer(&r, BEHIND, 2, 1);
    rig_forget(&r);
    rig_pass(&r, RIG_HEARTBEAT_MS);
    rig_tick(&r);
    assert_int_equal(rig_last(&r, WF_MSG_APPEND)->append.n, 2); // from memory
    assert_int_equal(r.reads, 1);
    assert_false(r.fatal);
    rig_stop(&r);
}

static int snapshot(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    (void)f;
    *bufs = raft_malloc(sizeof **bufs);
    **bufs = (struct raft_buffer){raft_calloc(1, 8), 8};
    *n_bufs = 1;
    return 0;
}

static int finalize(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    (void)f;
    (void)n_bufs;
    raft_free((*bufs)->base);
    raft_free(*bufs);
    return 0;
}

// The image is asked of the store while a piece is being read. libraft drops its entries only later.
static void nothing_is_read_that_an_image_replaces(void **state)
{
    struct rig r;

    (void)state;
    begin_feeding(&r);
    r.fsm.snapshot = snapshot;
    r.fsm.snapshot_finalize = finalize;
    wf_guard_write_barrier(r.guard);
    heartbeat(&r);
    rig_complete(&r, 2); // the piece and the barrier
    wf_guard_set_trailing(r.guard, 2);
    wf_guard_snapshot_at_next(r.guard, true);
    answer(&r, 2, 0, BARRIER + 1);
    assert_int_equal(r.put.index, BARRIER + 1);
    unsigned reads = r.reads;
    rig_complete(&r, 1);
    answer(&r, BEHIND, BARRIER + 1, 4);
    heartbeat(&r);
    rig_complete_all(&r);
    heartbeat(&r);
    assert_int_equal(r.reads, reads);
    assert_int_equal(rig_count(&r, WF_MSG_INSTALL), 1);
    rig_stop(&r);
}

static void without_memory_the_follower_is_served_later(void **state)
{
    struct rig r;

    (void)state;
    begin_feeding(&r);
    too_much = 2 * SIZE;
    rig_complete_all(&r);
    too_much = SIZE_MAX;
    assert_int_equal(sent_from(&r, 3), 2);
    heartbeat(&r);
    answer(&r, BEHIND, 0, 4);
    answer(&r, BEHIND, BARRIER, 4);
    heartbeat(&r);
    rig_complete_all(&r);
    assert_int_equal(sent_from(&r, 5), 1);
    assert_false(r.fatal);
    rig_stop(&r);
}

static void a_node_stops_while_it_reads(void **state)
{
    struct rig r;

    (void)state;
    for (int answered = 0; answered < 2; answered++) {
        begin_feeding(&r);
        r.ops_done += !answered; // a store that has failed answers nothing
        rig_forget(&r);
        rig_stop(&r);
        assert_int_equal(r.n_sent, 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_follower_gets_all_in_order_and_a_few_pieces_at_a_time),
        cmocka_unit_test(a_lost_piece_is_sent_again),
        cmocka_unit_test(a_disk_that_hangs_gets_one_read_and_the_follower_its_heartbeats),
        cmocka_unit_test(nothing_is_read_for_a_follower_without_a_link),
        cmocka_unit_test(a_record_that_cannot_be_read_ends_the_node),
        cmocka_unit_test(a_stale_record_is_not_sent),
        cmocka_unit_test(a_deposed_leader_does_not_send_what_it_has_read),
        cmocka_unit_test(a_piece_of_a_log_that_was_cut_is_not_sent),
        cmocka_unit_test(nothing_is_read_that_an_image_replaces),
        cmocka_unit_test(without_memory_the_follower_is_served_later),
        cmocka_unit_test(a_node_stops_while_it_reads),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
