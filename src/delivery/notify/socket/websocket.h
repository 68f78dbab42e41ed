// SPDX-License-Identifier: Apache-2.0
// A WebSocket connection on a libuv loop. libcurl connects, so proxies, CAs and the DNS fallback work as
// for all other outgoing requests. A server that stays silent despite pings is given up. The loop's thread.
#ifndef WF_NOTIFY_SOCKET_WEBSOCKET_H
#define WF_NOTIFY_SOCKET_WEBSOCKET_H

#include <uv.h>

#include "delivery/notify/socket/session.h"

struct wf_websocket;

struct wf_websocket_handler {
    wf_websocket_text_fn *text;
    // The connection failed or ended, for the reason in a constant text. The handler must close it.
    void (*ended)(void *ctx, const char *why);
};

// Connects to an http or https URL. ca names a file of more CAs, or is NULL. The handler must outlive
// the connection, and is called only from the loop. NULL: the URL is invalid, or memory has run out.
struct wf_websocket *wf_websocket_open(uv_loop_t *loop, const char *url, const char *ca,
                                       const struct wf_websocket_handler *handler, void *ctx);
// Queues a text message. False if the connection is not open.
bool wf_websocket_send(struct wf_websocket *w, const char *text);
// The handler may call this, and is not called again. The loop frees the connection.
void wf_websocket_close(struct wf_websocket *w);

#endif
