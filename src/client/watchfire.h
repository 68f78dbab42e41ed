// SPDX-License-Identifier: Apache-2.0
// libwatchfire: the client library for a Watchfire cluster.
//
// A client knows several nodes and keeps a connection to one of them. If that node cannot answer a
// call, the client tries the other nodes until the deadline of the call, but only if a repeat is
// safe. A request that changes something carries a request_id; the library makes one if the field
// is empty. The cluster carries out a request_id only once. It remembers each id for at least ten
// minutes, and for a day unless the caller uses hundreds of thousands of ids. A change without a
// request_id is repeated only if the cluster certainly did not carry it out.
//
// Messages are protobuf-c structs, declared in <watchfire/v1/incident.pb-c.h> and the headers next
// to it. <watchfire/calls.h> has typed functions for each unary method. The functions below name a
// method by its path, such as "/watchfire.v1.IncidentService/AddNote".
//
// A program keeps working with a newer libwatchfire.so without being rebuilt. For this, the program
// contains its own messages (libwatchfire-messages.a, which pkg-config and CMake link), and each
// struct that it passes to the library begins with the size of the struct:
//
//   struct wf_client_call_options soon = {.size = sizeof soon, .timeout_ms = 2000};
//
// Members that are 0 have their default value. The library refuses a struct without a size.
//
// A NULL string in a request counts as empty, and a NULL callback is not called. Another missing
// pointer gives INVALID_ARGUMENT, or NULL from a function that starts something without a client.
// The functions that cancel, stop or free something ignore NULL.
//
// A client belongs to the thread that runs its loop. Different clients are independent.
#ifndef WATCHFIRE_H
#define WATCHFIRE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "watchfire/v1/common.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

#ifdef __cplusplus
extern "C" {
#endif

#define WF_CLIENT_API __attribute__((visibility("default")))

struct uv_loop_s; // libuv's uv_loop_t

// --- errors --------------------------------------------------------------------------------------

// The result of a call: a gRPC status code.
enum wf_client_code {
    WF_CLIENT_OK = 0,
    WF_CLIENT_CANCELLED = 1,
    WF_CLIENT_UNKNOWN = 2,
    WF_CLIENT_INVALID_ARGUMENT = 3,
    WF_CLIENT_DEADLINE_EXCEEDED = 4,
    WF_CLIENT_NOT_FOUND = 5,
    WF_CLIENT_ALREADY_EXISTS = 6,
    WF_CLIENT_PERMISSION_DENIED = 7,
    WF_CLIENT_RESOURCE_EXHAUSTED = 8,
    WF_CLIENT_FAILED_PRECONDITION = 9,
    WF_CLIENT_ABORTED = 10,
    WF_CLIENT_OUT_OF_RANGE = 11,
    WF_CLIENT_UNIMPLEMENTED = 12,
    WF_CLIENT_INTERNAL = 13,
    WF_CLIENT_UNAVAILABLE = 14,
    WF_CLIENT_DATA_LOSS = 15,
    WF_CLIENT_UNAUTHENTICATED = 16,
};

// Why a call failed. Initialise the struct with WF_CLIENT_ERROR_INIT. Each function that takes one
// clears it first. Call wf_client_error_clear() at the end to free the detail.
struct wf_client_error {
    size_t size;
    int code;           // enum wf_client_code
    char reason[40];    // "STALE_EPOCH", "DRAFT_FINDINGS", ...; "" if the code is enough
    char message[1024]; // text for a person
    char endpoint[264]; // the node that the last try went to, or ""
    unsigned tries;     // number of tries, including those that could not be sent
    // Details from the server (invalid fields, holder, epoch, findings, leader_address), or NULL.
    Wf__ErrorDetail *detail;
};

#define WF_CLIENT_ERROR_INIT                                                                       \
    {                                                                                              \
        sizeof(struct wf_client_error), 0, "", "", "", 0, NULL                                     \
    }

WF_CLIENT_API void wf_client_error_clear(struct wf_client_error *err);

// Returns the name of the code, such as "UNAVAILABLE".
WF_CLIENT_API const char *wf_client_code_name(int code);

// --- the client ----------------------------------------------------------------------------------

struct wf_client;

// Options of a client. The library copies all strings.
struct wf_client_options {
    size_t size;
    // Up to 64 nodes, each "host:port". If NULL, the library reads the nodes and the credentials
    // from where watchfire(1) has them: the environment (WATCHFIRE_ENDPOINTS, ...), then the
    // configuration file. Members that are set here take precedence. The library does not use the
    // CLI's timeout or contexts.
    const char *const *endpoints;
    size_t n_endpoints;
    const char *config_file; // NULL: WATCHFIRE_CONFIG, or ~/.config/watchfire/config.yaml
    const char *ca_file;     // PEM: the CA of the cluster
    const char *cert_file;   // PEM: the certificate and key of the caller; NULL: none
    const char *key_file;
    const char *token;       // bearer token; NULL: none
    unsigned timeout_ms;     // deadline of a call over all tries, unless it has its own; 0: 30000
    unsigned try_timeout_ms; // wait for one node's answer, if a repeat is safe; 0: 5000
    unsigned connect_timeout_ms; // for TCP and TLS to one node; 0: 3000
    unsigned backoff_ms;         // first pause after all nodes failed; doubles, with jitter; 0: 50
    unsigned backoff_max_ms;     // upper limit of that pause; 0: 2000
    bool no_leader_hints;        // ignore the leader address that a node reports
    // Called after each failed try that the library is going to repeat, to inform a person. May be
    // NULL. Must not call the library.
    void (*on_retry)(void *ctx, const struct wf_client_error *err);
    void *on_retry_ctx;
    // Accept only a server whose certificate has this URI, "spiffe://CLUSTER/node/NAME", instead of
    // checking the endpoint's hostname. NULL: check the hostname.
    const char *server_identity;
};

// The function behind wf_client_new(), for programs that cannot use an inline function. messages
// lists the descriptors of all messages that the program knows and ends with NULL.
WF_CLIENT_API int wf_client_new_with(struct wf_client **out, struct uv_loop_s *loop,
                                     const struct wf_client_options *options,
                                     const ProtobufCMessageDescriptor *const *messages,
                                     struct wf_client_error *err);

// The descriptors of all messages in libwatchfire-messages.a.
extern const ProtobufCMessageDescriptor *const wf_client_messages[];

// Create a client. loop is the caller's event loop. If loop is NULL, the client has its own loop,
// which runs only inside the synchronous functions. If options is NULL, all options have their
// defaults. This function does not connect yet. Returns WF_CLIENT_OK, or another code with *err
// filled. err may be NULL here and in every other function.
static inline int wf_client_new(struct wf_client **client, struct uv_loop_s *loop,
                                const struct wf_client_options *options,
                                struct wf_client_error *err)
{
    return wf_client_new_with(client, loop, options, wf_client_messages, err);
}

// Close the connections and free the client. A callback may call this function. Open calls and
// streams end with CANCELLED: their callbacks run before this function returns. If the loop is the
// caller's, the loop must run a little longer to close its handles.
WF_CLIENT_API void wf_client_free(struct wf_client *client);

// Use this bearer token from the next try on; NULL or "": none. An open watch continues with it when
// the cluster stops accepting the old token. After an error, the client keeps the old token.
WF_CLIENT_API int wf_client_set_token(struct wf_client *client, const char *token,
                                      struct wf_client_error *err);

// --- calls ---------------------------------------------------------------------------------------

struct wf_client_call_options {
    size_t size;
    unsigned timeout_ms;  // over all tries, or until a stream's first message; 0: the client's
    bool once;            // never repeat the call
    const char *endpoint; // ask only this node, "host:port", and never repeat; NULL: any node
};

// Call a unary method and wait for the response. The caller frees *response with
// protobuf_c_message_free_unpacked(*response, NULL) or with the message's own free function.
// response may be NULL if the caller does not need it. options may be NULL. Returns
// FAILED_PRECONDITION in a callback or if the loop is the caller's, because nothing can wait there.
WF_CLIENT_API int wf_client_call(struct wf_client *client, const char *method,
                                 const ProtobufCMessage *request, ProtobufCMessage **response,
                                 const struct wf_client_call_options *options,
                                 struct wf_client_error *err);

// Go through a list, one page for each call. *page must be NULL at first. The function frees *page,
// waits for the following page, stores it there and returns true. After the last page, or if a call
// fails, it sets *page to NULL and returns false; err->code tells which. A caller that leaves the
// loop early frees *page. A page may be empty.
WF_CLIENT_API bool wf_client_next_page(struct wf_client *client, const char *method,
                                       const ProtobufCMessage *request, ProtobufCMessage **page,
                                       const struct wf_client_call_options *options,
                                       struct wf_client_error *err);

// Copy the request_id of the call that has just ended to id, and return id. Use it directly after a
// synchronous call, or inside done. If the outcome is unknown, send the same request again with
// this ID. The ID is "" for a call that has none, such as a read.
#define WF_CLIENT_REQUEST_ID_SIZE 256
WF_CLIENT_API const char *wf_client_request_id(const struct wf_client *client,
                                               char id[WF_CLIENT_REQUEST_ID_SIZE]);

// Start a unary call without waiting. The library calls done once, later, on the loop. response is
// NULL if the call failed; otherwise done must free it. err belongs to the library and is valid
// only inside done. The caller may free the request when this function returns. Returns NULL if out
// of memory or if the client is being freed; so do all functions that start something.
struct wf_client_request;
typedef void (*wf_client_done)(void *ctx, ProtobufCMessage *response,
                               const struct wf_client_error *err);
WF_CLIENT_API struct wf_client_request *
wf_client_start(struct wf_client *client, const char *method, const ProtobufCMessage *request,
                const struct wf_client_call_options *options, wf_client_done done, void *ctx);

// The function behind each wf_METHOD_async() of <watchfire/calls.h>. It is like wf_client_start(),
// except that the library frees the response when done returns. adapter casts done back to its
// type, and calls it.
typedef void (*wf_client_callback)(void);
typedef void (*wf_client_adapter)(wf_client_callback done, void *ctx,
                                  const ProtobufCMessage *response,
                                  const struct wf_client_error *err);
WF_CLIENT_API struct wf_client_request *
wf_client_start_typed(struct wf_client *client, const char *method, const ProtobufCMessage *request,
                      const struct wf_client_call_options *options, wf_client_adapter adapter,
                      wf_client_callback done, void *ctx);

// Cancel the call; done is not called. The cluster may still carry out the request. This function
// does nothing inside done, and neither do the cancel functions of streams and watches inside
// closed.
WF_CLIENT_API void wf_client_request_cancel(struct wf_client_request *request);

// --- server streams ------------------------------------------------------------------------------

struct wf_client_stream;
struct wf_client_stream_events {
    size_t size;
    // Called for each message. The callback must free the message.
    void (*message)(void *ctx, ProtobufCMessage *message);
    // The stream has ended. The code is WF_CLIENT_OK if the server ended it normally. This is the
    // last callback.
    void (*closed)(void *ctx, const struct wf_client_error *err);
};

// Open a server stream. The library repeats the request like a call until the first message
// arrives. After that, a broken stream is reported and not repeated. Returns NULL if out of memory.
WF_CLIENT_API struct wf_client_stream *
wf_client_stream_open(struct wf_client *client, const char *method, const ProtobufCMessage *request,
                      const struct wf_client_call_options *options,
                      const struct wf_client_stream_events *events, void *ctx);

// Hold the server back until wf_client_stream_resume(). Messages that are already on their way
// still arrive.
WF_CLIENT_API void wf_client_stream_pause(struct wf_client_stream *stream);
WF_CLIENT_API void wf_client_stream_resume(struct wf_client_stream *stream);

// Cancel the stream; closed is not called.
WF_CLIENT_API void wf_client_stream_cancel(struct wf_client_stream *stream);

// --- synchronous streams -------------------------------------------------------------------------

// A server stream that the caller reads message by message. wf_client_read() can wait only where
// wf_client_call() can.
struct wf_client_reader;
WF_CLIENT_API int wf_client_read_open(struct wf_client_reader **out, struct wf_client *client,
                                      const char *method, const ProtobufCMessage *request,
                                      const struct wf_client_call_options *options,
                                      struct wf_client_error *err);
// Wait for the next message, which the caller frees. At the end of the stream, *message is NULL and
// the result is WF_CLIENT_OK. If no message arrives within wait_ms, the result is DEADLINE_EXCEEDED
// and the stream stays open. wait_ms 0 waits without limit.
WF_CLIENT_API int wf_client_read(struct wf_client_reader *reader, ProtobufCMessage **message,
                                 unsigned wait_ms, struct wf_client_error *err);
WF_CLIENT_API void wf_client_read_close(struct wf_client_reader *reader);

// --- watching ------------------------------------------------------------------------------------

// A watch delivers events as they happen, each event once and in order. After a broken connection,
// the watch continues after the last event that it delivered.
struct wf_client_watch_options {
    size_t size;
    const char *incident_id; // only events of this incident; NULL: all events
    bool from_now;           // only events from now on; after_seq is ignored
    uint64_t after_seq;      // only events with a greater seq, including past events
    // The hash of event after_seq, 32 bytes. The watch is refused if the cluster was restored from
    // a backup since then and no longer has that event. NULL: not compared.
    const uint8_t *after_hash;
};
struct wf_client_watch_events {
    size_t size;
    void (*event)(void *ctx, const Wf__Event *event);
    // The watch is connected to this node: at the start, and again after each interruption. May be
    // NULL.
    void (*connected)(void *ctx, const char *node);
    // The connection is lost, or its node is cut off from the other nodes. The library connects
    // again, to the same node or another one. Useful to inform a person. May be NULL.
    void (*interrupted)(void *ctx, const struct wf_client_error *err);
    // The watch cannot continue: the cluster refused it, or no node answered at the start within
    // the client's timeout (at least 30 s). Reason OTHER_RECORD means that the cluster was restored
    // from a backup and its events do not continue those already delivered. This is the last
    // callback.
    void (*closed)(void *ctx, const struct wf_client_error *err);
};
struct wf_client_watch;
// Open a watch. If options is NULL, the watch delivers every event from the first one.
WF_CLIENT_API struct wf_client_watch *
wf_client_watch_open(struct wf_client *client, const struct wf_client_watch_options *options,
                     const struct wf_client_watch_events *events, void *ctx);
// Returns the seq of the last event delivered. Another process can continue from there, with this
// seq and the hash of that event.
WF_CLIENT_API uint64_t wf_client_watch_seq(const struct wf_client_watch *watch);
WF_CLIENT_API void wf_client_watch_cancel(struct wf_client_watch *watch);

// --- the client's own loop -----------------------------------------------------------------------

// Run the client's own loop until a callback calls wf_client_stop(). An open connection keeps it
// running after the last call has ended.
WF_CLIENT_API void wf_client_run(struct wf_client *client);
WF_CLIENT_API void wf_client_stop(struct wf_client *client);

// Alternatively, let an event loop of any other kind drive the client. Call wf_client_dispatch()
// when the descriptor wf_client_fd() is readable, and when wf_client_wait_ms() milliseconds have
// passed (-1: never). Ask for that time again after each dispatch and after you start a call or a
// stream.
// Callbacks run only inside wf_client_dispatch(), wf_client_free() and the synchronous functions.
WF_CLIENT_API int wf_client_fd(const struct wf_client *client);
WF_CLIENT_API int wf_client_wait_ms(const struct wf_client *client);
WF_CLIENT_API void wf_client_dispatch(struct wf_client *client);

// Returns the version of the library, such as "0.1.0".
WF_CLIENT_API const char *wf_client_version(void);

#ifdef __cplusplus
}
#endif

#endif
