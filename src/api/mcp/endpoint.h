// SPDX-License-Identifier: Apache-2.0
// POST /mcp: the Model Context Protocol for AI assistants. It keeps no sessions, so any node can
// answer any request. A tool call becomes an ordinary API call. API worker's thread.
#ifndef WF_API_MCP_ENDPOINT_H
#define WF_API_MCP_ENDPOINT_H

#include "net/http/routes.h"

void wf_on_mcp(void *ctx, struct wf_request *r, const char *const *parts);

#endif
