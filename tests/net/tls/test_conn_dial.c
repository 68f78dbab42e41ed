// SPDX-License-Identifier: Apache-2.0
// Dialling: its errors, and names with several addresses.
#include "echo.h"

#include <arpa/inet.h>
#include <dlfcn.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static void dialling_fails_in_words(void **state)
{
    static const struct {
        const char *address, *words;
    } bad[] = {{"127.0.0.1:1", "connection refused"},
               {"nonsense", "HOST:PORT"},
               {":80", "HOST:PORT"},
               {"127.0.0.1:", "HOST:PORT"}};
    struct world w = {0};
    (void)state;
    open_world(&w);
    for (size_t i = 0; i < 4; i++) {
        struct client c = {0};
        dial(&c, w.client_tls, bad[i].address, "echo");
        run_until(&c.closed);
        assert_false(c.opened);
        if (!strstr(c.err.msg, bad[i].words))
            fail_msg("%s: %s", bad[i].address, c.err.msg);
    }
    // Given up before it was resolved.
    struct client c = {0};
    dial(&c, w.client_tls, w.address, "echo");
    wf_conn_close(c.conn, true);
    run_until(&c.closed);
    assert_int_equal(c.err.code, WF_CANCELLED);
    close_world(&w);
}

// --- names with two addresses ---

// "two.test" is 127.0.0.2 and then 127.0.0.1. Everything else is the C library's to answer.
__attribute__((visibility("default"))) int getaddrinfo(const char *node, const char *service,
                                                       const struct addrinfo *hints,
                                                       struct addrinfo **out)
{
    int (*real)(const char *, const char *, const struct addrinfo *, struct addrinfo **);
    *(void **)&real = dlsym(RTLD_NEXT, "getaddrinfo");
    if (!node || strcmp(node, "two.test") != 0)
        return real(node, service, hints, out);
    int rc = real("127.0.0.2", service, hints, out);
    return rc == 0 ? real("127.0.0.1", service, hints, &(*out)->ai_next) : rc;
}

static int listen_at(const char *ip, uint16_t port, int backlog, struct sockaddr_in *at)
{
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    socklen_t len = sizeof *at;
    *at = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port)};
    assert_int_equal(inet_pton(AF_INET, ip, &at->sin_addr), 1);
    assert_int_equal(bind(fd, (struct sockaddr *)at, sizeof *at), 0);
    assert_int_equal(listen(fd, backlog), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)at, &len), 0);
    return fd;
}

// An address that says nothing: a full queue of connections lets the kernel drop all others.
enum { FILL = 4 };
static void make_dark(uint16_t port, int fds[FILL + 1])
{
    struct sockaddr_in at;
    fds[FILL] = listen_at("127.0.0.2", port, 0, &at);
    for (int i = 0; i < FILL; i++) {
        fds[i] = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
        (void)connect(fds[i], (struct sockaddr *)&at, sizeof at);
    }
}

static void a_dark_address_does_not_hide_the_next(void **state)
{
    struct world w;
    struct client c = {.to_send = 10};
    char address[32];
    int fds[FILL + 1];
    (void)state;
    open_world(&w);
    struct wf_tls *any_node = testcert_load(&dir, "ca", "user", "prod"); // whatever its address
    make_dark(wf_listener_port(w.listener), fds);
    snprintf(address, sizeof address, "two.test:%u", wf_listener_port(w.listener));
    dial(&c, any_node, address, "echo");
    run_until(&c.closed);
    if (!c.all)
        fail_msg("%s", c.err.msg);
    // Nothing is left of the other attempt, also when both are given up.
    struct client d = {0};
    dial(&d, w.client_tls, address, "echo");
    for (int i = 0; i < 3; i++)
        uv_run(&loop, UV_RUN_ONCE);
    wf_conn_close(d.conn, true);
    run_until(&d.closed);
    for (int i = 0; i <= FILL; i++)
        close(fds[i]);
    wf_tls_unref(any_node);
    close_world(&w);
}

// A proxy with nothing behind it takes the connection, and never shakes hands.
static void a_mute_address_does_not_hide_the_next_twice(void **state)
{
    struct world w;
    struct client c = {0};
    struct sockaddr_in at;
    char address[32];
    (void)state;
    open_world(&w);
    struct wf_tls *any_node = testcert_load(&dir, "ca", "user", "prod");
    int mute = listen_at("127.0.0.2", wf_listener_port(w.listener), 5, &at);
    snprintf(address, sizeof address, "two.test:%u", wf_listener_port(w.listener));
    for (int i = 0; i < 2; i++) {
        c = (struct client){.to_send = 10};
        dial(&c, any_node, address, "echo");
        run_until(&c.closed);
    }
    close(mute);
    wf_tls_unref(any_node);
    close_world(&w);
    if (!c.all)
        fail_msg("%s", c.err.msg);
}

// A process that is stopped: the kernel takes the connection, and nobody shakes hands.
static void a_handshake_that_never_ended_needs_no_goodbye(void **state)
{
    struct world w;
    struct client c = {0};
    struct sockaddr_in at;
    char address[32], hello;
    (void)state;
    open_world(&w);
    int fd = listen_at("127.0.0.1", 0, 5, &at), peer = -1;
    snprintf(address, sizeof address, "127.0.0.1:%u", ntohs(at.sin_port));
    dial(&c, w.client_tls, address, "echo");
    while (peer < 0 || recv(peer, &hello, 1, MSG_DONTWAIT) < 1) {
        uv_run(&loop, UV_RUN_NOWAIT);
        if (peer < 0)
            peer = accept(fd, NULL, NULL);
    }
    wf_conn_close(c.conn, true);
    for (int i = 0; i < 3; i++)
        uv_run(&loop, UV_RUN_NOWAIT); // does not wait, so neither does the close
    assert_true(c.closed);
    close(peer);
    close(fd);
    close_world(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dialling_fails_in_words),
        cmocka_unit_test(a_dark_address_does_not_hide_the_next),
        cmocka_unit_test(a_mute_address_does_not_hide_the_next_twice),
        cmocka_unit_test(a_handshake_that_never_ended_needs_no_goodbye),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
