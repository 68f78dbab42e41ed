// SPDX-License-Identifier: Apache-2.0
// One call in any protocol (gRPC, Connect or plain JSON): a decoded request and the functions that
// answer it. Calls are reference-counted, because an answer may come from another thread's work
// after the client has left. All functions run on the call's loop thread.
//
// Exactly one of wf_call_reply*, wf_call_fail or wf_call_finish ends a call. After a call has ended
// (cancelled, deadline) they do nothing, so a handler need not check.
#ifndef WF_RPC_CALL_H
#define WF_RPC_CALL_H

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

#include "base/budget.h"
#include "base/clock.h"
#include "base/result.h"
#include "net/http/request.h"
#include "net/rpc/method.h"
#include "net/tls/identity.h"

struct wf_call;

struct wf_call *wf_call_ref(struct wf_call *call);
void wf_call_unref(struct wf_call *call);

const struct wf_method *wf_call_method(const struct wf_call *call);
// Returns the decoded request, already validated by its descriptor (UTF-8, enums). Owned by the
// call.
const ProtobufCMessage *wf_call_request(const struct wf_call *call);
// Returns the bytes that the decoded request takes, beyond a few hundred.
size_t wf_call_memory(const struct wf_call *call);
// Returns request metadata by lower-case name, or NULL. Metadata is available only while the client
// is connected: read it when the call arrives, and copy what is needed later.
const char *wf_call_metadata(const struct wf_call *call, const char *name);
// Returns what the client's address holds of the shared budgets (base/budget.h). Valid until the
// call ends.
struct wf_holdings *wf_call_holdings(struct wf_call *call);
const struct wf_request *wf_call_http(const struct wf_call *call);
const struct wf_identity *wf_call_peer(const struct wf_call *call);
bool wf_call_over(const struct wf_call *call);
// Sets a function to call when the connection begins to be drained. If it is already being drained,
// fn runs at once, inside this call. A watch should then end with UNAVAILABLE; calls that end by
// themselves continue.
void wf_call_on_drain(struct wf_call *call, void (*fn)(struct wf_call *, void *user));

// Stores the handler's data with the call. on_over is called once when the call ends for any
// reason. release frees user with the last reference, so user is valid in every callback and for
// every holder of a reference. Both may be NULL.
void wf_call_set_user(struct wf_call *call, void *user,
                      void (*on_over)(struct wf_call *, void *user), void (*release)(void *user));

// Adds response metadata. Call before the first reply or message. Keys are in lower case. The
// strings are copied. At most 16.
void wf_call_set_metadata(struct wf_call *call, const char *name, const char *value);

// End a unary call with its response, as a message or already packed. gRPC and binary Connect pass
// packed bytes on unchanged.
void wf_call_reply(struct wf_call *call, const ProtobufCMessage *response);
void wf_call_reply_packed(struct wf_call *call, const uint8_t *data, size_t len);
// The same in two steps, of which encoding may run on any thread that holds a reference. out must be
// empty, with room for WF_RESPONSE_MAX + WF_FRAME_HEAD bytes. The reply reports a failure to encode.
void wf_call_encode(const struct wf_call *call, const ProtobufCMessage *response,
                    struct wf_buf *out);
void wf_call_encode_packed(const struct wf_call *call, const uint8_t *data, size_t len,
                           struct wf_buf *out);
void wf_call_reply_encoded(struct wf_call *call, struct wf_buf *out);
// Ends the call with an error. detail is sent as a google.rpc.Status detail; here it is always a
// watchfire.v1.ErrorDetail. If detail is NULL and err has a reason, a detail is made of the reason
// and the field with which the message begins ("title: ..."), if any.
void wf_call_fail(struct wf_call *call, const struct wf_err *err, const ProtobufCMessage *detail);
// The same with an error that is made here. reason may be WF_WHY_NONE.
void wf_call_refuse(struct wf_call *call, enum wf_code code, enum wf_reason reason, const char *fmt,
                    ...) __attribute__((format(printf, 4, 5)));

// Send a message on a server stream. False if nothing was sent, because the call has ended or the
// client reads too slowly. on_writable is called when there is room again.
bool wf_call_send(struct wf_call *call, const ProtobufCMessage *message);
bool wf_call_send_packed(struct wf_call *call, const uint8_t *data, size_t len);
void wf_call_on_writable(struct wf_call *call, void (*fn)(struct wf_call *, void *user));
// Adds an accepted stream to the server's list of open streams, for wf_rpc_server_streams().
void wf_call_list(struct wf_call *call);
// Ends a stream successfully.
void wf_call_finish(struct wf_call *call);

// Sets the function that receives the messages of a client or bidirectional stream (reflection
// only). It is called for each message, then once with NULL.
void wf_call_on_message(struct wf_call *call,
                        void (*fn)(struct wf_call *, void *user, const ProtobufCMessage *message));

#endif
