// SPDX-License-Identifier: Apache-2.0
// Turns a method's response into a tool's result, which is bounded and marked as untrusted.
#ifndef WF_API_MCP_RESULT_H
#define WF_API_MCP_RESULT_H

#include "net/rpc/envelope.h"

// Its context is a struct wf_mcp_reply_to. The functions are pure.
extern const struct wf_envelope wf_mcp_envelope;

#endif
