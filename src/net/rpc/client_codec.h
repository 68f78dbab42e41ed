// SPDX-License-Identifier: Apache-2.0
// The client's part of gRPC over HTTP/2, without a connection: creates requests, and turns
// responses into messages and one result. No I/O; one thread at a time.
#ifndef WF_RPC_CLIENT_CODEC_H
#define WF_RPC_CLIENT_CODEC_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

#include "base/buf.h"
#include "base/result.h"
#include "net/http/exchange.h"
#include "net/rpc/frame.h"
#include "net/rpc/grpc.h"
#include "watchfire/v1/common.pb-c.h"

enum { WF_CLIENT_HEADERS_MAX = 8 };

// The schema version of the release whose messages the client knows.
#define WF_SCHEMA_HEADER "watchfire-schema"
// With the value 1: a person waits, and prefers NO_QUORUM to waiting for the quorum.
#define WF_INTERACTIVE_HEADER "watchfire-interactive"

// The headers of one request; the values live in the struct.
struct wf_client_headers {
    struct wf_header h[WF_CLIENT_HEADERS_MAX];
    size_t n;
    char timeout[WF_GRPC_TIMEOUT_SIZE];
    char authorization[320];
};

// Creates the headers. timeout is in ns, UINT64_MAX for none. token is a bearer token and may be
// NULL. Returns WF_OK, or WF_INVALID_ARGUMENT if the token is longer than 300 bytes or not
// printable.
int wf_client_headers(struct wf_client_headers *out, uint64_t timeout, const char *token);

// Adds a header. Its name and value are borrowed.
void wf_client_headers_add(struct wf_client_headers *out, const char *name, const char *value);

// Appends a message in its frame, which is the whole body of a unary call. Returns the same as
// wf_buf_append().
int wf_client_put(struct wf_buf *out, const ProtobufCMessage *message);

// The state of a response. Call the functions below in the order of the events in struct
// wf_http_response_events.
struct wf_client_reply {
    // Called with the bytes of each message, which are valid during the call. Set by the owner.
    void (*on_message)(void *ctx, const uint8_t *data, size_t len);
    void *ctx;
    struct wf_frame_reader frames;
    size_t n_messages;
    bool has_status;
    // The result, available after wf_client_reply_closed(). detail is NULL if there is none.
    struct wf_err err; // code is WF_OK on success
    Wf__ErrorDetail *detail;
};

void wf_client_reply_init(struct wf_client_reply *r,
                          void (*on_message)(void *ctx, const uint8_t *data, size_t len),
                          void *ctx);
void wf_client_reply_free(struct wf_client_reply *r);

void wf_client_reply_headers(struct wf_client_reply *r, int status, const struct wf_header *h,
                             size_t n, bool end);
// Returns WF_OK, or an error code if the response is useless (r->err has the reason). In that case
// cancel the request, then call wf_client_reply_closed().
int wf_client_reply_data(struct wf_client_reply *r, const uint8_t *data, size_t len);
void wf_client_reply_trailers(struct wf_client_reply *r, const struct wf_header *h, size_t n);
// Ends the response. err is the transport's result. Returns r->err.code.
int wf_client_reply_closed(struct wf_client_reply *r, const struct wf_err *err);

// Unpacks a response. Accepts unknown enum values and fields, which a newer server may send. The
// caller frees *out with protobuf_c_message_free_unpacked(*out, NULL).
int wf_client_unpack(const ProtobufCMessageDescriptor *d, const uint8_t *data, size_t len,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
