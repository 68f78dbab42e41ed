// SPDX-License-Identifier: Apache-2.0
// The client's side of the WebSocket protocol (RFC 6455), as bytes in and bytes out. wslay does the
// framing. No I/O; one thread at a time.
#ifndef WF_NOTIFY_SOCKET_SESSION_H
#define WF_NOTIFY_SOCKET_SESSION_H

#include "base/buf.h"

enum {
    WF_WEBSOCKET_NONCE_SIZE = 16,
    WF_WEBSOCKET_MESSAGE_MAX = 256 * 1024, // a larger message ends the connection
};

// Receives a whole text message, which is valid UTF-8. It may send, but not free the session.
typedef void wf_websocket_text_fn(void *ctx, struct wf_bytes text);

struct wf_websocket_session {
    struct wf_buf out; // the owner writes these bytes to the server, and consumes them
    bool open;         // the server has accepted the handshake

    // For session.c only.
    struct wslay_event_context *frames;
    struct wf_buf head, accept;
    struct wf_bytes unread;
    wf_websocket_text_fn *on_text;
    void *ctx;
};

// Starts the handshake with an http or https URL. The nonce must be random, and s must not move. Returns
// false if the URL is invalid or memory runs out. Call wf_websocket_session_free() in either case.
bool wf_websocket_session_init(struct wf_websocket_session *s, const char *url,
                               const uint8_t nonce[WF_WEBSOCKET_NONCE_SIZE],
                               wf_websocket_text_fn *on_text, void *ctx);
void wf_websocket_session_free(struct wf_websocket_session *s);

// Processes bytes from the server. Returns NULL, or a constant text that says why the session is over.
const char *wf_websocket_session_feed(struct wf_websocket_session *s, struct wf_bytes bytes);

// These add a frame to s->out. They return false if the session is not open, or s->out is full.
bool wf_websocket_session_send(struct wf_websocket_session *s, const char *text);
bool wf_websocket_session_ping(struct wf_websocket_session *s);
bool wf_websocket_session_close(struct wf_websocket_session *s);

#endif
