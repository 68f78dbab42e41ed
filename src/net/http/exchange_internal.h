// SPDX-License-Identifier: Apache-2.0
// Internals of an exchange. It is the first member of an HTTP/2 stream and of an HTTP/1.1 session.
#ifndef WF_HTTP_EXCHANGE_INTERNAL_H
#define WF_HTTP_EXCHANGE_INTERNAL_H

#include "net/http/exchange.h"
#include "net/http/session.h"

struct wf_exchange_ops {
    int (*respond)(struct wf_exchange *ex, int status, const struct wf_header *headers, size_t n,
                   bool end);
    int (*write)(struct wf_exchange *ex, const uint8_t *data, size_t len);
    size_t (*queued)(const struct wf_exchange *ex);
    void (*finish)(struct wf_exchange *ex, const struct wf_header *trailers, size_t n);
    void (*reset)(struct wf_exchange *ex);
    void (*consume)(struct wf_exchange *ex, size_t n);
};

struct wf_exchange {
    const struct wf_exchange_ops *ops;
    struct wf_http_session *session;
    const struct wf_http_handler *handler; // NULL: the server's handler
    void *user;
    const char *method, *path, *query, *authority;
    int version;
    struct wf_header *headers;
    size_t n_headers;
    wf_mono_ns came_after, head_unread; // see wf_exchange_age()
    uint64_t client;                    // see wf_exchange_client()
    bool cleartext;                     // the client used http://
    bool begun;                         // the handler knows the exchange
    bool responded;                     // the status was written
    bool no_body;                       // HEAD, 204, 304: the body is dropped
    bool finished;                      // the response is complete
    bool over;                          // we have reset it
};

// Called by the sessions to inform the handler.
void wf_exchange_begin(struct wf_exchange *ex);
void wf_exchange_data(struct wf_exchange *ex, const uint8_t *data, size_t len);
void wf_exchange_end(struct wf_exchange *ex);
void wf_exchange_writable(struct wf_exchange *ex);
void wf_exchange_drain(struct wf_exchange *ex);
void wf_exchange_closed(struct wf_exchange *ex, int code);

// Splits "/path?query" in place, at the '?'.
void wf_exchange_set_target(struct wf_exchange *ex, char *target);

#endif
