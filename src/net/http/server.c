// SPDX-License-Identifier: Apache-2.0
#include "net/http/server.h"

#include <openssl/rand.h>
#include <stdlib.h>

#include "base/assert.h"
#include "net/http/session.h"

enum { TICK_MAX_MS = 1000, TICK_MIN_MS = 10 };

struct wf_http_server {
    struct wf_http_shared shared;
    struct wf_http_handler handler;
    uv_timer_t tick; // runs while there are sessions
    LIST_HEAD(, wf_http_session) sessions;
};

// --- time, for all sessions ---

static void review(struct wf_http_session *x, uint64_t now);

static void on_tick(uv_timer_t *timer)
{
    struct wf_http_server *s = timer->data;
    uint64_t now = uv_now(timer->loop);
    for (struct wf_http_session *x = LIST_FIRST(&s->sessions), *next; x; x = next) {
        next = LIST_NEXT(x, others);
        review(x, now);
        x->ops->tick(x, now);
    }
    if (LIST_EMPTY(&s->sessions))
        uv_timer_stop(timer);
}

// Returns a quarter of the shortest timeout, so that timeouts are noticed without much delay.
static uint64_t tick_ms(const struct wf_http_times *t)
{
    const unsigned all[] = {t->request_head, t->request_body,   t->h1_idle, t->h2_idle,
                            t->keepalive,    t->keepalive_wait, t->max_age};
    uint64_t least = TICK_MAX_MS;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++)
        if (all[i] > 0 && all[i] / 4 < least)
            least = all[i] / 4;
    return least < TICK_MIN_MS ? TICK_MIN_MS : least;
}

static void add(struct wf_http_server *s, struct wf_http_session *x)
{
    LIST_INSERT_HEAD(&s->sessions, x, others);
    if (!uv_is_active((uv_handle_t *)&s->tick)) {
        uint64_t ms = tick_ms(&s->shared.times);
        uv_timer_start(&s->tick, on_tick, ms, ms);
        uv_unref((uv_handle_t *)&s->tick);
    }
    uint32_t dice = 0; // without random numbers, all connections get the same maximum age
    if (x->max_age > 0 && RAND_bytes((unsigned char *)&dice, sizeof dice) == 1)
        x->max_age += x->max_age * (dice % 200) / 1000 - x->max_age / 10;
}

// --- sessions on TLS connections ---

static int conn_write(void *ctx, const uint8_t *data, size_t len)
{
    return wf_conn_write(ctx, data, len);
}

static bool conn_may_write(void *ctx)
{
    return wf_conn_may_write(ctx);
}

static size_t conn_queued(void *ctx)
{
    return wf_conn_queued(ctx);
}

static size_t conn_held(void *ctx)
{
    return wf_conn_held(ctx);
}

static bool conn_time_is_up(void *ctx)
{
    return wf_conn_time_is_up(ctx);
}

static bool conn_take_turn(void *ctx)
{
    return wf_conn_take_turn(ctx);
}

static void conn_wake(void *ctx)
{
    wf_conn_wake(ctx);
}

static void conn_pause(void *ctx, bool on)
{
    if (on)
        wf_conn_pause(ctx);
    else
        wf_conn_resume(ctx);
}

static void conn_close(void *ctx, bool graceful)
{
    wf_conn_close(ctx, graceful);
}

static uint64_t conn_now(void *ctx)
{
    return uv_now(wf_conn_loop(ctx));
}

static wf_mono_ns conn_read_up_to(void *ctx)
{
    return wf_conn_read_up_to(ctx);
}

static const struct wf_transport_ops on_conn = {
    .write = conn_write,
    .may_write = conn_may_write,
    .queued = conn_queued,
    .held = conn_held,
    .take_turn = conn_take_turn,
    .time_is_up = conn_time_is_up,
    .wake = conn_wake,
    .pause = conn_pause,
    .close = conn_close,
    .now_ms = conn_now,
    .read_up_to = conn_read_up_to,
};

// Limits the connection's age to the end of the client's certificate.
static void end_with_certificate(struct wf_http_session *x, const struct wf_conn *conn)
{
    int64_t ms = wf_conn_peer_left_ms(conn);
    uint64_t left = ms > 0 ? (uint64_t)ms : 1;
    if (x->max_age == 0 || left < x->max_age)
        x->max_age = left;
}

// An old connection only drains, and can bring requests meanwhile. An ended certificate has no rights in them.
static void review(struct wf_http_session *x, uint64_t now)
{
    if (x->transport.ops == &on_conn && x->max_age > 0 && now - x->born >= x->max_age)
        (void)wf_conn_review(x->transport.ctx);
}

static int attach(struct wf_http_server *s, struct wf_conn *conn,
                  struct wf_http_session *(*make)(struct wf_http_shared *,
                                                  const struct wf_transport *))
{
    const struct wf_transport t = {.ops = &on_conn,
                                   .ctx = conn,
                                   .peer = wf_conn_peer(conn),
                                   .address = wf_conn_address(conn),
                                   .loop = wf_conn_loop(conn),
                                   .holdings = wf_conn_holdings(conn)};
    struct wf_http_session *x = make(&s->shared, &t);
    if (!x)
        return WF_RESOURCE_EXHAUSTED;
    wf_conn_set_user(conn, x);
    wf_conn_limit_unsent(conn);
    add(s, x);
    end_with_certificate(x, conn);
    return WF_OK;
}

static int open_h2(void *ctx, struct wf_conn *conn)
{
    return attach(ctx, conn, wf_h2_new);
}

static int open_h1(void *ctx, struct wf_conn *conn)
{
    return attach(ctx, conn, wf_h1_new);
}

static void on_read(struct wf_conn *conn, void *user, const uint8_t *data, size_t len)
{
    struct wf_http_session *x = user;
    (void)conn;
    x->ops->read(x, data, len);
}

static void on_writable(struct wf_conn *conn, void *user)
{
    struct wf_http_session *x = user;
    (void)conn;
    x->ops->writable(x);
}

static void on_eof(struct wf_conn *conn, void *user)
{
    struct wf_http_session *x = user;
    (void)conn;
    x->ops->eof(x);
}

static void on_drain(struct wf_conn *conn, void *user)
{
    struct wf_http_session *x = user;
    (void)conn;
    x->ops->drain(x);
}

static void on_closed(struct wf_conn *conn, void *user, const struct wf_err *err)
{
    struct wf_http_session *x = user;
    (void)conn, (void)err;
    LIST_REMOVE(x, others);
    x->ops->lost(x);
}

static struct wf_conn_proto proto(struct wf_http_server *s, const char *alpn,
                                  int (*open)(void *, struct wf_conn *))
{
    return (struct wf_conn_proto){.alpn = alpn,
                                  .open = open,
                                  .read = on_read,
                                  .writable = on_writable,
                                  .eof = on_eof,
                                  .closed = on_closed,
                                  .drain = on_drain,
                                  .ctx = s};
}

struct wf_conn_proto wf_http_server_h2(struct wf_http_server *s)
{
    return proto(s, "h2", open_h2);
}

struct wf_conn_proto wf_http_server_h1(struct wf_http_server *s)
{
    return proto(s, "http/1.1", open_h1);
}

// --- the server ---

struct wf_http_server *wf_http_server_new(uv_loop_t *loop, const struct wf_http_handler *handler,
                                          struct wf_metrics *metrics)
{
    struct wf_http_server *s = calloc(1, sizeof *s);
    if (!s)
        return NULL;
    s->handler = *handler;
    wf_http_shared_init(&s->shared, &s->handler, metrics);
    uv_timer_init(loop, &s->tick);
    s->tick.data = s;
    return s;
}

void wf_http_server_set_times(struct wf_http_server *s, const struct wf_http_times *times)
{
    WF_ASSERT(LIST_EMPTY(&s->sessions));
    s->shared.times = *times;
}

static void on_timer_closed(uv_handle_t *h)
{
    struct wf_http_server *s = h->data;
    wf_http_shared_free(&s->shared);
    free(s);
}

struct wf_budget *wf_http_server_responses(struct wf_http_server *s)
{
    return &s->shared.responses;
}

void wf_http_server_free(struct wf_http_server *s)
{
    if (!s)
        return;
    WF_ASSERT(LIST_EMPTY(&s->sessions));
    uv_close((uv_handle_t *)&s->tick, on_timer_closed);
}
