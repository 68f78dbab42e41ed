// SPDX-License-Identifier: Apache-2.0
// Runs a unary method for a protocol that wraps JSON requests and responses in its own messages,
// such as MCP. The handler sees an ordinary call, with the HTTP request's headers and deadline.
#ifndef WF_RPC_ENVELOPE_H
#define WF_RPC_ENVELOPE_H

#include "net/rpc/server.h"

struct wf_envelope {
    // Replaces the response's JSON in body with the protocol's message. Runs on any thread.
    void (*wrap)(const void *context, struct wf_buf *body);
    // Appends the protocol's message for an error, which is sent with status 200.
    void (*wrap_error)(const void *context, const struct wf_err *err, struct wf_buf *body);
    size_t context_size; // the call keeps a copy of the context
};

// Moves the exchange of a whole, unanswered request to a new call of the method at path, which must
// be served. The request is over afterwards, and the caller must hold a reference to it.
void wf_rpc_server_call_enveloped(struct wf_rpc_server *s, struct wf_request *r, const char *path,
                                  const char *json, const struct wf_envelope *envelope,
                                  const void *context);

// True if wf_rpc_server_call_enveloped() has started the call.
bool wf_call_is_enveloped(const struct wf_call *call);

#endif
