// SPDX-License-Identifier: Apache-2.0
// The input as an MCP request, and as a response that becomes a tool's result. All output is JSON,
// and no data can close the marker around it.
// links: wf_api
#include <stdlib.h>
#include <string.h>

#include "api/mcp/protocol.h"
#include "api/mcp/result.h"
#include "api/mcp/tools.h"
#include "base/assert.h"
#include "base/limits/api.h"
#include "net/rpc/openapi.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void as_request(struct wf_bytes body, const struct wf_mcp_headers *headers)
{
    WF_SCOPED_BUF(out, WF_JSON_MAX);
    struct wf_mcp_request r;
    struct wf_arena a;
    struct wf_err err;
    wf_arena_init(&a, WF_CALL_MEMORY_MAX);
    if (wf_mcp_parse(body, headers, &a, &r, &out)) {
        const struct wf_mcp_tool *tool = wf_mcp_tool_find(wf_json_text_at(r.params, "name"));
        json_t *arguments = json_object_get(r.params, "arguments");
        char *json = tool ? wf_mcp_tool_request(tool, arguments, true, &err) : NULL;
        if (tool && !json && *r.reply_to.id)
            wf_mcp_envelope.wrap_error(&r.reply_to, &err, &out);
        else
            wf_mcp_answer(&r, &out);
        free(json);
    }
    json_auto_t *response = json_loads(wf_buf_text(&out), 0, NULL);
    WF_ASSERT(response || out.len == 0);
    wf_arena_reset(&a);
}

static void as_response(struct wf_bytes body)
{
    WF_SCOPED_BUF(out, WF_RESPONSE_MAX);
    if (body.len == 0 || wf_buf_append(&out, body.data, body.len) != WF_OK)
        return;
    wf_mcp_envelope.wrap(&(struct wf_mcp_reply_to){.id = "1"}, &out);
    if (out.failed)
        return;
    json_auto_t *response = json_loads(wf_buf_text(&out), 0, NULL);
    const json_t *content = json_array_get(WF_JSON_AT(response, "result", "content"), 0);
    const char *end = strstr(wf_json_text_at(content, "text"), "</");
    WF_ASSERT(end && strcmp(end, "</untrusted-data>") == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_bytes body = {data, size};
    as_request(body, &(struct wf_mcp_headers){0});
    as_request(body, &(struct wf_mcp_headers){"2026-07-28", "tools/call", "search_alerts"});
    as_response(body);
    return 0;
}
