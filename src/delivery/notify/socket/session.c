// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/socket/session.h"

#include <curl/curl.h>
#include <openssl/rand.h>
#include <openssl/sha.h>
#include <string.h>
#include <strings.h>
#include <wslay/wslay.h>

#include "base/result.h"
#include "base/text/base64.h"

enum { HEAD_MAX = 16 * 1024, KEY_MAX = 128, OUT_MAX = 4 * WF_WEBSOCKET_MESSAGE_MAX };

static const char accept_suffix[] = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

// --- frames ---

static ssize_t read_bytes(wslay_event_context_ptr frames, uint8_t *to, size_t room, int flags,
                          void *session)
{
    struct wf_websocket_session *s = session;
    size_t n = room < s->unread.len ? room : s->unread.len;
    (void)flags;
    if (n == 0) {
        wslay_event_set_error(frames, WSLAY_ERR_WOULDBLOCK);
        return -1;
    }
    memcpy(to, s->unread.data, n);
    s->unread = (struct wf_bytes){s->unread.data + n, s->unread.len - n};
    return (ssize_t)n;
}

static ssize_t write_bytes(wslay_event_context_ptr frames, const uint8_t *data, size_t len,
                           int flags, void *session)
{
    struct wf_websocket_session *s = session;
    (void)flags;
    if (wf_buf_append(&s->out, data, len) == WF_OK)
        return (ssize_t)len;
    wslay_event_set_error(frames, WSLAY_ERR_CALLBACK_FAILURE);
    return -1;
}

static int make_mask(wslay_event_context_ptr frames, uint8_t *mask, size_t len, void *session)
{
    (void)frames, (void)session;
    return RAND_bytes(mask, (int)len) == 1 ? 0 : -1;
}

static void on_message(wslay_event_context_ptr frames,
                       const struct wslay_event_on_msg_recv_arg *message, void *session)
{
    struct wf_websocket_session *s = session;
    (void)frames;
    if (message->opcode == WSLAY_TEXT_FRAME && message->msg_length > 0)
        s->on_text(s->ctx, (struct wf_bytes){message->msg, message->msg_length});
}

static bool send_frame(struct wf_websocket_session *s, uint8_t opcode, const char *text)
{
    const struct wslay_event_msg message = {opcode, (const uint8_t *)text, strlen(text)};
    return s->open && wslay_event_queue_msg(s->frames, &message) == 0 &&
           wslay_event_send(s->frames) == 0;
}

bool wf_websocket_session_send(struct wf_websocket_session *s, const char *text)
{
    return send_frame(s, WSLAY_TEXT_FRAME, text);
}

bool wf_websocket_session_ping(struct wf_websocket_session *s)
{
    return send_frame(s, WSLAY_PING, "watchfire");
}

bool wf_websocket_session_close(struct wf_websocket_session *s)
{
    return s->open && wslay_event_queue_close(s->frames, WSLAY_CODE_NORMAL_CLOSURE, NULL, 0) == 0 &&
           wslay_event_send(s->frames) == 0;
}

// --- the handshake ---

static bool write_request(struct wf_buf *out, const char *url, const char *key)
{
    char *host = NULL, *port = NULL, *path = NULL, *query = NULL;
    CURLU *u = curl_url();
    bool valid = u && curl_url_set(u, CURLUPART_URL, url, 0) == CURLUE_OK &&
                 curl_url_get(u, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
                 curl_url_get(u, CURLUPART_PATH, &path, 0) == CURLUE_OK;
    if (valid) {
        (void)curl_url_get(u, CURLUPART_PORT, &port, 0);
        (void)curl_url_get(u, CURLUPART_QUERY, &query, 0);
        wf_buf_printf(out,
                      "GET %s%s%s HTTP/1.1\r\nHost: %s%s%s\r\nUser-Agent: Watchfire/" WF_VERSION
                      "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: %s\r\n\r\n",
                      path, query ? "?" : "", query ? query : "", host, port ? ":" : "",
                      port ? port : "", key);
    }
    curl_free(host);
    curl_free(port);
    curl_free(path);
    curl_free(query);
    curl_url_cleanup(u);
    return valid && !out->failed;
}

static bool has_header(const char *head, const char *line_start, const char *value)
{
    const char *at = strcasestr(head, line_start);
    if (!at)
        return false;
    at += strlen(line_start);
    at += strspn(at, " \t");
    return strcspn(at, " \t\r") == strlen(value) && strncmp(at, value, strlen(value)) == 0;
}

// Takes the response's head from s->unread. Frames may follow it directly.
static const char *read_head(struct wf_websocket_session *s)
{
    static const char status[] = "HTTP/1.1 101", end[] = "\r\n\r\n";
    bool whole = false;
    for (; !whole && s->unread.len > 0; s->unread.data++, s->unread.len--) {
        if (wf_buf_append(&s->head, s->unread.data, 1) != WF_OK)
            return "the server's response to the WebSocket handshake is too long";
        whole = s->head.len >= strlen(end) &&
                memcmp(s->head.data + s->head.len - strlen(end), end, strlen(end)) == 0;
    }
    if (!whole)
        return NULL;
    const char *head = wf_buf_text(&s->head);
    s->open = strncmp(head, status, strlen(status)) == 0 &&
              has_header(head, "\r\nSec-WebSocket-Accept:", wf_buf_text(&s->accept));
    wf_buf_free(&s->head);
    return s->open ? NULL : "the server or a proxy refuses the WebSocket upgrade";
}

// --- life ---

bool wf_websocket_session_init(struct wf_websocket_session *s, const char *url,
                               const uint8_t nonce[WF_WEBSOCKET_NONCE_SIZE],
                               wf_websocket_text_fn *on_text, void *ctx)
{
    static const struct wslay_event_callbacks callbacks = {.recv_callback = read_bytes,
                                                           .send_callback = write_bytes,
                                                           .genmask_callback = make_mask,
                                                           .on_msg_recv_callback = on_message};
    WF_SCOPED_BUF(key, KEY_MAX);
    uint8_t digest[SHA_DIGEST_LENGTH];
    wslay_event_context_ptr frames;

    *s = (struct wf_websocket_session){.on_text = on_text, .ctx = ctx};
    wf_buf_init(&s->out, OUT_MAX);
    wf_buf_init(&s->head, HEAD_MAX);
    wf_buf_init(&s->accept, KEY_MAX);
    wf_base64_put(&key, nonce, WF_WEBSOCKET_NONCE_SIZE, true);
    if (!wf_buf_cstr(&key) || !write_request(&s->out, url, wf_buf_text(&key)) ||
        wf_buf_puts(&key, accept_suffix) != WF_OK || !SHA1(key.data, key.len, digest) ||
        wf_base64_put(&s->accept, digest, sizeof digest, true) != WF_OK ||
        wslay_event_context_client_init(&frames, &callbacks, s) != 0)
        return false;
    s->frames = frames;
    wslay_event_config_set_max_recv_msg_length(frames, WF_WEBSOCKET_MESSAGE_MAX);
    return true;
}

void wf_websocket_session_free(struct wf_websocket_session *s)
{
    if (s->frames)
        wslay_event_context_free(s->frames);
    wf_buf_free(&s->out);
    wf_buf_free(&s->head);
    wf_buf_free(&s->accept);
}

const char *wf_websocket_session_feed(struct wf_websocket_session *s, struct wf_bytes bytes)
{
    s->unread = bytes;
    const char *failure = s->open ? NULL : read_head(s);
    if (!s->open)
        return failure;
    if (wslay_event_recv(s->frames) != 0 || wslay_event_send(s->frames) != 0)
        return "the WebSocket's buffers are full";
    if (wslay_event_get_close_received(s->frames))
        return "the server closed the connection";
    return wslay_event_want_read(s->frames) ? NULL
                                            : "the server sent an invalid or oversized message";
}
