// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/call.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "proto/arena.h"
#include "proto/validate.h"
#include "proto/wire.h"
#include "net/rpc/call_internal.h"
#include "net/rpc/envelope.h"
#include "net/rpc/json.h"
#include "watchfire/v1/common.pb-c.h"

// --- life ---------------------------------------------------------------------------------------

struct wf_call *wf_call_ref(struct wf_call *call)
{
    wf_request_ref(&call->http);
    return call;
}

void wf_call_unref(struct wf_call *call)
{
    wf_request_unref(&call->http);
}

// --- what it is ---------------------------------------------------------------------------------

const struct wf_method *wf_call_method(const struct wf_call *call)
{
    return call->method;
}

const ProtobufCMessage *wf_call_request(const struct wf_call *call)
{
    return call->request;
}

size_t wf_call_memory(const struct wf_call *call)
{
    return call->http.arena.total;
}

const char *wf_call_metadata(const struct wf_call *call, const char *name)
{
    return wf_request_header(&call->http, name);
}

struct wf_holdings *wf_call_holdings(struct wf_call *call)
{
    return call->http.holdings;
}

const struct wf_request *wf_call_http(const struct wf_call *call)
{
    return &call->http;
}

const struct wf_identity *wf_call_peer(const struct wf_call *call)
{
    return wf_request_peer(&call->http);
}

bool wf_call_over(const struct wf_call *call)
{
    return call->http.over;
}

void wf_call_set_user(struct wf_call *call, void *user,
                      void (*on_over)(struct wf_call *, void *user), void (*release)(void *user))
{
    WF_ASSERT(!call->http.over || !on_over); // on_over would never be called
    WF_ASSERT(!call->release);               // user is set only once
    call->user = user;
    call->on_over = on_over;
    call->release = release;
}

void wf_call_on_writable(struct wf_call *call, void (*fn)(struct wf_call *, void *user))
{
    call->on_writable = fn;
}

void wf_call_on_drain(struct wf_call *call, void (*fn)(struct wf_call *, void *user))
{
    call->on_drain = fn;
    if (call->http.draining && !call->http.over && fn)
        fn(call, call->user);
}

void wf_call_on_message(struct wf_call *call,
                        void (*fn)(struct wf_call *, void *user, const ProtobufCMessage *message))
{
    WF_ASSERT(call->method->client_streaming);
    call->on_message = fn;
}

void wf_call_set_metadata(struct wf_call *call, const char *name, const char *value)
{
    WF_ASSERT(strncmp(name, "grpc-", 5) != 0 && strncmp(name, "connect-", 8) != 0);
    if (!call->started)
        wf_request_set_header(&call->http, name, value);
}

void wf_call_start(struct wf_call *call, size_t len)
{
    struct wf_header h[WF_CALL_HEADERS_MAX];
    char length[24];

    if (call->started || !call->http.ex)
        return;
    call->started = true;
    size_t n = wf_request_headers(&call->http, call->codec->content_type[call->json], h);
    if (!call->codec->framed) {
        snprintf(length, sizeof length, "%zu", len);
        h[n++] = (struct wf_header){"content-length", length};
    }
    wf_exchange_respond(call->http.ex, 200, h, n, false);
}

// --- messages -----------------------------------------------------------------------------------

int wf_call_decode(struct wf_call *call, const uint8_t *data, size_t len, struct wf_arena *a,
                   ProtobufCMessage **out, struct wf_err *err)
{
    const ProtobufCMessageDescriptor *d = call->method->request;

    if (len == 0) // an empty body may be NULL
        data = (const uint8_t *)"";
    if (call->json)
        return wf_json_read(wf_rpc_server_schema(call->server), d, (const char *)data, len, a, out,
                            err);
    int rc = wf_proto_check_request(d, data, len, WF_MESSAGE_MAX, err);
    if (rc != WF_OK)
        return rc;
    // The bytes are valid, so only a lack of memory can make this fail.
    *out = wf_arena_unpack(a, d, len, data);
    if (!*out)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                              "the request takes more than %d bytes when decoded",
                              WF_CALL_MEMORY_MAX);
    return WF_OK;
}

// If the codec uses frames, leaves room for the frame's head.
static void open_message(const struct wf_call *call, struct wf_buf *out)
{
    if (call->codec->framed)
        wf_buf_append(out, (uint8_t[WF_FRAME_HEAD]){0}, WF_FRAME_HEAD);
}

void wf_call_encode(const struct wf_call *call, const ProtobufCMessage *response,
                    struct wf_buf *out)
{
    WF_ASSERT(response->descriptor == call->method->response);
    open_message(call, out);
    int rc = call->json ? wf_json_write(wf_rpc_server_schema(call->server), response, 0, out)
                        : wf_wire_pack(out, response);
    out->failed |= rc != WF_OK;
    if (call->envelope && !out->failed)
        call->envelope->wrap(call->envelope_context, out);
}

void wf_call_encode_packed(const struct wf_call *call, const uint8_t *data, size_t len,
                           struct wf_buf *out)
{
    if (!call->json) {
        open_message(call, out);
        wf_buf_append(out, data, len);
        return;
    }
    struct wf_arena a;
    wf_arena_init(&a, WF_CALL_MEMORY_MAX);
    ProtobufCMessage *message = wf_arena_unpack(&a, call->method->response, len, data);
    if (message)
        wf_call_encode(call, message, out);
    else
        out->failed = true;
    wf_arena_reset(&a);
}

// True if the answer may be queued. Results of changes are small and always sent.
static bool may_wait(const struct wf_call *call, size_t len)
{
    bool reads = call->method->no_side_effects || call->method->server_streaming;
    return !reads || len <= WF_RESPONSE_SMALL || wf_exchange_room(call->http.ex, len);
}

static int write_message(struct wf_call *call, struct wf_buf *out)
{
    if (out->failed) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                       "the answer is larger than %d bytes: ask for less", WF_RESPONSE_MAX);
        return WF_RESOURCE_EXHAUSTED;
    }
    if (call->http.ex && !may_wait(call, out->len)) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_ANSWERS_UNREAD,
                       "too many unread responses: read them before you send more requests");
        return WF_RESOURCE_EXHAUSTED;
    }
    if (call->codec->framed)
        wf_frame_head(out->data, 0, out->len - WF_FRAME_HEAD);
    wf_call_start(call, out->len);
    if (call->http.ex && wf_exchange_write(call->http.ex, out->data, out->len) == WF_OK)
        return WF_OK;
    // The connection is closing. End the call, so that the handler stops producing answers.
    if (!call->http.over)
        wf_request_settle(&call->http, WF_CANCELLED);
    return WF_UNAVAILABLE;
}

// --- ends ---------------------------------------------------------------------------------------

static void end(struct wf_call *call, const struct wf_err *err, const struct wf_detail *detail,
                const ProtobufCMessage *message)
{
    wf_call_ref(call);
    wf_request_settle(&call->http, err ? (int)err->code : WF_OK);
    if (call->http.ex)
        call->codec->end(call, err, detail, message);
    wf_call_unref(call);
}

void wf_call_finish(struct wf_call *call)
{
    if (call->http.over)
        return;
    WF_ASSERT(call->method->server_streaming);
    end(call, NULL, NULL, NULL);
}

void wf_call_reply_encoded(struct wf_call *call, struct wf_buf *out)
{
    if (call->http.over)
        return;
    WF_ASSERT(!call->method->server_streaming);
    if (write_message(call, out) == WF_OK)
        end(call, NULL, NULL, NULL);
}

void wf_call_reply(struct wf_call *call, const ProtobufCMessage *response)
{
    if (call->http.over)
        return;
    struct wf_buf *out = wf_rpc_server_scratch(call->server);
    wf_call_encode(call, response, out);
    wf_call_reply_encoded(call, out);
}

void wf_call_reply_packed(struct wf_call *call, const uint8_t *data, size_t len)
{
    if (call->http.over)
        return;
    struct wf_buf *out = wf_rpc_server_scratch(call->server);
    wf_call_encode_packed(call, data, len, out);
    wf_call_reply_encoded(call, out);
}

// Ends the call with an error and its packed detail. A detail too large for a header is left out.
static void fail_packed(struct wf_call *call, const struct wf_err *err,
                        const ProtobufCMessage *message)
{
    enum { DETAIL_MAX = 4096 };
    uint8_t packed[DETAIL_MAX];
    struct wf_detail detail = {message->descriptor->name, packed, 0};

    if (protobuf_c_message_get_packed_size(message) > sizeof packed) {
        end(call, err, NULL, NULL);
        return;
    }
    detail.len = protobuf_c_message_pack(message, packed);
    end(call, err, &detail, message);
}

void wf_call_fail(struct wf_call *call, const struct wf_err *err, const ProtobufCMessage *detail)
{
    char field[200];

    WF_ASSERT(err->code != WF_OK);
    if (call->http.over)
        return;
    if (!detail && err->reason[0] == '\0') {
        end(call, err, NULL, NULL);
        return;
    }
    Wf__ErrorDetail own = WF__ERROR_DETAIL__INIT;
    Wf__Violation at = WF__VIOLATION__INIT, *list = &at;
    own.reason = at.reason = err->reason;
    at.field = wf_proto_err_field(err, field, sizeof field);
    at.message = err->msg;
    own.violations = &list;
    own.n_violations = *at.field != '\0';
    fail_packed(call, err, detail ? detail : &own.base);
}

// --- streams ------------------------------------------------------------------------------------

void wf_call_refuse(struct wf_call *call, enum wf_code code, enum wf_reason reason, const char *fmt,
                    ...)
{
    struct wf_err err;
    char text[sizeof err.msg];
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    wf_fail_reason(&err, code, reason, "%s", text);
    wf_call_fail(call, &err, NULL);
}

static bool may_send(const struct wf_call *call)
{
    WF_ASSERT(call->method->server_streaming);
    size_t queued = wf_exchange_queued(call->http.ex);
    // If nothing is queued, no event would report room later. Allow the send; it then fails by
    // itself.
    return queued == 0 || (queued < WF_STREAM_QUEUE_MAX && wf_exchange_room(call->http.ex, 0));
}

bool wf_call_send(struct wf_call *call, const ProtobufCMessage *message)
{
    if (call->http.over || !may_send(call))
        return false;
    struct wf_buf *out = wf_rpc_server_scratch(call->server);
    wf_call_encode(call, message, out);
    return write_message(call, out) == WF_OK;
}

bool wf_call_send_packed(struct wf_call *call, const uint8_t *data, size_t len)
{
    if (call->http.over || !may_send(call))
        return false;
    struct wf_buf *out = wf_rpc_server_scratch(call->server);
    wf_call_encode_packed(call, data, len, out);
    return write_message(call, out) == WF_OK;
}
