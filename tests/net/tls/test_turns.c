// SPDX-License-Identifier: Apache-2.0
// Whose bytes are read first when there is more than one turn can take. Reading is made to last: a
// millisecond of the loop's clock each time.
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/limits/api.h"
#include "check.h"
#include "testcert.h"
#include "net/tls/listener.h"

enum { CROWD = 10 * WF_READING_MS, MUCH = 2 * WF_READING_FEW, LITTLE = 100 };

static struct testcert_dir dir;
static uv_loop_t loop;
static unsigned opened, read_of_crowd, before_one;
static bool one_was_read;
static uint64_t clock_ns = 1;
static wf_mono_ns newest_date; // of the bytes that were read
static size_t bytes_read;

// In the place of libuv's.
__attribute__((visibility("default"))) uint64_t uv_hrtime(void)
{
    return clock_ns;
}

// Clients come from this address.
static in_addr_t from = INADDR_LOOPBACK;
__attribute__((visibility("default"))) int connect(int fd, const struct sockaddr *to, socklen_t len)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(from)};
    if (to->sa_family == AF_INET)
        assert_int_equal(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    return (int)syscall(SYS_connect, fd, to, len);
}

static int server_open(void *ctx, struct wf_conn *conn)
{
    (void)ctx, (void)conn;
    opened++;
    return WF_OK;
}

static void server_read(struct wf_conn *conn, void *user, const uint8_t *data, size_t len)
{
    (void)user;
    newest_date = wf_conn_read_up_to(conn) > newest_date ? wf_conn_read_up_to(conn) : newest_date;
    bytes_read += len;
    clock_ns += 1000000;
    if (data[0] == 'c') {
        read_of_crowd++;
        return;
    }
    before_one = one_was_read ? before_one : read_of_crowd;
    one_was_read = true;
}

static void ignore(struct wf_conn *conn, void *user, const uint8_t *data, size_t len)
{
    (void)conn, (void)user, (void)data, (void)len;
}

static struct wf_conn *dial(struct wf_tls *t, const char *address, in_addr_t ip)
{
    static const struct wf_conn_proto proto = {.alpn = "test", .read = ignore};
    unsigned before = opened;
    from = ip;
    struct wf_conn *c = wf_conn_dial(&loop, t, address, NULL, &proto);
    assert_non_null(c);
    while (opened == before)
        uv_run(&loop, UV_RUN_ONCE);
    return c;
}

static void say(struct wf_conn *c, char what, size_t n)
{
    uint8_t bytes[MUCH];
    memset(bytes, what, sizeof bytes);
    assert_int_equal(wf_conn_write(c, bytes, n), WF_OK);
    wf_conn_flush(c);
}

// A crowd sends at once from one address, and amid them somebody from another or the same.
static void send_behind_a_crowd(in_addr_t ip, size_t len)
{
    const struct wf_conn_proto proto = {.alpn = "test", .open = server_open, .read = server_read};
    const struct wf_listener_options o = {
        .address = "127.0.0.1:0", .protos = &proto, .n_protos = 1};
    struct wf_tls *server = testcert_load(&dir, "ca", "node", "prod");
    struct wf_tls *client = testcert_load(&dir, "ca", "user", NULL);
    struct wf_listener *l;
    struct wf_conn *crowd[CROWD];
    struct wf_err err;
    char address[32];
    int turns = 0;
    assert_int_equal(wf_listener_open(&l, &loop, server, &o, &err), WF_OK);
    snprintf(address, sizeof address, "127.0.0.1:%u", wf_listener_port(l));
    for (int i = 0; i < CROWD; i++)
        crowd[i] = dial(client, address, INADDR_LOOPBACK);
    struct wf_conn *one = dial(client, address, ip);
    while (uv_run(&loop, UV_RUN_NOWAIT) && turns++ < 10) // else the kernel names the newest first
        continue;
    read_of_crowd = 0;
    one_was_read = false;
    wf_mono_ns before = wf_clock_mono_ns();
    newest_date = 0;
    for (int i = 0; i < CROWD; i++) {
        if (i == CROWD / 2) // whichever end the kernel begins at
            say(one, '1', len);
        say(crowd[i], 'c', MUCH);
    }
    while (read_of_crowd < CROWD || !one_was_read)
        uv_run(&loop, UV_RUN_ONCE);
    assert_true(newest_date <= before); // however many turns they have waited
    for (int i = 0; i < 3; i++)
        uv_run(&loop, UV_RUN_NOWAIT);
    size_t had = bytes_read;
    for (say(one, '1', len); bytes_read == had;)
        uv_run(&loop, UV_RUN_ONCE);
    assert_true(newest_date > before);
    wf_listener_close(l, NULL, NULL);
    uv_run(&loop, UV_RUN_DEFAULT); // ends only if nothing was left behind
    wf_tls_unref(server);
    wf_tls_unref(client);
}

static void another_address_waits_for_one_turn(void **state)
{
    (void)state;
    send_behind_a_crowd(INADDR_LOOPBACK + 1, MUCH);
    assert_in_range(before_one, 0, WF_READING_MS + 1);
}

static void who_sends_little_waits_for_one_turn(void **state)
{
    (void)state;
    send_behind_a_crowd(INADDR_LOOPBACK, LITTLE);
    assert_in_range(before_one, 0, WF_READING_MS + 1);
}

static int set_up(void **state)
{
    (void)state;
    dir = testcert_new();
    testcert_ca(&dir, "ca");
    testcert_leaf(&dir, "ca", "node", "spiffe://prod/node/fra-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "user", "spiffe://prod/user/jo", -3600, 86400);
    return uv_loop_init(&loop);
}

static int tear_down(void **state)
{
    (void)state;
    testcert_remove(&dir);
    return uv_loop_close(&loop);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(another_address_waits_for_one_turn),
        cmocka_unit_test(who_sends_little_waits_for_one_turn),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
