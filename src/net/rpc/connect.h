// SPDX-License-Identifier: Apache-2.0
// Texts of the Connect protocol (connectrpc.com/docs/protocol). Pure functions, any thread.
#ifndef WF_RPC_CONNECT_H
#define WF_RPC_CONNECT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/result.h"
#include "base/arena.h"
#include "net/rpc/grpc.h"
#include "net/rpc/schema.h"

// Returns the code's name in lower case ("deadline_exceeded").
const char *wf_connect_code_name(int code);

// Parses a timeout of one to ten digits in milliseconds and returns it in nanoseconds. Returns
// WF_OK or WF_INVALID_ARGUMENT.
int wf_connect_timeout_parse(const char *s, uint64_t *ns);

// Appends {"code":...,"message":...,"details":[...]}. detail may be NULL. message is the decoded
// detail for the "debug" member, or NULL.
int wf_connect_error_put(struct wf_buf *out, const struct wf_schema *s, const struct wf_err *err,
                         const struct wf_detail *detail, const ProtobufCMessage *message);

// The query of a GET request.
struct wf_connect_query {
    const char *message; // decoded; not NUL-terminated
    size_t len;
    bool json;
};

// Parses a query. The message's bytes are allocated from a. Errors: INVALID_ARGUMENT, UNIMPLEMENTED
// (compressed message), RESOURCE_EXHAUSTED.
int wf_connect_query_parse(const char *query, struct wf_arena *a, struct wf_connect_query *out,
                           struct wf_err *err);

#endif
