// SPDX-License-Identifier: Apache-2.0
#include "api/http/console.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "http/routes.h"

// The policies of Trusted Types: for the templates that Svelte has compiled, for Markdown that the
// server has rendered, for the status site's page in a frame without scripts, and for the address
// of the service worker.
static const char policy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
    "connect-src 'self'; "
    "manifest-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'; "
    "trusted-types svelte-trusted-html markdown status-preview worker";

// True if a header such as "gzip, br;q=0.5" names the word, with a weight above 0.
static bool accepts(const struct wf_request *r, const char *header, const char *word)
{
    const char *at = wf_request_header(r, header);
    for (; at && *at != '\0'; at += strcspn(at, ",")) {
        at += strspn(at, ", \t");
        size_t len = strcspn(at, ",; \t");
        if (len != strlen(word) || strncasecmp(at, word, len) != 0)
            continue;
        at += len + strspn(at + len, "; \t");
        return strncasecmp(at, "q=", 2) != 0 || strtod(at + 2, NULL) > 0;
    }
    return false;
}

static void serve(struct wf_request *r, const struct wf_console_file *file, const char *cache)
{
    const char *has = wf_request_header(r, "if-none-match");
    wf_request_set_header(r, "cache-control", cache);
    wf_request_set_header(r, "etag", file->etag);
    wf_request_set_header(r, "vary", "accept, accept-encoding");
    wf_request_set_header(r, "content-security-policy", policy);
    wf_request_set_header(r, "referrer-policy", "same-origin");
    wf_request_set_header(r, "x-content-type-options", "nosniff");
    if (has && strstr(has, file->etag))
        wf_request_reply(r, 304, file->type, "", 0);
    else if (accepts(r, "accept-encoding", "br")) {
        wf_request_set_header(r, "content-encoding", "br");
        wf_request_reply(r, 200, file->type, file->brotli, file->brotli_len);
    } else
        wf_request_reply(r, 200, file->type, file->plain, file->plain_len);
}

bool wf_console_wanted(const struct wf_request *r)
{
    return accepts(r, "accept", "text/html");
}

void wf_console_page(void *ctx, struct wf_request *r, const char *const *parts)
{
    (void)ctx, (void)parts;
    serve(r, &wf_console_files[0], "no-cache");
}

void wf_console_worker(void *ctx, struct wf_request *r, const char *const *parts)
{
    (void)ctx, (void)parts;
    serve(r, &wf_console_files[1], "no-cache");
}

void wf_console_manual(void *ctx, struct wf_request *r, const char *const *parts)
{
    const struct wf_console_file *file = wf_console_files;
    char path[128];
    (void)ctx;
    snprintf(path, sizeof path, "/docs/%s/%s", parts[0], parts[1]);
    while (file->path && strcmp(file->path, path) != 0)
        file++;
    if (file->path)
        serve(r, file, "no-cache");
    else
        wf_request_reply_text(r, 404, "no such page\n");
}

void wf_console_asset(void *ctx, struct wf_request *r, const char *const *parts)
{
    const struct wf_console_file *file = &wf_console_files[2];
    (void)ctx;
    while (file->path && strcmp(file->path + strlen("/assets/"), parts[0]) != 0)
        file++;
    if (file->path)
        serve(r, file, "max-age=31536000, immutable");
    else
        wf_request_reply_text(r, 404, "no such page\n");
}
