// SPDX-License-Identifier: Apache-2.0
// Internal to rpc/. Finds the protocol of a request, and answers requests that use none of ours.
#ifndef WF_RPC_ROUTE_H
#define WF_RPC_ROUTE_H

#include "net/rpc/call_internal.h"

enum wf_content {
    WF_CONTENT_OTHER,
    WF_CONTENT_GRPC,
    WF_CONTENT_CONNECT,        // application/proto, application/json
    WF_CONTENT_CONNECT_STREAM, // application/connect+proto, +json
    WF_CONTENT_FORM,           // the default of curl -d
};

// Returns the meaning of a content-type header, which may be NULL. *json is true if messages are
// JSON.
enum wf_content wf_content_of(const char *content_type, bool *json);

// Returns the codec for a request of method m (NULL: unknown method). Returns NULL if the request
// was answered with 404, 405, 415 or 505, in the form of its protocol.
const struct wf_codec *wf_route_codec(struct wf_exchange *ex, const struct wf_method *m,
                                      bool *json);

// Answers with an error at once and ignores the rest of the request. gRPC does not use status.
void wf_route_refuse(struct wf_exchange *ex, int status, const struct wf_err *err);

#endif
