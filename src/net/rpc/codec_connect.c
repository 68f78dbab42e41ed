// SPDX-License-Identifier: Apache-2.0
// The Connect protocol over HTTP/1.1 and HTTP/2 (connectrpc.com/docs/protocol): unary calls by POST
// and GET, and streams with frames.
#include <stdio.h>
#include <string.h>

#include "net/rpc/call_internal.h"
#include "net/rpc/connect.h"

enum { ERROR_MAX = 64 * 1024 };

static int check_encoding(const struct wf_call *call, const char *header, struct wf_err *err)
{
    const char *encoding = wf_exchange_header(call->http.ex, header);

    if (!encoding || *encoding == '\0' || strcmp(encoding, "identity") == 0)
        return WF_OK;
    return wf_fail(err, WF_UNIMPLEMENTED,
                   "unknown compression \"%.40s\": supported encodings are identity", encoding);
}

static int head(struct wf_call *call, struct wf_err *err)
{
    const char *version = wf_exchange_header(call->http.ex, "connect-protocol-version");
    const char *timeout = wf_exchange_header(call->http.ex, "connect-timeout-ms");

    if (version && strcmp(version, "1") != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "connect-protocol-version must be 1, not \"%.20s\"", version);
    if (timeout && wf_connect_timeout_parse(timeout, &call->timeout) != WF_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT, "connect-timeout-ms must be 1 to 10 digits");
    return check_encoding(
        call, call->codec->framed ? "connect-content-encoding" : "content-encoding", err);
}

// --- unary --------------------------------------------------------------------------------------

static void end_error(struct wf_call *call, const struct wf_err *err,
                      const struct wf_detail *detail, const ProtobufCMessage *message)
{
    struct wf_header h[WF_CALL_HEADERS_MAX];
    char length[24];
    size_t n = wf_request_headers(&call->http, "application/json", h);

    if (err->code == WF_UNIMPLEMENTED)
        h[n++] = (struct wf_header){"accept-encoding", "identity"};
    WF_SCOPED_BUF(body, ERROR_MAX);
    wf_connect_error_put(&body, wf_rpc_server_schema(call->server), err, detail, message);
    if (body.failed) {
        wf_buf_reset(&body);
        wf_buf_printf(&body, "{\"code\":\"%s\"}", wf_connect_code_name((int)err->code));
    }
    snprintf(length, sizeof length, "%zu", body.len);
    h[n++] = (struct wf_header){"content-length", length};
    call->started = true;
    wf_exchange_respond(call->http.ex, wf_http_status((int)err->code), h, n, false);
    wf_exchange_write(call->http.ex, body.data, body.len);
    wf_exchange_finish(call->http.ex, NULL, 0);
}

static void end_unary(struct wf_call *call, const struct wf_err *err,
                      const struct wf_detail *detail, const ProtobufCMessage *message)
{
    if (!err)
        wf_exchange_finish(call->http.ex, NULL, 0);
    else if (!call->started)
        end_error(call, err, detail, message);
    else
        wf_exchange_reset(call->http.ex); // the body has begun; it must not look complete
}

// --- streams ------------------------------------------------------------------------------------

static void end_stream(struct wf_call *call, const struct wf_err *err,
                       const struct wf_detail *detail, const ProtobufCMessage *message)
{
    WF_SCOPED_BUF(b, ERROR_MAX);
    wf_buf_append(&b, (uint8_t[WF_FRAME_HEAD]){0}, WF_FRAME_HEAD);
    if (!err) {
        wf_buf_puts(&b, "{}");
    } else {
        wf_buf_puts(&b, "{\"error\":");
        wf_connect_error_put(&b, wf_rpc_server_schema(call->server), err, detail, message);
        wf_buf_putc(&b, '}');
    }
    wf_call_start(call, 0);
    if (b.failed && call->http.ex) {
        wf_exchange_reset(call->http.ex);
    } else {
        wf_frame_head(b.data, WF_FRAME_END_STREAM, b.len - WF_FRAME_HEAD);
        wf_exchange_write(call->http.ex, b.data, b.len);
        wf_exchange_finish(call->http.ex, NULL, 0);
    }
}

const struct wf_codec wf_codec_connect = {
    .content_type = {"application/proto", "application/json"},
    .head = head,
    .end = end_unary,
};

const struct wf_codec wf_codec_connect_get = {
    .content_type = {"application/proto", "application/json"},
    .head = head,
    .end = end_unary,
};

const struct wf_codec wf_codec_connect_stream = {
    .framed = true,
    .content_type = {"application/connect+proto", "application/connect+json"},
    .head = head,
    .end = end_stream,
};
