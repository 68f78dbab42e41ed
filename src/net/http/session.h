// SPDX-License-Identifier: Apache-2.0
// The common part of HTTP/1.1 and HTTP/2 sessions. It reaches the connection through a few
// functions, so that a test or a fuzzer can replace the connection.
#ifndef WF_HTTP_SESSION_H
#define WF_HTTP_SESSION_H

#include <sys/queue.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/telemetry/metrics.h"
#include "net/http/exchange.h"
#include "net/http/server.h"
#include "net/http/spares.h"

struct wf_transport_ops {
    int (*write)(void *ctx, const uint8_t *data, size_t len); // as wf_conn_write()
    bool (*may_write)(void *ctx);
    size_t (*queued)(void *ctx);
    size_t (*held)(void *ctx);    // as wf_conn_held()
    bool (*take_turn)(void *ctx); // as wf_conn_take_turn()
    void (*wake)(void *ctx);      // requests a later call of writable; never calls it directly
    void (*pause)(void *ctx, bool on);
    void (*close)(void *ctx, bool graceful); // the session's lost callback follows later
    uint64_t (*now_ms)(void *ctx);
    wf_mono_ns (*read_up_to)(void *ctx); // as wf_conn_read_up_to(); NULL: bytes never wait
    bool (*time_is_up)(void *ctx);       // as wf_conn_time_is_up()
};

struct wf_transport {
    const struct wf_transport_ops *ops;
    void *ctx;
    const struct wf_identity *peer;
    const char *address;
    uv_loop_t *loop;
    struct wf_holdings *holdings; // of the client's address; NULL: the session's own
};

// Data shared by the sessions of one server.
struct wf_http_shared {
    const struct wf_http_handler *handler;
    struct wf_http_times times;
    struct wf_budget responses;           // bytes that clients have not read yet
    LIST_HEAD(, h2_stream) spare_streams; // for reuse
    unsigned n_spare;
    struct wf_spares spares; // for nghttp2
    struct wf_http_metrics metric;
    struct wf_http_version_metrics version[3]; // HTTP/1.0, 1.1, 2
};

struct wf_http_session {
    const struct wf_http_session_ops *ops;
    struct wf_http_shared *shared;
    struct wf_transport transport;
    bool draining;
    struct wf_budget *secondary; // counts this connection (wf_exchange_admit_secondary), or NULL
    bool closing;                // the transport was told to close
    uint64_t born, last_read;    // now_ms
    size_t unread;               // response bytes, as counted in the budget
    size_t stuck_queue;          // bytes queued in the transport at the last change, and its time
    uint64_t stuck_at;
    struct wf_holdings own;
    uint64_t max_age;                   // of this connection; 0: no limit
    uint64_t drained_at;                // time of the last tick before the drain
    LIST_ENTRY(wf_http_session) others; // the server's list
};

// Events that the connection reports to a session.
struct wf_http_session_ops {
    void (*read)(struct wf_http_session *s, const uint8_t *data, size_t len);
    void (*writable)(struct wf_http_session *s);
    void (*eof)(struct wf_http_session *s);
    void (*drain)(struct wf_http_session *s);
    void (*tick)(struct wf_http_session *s, uint64_t now_ms); // called at regular intervals
    void (*lost)(struct wf_http_session *s); // connection closed: informs the handler and frees s
};

// Create a session. NULL if out of memory.
struct wf_http_session *wf_h2_new(struct wf_http_shared *shared, const struct wf_transport *t);
struct wf_http_session *wf_h1_new(struct wf_http_shared *shared, const struct wf_transport *t);

void wf_http_shared_init(struct wf_http_shared *shared, const struct wf_http_handler *handler,
                         struct wf_metrics *metrics);
void wf_http_shared_free(struct wf_http_shared *shared);

// For the two implementations.
void wf_http_session_init(struct wf_http_session *s, const struct wf_http_session_ops *ops,
                          struct wf_http_shared *shared, const struct wf_transport *t);
// Call at each tick. True if the caller must drain the connection, because it is too old or its
// certificate was revoked. Closes a connection that was drained too long ago.
bool wf_http_session_old(struct wf_http_session *s, uint64_t now_ms);
uint64_t wf_http_now(const struct wf_http_session *s);
void wf_http_session_close(struct wf_http_session *s, bool graceful);
// Counts the bytes held for the client: those in the session and those queued in the transport.
void wf_http_count_unread(struct wf_http_session *s, size_t bytes);
// False if the client's address holds more than its share of unread bytes, and this connection
// holds much of it.
bool wf_http_has_room(const struct wf_http_session *s);
// Call when a client has sent something or leaves answers waiting. Closes the connection and
// returns false if there is no room: who asks without reading only adds to the unread bytes.
bool wf_http_may_ask(struct wf_http_session *s);
// The session ends. Removes the connection and its unread bytes from the budgets.
void wf_http_forget_unread(struct wf_http_session *s);
// True if the client has read nothing for as long as it may leave a ping unanswered.
bool wf_http_is_stuck(struct wf_http_session *s, uint64_t now);

#endif
