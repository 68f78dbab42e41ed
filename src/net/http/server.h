// SPDX-License-Identifier: Apache-2.0
// HTTP on TLS connections. Provides the protocols "h2" and "http/1.1" for the listener and passes
// all requests to one handler.
#ifndef WF_HTTP_SERVER_H
#define WF_HTTP_SERVER_H

#include "base/telemetry/metrics.h"
#include "net/http/exchange.h"
#include "net/tls/conn.h"

struct wf_http_server;

// Times in milliseconds; the defaults are in base/limits.h.
struct wf_http_times {
    unsigned request_head;   // from the first byte to the end of the header fields
    unsigned request_body;   // for a body; WF_SLOWEST adds time for long ones
    unsigned h1_idle;        // between two requests
    unsigned h2_idle;        // without a stream
    unsigned keepalive;      // silence before a ping, with streams
    unsigned keepalive_wait; // timeout for the ping's answer
    unsigned max_age;        // a connection is drained at this age, with 10 % jitter; 0: no limit
    unsigned grace;          // for open requests on a drained connection; 0: no limit
};

struct wf_http_server *wf_http_server_new(uv_loop_t *loop, const struct wf_http_handler *handler,
                                          struct wf_metrics *metrics);
// Replaces the default times. Call before the first connection.
void wf_http_server_set_times(struct wf_http_server *s, const struct wf_http_times *times);
// Returns the budget of response bytes that clients have not read yet.
struct wf_budget *wf_http_server_responses(struct wf_http_server *s);
// Frees the server. Requires that no connection is left. The loop must run until the handles are
// closed.
void wf_http_server_free(struct wf_http_server *s);

// Return the two protocols for struct wf_listener_options. Their pointers live as long as the
// server.
struct wf_conn_proto wf_http_server_h2(struct wf_http_server *s);
struct wf_conn_proto wf_http_server_h1(struct wf_http_server *s);

#endif
