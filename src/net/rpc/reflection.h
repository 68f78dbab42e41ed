// SPDX-License-Identifier: Apache-2.0
// The reflection services (grpc.reflection.v1 and v1alpha), which send clients the descriptors of
// our services. Loop thread.
#ifndef WF_RPC_REFLECTION_H
#define WF_RPC_REFLECTION_H

#include <stdbool.h>

#include "net/rpc/call.h"
#include "net/rpc/schema.h"

struct wf_rpc_server;

// Data of the handler. The owner embeds it. serves returns true if a service is listed.
struct wf_reflection {
    const struct wf_schema *schema;
    bool (*serves)(const struct wf_rpc_server *s, const char *service);
    const struct wf_rpc_server *server;
};

// Handles calls of both services. ctx is the struct wf_reflection.
void wf_reflection_call(void *ctx, struct wf_call *call);

#endif
