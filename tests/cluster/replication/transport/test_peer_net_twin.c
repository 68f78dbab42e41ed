// SPDX-License-Identifier: Apache-2.0
// Links with a second connection, between the real peer networks of three nodes. iad-1 sends, and
// fra-1 receives.
#include <string.h>

#include "check.h"
#include "nets.h"
#include "cluster/replication/transport/frame.h"
#include "cluster/replication/transport/hello.h"
#include "cluster/replication/transport/lanes.h"
#include "cluster/replication/transport/twin.h"

enum { FRA, IAD, LINKS = NETS * (NETS - 1), NUMBER_BYTES = WF_FRAME_HEADER + 1 + 8 };

static const struct wf_tcp_stats slow = {.shortest_us = 80000, .usual_us = 80000};

static struct wf_link *first_of(struct world *w)
{
    return board_end(w->board, "iad-1", "fra-1", false);
}

static struct wf_link *twin_of(struct world *w)
{
    return board_end(w->board, "iad-1", "fra-1", true);
}

static struct world *start_far_apart(void **state)
{
    struct world *w = *state;
    board_line(w->board, slow);
    nets_start_all(w);
    assert_int_equal(board_links(w->board), 2 * LINKS);
    return w;
}

static void send_number(struct world *w, uint64_t number)
{
    assert_int_equal(nets_send_number(w, IAD, 1, number), WF_OK);
    board_turn(w->board, 0);
}

// fra-1 has seen the numbers below n, each once and in order, and nothing else.
static void assert_seen(const struct world *w, unsigned n)
{
    assert_int_equal(w->nodes[FRA].n_seen, n);
    for (unsigned i = 0; i < n; i++) {
        assert_int_equal(w->nodes[FRA].seen[i].from, 2);
        assert_int_equal(w->nodes[FRA].seen[i].number, i);
    }
}

static uint64_t count(struct world *w, unsigned node, const char *name)
{
    const char *labels = node == FRA ? "peer=\"iad-1\"" : "peer=\"fra-1\"";
    return wf_metric_count(wf_counter(w->nodes[node].metrics, name, labels, ""));
}

static void only_a_bad_line_has_twins(void **state)
{
    struct world *w = *state;
    nets_start_all(w);
    board_turn(w->board, 5000);
    assert_int_equal(count(w, IAD, "watchfire_peer_twin_dials"), 0);
    board_line(w->board, (struct wf_tcp_stats){.sent = 100, .repeated = 10});
    board_turn(w->board, WF_TWIN_LOOK_MS);
    assert_int_equal(board_links(w->board), 2 * LINKS);
    board_turn(w->board, 71000);
    assert_int_equal(board_links(w->board), LINKS);
    assert_int_equal(count(w, IAD, "watchfire_peer_dials"), 1);
}

static void either_connection_may_stand_still(void **state)
{
    struct world *w = start_far_apart(state);
    board_let(first_of(w), 0);
    send_number(w, 0);
    send_number(w, 1);
    assert_seen(w, 2);
    assert_int_equal(count(w, FRA, "watchfire_peer_twin_ahead_bytes"), 2 * NUMBER_BYTES);
    assert_true(count(w, IAD, "watchfire_peer_twin_sent_bytes") > 2 * NUMBER_BYTES);
    board_let(first_of(w), SIZE_MAX);
    board_let(twin_of(w), 0);
    send_number(w, 2);
    assert_seen(w, 3);
    board_let(twin_of(w), SIZE_MAX);
    board_turn(w->board, 0);
    assert_seen(w, 3);
}

static void send_long(struct world *w)
{
    static uint8_t command[WF_TWIN_COPY_MAX];
    struct wf_msg m = {.kind = WF_MSG_FORWARD, .forward.command = {command, sizeof command}};
    assert_int_equal(nets_send(w, IAD, 1, &m), WF_OK);
    board_turn(w->board, 0);
}

static void nothing_overtakes_a_long_message(void **state)
{
    struct world *w = start_far_apart(state);
    board_let(first_of(w), 0);
    send_long(w);
    size_t length = first_of(w)->ops->queued(first_of(w));
    send_number(w, 1);
    assert_seen(w, 0);
    board_let(first_of(w), length);
    board_turn(w->board, 0);
    assert_seen(w, 2);
}

// Both connections bring their bytes in fits and starts, and the twin breaks now and then.
static void order_holds_whatever_arrives_when(void **state)
{
    enum { MESSAGES = 4000 };
    struct world *w = start_far_apart(state);
    const struct wf_env *env = board_env(w->board);
    for (uint64_t sent = 0; sent < MESSAGES;) {
        uint64_t dice = env->random(env->ctx, 0, 999);
        struct wf_link *link = dice % 2 ? twin_of(w) : first_of(w);
        if (dice < 400)
            send_number(w, sent++);
        else if (dice == 401 && link)
            board_far_end(link)->ops->write(board_far_end(link), (const uint8_t *)"nonsense", 8);
        else if (link)
            board_let(link, env->random(env->ctx, 0, dice % 2 ? 150 : 60));
        board_turn(w->board, 10);
    }
    board_let(first_of(w), SIZE_MAX);
    board_turn(w->board, 0);
    assert_seen(w, MESSAGES);
    assert_int_equal(count(w, IAD, "watchfire_peer_dials"), 1);
    assert_true(count(w, IAD, "watchfire_peer_twin_dials") > 2);
    assert_true(count(w, FRA, "watchfire_peer_twin_ahead_bytes") > MESSAGES);
}

// --- what ends a twin ----------------------------------------------------------------------------

static void either_revocation_closes_both_at_once(void **state)
{
    struct world *w = start_far_apart(state);
    for (int i = 0; i < 4; i++) {
        struct wf_link *link = i % 2 ? twin_of(w) : first_of(w);
        board_revoke(i / 2 ? board_far_end(link) : link);
        assert_null(first_of(w));
        assert_null(twin_of(w));
        board_turn(w->board, 3000);
        assert_int_equal(board_links(w->board), 2 * LINKS);
    }
}

static void remove_iad(struct node *n)
{
    struct wf_peer only = {.id = 3, .name = "syd-1", .address = "syd:1"};
    n->net->set_peers(n->net->ctx, &only, 1);
}

static void who_is_removed_has_no_twin(void **state)
{
    struct world *w = start_far_apart(state);
    w->nodes[FRA].then = remove_iad; // by a message that the twin brings
    board_let(first_of(w), 0);
    send_number(w, 0);
    assert_null(twin_of(w));
    assert_null(board_end(w->board, "fra-1", "iad-1", true));
    board_turn(w->board, 10000);
    assert_null(twin_of(w));
    send_number(w, 1);
    assert_seen(w, 1);
    board_let(first_of(w), SIZE_MAX); // a stranger's link now, and still at the right place
    board_turn(w->board, 0);
    assert_seen(w, 2);
}

static void stopped(void *arg)
{
    ((struct node *)arg)->stopped = true;
}

static void stop(struct node *n)
{
    n->net->stop(n->net->ctx, stopped, n);
}

static void a_message_from_the_twin_may_stop_the_node(void **state)
{
    struct world *w = start_far_apart(state);
    struct node *n = &w->nodes[FRA];
    n->then = stop;
    board_let(first_of(w), 0);
    assert_int_equal(nets_send_number(w, IAD, 1, 0), WF_OK);
    send_number(w, 1);
    assert_seen(w, 1);
    assert_true(n->stopped);
    wf_peer_net_link_free(n->net);
    n->net = NULL;
}

// --- peers that do not play along ----------------------------------------------------------------

static void hang_up(void *ctx, struct wf_link *link, const uint8_t *data, size_t len)
{
    (void)ctx, (void)data, (void)len;
    link->ops->close(link);
}

static void echo(void *ctx, struct wf_link *link, const uint8_t *data, size_t len)
{
    (void)ctx;
    link->ops->write(link, data, len);
}

static void closed(void *ctx, struct wf_link *link, const struct wf_err *why)
{
    (void)ctx, (void)link, (void)why;
}

static void accept_with(void *events, struct wf_link *link, const char *peer)
{
    (void)peer;
    link->events = events;
}

// New connections to fra-1 reach somebody with its certificate who does that.
static void link_goes_on_without_twin(struct world *w, struct wf_link_events *events)
{
    nets_start_all(w);
    w->nodes[FRA].host.accept = accept_with;
    w->nodes[FRA].host.ctx = events;
    board_line(w->board, slow);
    for (unsigned s = 0; s < 130; s++) {
        send_number(w, s);
        board_turn(w->board, 1000);
    }
    assert_seen(w, 130);
    assert_in_range(count(w, IAD, "watchfire_peer_twin_dials"), 7, 8);
    assert_int_equal(count(w, IAD, "watchfire_peer_twin_sent_bytes"), 0);
    assert_int_equal(count(w, IAD, "watchfire_peer_dials"), 1);
}

static void a_peer_that_refuses_is_rarely_asked(void **state)
{
    static struct wf_link_events events = {.on_data = hang_up, .on_close = closed};
    link_goes_on_without_twin(*state, &events);
}

static void another_machine_with_the_peer_s_key_gets_no_copies(void **state)
{
    static struct wf_link_events events = {.on_data = echo, .on_close = closed};
    link_goes_on_without_twin(*state, &events);
}

// --- who may join --------------------------------------------------------------------------------

struct hand { // a connection to fra-1 on which the test speaks
    struct wf_link *link;
    struct wf_buf reply;
    bool closed;
};

static void say(struct world *w, struct hand *h, const struct wf_msg *m)
{
    WF_SCOPED_BUF(frame, WF_PEER_FRAME_MAX);
    assert_int_equal(wf_lanes_frame(m, &frame), WF_OK);
    h->link->ops->write(h->link, frame.data, frame.len);
    board_turn(w->board, 0);
}

static void dial(struct world *w, struct hand *h, const char *name)
{
    wf_buf_init(&h->reply, 4096);
    h->link = board_dial_raw(w->board, name, nets_addresses[FRA], &h->reply, &h->closed);
}

// Asks to be the twin of first, with a proof for the connection twin. True if fra-1 agrees.
static bool join(struct world *w, struct hand *h, struct wf_link *first, struct wf_link *twin)
{
    uint8_t a[WF_HASH_SIZE], b[WF_HASH_SIZE];
    struct wf_twin_proofs proofs;
    struct wf_msg m = {.kind = WF_MSG_TWIN};
    first->ops->secret(first, a);
    twin->ops->secret(twin, b);
    wf_twin_prove(&proofs, a, b);
    memcpy(m.twin.proof, proofs.ask, WF_HASH_SIZE);
    say(w, h, &m);
    assert_int_equal(h->closed, h->reply.len == 0);
    wf_buf_free(&h->reply);
    return !h->closed;
}

static void nobody_else_joins_a_link(void **state)
{
    struct world *w = start_far_apart(state);
    struct wf_link *first = first_of(w), *twin = twin_of(w);
    struct hand h;
    for (int i = 0; i < 5; i++) {
        dial(w, &h, "iad-1"); // a thief of the key, who has seen a good proof
        assert_false(join(w, &h, first, twin));
        dial(w, &h, "iad-1"); // or knows the secret of another link
        assert_false(join(w, &h, board_end(w->board, "iad-1", "syd-1", false), h.link));
    }
    dial(w, &h, "syd-1"); // another member, and a stranger, even with the secret
    assert_false(join(w, &h, first, h.link));
    dial(w, &h, "gru-1");
    assert_false(join(w, &h, first, h.link));
    dial(w, &h, "iad-1"); // no proof at all
    say(w, &h, &(struct wf_msg){.kind = WF_MSG_COPY});
    assert_true(h.closed);
    assert_ptr_equal(twin_of(w), twin);
    assert_int_equal(count(w, IAD, "watchfire_peer_dials"), 1);
    assert_int_equal(count(w, IAD, "watchfire_peer_twin_dials"), 1);
    assert_seen(w, 0);
}

// The test is iad-1. Returns the bytes that it has written.
static uint64_t open_link(struct world *w, struct hand *h)
{
    WF_SCOPED_BUF(frame, 4096);
    struct wf_msg hello;
    wf_hello_make(&hello, &w->nodes[IAD].id, "iad:1", 1);
    dial(w, h, "iad-1");
    say(w, h, &hello);
    wf_buf_free(&h->reply);
    assert_int_equal(wf_lanes_frame(&hello, &frame), WF_OK);
    return frame.len;
}

static void open_twin(struct world *w, struct hand *h, const struct hand *first)
{
    dial(w, h, "iad-1");
    assert_true(join(w, h, first->link, h->link));
}

static void a_link_has_one_twin_which_ends_with_it(void **state)
{
    struct world *w = *state;
    struct hand first, next, older, twin;
    nets_start(w, FRA);
    nets_meet(w, FRA);
    open_link(w, &first);
    open_twin(w, &older, &first);
    open_twin(w, &twin, &first);
    assert_true(older.closed);
    board_turn(w->board, 6000); // nobody waits for its HELLO
    assert_false(twin.closed);
    open_link(w, &next);
    assert_true(first.closed && twin.closed);
    nets_stop(w, FRA);
}

static void each_connection_takes_only_what_belongs_on_it(void **state)
{
    struct world *w = *state;
    struct hand first, twin;
    nets_start(w, FRA);
    nets_meet(w, FRA);
    uint64_t place = open_link(w, &first);
    open_twin(w, &twin, &first);
    say(w, &twin, &(struct wf_msg){.kind = WF_MSG_READ_INDEX});
    assert_true(twin.closed && !first.closed);

    open_twin(w, &twin, &first);
    struct wf_msg copy = {.kind = WF_MSG_COPY, .copy = {place, {(const uint8_t *)"nonsense", 8}}};
    say(w, &twin, &copy);
    assert_true(twin.closed && first.closed);

    open_link(w, &first);
    say(w, &first, &copy);
    assert_true(first.closed);
    assert_seen(w, 0);
}

// Of two machines that are one member the first stays, also while only its twin is heard.
static void a_link_is_alive_while_its_twin_is(void **state)
{
    struct world *w = start_far_apart(state);
    struct hand thief;
    send_number(w, 0);
    open_link(w, &thief); // he wins once, and iad-1 takes its place back
    board_turn(w->board, 1000);
    assert_true(thief.closed);
    send_number(w, 1);
    board_let(first_of(w), 0);
    board_turn(w->board, 2000);
    send_number(w, 2);
    open_link(w, &thief);
    assert_true(thief.closed);
    send_number(w, 3);
    assert_seen(w, 4);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, nets_setup, nets_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(only_a_bad_line_has_twins),
        TEST(either_connection_may_stand_still),
        TEST(nothing_overtakes_a_long_message),
        TEST(order_holds_whatever_arrives_when),
        TEST(either_revocation_closes_both_at_once),
        TEST(who_is_removed_has_no_twin),
        TEST(a_message_from_the_twin_may_stop_the_node),
        TEST(a_peer_that_refuses_is_rarely_asked),
        TEST(another_machine_with_the_peer_s_key_gets_no_copies),
        TEST(nobody_else_joins_a_link),
        TEST(a_link_has_one_twin_which_ends_with_it),
        TEST(each_connection_takes_only_what_belongs_on_it),
        TEST(a_link_is_alive_while_its_twin_is),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
