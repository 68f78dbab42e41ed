// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The bytes as all that a WebSocket server sends, and as the frames after a correct handshake. The first
// byte chooses the size of the pieces, which must not change the messages that arrive.
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/socket/session.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const char accepted[] =
    "HTTP/1.1 101 OK\r\nSec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n";

struct client {
    struct wf_websocket_session session;
    struct wf_buf *texts;
};

static void on_text(void *client, struct wf_bytes text)
{
    struct client *c = client;
    WF_ASSERT(c->session.open && text.len <= WF_WEBSOCKET_MESSAGE_MAX);
    wf_buf_append(c->texts, text.data, text.len);
    (void)wf_websocket_session_send(&c->session, "reply");
}

static void run(const char *head, struct wf_bytes stream, size_t piece, struct wf_buf *texts)
{
    struct client c = {.texts = texts};
    bool started = wf_websocket_session_init(&c.session, "https://example.org/",
                                             (const uint8_t *)"the sample nonce", on_text, &c);
    WF_ASSERT(started);
    const char *over = wf_websocket_session_feed(
        &c.session, (struct wf_bytes){(const uint8_t *)head, strlen(head)});
    for (size_t at = 0; !over && at < stream.len; at += piece) {
        size_t n = stream.len - at < piece ? stream.len - at : piece;
        over = wf_websocket_session_feed(&c.session, (struct wf_bytes){stream.data + at, n});
    }
    (void)wf_websocket_session_close(&c.session);
    wf_websocket_session_free(&c.session);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    for (int handshake = 0; size > 1 && handshake < 2; handshake++) {
        const struct wf_bytes stream = {data + 1, size - 1};
        WF_SCOPED_BUF(whole, SIZE_MAX / 2);
        WF_SCOPED_BUF(pieces, SIZE_MAX / 2);
        run(handshake ? accepted : "", stream, stream.len, &whole);
        run(handshake ? accepted : "", stream, (size_t)data[0] + 1, &pieces);
        WF_ASSERT(whole.len == pieces.len &&
                  (whole.len == 0 || memcmp(whole.data, pieces.data, whole.len) == 0));
    }
    return 0;
}
