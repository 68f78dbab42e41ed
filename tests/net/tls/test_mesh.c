// SPDX-License-Identifier: Apache-2.0
#include "net/tls/mesh.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "check.h"
#include "testcert.h"
#include "net/tls/listener.h"
#include "net/tls/revoked.h"
#include "net/tls/udp.h"

enum { SENT_MAX = 4096, PACT = 77, A = 0, B = 1 };

static struct testcert_dir dir;
static struct side {
    struct wf_mesh *mesh;
    struct wf_revoked *revoked;
    struct wf_metrics *metrics;
    struct wf_mesh_metrics metric;
    struct sockaddr_in6 at;
    unsigned packets;
} sides[2];
static struct sent {
    struct sockaddr_in6 from, to;
    size_t len;
    uint8_t data[WF_DATAGRAM_MAX];
} sent[SENT_MAX];
static unsigned n_sent, n_carried, lose; // the lose-th datagram is lost
static uint64_t now;

static void on_send(void *ctx, const struct sockaddr_in6 *to, struct wf_bytes d)
{
    assert_true(n_sent < SENT_MAX && d.len <= WF_DATAGRAM_MAX);
    sent[n_sent] = (struct sent){.from = ((struct side *)ctx)->at, .to = *to, .len = d.len};
    memcpy(sent[n_sent++].data, d.data, d.len);
}

static void on_packet(void *ctx, uint64_t from, struct wf_bytes packet)
{
    assert_int_equal(from, ctx == &sides[A] ? 2 : 1);
    assert_int_equal(packet.len, WF_DATAGRAM_PLAIN_MAX);
    ((struct side *)ctx)->packets++;
}

static void deliver(const struct sent *d)
{
    for (unsigned i = 0; i < 2; i++)
        if (memcmp(&d->to, &sides[i].at, sizeof d->to) == 0)
            wf_mesh_receive(sides[i].mesh, &d->from, (struct wf_bytes){d->data, d->len}, now);
}

static void carry(void)
{
    while (n_carried < n_sent)
        if (++n_carried != lose)
            deliver(&sent[n_carried - 1]);
}

static void tick(unsigned ms)
{
    now += ms;
    wf_mesh_tick(sides[A].mesh, now);
    wf_mesh_tick(sides[B].mesh, now);
    carry();
}

static bool is_heard(unsigned i)
{
    static const uint8_t most[WF_DATAGRAM_PLAIN_MAX];
    unsigned before = sides[!i].packets;
    wf_mesh_send(sides[i].mesh, 2 - i, (struct wf_bytes){most, sizeof most});
    carry();
    return sides[!i].packets == before + 1;
}

static struct wf_tls *load(unsigned i, const char *cert)
{
    struct wf_tls *t;
    const struct wf_tls_options o = {testcert_file(&dir, "ca", ".pem"),
                                     testcert_file(&dir, cert, ".pem"),
                                     testcert_file(&dir, cert, ".key"), "prod", sides[i].revoked};
    assert_int_equal(wf_tls_load(&t, &o, NULL), WF_OK);
    return t;
}

static void introduce(unsigned i, uint64_t pact, bool dials)
{
    struct wf_mesh_peer p = {
        2 - i, {i == A ? 'b' : 'a'}, pact, dials ? sides[!i].at : wf_udp_address("")};
    wf_mesh_set_peers(sides[i].mesh, &p, 1);
}

static void start(unsigned i, const char *cert)
{
    struct wf_tls *t = load(i, cert);
    wf_mesh_free(sides[i].mesh);
    sides[i].mesh =
        wf_mesh_new(t, &(struct wf_mesh_events){&sides[i], on_send, on_packet}, sides[i].metrics);
    wf_tls_unref(t);
    introduce(i, PACT, true);
}

static int set_up(void **state)
{
    (void)state;
    n_sent = n_carried = lose = 0;
    now = 1000000;
    for (unsigned i = 0; i < 2; i++) {
        sides[i] = (struct side){.revoked = wf_revoked_new(),
                                 .metrics = wf_metrics_new(),
                                 .at = wf_udp_address(i ? "[2001:db8::2]:7" : "192.0.2.1:7")};
        wf_mesh_metrics_init(&sides[i].metric, sides[i].metrics, NULL);
    }
    start(A, "a");
    start(B, "b");
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 2; i++) {
        wf_mesh_free(sides[i].mesh);
        wf_revoked_free(sides[i].revoked);
        wf_metrics_free(sides[i].metrics);
    }
    return 0;
}

static void what_is_played_again_changes_nothing_also_after_a_restart(void **state)
{
    (void)state;
    for (unsigned round = 1; round <= 3; round++) {
        tick(1000);
        assert_true(is_heard(A) && is_heard(B));
        uint64_t handshakes = wf_metric_count(sides[A].metric.handshakes);
        for (unsigned i = 0, n = n_sent; i < n; i++)
            deliver(&sent[i]);
        carry();
        assert_int_equal(wf_metric_count(sides[A].metric.handshakes), handshakes);
        assert_true(is_heard(A) && is_heard(B));
        assert_int_equal(sides[A].packets + sides[B].packets, 4 * round);
        start(B, "b");
    }
}

static void a_forged_record_ends_no_association(void **state)
{
    (void)state;
    tick(0);
    assert_true(is_heard(A));
    const struct sent *real = &sent[n_sent - 1];
    for (unsigned i = 0; i < 40 * 5 * 3; i++) {
        struct sent d = *real;
        uint8_t *head = d.data + WF_MESH_TAG;
        head[0] = (uint8_t)(20 + i / 40 % 5); // type
        head[4] = (uint8_t)(i / 200);         // epoch
        head[8] = 1;                          // number
        head[11] = 0;
        head[12] = i % 40;
        d.len = WF_MESH_TAG + 13 + i % 40;
        deliver(&d);
    }
    assert_int_equal(sides[B].packets, 1);
    assert_true(is_heard(A) && is_heard(B));
}

static void a_record_inside_a_forged_one_is_not_read(void **state)
{
    (void)state;
    tick(0);
    assert_true(is_heard(A));
    for (unsigned byte = 0; byte < 13; byte++) {
        struct sent d = sent[n_sent - 1];
        uint8_t *outer = d.data + WF_MESH_TAG, *inner = memcpy(outer + 13, outer, 13);
        inner[8] = 1; // number
        inner[11] = 0;
        inner[12] = 1; // too short for a seal
        outer[byte] ^= 2;
        deliver(&d);
        assert_true(is_heard(A));
    }
}

// The mesh's time stands still, so no second handshake begins.
static void each_datagram_of_a_handshake_may_be_lost(void **state)
{
    (void)state;
    for (unsigned nth = 1; nth <= 6; nth++) {
        start(A, "a");
        start(B, "b");
        introduce(B, PACT, false);
        lose = n_sent + nth;
        tick(0);
        assert_false(is_heard(A));
        for (unsigned i = 0; !is_heard(A); i++) {
            assert_true(i < 1000);
            usleep(10000);
            tick(0);
        }
    }
}

static void a_member_is_its_key_and_not_its_address(void **state)
{
    (void)state;
    tick(0);
    start(B, "c");
    tick(60000);
    assert_false(is_heard(A) || is_heard(B));
    start(B, "b");
    introduce(B, PACT + 1, true);
    tick(60000);
    assert_false(is_heard(A) || is_heard(B));
    sides[B].at = wf_udp_address("198.51.100.1:9");
    start(B, "b");
    tick(0);
    assert_true(is_heard(A) && is_heard(B));
}

static void of_two_machines_the_first_stays_until_the_link_moves(void **state)
{
    (void)state;
    tick(0);
    sides[B].at.sin6_port++;
    start(B, "b");
    tick(1000);
    assert_false(is_heard(A) || is_heard(B));
    introduce(A, PACT, true);
    tick(0);
    assert_true(is_heard(A) && is_heard(B));
}

static void the_removed_and_the_refused_are_out_at_once(void **state)
{
    char name[] = "b", *names[] = {name};
    (void)state;
    tick(0);
    wf_revoked_refuse_nodes(sides[A].revoked, names, 1);
    assert_false(is_heard(B) || is_heard(A));
    tick(60000);
    assert_false(is_heard(B) || is_heard(A));
    wf_revoked_refuse_nodes(sides[A].revoked, names, 0);
    tick(60000);
    assert_true(is_heard(B) && is_heard(A));
    wf_mesh_set_peers(sides[A].mesh, NULL, 0);
    assert_false(is_heard(B) || is_heard(A));
    tick(60000);
    assert_false(is_heard(B) || is_heard(A));
}

static void a_new_certificate_outlives_the_revocation_of_the_old(void **state)
{
    struct wf_tls *t = load(B, "b2");
    struct wf_revoked_entry *old = malloc(sizeof *old);
    (void)state;
    *old = (struct wf_revoked_entry){"", WF_ID_NODE, "b", wf_clock_unix_ms() - 3600000, false};
    tick(0);
    wf_mesh_set_tls(sides[B].mesh, t);
    wf_tls_unref(t);
    assert_true(is_heard(A) && is_heard(B));
    tick(0);
    wf_revoked_set(sides[A].revoked, old, 1);
    assert_true(is_heard(A) && is_heard(B));
}

static void a_deaf_node_is_still_heard(void **state)
{
    (void)state;
    tick(0);
    sides[B].at.sin6_port++;
    for (unsigned i = 0; i < 10; i++) {
        wf_mesh_tick(sides[B].mesh, now += 60000);
        n_carried = n_sent;
        assert_true(is_heard(B));
    }
}

static void strangers_get_little_and_keep_no_member_out(void **state)
{
    const struct sockaddr_in6 home = sides[B].at;
    (void)state;
    for (unsigned i = 0; i < 4 * WF_MESH_STRANGERS_MAX; i++) {
        sides[B].at.sin6_addr.s6_addr[5] = (uint8_t)(1 + i / 4);
        introduce(B, PACT + 1 + i, true);
        wf_mesh_tick(sides[B].mesh, now);
        carry();
        if (i == 3)
            assert_int_equal(wf_metric_count(sides[A].metric.refused), WF_MESH_HANDSHAKES_PER_S);
    }
    assert_int_equal(wf_metric_count(sides[A].metric.refused), WF_MESH_STRANGERS_MAX);
    assert_true(wf_metric_count(sides[A].metric.sent) <
                wf_metric_count(sides[A].metric.received) / 2);
    unsigned before = n_sent;
    for (unsigned i = 0; i < 2 * WF_MESH_COOKIES_PER_S; i++)
        deliver(&sent[0]);
    assert_in_range(n_sent - before, 1, WF_MESH_COOKIES_PER_S);
    sides[B].at = home;
    start(B, "b");
    wf_mesh_tick(sides[B].mesh, now);
    carry();
    while (is_heard(B))
        ;
    assert_int_equal(sides[A].packets, WF_MESH_PACKETS_PER_S);
}

static void a_socket_of_either_family_reaches_ipv4(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 2; i++) {
        struct sockaddr_in6 to = wf_udp_address("127.0.0.1:1"), from;
        socklen_t len = sizeof from;
        uint8_t byte = 7;
        int fd;
        assert_int_equal(wf_listener_bind_udp(&fd, i ? "[::]:0" : "127.0.0.1:0", NULL), WF_OK);
        assert_int_equal(getsockname(fd, (struct sockaddr *)&from, &len), 0);
        to.sin6_port = from.sin6_port;
        wf_udp_send(fd, &to, (struct wf_bytes){&byte, 1});
        for (unsigned k = 0; wf_udp_receive(fd, &from, &byte, 1) != 1; k++) {
            assert_true(k < 1000);
            usleep(10000);
        }
        assert_memory_equal(&from, &to, sizeof to);
        close(fd);
    }
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(what_is_played_again_changes_nothing_also_after_a_restart),
        TEST(a_forged_record_ends_no_association),
        TEST(a_record_inside_a_forged_one_is_not_read),
        TEST(each_datagram_of_a_handshake_may_be_lost),
        TEST(a_member_is_its_key_and_not_its_address),
        TEST(of_two_machines_the_first_stays_until_the_link_moves),
        TEST(the_removed_and_the_refused_are_out_at_once),
        TEST(a_new_certificate_outlives_the_revocation_of_the_old),
        TEST(a_deaf_node_is_still_heard),
        TEST(strangers_get_little_and_keep_no_member_out),
        cmocka_unit_test(a_socket_of_either_family_reaches_ipv4),
    };
    dir = testcert_new();
    testcert_ca(&dir, "ca");
    testcert_leaf(&dir, "ca", "a", "spiffe://prod/node/a", -60, 86400);
    testcert_leaf(&dir, "ca", "b", "spiffe://prod/node/b", -7200, 86400);
    testcert_leaf(&dir, "ca", "b2", "spiffe://prod/node/b", -60, 86400);
    testcert_leaf(&dir, "ca", "c", "spiffe://prod/node/c", -60, 86400);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    testcert_remove(&dir);
    return failed;
}
