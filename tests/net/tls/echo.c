// SPDX-License-Identifier: Apache-2.0
#include "echo.h"

#include <stdio.h>

struct testcert_dir dir;
uv_loop_t loop;

static int server_open(void *ctx, struct wf_conn *conn)
{
    struct world *w = ctx;
    wf_conn_set_user(conn, w);
    w->opened++;
    w->last = conn;
    w->last_peer = *wf_conn_peer(conn);
    if (w->take)
        assert_int_equal(wf_conn_detach(conn, &w->parcel, NULL), WF_OK);
    return WF_OK;
}

void server_read(struct wf_conn *conn, void *user, const uint8_t *data, size_t len)
{
    (void)user;
    (void)wf_conn_write(conn, data, len); // fails when it was closed meanwhile
    if (!wf_conn_may_write(conn))
        wf_conn_pause(conn);
}

void server_writable(struct wf_conn *conn, void *user)
{
    (void)user;
    wf_conn_resume(conn);
}

static void server_closed(struct wf_conn *conn, void *user, const struct wf_err *err)
{
    struct world *w = user;
    (void)conn;
    w->closed++;
    w->last_err = *err;
}

static void server_drain(struct wf_conn *conn, void *user)
{
    struct world *w = user;
    w->drained++;
    wf_conn_close(conn, true);
}

static void on_refused(void *ctx, const char *address, const struct wf_identity *named,
                       const struct wf_err *why)
{
    struct world *w = ctx;
    assert_memory_equal(address, "127.0.0.1:", 10);
    snprintf(w->refused, sizeof w->refused, "%s", why->msg);
    w->named = *named;
}

void set_done(void *ctx)
{
    *(bool *)ctx = true;
}

void open_world(struct world *w)
{
    struct wf_err err = {0};
    *w = (struct world){.per_address_max = w->per_address_max};
    const struct wf_conn_proto protos[] = {{.alpn = "raft/1",
                                            .needs_node = true,
                                            .no_tickets = true,
                                            .open = server_open,
                                            .read = server_read,
                                            .closed = server_closed,
                                            .ctx = w},
                                           {.alpn = "echo",
                                            .open = server_open,
                                            .read = server_read,
                                            .writable = server_writable,
                                            .closed = server_closed,
                                            .drain = server_drain,
                                            .ctx = w}};
    const struct wf_listener_options o = {.address = "127.0.0.1:0",
                                          .protos = protos,
                                          .n_protos = 2,
                                          .on_refused = on_refused,
                                          .per_address_max = w->per_address_max,
                                          .ctx = w};
    w->server_tls = testcert_load(&dir, "ca", "node", "prod");
    w->client_tls = testcert_load(&dir, "ca", "user", NULL);
    assert_int_equal(wf_listener_open(&w->listener, &loop, w->server_tls, &o, &err), WF_OK);
    snprintf(w->address, sizeof w->address, "127.0.0.1:%u", wf_listener_port(w->listener));
}

void run_until(const bool *flag)
{
    while (!*flag && uv_run(&loop, UV_RUN_ONCE))
        continue;
    assert_true(*flag);
}

void close_world(struct world *w)
{
    w->done = false;
    wf_listener_close(w->listener, set_done, &w->done);
    uv_run(&loop, UV_RUN_DEFAULT); // ends only if nothing was left behind
    assert_true(w->done);
    wf_tls_unref(w->server_tls);
    wf_tls_unref(w->client_tls);
}

void send_more(struct client *c)
{
    uint8_t piece[10000];
    while (c->sent < c->to_send && wf_conn_may_write(c->conn)) {
        size_t n = c->to_send - c->sent < sizeof piece ? c->to_send - c->sent : sizeof piece;
        for (size_t i = 0; i < n; i++)
            piece[i] = (uint8_t)((c->sent + i) % 251);
        assert_int_equal(wf_conn_write(c->conn, piece, n), WF_OK);
        c->sent += n;
    }
}

static int client_open(void *ctx, struct wf_conn *conn)
{
    struct client *c = ctx;
    c->conn = conn;
    c->opened = true;
    send_more(c);
    return WF_OK;
}

static void client_read(struct wf_conn *conn, void *user, const uint8_t *data, size_t len)
{
    struct client *c = user;
    for (size_t i = 0; i < len; i++)
        assert_int_equal(data[i], (c->got + i) % 251);
    c->got += len;
    c->all = c->got == c->to_send;
    if (c->all && !c->hold)
        wf_conn_close(conn, true);
}

static void client_writable(struct wf_conn *conn, void *user)
{
    (void)conn;
    send_more(user);
}

static void client_closed(struct wf_conn *conn, void *user, const struct wf_err *err)
{
    struct client *c = user;
    (void)conn;
    c->closed = true;
    c->err = *err;
}

void dial(struct client *c, struct wf_tls *t, const char *address, const char *alpn)
{
    const struct wf_conn_proto proto = {.alpn = alpn,
                                        .needs_node = c->to_member,
                                        .open = client_open,
                                        .read = client_read,
                                        .writable = client_writable,
                                        .closed = client_closed,
                                        .ctx = c};
    c->conn = wf_conn_dial(&loop, t, address, NULL, &proto);
    assert_non_null(c->conn);
    assert_false(c->closed); // never within the call
    wf_conn_set_user(c->conn, c);
}

int set_up(void **state)
{
    (void)state;
    dir = testcert_new();
    testcert_ca(&dir, "ca");
    testcert_leaf(&dir, "ca", "node", "spiffe://prod/node/fra-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "node2", "spiffe://prod/node/iad-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "user", "spiffe://prod/user/jo", -3600, 86400);
    testcert_leaf(&dir, "ca", "foreign", "spiffe://stage/user/jo", -3600, 86400);
    return uv_loop_init(&loop);
}

int tear_down(void **state)
{
    (void)state;
    testcert_remove(&dir);
    return uv_loop_close(&loop);
}
