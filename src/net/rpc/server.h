// SPDX-License-Identifier: Apache-2.0
// The RPC server. Converts HTTP exchanges to calls and back: gRPC over HTTP/2, Connect over
// HTTP/1.1 and HTTP/2, plain JSON for curl. Includes grpc.health.v1 and reflection. One loop thread
// per server; the method table may be shared.
#ifndef WF_RPC_SERVER_H
#define WF_RPC_SERVER_H

#include "base/telemetry/metrics.h"
#include "base/work/work.h"
#include "net/http/request.h"
#include "net/rpc/call.h"

struct wf_rpc_server;

typedef void (*wf_rpc_handler)(void *ctx, struct wf_call *call);

struct wf_rpc_server *wf_rpc_server_new(uv_loop_t *loop, const struct wf_schema *schema,
                                        const struct wf_method_table *methods,
                                        struct wf_metrics *metrics);
// Requires that all exchanges of the server have ended. The loop must run once more to close the
// timer.
void wf_rpc_server_free(struct wf_rpc_server *s);

// Sets the handler for a service such as "watchfire.v1.LogService". Health and reflection are built
// in.
void wf_rpc_server_handle(struct wf_rpc_server *s, const char *service, wf_rpc_handler fn,
                          void *ctx);

// Takes over an exchange with wf_exchange_set_handler() if its path is "/package.Service/Method" of
// a served service, or if its content type is gRPC's. Otherwise returns false, and the caller must
// answer it (pages, metrics, 404).
bool wf_rpc_server_begin(struct wf_rpc_server *s, struct wf_exchange *ex);
// The same, but the call counts in another budget of requests.
bool wf_rpc_server_begin_in(struct wf_rpc_server *s, struct wf_requests *requests,
                            struct wf_exchange *ex);

// Returns what the server's requests share, for others on the same loop (net/http/routes.h).
struct wf_requests *wf_rpc_server_requests(struct wf_rpc_server *s);

// Sets the health of all services to NOT_SERVING, because the node stops. Calls continue.
void wf_rpc_server_drain(struct wf_rpc_server *s);

// Calls fn for each open stream listed by wf_call_list(). fn may end that stream, but no other.
void wf_rpc_server_streams(struct wf_rpc_server *s, void (*fn)(void *ctx, struct wf_call *call),
                           void *ctx);

// Sets the status of a service in grpc.health.v1 and informs watchers. "" is the whole server. NULL
// sets the server and all services passed to wf_rpc_server_handle().
void wf_rpc_server_set_health(struct wf_rpc_server *s, const char *service, bool serving);

// Has fn called for each call before its request is decoded. fn names the call's work. An error is
// the response.
typedef int wf_rpc_admit_fn(void *ctx, struct wf_call *call, struct wf_work *work,
                            struct wf_err *err);
void wf_rpc_server_admit(struct wf_rpc_server *s, wf_rpc_admit_fn *fn, void *ctx);

#endif
