// SPDX-License-Identifier: Apache-2.0
// RenderMarkdown. When the texts are in the cache, the pool builds the response, which can be large.
#include "documents/markdown/markdown.h"

#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/pool_call.h"
#include "api/services/rules.h"
#include "documents/markdown/wait.h"

enum { TEXTS_MAX = 200, TOTAL_MAX = WF_MARKDOWN_MAX, HEADING_MAX = 6, HEADING_DEFAULT = 3 };

static int render(struct wf_pool_job *job, struct wf_state_reader *reader, struct wf_arena *arena)
{
    struct wf_pool_call *c = (struct wf_pool_call *)job;
    const Wf__RenderMarkdownRequest *request = (const void *)wf_call_request(c->call);
    Wf__RenderMarkdownResponse response = WF__RENDER_MARKDOWN_RESPONSE__INIT;
    WF_SCOPED_BUF(all, TEXTS_MAX * WF_MARKDOWN_OUTPUT_MAX(1) + WF_MARKDOWN_OUTPUT_MAX(TOTAL_MAX));
    const char *html[TEXTS_MAX];
    size_t starts[TEXTS_MAX];
    (void)reader, (void)arena;

    for (size_t i = 0; i < request->n_texts; i++) {
        starts[i] = all.len;
        wf_markdown_html(&all, request->texts[i],
                         request->top_heading ? (int)request->top_heading : HEADING_DEFAULT);
        wf_buf_putc(&all, '\0');
    }
    const char *joined = wf_buf_cstr(&all);
    if (!joined)
        return wf_fail_reason(&job->err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                              "the server has no memory to render the text: try again");
    for (size_t i = 0; i < request->n_texts; i++)
        html[i] = joined + starts[i];
    response.n_html = request->n_texts;
    response.html = html;
    response.read = &c->info.m;
    wf_call_encode(c->call, &response.base, &c->response);
    return WF_OK;
}

void wf_render_markdown(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                        const Wf__ReadInfo *info)
{
    const Wf__RenderMarkdownRequest *request = (const void *)wf_call_request(call);
    size_t total = 0;
    for (size_t i = 0; i < request->n_texts; i++)
        total += strlen(request->texts[i]);
    if (request->n_texts > TEXTS_MAX || total > TOTAL_MAX) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                       "texts has more than 200 entries or 320 KiB: split it over several calls");
        return;
    }
    if (request->top_heading > HEADING_MAX) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                       "top_heading must be 1 to 6");
        return;
    }
    for (size_t i = 0; i < request->n_texts; i++)
        wf_markdown_request(request->texts[i]);
    if (wf_markdown_postpone())
        return;
    struct wf_pool_call *c = calloc(1, sizeof *c);
    if (c) {
        c->job.run = render;
        c->job.done = wf_pool_call_done;
    }
    wf_pool_call_submit(api, WF_POOL_LISTS, c, call, who, info);
}
