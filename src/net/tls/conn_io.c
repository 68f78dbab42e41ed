// SPDX-License-Identifier: Apache-2.0
// Moves the data of a connection: from the socket through the session to the protocol, and back at
// the end of the turn.
#include <errno.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "net/tls/conn_internal.h"

enum {
    ENCRYPT_STEP = 16 * 16384, // 16 full records, then see how much the kernel takes
    FLUSH_ROUNDS = 8,    // rounds of encrypting and sending in one turn, so that others get theirs
    FIRST_CAP = 512,     // first size of the plaintext queue: a short answer
    KEEP_CAP = 4 * 1024, // larger empty buffers are freed, because most connections are idle
};

// --- in ---

static void on_alloc(uv_handle_t *h, size_t suggested, uv_buf_t *buf)
{
    struct wf_conn *c = h->data;
    (void)suggested;
    // Without room libuv leaves the bytes in the socket and gives on_read() UV_ENOBUFS.
    size_t room = c->rests || conn_must_wait(c) ? 0 : sizeof c->turn->cipher_in;
    *buf = uv_buf_init((char *)c->turn->cipher_in, (unsigned)room);
}

// Handles the peer's TLS goodbye. A protocol without an eof callback closes the connection.
static void at_eof(struct wf_conn *c)
{
    if (c->eof)
        return;
    c->eof = true;
    if (c->proto.eof)
        c->proto.eof(c, c->user);
    else {
        struct wf_err err = {0};
        wf_fail(&err, WF_UNAVAILABLE, "%s closed the connection", c->address);
        conn_fail(c, &err);
    }
}

static void handshake_failed(struct wf_conn *c, const struct wf_err *err)
{
    if (c->owner)
        c->owner->failed(c->owner, c, err);
    conn_fail(c, err);
}

static void open_protocol(struct wf_conn *c)
{
    struct wf_err err = {0};
    WF_ASSERT(c->state == CONN_HANDSHAKE);
    if (c->owner)
        c->proto = *c->owner->shaken(c->owner, c);
    c->state = CONN_OPEN;
    uv_timer_stop(&c->timer);
    wf_conn_set_idle_timeout(c, c->idle_ms);
    c->tell_closed = true;
    int rc = c->proto.open ? c->proto.open(c->proto.ctx, c) : WF_OK;
    if (rc == WF_OK)
        return;
    c->tell_closed = false;
    wf_fail(&err, rc, "the connection was rejected");
    conn_fail(c, &err);
}

static void shake(struct wf_conn *c)
{
    struct wf_err err = {0};
    bool done;
    if (wf_session_handshake(c->session, &done, &err) != WF_OK) {
        handshake_failed(c, &err);
        return;
    }
    enum wf_greeting who = wf_session_greeting(c->session);
    if (who != WF_GREETING_NONE) {
        c->waits_to_shake = true;
        c->reading = false;
        (void)uv_read_stop((uv_stream_t *)&c->tcp);
        c->owner->greeted(c->owner, c, who);
    }
    if (!done)
        return;
    if (!c->owner && wf_session_alpn(c->session) < 0 && strcmp(c->proto.alpn, "http/1.1") != 0) {
        wf_fail(&err, WF_FAILED_PRECONDITION, "%s does not speak %s", c->address, c->proto.alpn);
        handshake_failed(c, &err);
        return;
    }
    open_protocol(c);
}

// Fills the shared buffer with plaintext and returns how much. The connection may have failed.
static size_t decrypt(struct wf_conn *c, bool *eof)
{
    struct wf_err err = {0};
    uint8_t *buf = c->turn->plain_in;
    size_t have = 0, n;
    do {
        int rc = wf_session_read(c->session, buf + have, WF_TURN_PLAIN_SIZE - have, &n, eof, &err);
        if (rc != WF_OK) {
            conn_fail(c, &err);
            return 0;
        }
        have += n;
        WF_ASSERT(have <= WF_TURN_PLAIN_SIZE);
    } while (n > 0 && !*eof && have < WF_TURN_PLAIN_SIZE);
    return have;
}

// Returns the bytes of plaintext that the protocol got.
static size_t take_in(struct wf_conn *c)
{
    size_t all = 0;
    if (c->state == CONN_HANDSHAKE && !c->waits_to_shake)
        shake(c);
    while (c->state == CONN_OPEN && !c->paused && !c->eof) {
        bool eof = false;
        size_t n = decrypt(c, &eof);
        all += n;
        if (n > 0)
            c->proto.read(c, c->user, c->turn->plain_in, n);
        if (eof && c->state == CONN_OPEN)
            at_eof(c);
        if (n == 0)
            break;
    }
    return all;
}

static void socket_ended(struct wf_conn *c, int status)
{
    struct wf_err err = {0};
    c->reading = false;
    (void)uv_read_stop((uv_stream_t *)&c->tcp);
    c->socket_eof = true;
    if (c->state == CONN_OPEN && c->eof && status == UV_EOF)
        return; // the peer has sent its goodbye before and may still read
    if (status == UV_EOF)
        wf_fail(&err, WF_UNAVAILABLE, "%s cut the connection", c->address);
    else
        wf_fail(&err, WF_UNAVAILABLE, "connection to %s: %s", c->address, uv_strerror(status));
    if (c->state == CONN_CLOSING && !c->finishing && status == UV_EOF)
        return; // the peer may still read the rest of the queue
    if (c->state == CONN_HANDSHAKE && c->owner)
        c->owner->failed(c->owner, c, &err);
    conn_destroy(c, &err);
}

static void on_read(uv_stream_t *stream, ssize_t nread, const uv_buf_t *buf)
{
    struct wf_conn *c = stream->data;
    if (nread == 0)
        conn_note_read(c, 0);
    if (nread == 0 || c->state == CONN_CLOSED)
        return;
    conn_note_readable(c);
    if (nread == UV_ENOBUFS) {
        if (!c->rests)
            conn_wait_to_read(c);
        c->rests = false;
        return;
    }
    if (nread < 0) {
        socket_ended(c, (int)nread);
        return;
    }
    c->last_read = uv_now(c->turn->loop);
    if (c->state == CONN_CLOSING || c->eof)
        return; // drops what the peer still sends
    const struct wf_bytes in = {(const uint8_t *)buf->base, (size_t)nread};
    size_t header = c->owner && !c->heard ? c->owner->proxied(c->owner, c, in) : 0;
    c->heard = true;
    if (c->state == CONN_CLOSED)
        return;
    wf_session_lend(c->session, in.data + header, in.len - header);
    size_t plain = take_in(c);
    // libuv repeats a full read 32 times, and links stand in no line. Tiny records are much work.
    c->rests = !c->guest && nread == WF_TURN_READ_SIZE && plain < WF_TURN_READ_SIZE / 2;
    if (!c->session)
        return; // the session has moved to a parcel, with its bytes
    conn_note_read(c, (size_t)nread);
    if (wf_session_keep(c->session) != WF_OK) {
        struct wf_err err = {0};
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory for what %s sent", c->address);
        conn_destroy(c, &err);
    }
    conn_check(c);
    conn_schedule(c);
}

void conn_read_start(struct wf_conn *c)
{
    if (c->reading || c->socket_eof || c->state == CONN_CLOSED || c->reader.lane)
        return;
    int rc = uv_read_start((uv_stream_t *)&c->tcp, on_alloc, on_read);
    WF_ASSERT(rc == 0);
    c->reading = true;
}

void conn_read_now(struct wf_conn *c)
{
    uv_buf_t buf = uv_buf_init((char *)c->turn->cipher_in, sizeof c->turn->cipher_in);
    uv_os_fd_t fd;
    conn_read_start(c);
    if (!c->reading || uv_fileno((uv_handle_t *)&c->tcp, &fd) != 0)
        return;
    ssize_t n = recv(fd, buf.base, buf.len, 0);
    if (n < 0 && (errno == EAGAIN || errno == EINTR)) {
        conn_note_read(c, 0);
        return;
    }
    on_read((uv_stream_t *)&c->tcp,
            n > 0    ? n
            : n == 0 ? UV_EOF
                     : uv_translate_sys_error(errno),
            &buf);
}

void conn_shake(struct wf_conn *c)
{
    WF_ASSERT(c->waits_to_shake);
    c->waits_to_shake = false;
    c->shakes = true;
    if (c->state != CONN_HANDSHAKE)
        return;
    wf_session_go_on(c->session);
    uv_timer_start(&c->timer, conn_on_timer, WF_HANDSHAKE_MS, 0);
    conn_read_start(c);
    conn_run(&c->entry);
}

void wf_conn_pause(struct wf_conn *c)
{
    if (!c->paused)
        c->paused_since = c->backlog.since;
    c->paused = true;
    if (c->reading && c->state == CONN_OPEN) {
        (void)uv_read_stop((uv_stream_t *)&c->tcp);
        c->reading = false;
    }
}

void wf_conn_resume(struct wf_conn *c)
{
    if (!c->paused)
        return;
    c->paused = false;
    if (c->state != CONN_OPEN)
        return;
    conn_note_resumed(c);
    conn_read_start(c);
    conn_schedule(c); // the session may have bytes to read
}

// --- out ---

void conn_schedule(struct wf_conn *c)
{
    if (c->state != CONN_CLOSED && c->state != CONN_DIALLING)
        wf_turn_add(c->turn, &c->entry);
}

static size_t plain_left(const struct wf_conn *c)
{
    return c->plain.len - c->plain_at;
}

size_t wf_conn_queued(const struct wf_conn *c)
{
    if (!c->session)
        return 0;
    return plain_left(c) + wf_session_output(c->session)->len +
           uv_stream_get_write_queue_size((const uv_stream_t *)&c->tcp);
}

size_t wf_conn_held(const struct wf_conn *c)
{
    return c->session ? c->plain.len + wf_session_output(c->session)->len + c->sending.len : 0;
}

void wf_conn_limit_unsent(struct wf_conn *c)
{
    const int bytes = WF_TLS_QUEUE_HIGH / 4; // the rest waits in our queue, where it is counted
    uv_os_fd_t fd;
    if (uv_fileno((uv_handle_t *)&c->tcp, &fd) == 0)
        (void)setsockopt(fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes, sizeof bytes);
}

bool wf_conn_may_write(const struct wf_conn *c)
{
    return c->state == CONN_OPEN && wf_conn_queued(c) < WF_TLS_QUEUE_HIGH;
}

void wf_conn_wake(struct wf_conn *c)
{
    c->wake = true;
    conn_schedule(c);
}

int wf_conn_write(struct wf_conn *c, const uint8_t *data, size_t len)
{
    if (c->state != CONN_OPEN)
        return WF_UNAVAILABLE;
    if (c->plain_at > 0 && c->plain.cap - c->plain.len < len) {
        wf_buf_consume(&c->plain, c->plain_at);
        c->plain_at = 0;
    }
    if (c->plain.cap == 0 && len < FIRST_CAP)
        (void)wf_buf_reserve(&c->plain, FIRST_CAP); // fewer steps to grow; a failure shows below
    if (wf_conn_queued(c) + len > WF_TLS_QUEUE_MAX ||
        wf_buf_append(&c->plain, data, len) != WF_OK) {
        struct wf_err err = {0};
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "%s does not read what is sent: %zu bytes are queued",
                c->address, wf_conn_queued(c));
        conn_destroy(c, &err);
        return WF_RESOURCE_EXHAUSTED;
    }
    conn_schedule(c);
    return WF_OK;
}

// Encrypts some plaintext into the session's output. Returns false if the connection has ended.
static bool encrypt(struct wf_conn *c)
{
    size_t n = plain_left(c);
    struct wf_err err = {0};
    if (n == 0)
        return true;
    n = n < ENCRYPT_STEP ? n : ENCRYPT_STEP;
    if (wf_session_write(c->session, c->plain.data + c->plain_at, n, &err) != WF_OK) {
        conn_destroy(c, &err);
        return false;
    }
    c->plain_at += n;
    WF_ASSERT(c->plain_at <= c->plain.len);
    if (plain_left(c) > 0)
        return true;
    c->plain_at = 0;
    wf_buf_free(&c->plain);
    return true;
}

static void on_written(uv_write_t *req, int status)
{
    struct wf_conn *c = req->data;
    WF_ASSERT(c->writing);
    c->writing = false;
    wf_buf_free(&c->sending);
    if (c->state == CONN_CLOSED)
        return;
    if (status < 0) {
        socket_ended(c, status);
        return;
    }
    c->wake = true;
    conn_schedule(c);
}

// Frees the room behind a buffer's bytes.
static void fit(struct wf_buf *b)
{
    size_t len = b->len;
    wf_buf_shrink(b, len);
    wf_buf_commit(b, len);
}

// The peer lets us wait. The memory of what it has taken is freed meanwhile.
static void drop_sent(struct wf_conn *c, struct wf_buf *out)
{
    fit(out);
    if (plain_left(c) == 0 || plain_left(c) > c->plain.cap / 4)
        return;
    wf_buf_consume(&c->plain, c->plain_at);
    c->plain_at = 0;
    fit(&c->plain);
}

// Sends the bytes that the kernel did not take at once, with uv_write.
static void send_rest(struct wf_conn *c, struct wf_buf *out)
{
    WF_ASSERT(c->sending.len == 0 && !c->writing && out->len > 0);
    size_t len;
    c->sending.data = wf_buf_take(out, &len);
    c->sending.len = c->sending.cap = len;
    uv_buf_t buf = uv_buf_init((char *)c->sending.data, (unsigned)len);
    int rc = uv_write(&c->write_req, (uv_stream_t *)&c->tcp, &buf, 1, on_written);
    if (rc == 0)
        c->writing = true;
    else
        socket_ended(c, rc);
}

// Returns true if the kernel took all bytes.
static bool send_output(struct wf_conn *c)
{
    struct wf_buf *out = wf_session_output(c->session);
    if (out->len == 0)
        return true;
    uv_buf_t buf = uv_buf_init((char *)out->data, (unsigned)out->len);
    int n = uv_try_write((uv_stream_t *)&c->tcp, &buf, 1);
    if (n < 0 && n != UV_EAGAIN) {
        socket_ended(c, n);
        return false;
    }
    WF_ASSERT(n <= 0 || (size_t)n <= out->len);
    wf_buf_consume(out, n > 0 ? (size_t)n : 0);
    if (out->len > 0) {
        drop_sent(c, out);
        send_rest(c, out);
        return false;
    }
    if (out->cap > KEEP_CAP)
        wf_buf_free(out);
    return true;
}

static void on_shutdown(uv_shutdown_t *req, int status)
{
    struct wf_conn *c = req->data;
    if (c->state == CONN_CLOSED)
        return;
    if (status < 0 || c->socket_eof) {
        conn_destroy(c, &c->err);
        return;
    }
    uv_timer_start(&c->timer, conn_on_timer, WF_LINGER_MS, 0);
    conn_read_start(c);
}

// Ends a connection after everything is sent. Sends the TLS goodbye and closes our direction. Then
// reads and drops what the peer still sends, for a short time: closing a socket with unread bytes
// would reset the connection, and the peer might lose our last bytes.
static void finish(struct wf_conn *c)
{
    if (c->finishing)
        return;
    wf_session_shutdown(c->session);
    if (!send_output(c) || c->state == CONN_CLOSED)
        return;
    c->finishing = true;
    if (uv_shutdown(&c->shutdown_req, (uv_stream_t *)&c->tcp, on_shutdown) != 0)
        conn_destroy(c, &c->err);
}

void wf_conn_flush(struct wf_conn *c)
{
    if (c->state == CONN_CLOSED || c->state == CONN_DIALLING || c->writing)
        return;
    do {
        if (!encrypt(c) || !send_output(c))
            return;
    } while (plain_left(c) > 0);
}

// Does one round of collecting and sending. Returns true if another round is useful.
static bool flush_round(struct wf_conn *c)
{
    if (c->state == CONN_OPEN && c->wake && wf_conn_queued(c) <= WF_TLS_QUEUE_HIGH / 2) {
        c->wake = false;
        if (c->proto.writable)
            c->proto.writable(c, c->user);
    }
    if (c->state == CONN_CLOSED || !c->session || c->writing)
        return false;
    bool had = plain_left(c) > 0;
    if (!encrypt(c) || !send_output(c))
        return false;
    c->wake |= had && plain_left(c) == 0;
    return had;
}

void conn_run(struct wf_turn_entry *e)
{
    struct wf_conn *c = (struct wf_conn *)((char *)e - offsetof(struct wf_conn, entry));
    bool more = true;
    take_in(c);
    for (int i = 0; i < FLUSH_ROUNDS && more && c->session; i++)
        more = flush_round(c);
    if (c->state == CONN_CLOSED || !c->session)
        return;
    if (more)
        conn_schedule(c);
    else if (c->state == CONN_CLOSING && !c->writing && plain_left(c) == 0)
        finish(c);
}
