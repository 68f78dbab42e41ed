// SPDX-License-Identifier: Apache-2.0
// Example requests for the OpenAPI document. Pure, any thread.
#ifndef WF_RPC_OPENAPI_EXAMPLE_H
#define WF_RPC_OPENAPI_EXAMPLE_H

#include <jansson.h>

#include "net/rpc/schema.h"

// Returns a new value with the required fields of a request. The document must already have the
// request's components. NULL if out of memory.
json_t *wf_openapi_example(const json_t *document, json_t *request, const struct wf_type *type);

#endif
