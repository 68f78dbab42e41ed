// SPDX-License-Identifier: Apache-2.0
#include "api/http/openapi.h"

#include <pthread.h>
#include <string.h>

#include "api/http/reference_pages.h"
#include "base/limits/api.h"
#include "net/rpc/openapi.h"

// Both documents are built on their first request, and shared by all API workers until the process
// exits.
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static const char no_memory[] = "the server is out of memory: try again\n";

static const char *document(void)
{
    static char *cached;

    pthread_mutex_lock(&lock);
    if (!cached) {
        json_auto_t *tree = wf_openapi_document(false);
        cached = json_dumps(tree, JSON_COMPACT);
    }
    const char *text = cached;
    pthread_mutex_unlock(&lock);
    return text;
}

void wf_on_openapi(void *ctx, struct wf_request *r, const char *const *parts)
{
    const char *text = document();
    (void)ctx, (void)parts;
    if (text)
        wf_request_reply(r, 200, "application/json", text, strlen(text));
    else
        wf_request_reply_text(r, 503, no_memory);
}

static const json_t *reference(void)
{
    static json_t *cached;

    pthread_mutex_lock(&lock);
    if (!cached)
        cached = wf_reference_build();
    const json_t *pages = cached;
    pthread_mutex_unlock(&lock);
    return pages;
}

void wf_on_api_reference(void *ctx, struct wf_request *r, const char *const *parts)
{
    const json_t *pages = reference();
    WF_SCOPED_BUF(html, WF_RESPONSE_MAX);
    (void)ctx;
    wf_request_set_header(r, "content-security-policy",
                          "default-src 'none'; style-src 'self'; img-src 'self' data:; "
                          "base-uri 'none'; frame-ancestors 'none'");
    if (pages && !wf_reference_page(pages, parts[0], &html))
        wf_request_reply_text(r, 404, "no such service or type: the index is at /docs/api\n");
    else if (!pages || html.failed)
        wf_request_reply_text(r, 503, no_memory);
    else
        wf_request_reply(r, 200, "text/html; charset=utf-8", html.data, html.len);
}
