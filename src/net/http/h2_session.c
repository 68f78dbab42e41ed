// SPDX-License-Identifier: Apache-2.0
// The lifetime of an HTTP/2 server session: input, output, timeouts, drain.
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "base/telemetry/log.h"
#include "net/http/h2_internal.h"

enum {
    FEED_SLICE = 4096,  // bytes parsed between two checks of the output
    OUTBOUND_MAX = 512, // frames queued in nghttp2 before we write or stop reading
    FRAME_COST = 1024,  // memory of one of them: header fields, or the stream that it resets
    STASH_MAX = 256 * 1024,
    NOTICE_MS = 1000, // between the two GOAWAYs, unless the ping is answered sooner
};

// The payload of the ping that shows when the client has received a GOAWAY.
static const uint8_t drain_ping[8] = {'w', 'f', 'd', 'r', 'a', 'i', 'n', 0};

static struct h2 *h2_of(struct wf_http_session *s)
{
    return (struct h2 *)s;
}

void wf_h2_wake(struct h2 *h2)
{
    h2->base.transport.ops->wake(h2->base.transport.ctx);
}

static bool may_write(const struct h2 *h2)
{
    return h2->base.transport.ops->may_write(h2->base.transport.ctx);
}

void wf_h2_abort(struct h2 *h2, uint32_t error, const char *debug)
{
    if (h2->ended)
        return;
    h2->ended = true;
    h2->ended_at = wf_http_now(&h2->base);
    wf_metric_add(h2->base.shared->metric.abusive, error != NGHTTP2_NO_ERROR);
    wf_log(WF_LOG_DEBUG, "ending an HTTP/2 connection", "peer", h2->base.transport.address, "error",
           nghttp2_http2_strerror(error), "why", debug, NULL);
    (void)nghttp2_submit_goaway(h2->ng, NGHTTP2_FLAG_NONE,
                                nghttp2_session_get_last_proc_stream_id(h2->ng), error,
                                (const uint8_t *)debug, strlen(debug));
    wf_h2_wake(h2);
}

// --- bytes out ---

static void feed_hungry(struct h2 *h2)
{
    while (!SLIST_EMPTY(&h2->hungry)) {
        struct h2_stream *st = SLIST_FIRST(&h2->hungry);
        SLIST_REMOVE_HEAD(&h2->hungry, next_hungry);
        st->hungry = false;
        wf_exchange_writable(&st->ex);
    }
}

// Writes frames while the connection accepts data. False if the session has ended.
static bool pull(struct h2 *h2)
{
    const struct wf_transport *t = &h2->base.transport;
    while (!h2->base.closing && t->ops->may_write(t->ctx)) {
        const uint8_t *data;
        ssize_t n = nghttp2_session_mem_send(h2->ng, &data);
        if (n < 0) { // out of memory
            wf_http_session_close(&h2->base, false);
            return false;
        }
        if (n == 0)
            break;
        if (t->ops->write(t->ctx, data, (size_t)n) != WF_OK)
            return false;
    }
    return !h2->base.closing;
}

// Closes the session once GOAWAY is sent, after an abuse or when neither side has more to send.
static void close_when_done(struct h2 *h2)
{
    bool out = !nghttp2_session_want_write(h2->ng);
    if (out && (h2->ended || !nghttp2_session_want_read(h2->ng)))
        wf_http_session_close(&h2->base, true);
}

static void pump(struct h2 *h2)
{
    do {
        if (!pull(h2))
            return;
        feed_hungry(h2);
    } while (may_write(h2) && nghttp2_session_want_write(h2->ng));
    close_when_done(h2);
}

// --- bytes in ---

static bool is_stuck(struct h2 *h2)
{
    if (nghttp2_session_get_outbound_queue_size(h2->ng) <= OUTBOUND_MAX &&
        h2->buffered <= WF_CONN_BUFFERED_MAX)
        return false;
    pump(h2);
    return !h2->base.closing && (nghttp2_session_get_outbound_queue_size(h2->ng) > OUTBOUND_MAX ||
                                 (h2->buffered > WF_CONN_BUFFERED_MAX && !may_write(h2)));
}

void wf_h2_count_unread(struct h2 *h2)
{
    size_t frames = nghttp2_session_get_outbound_queue_size(h2->ng) * FRAME_COST;
    wf_http_count_unread(&h2->base, h2->buffered + h2->stash.len + h2->continued + frames);
}

static void receive_failed(struct h2 *h2, int rc)
{
    wf_log(WF_LOG_DEBUG, "HTTP/2 connection failed", "peer", h2->base.transport.address, "error",
           nghttp2_strerror(rc), NULL);
    wf_metric_add(h2->base.shared->metric.rejected, 1);
    // nghttp2 queues no GOAWAY for these errors, and a client that floods gets none.
    wf_http_session_close(&h2->base, rc == NGHTTP2_ERR_BAD_CLIENT_MAGIC);
}

// Returns how many of the bytes to parse at once: one frame, since nine bytes may complete a request that
// costs milliseconds. HEADERS that leave their stream open go with the frame behind them.
static size_t slice(struct h2_frames *f, const uint8_t *data, size_t len)
{
    for (size_t at = 0; at < len;) {
        if (f->have < sizeof f->head) {
            f->head[f->have++] = data[at++];
            if (f->have < sizeof f->head)
                continue;
            f->left = (size_t)f->head[0] << 16 | (size_t)f->head[1] << 8 | f->head[2];
        }
        size_t n = MIN(f->left, len - at);
        at += n;
        f->left -= n;
        if (f->left > 0)
            break;
        f->have = 0;
        if (f->head[3] != NGHTTP2_HEADERS || (f->head[4] & NGHTTP2_FLAG_END_STREAM))
            return at;
    }
    return len;
}

// Parses input and returns the number of bytes taken: all, unless the output is stuck or the turn
// is over.
static size_t feed(struct h2 *h2, const uint8_t *data, size_t len)
{
    const struct wf_transport *t = &h2->base.transport;
    size_t done = 0;
    while (done < len && !h2->base.closing && !h2->ended && !is_stuck(h2)) {
        size_t n = slice(&h2->frames, data + done, MIN(len - done, FEED_SLICE));
        ssize_t rc = nghttp2_session_mem_recv(h2->ng, data + done, n);
        if (rc < 0) {
            receive_failed(h2, (int)rc);
            break;
        }
        done += n;
        if (!nghttp2_session_want_read(h2->ng) || (done < len && t->ops->time_is_up(t->ctx)))
            break;
    }
    bool over = h2->base.closing || h2->ended || !nghttp2_session_want_read(h2->ng);
    return over ? len : done;
}

static void set_stuck(struct h2 *h2, bool stuck)
{
    if (h2->stuck == stuck)
        return;
    h2->stuck = stuck;
    h2->base.transport.ops->pause(h2->base.transport.ctx, stuck);
}

static void h2_read(struct wf_http_session *s, const uint8_t *data, size_t len)
{
    struct h2 *h2 = h2_of(s);
    s->last_read = wf_http_now(s);
    if (!wf_http_may_ask(s))
        return;
    size_t done = h2->stash.len > 0 ? 0 : feed(h2, data, len);
    if (done < len) {
        if (wf_buf_append(&h2->stash, data + done, len - done) != WF_OK)
            wf_http_session_close(s, false);
        set_stuck(h2, true);
    }
    wf_h2_count_unread(h2);
    wf_h2_wake(h2);
}

static void h2_writable(struct wf_http_session *s)
{
    struct h2 *h2 = h2_of(s);
    pump(h2);
    wf_h2_count_unread(h2);
    // Small answers are queued without room, and a client may open all streams before the first.
    // Headers that go on count, too: their sender may say no more.
    if (h2->buffered + h2->continued > WF_RESPONSE_QUEUE_LOW && !s->closing && !wf_http_may_ask(s))
        return;
    if (h2->stuck && !s->closing && !is_stuck(h2) &&
        s->transport.ops->take_turn(s->transport.ctx)) {
        size_t done = feed(h2, h2->stash.data, h2->stash.len);
        wf_buf_consume(&h2->stash, done);
        if (h2->stash.len == 0) {
            wf_buf_free(&h2->stash);
            set_stuck(h2, false);
        }
        wf_h2_wake(h2);
    }
}

// The client has left. Complete requests that wait for their turn in the stash may be alerts.
static void feed_rest(struct h2 *h2)
{
    if (h2->stash.len > 0 && !h2->ended)
        (void)nghttp2_session_mem_recv(h2->ng, h2->stash.data, h2->stash.len);
    wf_buf_free(&h2->stash);
}

static void h2_eof(struct wf_http_session *s)
{
    if (!s->closing)
        feed_rest(h2_of(s));
    // A client that does not read settings and window updates cannot receive answers.
    wf_http_session_close(s, true);
}

// --- time ---

static void h2_drain(struct wf_http_session *s)
{
    struct h2 *h2 = h2_of(s);
    if (h2->drain != H2_SERVING || s->closing || h2->ended)
        return;
    s->draining = true;
    h2->drain = H2_NOTICED;
    h2->noticed_at = wf_http_now(s);
    // RFC 9113 6.8: announce the end first, so that requests already on their way are not lost.
    (void)nghttp2_submit_shutdown_notice(h2->ng);
    (void)nghttp2_submit_ping(h2->ng, NGHTTP2_FLAG_NONE, drain_ping);
    for (struct h2_stream *st = LIST_FIRST(&h2->streams), *next; st; st = next) {
        next = LIST_NEXT(st, others);
        wf_exchange_drain(&st->ex);
    }
    wf_h2_wake(h2);
}

// The second step of the drain: refuses streams beyond those that have arrived.
static void go_away(struct h2 *h2)
{
    if (h2->drain != H2_NOTICED)
        return;
    h2->drain = H2_GOING;
    (void)nghttp2_submit_goaway(h2->ng, NGHTTP2_FLAG_NONE,
                                nghttp2_session_get_last_proc_stream_id(h2->ng), NGHTTP2_NO_ERROR,
                                NULL, 0);
    wf_h2_wake(h2);
}

void wf_h2_ping_answered(struct h2 *h2, const uint8_t opaque[8])
{
    h2->ping_at = 0;
    if (memcmp(opaque, drain_ping, sizeof drain_ping) == 0)
        go_away(h2);
}

static void give_up(struct h2_stream *st, uint32_t error)
{
    st->ex.over = true;
    (void)nghttp2_submit_rst_stream(st->h2->ng, NGHTTP2_FLAG_NONE, st->id, error);
    wf_h2_wake(st->h2);
}

// Frees the memory of responses that the client does not read. If a response was sent before the
// request was complete, also tells the client to stop sending (RFC 9113 8.1). This waits a moment,
// because curl loses an unread answer when a reset arrives.
static void end_stalled(struct h2 *h2, uint64_t now)
{
    for (struct h2_stream *st = LIST_FIRST(&h2->streams); st; st = LIST_NEXT(st, others)) {
        if (st->ex.over)
            continue;
        if (wf_h2_stream_is_stalled(st, now)) {
            wf_metric_add(h2->base.shared->metric.unread, 1);
            give_up(st, NGHTTP2_CANCEL);
        } else if (st->sent && now - st->sent_at >= WF_LINGER_MS) {
            give_up(st, NGHTTP2_NO_ERROR);
        }
    }
}

static void keep_alive(struct h2 *h2, uint64_t now)
{
    const struct wf_http_times *times = &h2->base.shared->times;
    uint64_t silent = now - h2->base.last_read;
    if (h2->ping_at != 0) {
        if (h2->base.last_read > h2->ping_at)
            h2->ping_at = 0;
        else if (now - h2->ping_at >= times->keepalive_wait)
            wf_http_session_close(&h2->base, false); // the client has disappeared
    } else if (h2->n_streams > 0 && silent >= times->keepalive) {
        h2->ping_at = now;
        (void)nghttp2_submit_ping(h2->ng, NGHTTP2_FLAG_NONE, NULL);
        wf_h2_wake(h2);
    }
}

static void h2_tick(struct wf_http_session *s, uint64_t now)
{
    struct h2 *h2 = h2_of(s);
    const struct wf_http_times *times = &s->shared->times;
    if (s->closing)
        return;
    if (h2->ended && now - h2->ended_at >= WF_LINGER_MS) { // the client does not read our GOAWAY
        wf_http_session_close(s, false);
        return;
    }
    if (!h2->got_settings && now - s->born >= times->request_head) {
        wf_metric_add(s->shared->metric.rejected, 1);
        wf_http_session_close(s, false);
        return;
    }
    if (h2->drain == H2_NOTICED && now - h2->noticed_at >= NOTICE_MS)
        go_away(h2);
    if (wf_http_session_old(s, now))
        h2_drain(s);
    if (h2->n_streams == 0 && now - h2->idle_since >= times->h2_idle)
        wf_h2_abort(h2, NGHTTP2_NO_ERROR, "idle");
    end_stalled(h2, now);
    wf_h2_count_unread(h2);
    keep_alive(h2, now);
    if (!s->closing && wf_http_is_stuck(s, now))
        wf_http_session_close(s, false);
}

// --- beginning and end ---

static void h2_lost(struct wf_http_session *s)
{
    struct h2 *h2 = h2_of(s);
    bool closed_by_us = s->closing;
    s->closing = true;
    if (!closed_by_us)
        feed_rest(h2);
    wf_http_forget_unread(s);
    while (!LIST_EMPTY(&h2->streams)) {
        struct h2_stream *st = LIST_FIRST(&h2->streams);
        wf_exchange_closed(&st->ex, WF_CANCELLED);
        wf_h2_stream_free(st);
    }
    nghttp2_session_del(h2->ng);
    // Blocks of connections that have left would keep pages all over the heap from being given back.
    wf_spares_clear(&s->shared->spares);
    wf_buf_free(&h2->stash);
    free(h2);
}

static const struct wf_http_session_ops ops = {
    .read = h2_read,
    .writable = h2_writable,
    .eof = h2_eof,
    .drain = h2_drain,
    .tick = h2_tick,
    .lost = h2_lost,
};

static void *ng_malloc(size_t n, void *spares)
{
    return wf_spares_take(spares, n);
}

static void ng_free(void *block, void *spares)
{
    wf_spares_give(spares, block);
}

static void *ng_calloc(size_t n, size_t size, void *spares)
{
    (void)spares;
    return calloc(n, size);
}

static void *ng_realloc(void *block, size_t n, void *spares)
{
    (void)spares;
    return realloc(block, n);
}

static int new_nghttp2(struct h2 *h2)
{
    nghttp2_session_callbacks *callbacks = wf_h2_callbacks();
    nghttp2_option *option;
    if (!callbacks || nghttp2_option_new(&option) != 0)
        return WF_RESOURCE_EXHAUSTED;
    // nghttp2 remembers as many closed streams as may be open (35 KB), to know late frames for them.
    nghttp2_option_set_no_auto_window_update(option, 1);
    for (int type = NGHTTP2_ALTSVC; type <= UINT8_MAX; type++) // frames of other types are counted
        nghttp2_option_set_user_recv_extension_type(option, (uint8_t)type);
    nghttp2_option_set_stream_reset_rate_limit(option, WF_RESET_BURST, WF_RESET_RATE);
    nghttp2_mem mem = {&h2->base.shared->spares, ng_malloc, ng_free, ng_calloc, ng_realloc};
    int rc = nghttp2_session_server_new3(&h2->ng, callbacks, h2, option, &mem);
    nghttp2_option_del(option);
    return rc == 0 ? WF_OK : WF_RESOURCE_EXHAUSTED;
}

static int say_hello(struct h2 *h2)
{
    const nghttp2_settings_entry settings[] = {
        {NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, WF_STREAMS_MAX},
        {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, WF_STREAM_WINDOW},
        {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, WF_HEADERS_MAX},
        {NGHTTP2_SETTINGS_ENABLE_CONNECT_PROTOCOL, 0},
    };
    if (nghttp2_submit_settings(h2->ng, NGHTTP2_FLAG_NONE, settings,
                                sizeof settings / sizeof settings[0]) != 0 ||
        nghttp2_session_set_local_window_size(h2->ng, NGHTTP2_FLAG_NONE, 0, WF_CONN_WINDOW) != 0)
        return WF_RESOURCE_EXHAUSTED;
    wf_h2_wake(h2);
    return WF_OK;
}

struct wf_http_session *wf_h2_new(struct wf_http_shared *shared, const struct wf_transport *t)
{
    struct h2 *h2 = calloc(1, sizeof *h2);
    if (!h2)
        return NULL;
    wf_http_session_init(&h2->base, &ops, shared, t);
    wf_buf_init(&h2->stash, STASH_MAX);
    h2->frames =
        (struct h2_frames){.have = sizeof h2->frames.head, .left = NGHTTP2_CLIENT_MAGIC_LEN};
    h2->idle_since = h2->control.refilled_ms = h2->base.born;
    if (new_nghttp2(h2) != WF_OK || say_hello(h2) != WF_OK) {
        nghttp2_session_del(h2->ng);
        free(h2);
        return NULL;
    }
    return &h2->base;
}
