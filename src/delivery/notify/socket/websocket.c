// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/socket/websocket.h"

#include <openssl/rand.h>
#include <stdlib.h>

#include "base/work/work.h"
#include "delivery/notify/flight.h"
#include "delivery/notify/resolver.h"
#include "delivery/notify/transfers.h"

enum {
    CONNECT_MS = 10000,
    PING_MS = 3000,
    SILENT_PINGS = 4,      // counted, not timed: a stalled loop must not look like a silent server
    READ_SIZE = 16 * 1024, // a whole TLS record
    READS_PER_TURN = 16,
};

struct wf_websocket {
    const struct wf_websocket_handler *handler;
    void *ctx;
    struct wf_work work;
    struct wf_websocket_session session;
    struct wf_flight flight; // its handle has the connection
    // Not shared: libcurl would close the connection as an idle one when other transfers start.
    struct wf_transfers *transfers;
    struct wf_lookup *lookup;
    uv_timer_t timer;
    uv_poll_t poll;
    bool polling, closed;
    const char *failure;
    unsigned silent; // pings since the last byte from the server
};

static void on_failed(uv_timer_t *timer)
{
    struct wf_websocket *w = timer->data;
    WF_WORKING_ON(&w->work);
    w->handler->ended(w->ctx, w->failure);
}

// The handler is told in a later turn, when neither libcurl nor wslay is on the stack.
static void fail(struct wf_websocket *w, const char *why)
{
    if (w->failure || w->closed)
        return;
    w->failure = why;
    if (w->polling)
        uv_poll_stop(&w->poll);
    uv_timer_start(&w->timer, on_failed, 0, 0);
}

// --- bytes ---

static void on_ready(uv_poll_t *poll, int status, int events);

// more_to_read: libcurl may hold bytes of which the socket shows nothing. A writable socket brings us back.
static void flush(struct wf_websocket *w, bool more_to_read)
{
    struct wf_buf *out = &w->session.out;
    CURLcode code = CURLE_OK;
    while (out->len > 0 && code == CURLE_OK) {
        size_t n = 0;
        code = curl_easy_send(w->flight.curl, out->data, out->len, &n);
        wf_buf_consume(out, n);
    }
    if (code != CURLE_OK && code != CURLE_AGAIN)
        fail(w, "the connection was lost");
    else if (!w->failure && !w->closed)
        uv_poll_start(&w->poll, UV_READABLE | (out->len > 0 || more_to_read ? UV_WRITABLE : 0),
                      on_ready);
}

static void on_ready(uv_poll_t *poll, int status, int events)
{
    struct wf_websocket *w = poll->data;
    uint8_t bytes[READ_SIZE];
    CURLcode code = CURLE_OK;
    WF_WORKING_ON(&w->work);
    (void)events;
    for (int i = 0; i < READS_PER_TURN && !w->failure && !w->closed; i++) {
        size_t n = 0;
        code = curl_easy_recv(w->flight.curl, bytes, sizeof bytes, &n);
        if (code == CURLE_AGAIN)
            break;
        const char *why = code != CURLE_OK || n == 0
                              ? "the connection was lost"
                              : wf_websocket_session_feed(&w->session, (struct wf_bytes){bytes, n});
        if (w->session.open)
            w->silent = 0;
        if (why)
            fail(w, why);
    }
    if (status < 0)
        fail(w, "the connection was lost");
    flush(w, code == CURLE_OK);
}

static void on_ping_due(uv_timer_t *timer)
{
    struct wf_websocket *w = timer->data;
    if (w->silent++ >= SILENT_PINGS)
        fail(w, "the server has stopped responding");
    else if (wf_websocket_session_ping(&w->session))
        flush(w, true);
}

static void on_text(void *websocket, struct wf_bytes text)
{
    struct wf_websocket *w = websocket;
    if (!w->closed)
        w->handler->text(w->ctx, text);
}

bool wf_websocket_send(struct wf_websocket *w, const char *text)
{
    if (w->failure || !wf_websocket_session_send(&w->session, text))
        return false;
    flush(w, true);
    return !w->failure;
}

// --- connecting ---

static void on_connected(void *websocket, CURLcode code)
{
    struct wf_websocket *w = websocket;
    curl_socket_t fd = CURL_SOCKET_BAD;
    if (w->closed)
        return;
    wf_flight_land(&w->flight, code);
    curl_easy_getinfo(w->flight.curl, CURLINFO_ACTIVESOCKET, &fd);
    w->polling = code == CURLE_OK && fd != CURL_SOCKET_BAD &&
                 uv_poll_init_socket(w->timer.loop, &w->poll, fd) == 0;
    if (!w->polling) {
        fail(w, w->flight.end.failure ? w->flight.end.failure : "the connection was lost");
        return;
    }
    w->poll.data = w;
    uv_timer_start(&w->timer, on_ping_due, PING_MS, PING_MS);
    flush(w, true);
}

static void on_resolved(void *websocket, struct curl_slist *addresses)
{
    struct wf_websocket *w = websocket;
    curl_easy_setopt(w->flight.curl, CURLOPT_RESOLVE, addresses);
    if (!wf_transfers_add(w->transfers, w->flight.curl, w))
        fail(w, "the node is out of memory");
}

struct wf_websocket *wf_websocket_open(uv_loop_t *loop, const char *url, const char *ca,
                                       const struct wf_websocket_handler *handler, void *ctx)
{
    const struct wf_dispatch connect = {.url = url, .knock = true};
    uint8_t nonce[WF_WEBSOCKET_NONCE_SIZE];
    struct wf_websocket *w = calloc(1, sizeof *w);
    if (!w)
        return NULL;
    w->handler = handler;
    w->ctx = ctx;
    w->work = wf_work_current();
    uv_timer_init(loop, &w->timer);
    w->timer.data = w;
    w->transfers = wf_transfers_new(loop, on_connected);
    if (!w->transfers || !wf_flight_init(&w->flight, &connect, CONNECT_MS, ca) ||
        curl_easy_setopt(w->flight.curl, CURLOPT_FORBID_REUSE, 0L) != CURLE_OK ||
        curl_easy_setopt(w->flight.curl, CURLOPT_HTTPPROXYTUNNEL, 1L) != CURLE_OK ||
        RAND_bytes(nonce, sizeof nonce) != 1 ||
        !wf_websocket_session_init(&w->session, url, nonce, on_text, w)) {
        wf_websocket_close(w);
        return NULL;
    }
    w->lookup = wf_lookup_start(loop, url, on_resolved, w);
    if (!w->lookup)
        on_resolved(w, NULL);
    return w;
}

// --- closing ---

static void on_timer_closed(uv_handle_t *timer)
{
    struct wf_websocket *w = timer->data;
    if (w->transfers)
        wf_transfers_remove(w->transfers, w->flight.curl);
    wf_flight_free(&w->flight);
    if (w->transfers)
        wf_transfers_close(w->transfers);
    wf_lookup_close(w->lookup);
    wf_websocket_session_free(&w->session);
    free(w);
}

static void on_poll_closed(uv_handle_t *poll)
{
    struct wf_websocket *w = poll->data;
    uv_close((uv_handle_t *)&w->timer, on_timer_closed);
}

void wf_websocket_close(struct wf_websocket *w)
{
    w->closed = true;
    uv_timer_stop(&w->timer);
    if (!w->failure && wf_websocket_session_close(&w->session))
        flush(w, false);
    if (w->polling)
        uv_close((uv_handle_t *)&w->poll, on_poll_closed);
    else
        uv_close((uv_handle_t *)&w->timer, on_timer_closed);
}
