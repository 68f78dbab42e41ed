// SPDX-License-Identifier: Apache-2.0
// The token scopes for AI assistants. Each covers the methods behind MCP tools, whichever protocol
// calls them, so an assistant that can read its token gains nothing from it. Pure, any thread.
#ifndef WF_STATE_MCP_SCOPES_H
#define WF_STATE_MCP_SCOPES_H

#include "state/state.h"
#include "watchfire/v1/log.pb-c.h"

#define WF_SCOPE_MCP_READ  "mcp:read"
#define WF_SCOPE_MCP_WRITE "mcp:write" // includes mcp:read

bool wf_is_mcp_scope(const char *scope);

// True if scope is one of the two, and covers the method at that path.
bool wf_mcp_scope_covers(const char *scope, const char *path);

// True if only a scope for assistants lets the caller read the event log. who may be NULL.
bool wf_reads_part_of_log(const struct wf_principal *who);
// True if the caller may read what the event is about by one of their other methods, or may read the whole log.
bool wf_may_read_event(const struct wf_principal *who, const Wf__Event *e);

#endif
