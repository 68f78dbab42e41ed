// SPDX-License-Identifier: Apache-2.0
// Internals of calls, shared by server.c, which feeds them, and the codecs, which write gRPC and
// Connect.
#ifndef WF_RPC_CALL_INTERNAL_H
#define WF_RPC_CALL_INTERNAL_H

#include <sys/queue.h>

#include "net/http/request.h"
#include "net/rpc/call.h"
#include "net/rpc/frame.h"
#include "net/rpc/grpc.h"
#include "net/rpc/server.h"

// Content type, metadata, length, and the trailers of an answer that has nothing else.
enum { WF_CALL_HEADERS_MAX = WF_REPLY_HEADERS_MAX + 6 };

// The output functions of a protocol. Messages have frames around them if framed is true.
struct wf_codec {
    bool framed;
    const char *content_type[2]; // for protobuf, for JSON
    // Reads the request's headers: encodings, and the timeout (into call->timeout). An error is
    // sent as the answer.
    int (*head)(struct wf_call *call, struct wf_err *err);
    // Ends the response after all messages. err is NULL on success. detail may be NULL; message is
    // the same detail, decoded.
    void (*end)(struct wf_call *call, const struct wf_err *err, const struct wf_detail *detail,
                const ProtobufCMessage *message);
};

extern const struct wf_codec wf_codec_grpc;
extern const struct wf_codec wf_codec_connect;        // unary, POST
extern const struct wf_codec wf_codec_connect_get;    // unary, GET
extern const struct wf_codec wf_codec_connect_stream; // server and bidirectional streams
extern const struct wf_codec wf_codec_envelope;       // net/rpc/envelope.h; has no head()

struct wf_route {
    const char *service;
    wf_rpc_handler fn;
    void *ctx;
};

struct wf_call {
    struct wf_request http; // must be first
    const struct wf_codec *codec;
    struct wf_rpc_server *server;
    const struct wf_method *method; // NULL: unknown method, refused with the first answer
    const struct wf_route *route;
    bool json;
    bool started; // the response's headers were sent

    const struct wf_envelope *envelope; // with wf_codec_envelope, else NULL
    const void *envelope_context;

    struct wf_frame_reader frames; // used if the request is framed
    unsigned n_messages;
    ProtobufCMessage *request; // in http.arena
    uint64_t timeout;          // requested by the client, in ns; UINT64_MAX: none

    LIST_ENTRY(wf_call) streams; // the server's list, if listed
    bool listed;

    void *user;
    void (*on_over)(struct wf_call *, void *user);
    void (*release)(void *user);
    void (*on_writable)(struct wf_call *, void *user);
    void (*on_drain)(struct wf_call *, void *user);
    void (*on_message)(struct wf_call *, void *user, const ProtobufCMessage *message);
};

// Decodes a received message into memory of a.
int wf_call_decode(struct wf_call *call, const uint8_t *data, size_t len, struct wf_arena *a,
                   ProtobufCMessage **out, struct wf_err *err);

// Starts the response if it has not started. len is the body's length if it is not framed.
void wf_call_start(struct wf_call *call, size_t len);

// Functions of server.c.
const struct wf_schema *wf_rpc_server_schema(const struct wf_rpc_server *s);
struct wf_buf *
wf_rpc_server_scratch(struct wf_rpc_server *s); // returns an empty buffer for one message

#endif
