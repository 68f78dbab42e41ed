// SPDX-License-Identifier: Apache-2.0
// Connections on real loops and loopback sockets: echo, refusal, drain, timeouts, moving to another
// loop.
#include "net/tls/listener.h"

#include "check.h"
#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/limits/api.h"
#include "echo.h"
#include "net/tls/conn_internal.h"

// --- tests ---

static void tiny_records_get_one_read_in_a_turn(void **state)
{
    enum { RECORDS = 30000, RECORD_BYTES = 23 };
    struct world w = {0};
    struct client c = {.to_send = RECORDS, .sent = RECORDS};
    (void)state;
    open_world(&w);
    dial(&c, w.client_tls, w.address, "echo");
    while (w.opened == 0)
        uv_run(&loop, UV_RUN_ONCE);
    for (int i = 0; i < RECORDS; i++)
        assert_int_equal(wf_session_write(w.last->session, &(uint8_t){(uint8_t)(i % 251)}, 1, NULL),
                         WF_OK);
    wf_conn_flush(w.last);
    for (size_t before = 0; !c.closed; before = c.got) {
        uv_run(&loop, UV_RUN_ONCE);
        assert_in_range(c.got - before, 0, WF_TURN_READ_SIZE / RECORD_BYTES + 1);
    }
    assert_true(c.all);
    close_world(&w);
}

static void echoes_much_and_little(void **state)
{
    struct world w = {0};
    (void)state;
    open_world(&w);
    static const size_t sizes[] = {1, 16384, 16385, 8 * 1000 * 1000};
    for (size_t i = 0; i < 4; i++) {
        struct client c = {.to_send = sizes[i]};
        dial(&c, w.client_tls, w.address, "echo");
        run_until(&c.closed);
        assert_int_equal(c.err.code, WF_CANCELLED); // closed here
        assert_int_equal(c.got, sizes[i]);
        assert_string_equal(w.last_peer.name, "jo");
    }
    assert_int_equal(w.opened, 4);
    close_world(&w);
    assert_int_equal(w.closed, 4);
}

static void both_ends_have_a_secret_that_no_other_connection_has(void **state)
{
    struct world w = {0};
    uint8_t here[2][WF_HASH_SIZE], there[WF_HASH_SIZE];
    (void)state;
    open_world(&w);
    for (int i = 0; i < 2; i++) {
        struct client c = {.to_send = 1, .hold = true};
        dial(&c, w.client_tls, w.address, "echo");
        assert_false(wf_conn_secret(c.conn, "EXPORTER-a", here[i]));
        run_until(&c.all);
        assert_true(wf_conn_secret(c.conn, "EXPORTER-a", here[i]));
        assert_true(wf_conn_secret(w.last, "EXPORTER-a", there));
        assert_memory_equal(here[i], there, WF_HASH_SIZE);
        assert_true(wf_conn_secret(w.last, "EXPORTER-b", there));
        assert_memory_not_equal(here[i], there, WF_HASH_SIZE);
        wf_conn_close(c.conn, true);
        run_until(&c.closed);
    }
    assert_memory_not_equal(here[0], here[1], WF_HASH_SIZE);
    close_world(&w);
}

static void many_at_once(void **state)
{
    enum { N = WF_HANDSHAKES_TURN + 1 }; // more than begin in one turn of the loop
    struct world w = {0};
    (void)state;
    open_world(&w);
    struct client *all = calloc(N, sizeof *all);
    for (int i = 0; i < N; i++) {
        all[i].to_send = 100;
        dial(&all[i], w.client_tls, w.address, "echo");
    }
    for (int i = 0; i < N; i++) {
        run_until(&all[i].closed);
        assert_int_equal(all[i].got, 100);
    }
    close_world(&w);
    free(all);
}

static void a_refusal_reaches_both_sides(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10};
    (void)state;
    open_world(&w);
    struct wf_tls *foreign = testcert_load(&dir, "ca", "foreign", NULL);
    dial(&c, foreign, w.address, "echo");
    run_until(&c.closed);
    assert_true(c.opened); // in TLS 1.3 the client learns it only now
    assert_int_equal(c.err.code, WF_UNAUTHENTICATED);
    assert_non_null(strstr(c.err.msg, "the server refused our certificate"));
    assert_non_null(strstr(w.refused, "not of cluster 'prod'"));
    assert_int_equal(w.named.kind, WF_ID_NONE); // another cluster's
    assert_int_equal(w.opened, 0);
    wf_tls_unref(foreign);
    c = (struct client){.to_send = 10};
    dial(&c, w.client_tls, w.address, "raft/1"); // a user
    run_until(&c.closed);
    assert_non_null(strstr(w.refused, "not a node"));
    assert_int_equal(w.named.kind, WF_ID_USER);
    assert_string_equal(w.named.name, "jo");
    close_world(&w);
}

static void a_port_in_use_is_named(void **state)
{
    struct world w = {0};
    struct wf_listener *second = NULL;
    struct wf_err err = {0};
    (void)state;
    open_world(&w);
    const struct wf_conn_proto proto = {.alpn = "echo"};
    const struct wf_listener_options o = {.address = w.address, .protos = &proto, .n_protos = 1};
    assert_int_equal(wf_listener_open(&second, &loop, w.server_tls, &o, &err),
                     WF_FAILED_PRECONDITION);
    assert_string_equal(err.reason, "ADDRESS_IN_USE");
    assert_non_null(strstr(err.msg, w.address));
    close_world(&w);
}

static void drain_asks_each_protocol(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10, .hold = true};
    (void)state;
    open_world(&w);
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.all);
    wf_listener_drain(w.listener, 5000, set_done, &w.done);
    run_until(&w.done);
    assert_int_equal(w.drained, 1);
    assert_int_equal(w.closed, 1);
    run_until(&c.closed);
    assert_int_equal(c.err.code, WF_UNAVAILABLE);
    // New ones find nobody.
    c = (struct client){0};
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.closed);
    assert_false(c.opened);
    close_world(&w);
}

static void drain_ends_though_a_protocol_does_not(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10, .hold = true};
    (void)state;
    open_world(&w);
    struct wf_tls *node = testcert_load(&dir, "ca", "node", NULL);
    dial(&c, node, w.address, "raft/1"); // its protocol knows no drain: closed at once
    run_until(&c.all);
    wf_listener_drain(w.listener, 50, set_done, &w.done);
    run_until(&w.done);
    run_until(&c.closed);
    wf_tls_unref(node);
    close_world(&w);
}

static void an_idle_connection_is_closed(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10, .hold = true};
    (void)state;
    open_world(&w);
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.all);
    wf_conn_set_idle_timeout(w.last, 30);
    run_until(&c.closed);
    close_world(&w);
    assert_int_equal(w.last_err.code, WF_DEADLINE_EXCEEDED);
}

static void a_peer_that_never_reads_is_cut(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10, .hold = true};
    (void)state;
    open_world(&w);
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.all);
    wf_conn_pause(c.conn);
    static uint8_t piece[256 * 1024];
    int rc = WF_OK;
    for (int i = 0; i < 200 && rc == WF_OK; i++)
        rc = wf_conn_write(w.last, piece, sizeof piece); // heeds no mark
    assert_int_equal(rc, WF_RESOURCE_EXHAUSTED);
    assert_true(wf_conn_write(w.last, piece, 1) != WF_OK);
    close_world(&w);
    assert_int_equal(w.last_err.code, WF_RESOURCE_EXHAUSTED);
    wf_conn_close(c.conn, false);
    uv_run(&loop, UV_RUN_DEFAULT);
}

static void set_over(uv_timer_t *timer)
{
    *(bool *)timer->data = true;
}

// Sockets that are silent for a while, begin a handshake and say no more: nobody else waits for
// them.
static void unfinished_handshakes_do_not_block(void **state)
{
    enum { STRANGERS = 200 };
    struct world w = {0};
    struct client c = {.to_send = 10};
    int fds[STRANGERS];
    bool over = false;
    uv_timer_t silence;
    (void)state;
    open_world(&w);
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons((uint16_t)atoi(w.address + 10))};
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    for (size_t i = 0; i < STRANGERS; i++) {
        fds[i] = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
        (void)connect(fds[i], (struct sockaddr *)&to, sizeof to);
    }
    uv_timer_init(&loop, &silence);
    silence.data = &over;
    uv_timer_start(&silence, set_over, 1200, 0);
    run_until(&over);
    uv_close((uv_handle_t *)&silence, NULL);
    for (size_t i = 0; i < STRANGERS; i++)
        assert_int_equal(write(fds[i], "\x16\x03\x01\x02\x00\x01", 6), 6);
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.closed);
    assert_true(c.opened);
    for (size_t i = 0; i < STRANGERS; i++) {
        char byte;
        assert_int_equal(read(fds[i], &byte, 1), -1); // they were not ended first
        assert_int_equal(errno, EAGAIN);
        close(fds[i]);
    }
    close_world(&w);
}

// An address that has all its connections still gets links from nodes, if members are known to be
// there. A node's certificate that was shown there makes no member.
static void links_between_nodes_have_room(void **state)
{
    struct world w = {.per_address_max = 1};
    struct client held = {.to_send = 10, .hold = true}, c = {.to_send = 10};
    (void)state;
    open_world(&w);
    struct wf_tls *node = testcert_load(&dir, "ca", "node", "prod");
    dial(&c, node, w.address, "raft/1");
    run_until(&c.closed);
    assert_true(c.all);
    while (wf_listener_connections(w.listener) > 0)
        uv_run(&loop, UV_RUN_ONCE);
    c = (struct client){.to_send = 10};
    dial(&held, w.client_tls, w.address, "echo");
    run_until(&held.all);
    dial(&c, node, w.address, "raft/1");
    run_until(&c.closed);
    assert_false(c.opened);
    c = (struct client){.to_send = 10, .to_member = true}; // so a member is at this address
    dial(&c, node, w.address, "raft/1");
    run_until(&c.closed);
    c = (struct client){.to_send = 10};
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.closed);
    assert_false(c.opened);
    c = (struct client){.to_send = 10};
    dial(&c, node, w.address, "raft/1");
    run_until(&c.closed);
    assert_true(c.all);
    wf_conn_close(held.conn, true);
    wf_tls_unref(node);
    close_world(&w);
}

static void a_member_passes_a_crowd_from_its_address(void **state)
{
    enum { CROWD = 20 * WF_HANDSHAKES_TURN };
    static struct client crowd[CROWD];
    struct client member = {.to_send = 10, .to_member = true};
    struct world w = {0};
    unsigned before = 0;
    (void)state;
    open_world(&w);
    struct wf_tls *node = testcert_load(&dir, "ca", "node", "prod");
    for (size_t i = 0; i < CROWD; i++) {
        crowd[i].to_send = 10;
        dial(&crowd[i], w.client_tls, w.address, "echo");
    }
    dial(&member, node, w.address, "raft/1");
    while (!member.opened && !member.closed)
        uv_run(&loop, UV_RUN_ONCE);
    for (size_t i = 0; i < CROWD; i++)
        before += crowd[i].opened;
    assert_true(member.opened);
    assert_in_range(before, 0, CROWD - WF_HANDSHAKES_TURN);
    for (size_t i = 0; i < CROWD; i++)
        run_until(&crowd[i].closed);
    run_until(&member.closed);
    wf_tls_unref(node);
    close_world(&w);
}

// A request is as old as its bytes may be. Else an old resolve would end a newer firing.
static void what_came_during_a_pause_is_not_new(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10, .hold = true};
    (void)state;
    open_world(&w);
    dial(&c, w.client_tls, w.address, "echo");
    run_until(&c.all);
    struct pollfd in = {.events = POLLIN};
    assert_int_equal(uv_fileno((uv_handle_t *)&w.last->tcp, &in.fd), 0);
    wf_mono_ns before = 0;
    for (int round = 0; round < 3; round++) {
        wf_conn_pause(w.last);
        wf_mono_ns sent = wf_clock_mono_ns();
        c.sent = c.got = 0;
        c.all = false;
        send_more(&c);
        for (int i = 0; i < 3 || poll(&in, 1, 1) == 0; i++)
            uv_run(&loop, UV_RUN_NOWAIT);
        wf_conn_resume(w.last);
        assert_in_range(wf_conn_read_up_to(w.last), before, sent); // and its time does move on
        run_until(&c.all);
        before = sent;
    }
    wf_conn_close(c.conn, true);
    close_world(&w);
}

// A connection that came when there was no descriptor for it waits, and those there are go on.
static void no_descriptors_keep_a_connection_waiting(void **state)
{
    struct world w = {0};
    struct client old = {.to_send = 10, .hold = true}, later = {.to_send = 10};
    struct rlimit had, none;
    (void)state;
    open_world(&w);
    dial(&old, w.client_tls, w.address, "echo");
    run_until(&old.all);
    int fd = socket(AF_INET, SOCK_STREAM, 0), next = dup(fd);
    assert_int_equal(close(next), 0);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &had), 0);
    none = (struct rlimit){(rlim_t)next, had.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons((uint16_t)atoi(w.address + 10))};
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
    old.sent = old.got = 0;
    old.all = false;
    send_more(&old);
    run_until(&old.all);
    assert_int_equal(wf_listener_connections(w.listener), 1);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &had), 0);
    dial(&later, w.client_tls, w.address, "echo");
    run_until(&later.closed);
    assert_true(later.all);
    char byte;
    assert_int_equal(recv(fd, &byte, 1, MSG_DONTWAIT), -1); // it was not turned away
    assert_int_equal(errno, EAGAIN);
    close(fd);
    wf_conn_close(old.conn, true);
    run_until(&old.closed);
    close_world(&w);
}

// --- another loop ---

struct other {
    struct wf_conn_parcel *parcel;
    struct world *w;
    bool over;
};

static void other_closed(struct wf_conn *conn, void *user, const struct wf_err *err)
{
    struct other *o = user;
    (void)conn, (void)err;
    o->over = true;
}

static int other_open(void *ctx, struct wf_conn *conn)
{
    wf_conn_set_user(conn, ctx);
    return WF_OK;
}

static void other_thread(void *arg)
{
    struct other *o = arg;
    uv_loop_t own;
    uv_loop_init(&own);
    const struct wf_conn_proto proto = {.alpn = "echo",
                                        .open = other_open,
                                        .read = server_read,
                                        .writable = server_writable,
                                        .closed = other_closed,
                                        .ctx = o};
    struct wf_conn *conn = wf_conn_adopt(&own, o->parcel, &proto, NULL);
    if (conn && strcmp(wf_conn_peer(conn)->name, "jo") == 0)
        uv_run(&own, UV_RUN_DEFAULT);
    uv_loop_close(&own);
}

static void a_connection_moves_to_another_loop(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 3 * 1000 * 1000};
    uv_thread_t thread;
    (void)state;
    open_world(&w);
    w.take = true;
    dial(&c, w.client_tls, w.address, "echo");
    while (!w.parcel)
        uv_run(&loop, UV_RUN_ONCE);
    struct other o = {.parcel = w.parcel, .w = &w};
    uv_thread_create(&thread, other_thread, &o);
    run_until(&c.closed); // all of it came back, from the other loop
    assert_int_equal(c.got, c.to_send);
    uv_thread_join(&thread);
    assert_true(o.over);
    close_world(&w);
    assert_int_equal(w.closed, 0); // not the listener's any more
}

static void a_parcel_nobody_wants_is_closed(void **state)
{
    struct world w = {0};
    struct client c = {.to_send = 10};
    (void)state;
    open_world(&w);
    w.take = true;
    dial(&c, w.client_tls, w.address, "echo");
    while (!w.parcel)
        uv_run(&loop, UV_RUN_ONCE);
    wf_conn_parcel_free(w.parcel);
    run_until(&c.closed);
    assert_int_equal(c.err.code, WF_UNAVAILABLE);
    close_world(&w);
}

static void a_reload_leaves_the_living_alone(void **state)
{
    struct world w = {0};
    struct client old = {.to_send = 10, .hold = true}, new = {.to_send = 10};
    (void)state;
    open_world(&w);
    dial(&old, w.client_tls, w.address, "echo");
    run_until(&old.all);
    struct wf_tls *next = testcert_load(&dir, "ca", "node2", "prod");
    wf_listener_set_tls(w.listener, next);
    wf_tls_unref(next);
    dial(&new, w.client_tls, w.address, "echo");
    while (!new.opened)
        uv_run(&loop, UV_RUN_ONCE);
    assert_string_equal(wf_conn_peer(new.conn)->name, "iad-1");
    assert_string_equal(wf_conn_peer(old.conn)->name, "fra-1");
    run_until(&new.closed);
    old.got = 0;
    old.sent = 0;
    old.all = old.hold = false;
    send_more(&old);
    run_until(&old.closed);
    assert_true(old.all);
    close_world(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(links_between_nodes_have_room), // first: no node is known
        cmocka_unit_test(a_member_passes_a_crowd_from_its_address),
        cmocka_unit_test(what_came_during_a_pause_is_not_new),
        cmocka_unit_test(tiny_records_get_one_read_in_a_turn),
        cmocka_unit_test(echoes_much_and_little),
        cmocka_unit_test(both_ends_have_a_secret_that_no_other_connection_has),
        cmocka_unit_test(many_at_once),
        cmocka_unit_test(a_refusal_reaches_both_sides),
        cmocka_unit_test(a_port_in_use_is_named),
        cmocka_unit_test(drain_asks_each_protocol),
        cmocka_unit_test(drain_ends_though_a_protocol_does_not),
        cmocka_unit_test(an_idle_connection_is_closed),
        cmocka_unit_test(a_peer_that_never_reads_is_cut),
        cmocka_unit_test(unfinished_handshakes_do_not_block),
        cmocka_unit_test(no_descriptors_keep_a_connection_waiting),
        cmocka_unit_test(a_connection_moves_to_another_loop),
        cmocka_unit_test(a_parcel_nobody_wants_is_closed),
        cmocka_unit_test(a_reload_leaves_the_living_alone),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
