// SPDX-License-Identifier: Apache-2.0
// The gRPC protocol over HTTP/2 (grpc/doc/PROTOCOL-HTTP2.md).
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "net/http/usual.h"
#include "net/rpc/call_internal.h"

// Bytes of grpc-message and grpc-status-details-bin together. Longer ones are not sent, because
// clients accept 8 KiB of trailers by default.
enum { TRAILER_MAX = 6 * 1024 };

static int head(struct wf_call *call, struct wf_err *err)
{
    const char *encoding = wf_exchange_header(call->http.ex, "grpc-encoding");
    const char *timeout = wf_exchange_header(call->http.ex, "grpc-timeout");

    if (encoding && strcmp(encoding, "identity") != 0)
        return wf_fail(err, WF_UNIMPLEMENTED,
                       "unknown compression \"%.40s\": supported encodings are identity", encoding);
    if (timeout && wf_grpc_timeout_parse(timeout, &call->timeout) != WF_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "grpc-timeout must be 1 to 8 digits and one of H, M, S, m, u, n");
    return WF_OK;
}

// Fills h with the trailers. Their texts are in *text, which the caller keeps until they are sent.
static size_t trailers(const struct wf_err *err, const struct wf_detail *detail,
                       struct wf_buf *text, struct wf_header *h)
{
    static const char *const numbers[WF_CODE_MAX_] = {wf_usual.zero, "1",  "2",  "3",  "4",  "5",
                                                      "6",           "7",  "8",  "9",  "10", "11",
                                                      "12",          "13", "14", "15", "16"};
    size_t n = 0, details;

    h[n++] = (struct wf_header){wf_usual.grpc_status, numbers[err != NULL ? err->code : WF_OK]};
    if (!err)
        return n;
    wf_grpc_message_put(text, err->msg);
    wf_buf_putc(text, '\0');
    details = text->len;
    if (detail)
        wf_grpc_details_put(text, (int)err->code, err->msg, detail);
    wf_buf_putc(text, '\0');
    if (text->failed) // send only the code
        return n;
    h[n++] = (struct wf_header){"grpc-message", (const char *)text->data};
    if (detail)
        h[n++] = (struct wf_header){"grpc-status-details-bin", (const char *)text->data + details};
    if (err->code == WF_UNIMPLEMENTED)
        h[n++] = (struct wf_header){"grpc-accept-encoding", "identity"};
    return n;
}

static void end(struct wf_call *call, const struct wf_err *err, const struct wf_detail *detail,
                const ProtobufCMessage *message)
{
    struct wf_header h[WF_CALL_HEADERS_MAX];
    size_t n = 0;

    (void)message;
    WF_SCOPED_BUF(text, TRAILER_MAX);
    if (err && !call->started) { // Trailers-Only
        call->started = true;
        n = wf_request_headers(&call->http, call->codec->content_type[call->json], h);
        n += trailers(err, detail, &text, h + n);
        WF_ASSERT(n <= WF_CALL_HEADERS_MAX);
        wf_exchange_respond(call->http.ex, 200, h, n, true);
    } else {
        wf_call_start(call, 0);
        n = trailers(err, detail, &text, h);
        wf_exchange_finish(call->http.ex, h, n);
    }
}

const struct wf_codec wf_codec_grpc = {
    .framed = true,
    .content_type = {wf_usual.grpc, "application/grpc+json"},
    .head = head,
    .end = end,
};
