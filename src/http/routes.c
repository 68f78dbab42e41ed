// SPDX-License-Identifier: Apache-2.0
#include "http/routes.h"

#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "http/browser.h"
#include "http/url.h"

static const char plain[] = "text/plain; charset=utf-8";

// A request for a row of the table.
struct visit {
    struct wf_request http; // must be first
    const struct wf_routes *routes;
    const struct wf_http_route *row;
    const char *parts[WF_ROUTE_PARTS_MAX];
};

// --- the row ---

// True if the path fits the pattern. A star fits one part that is not empty.
static bool fits(const char *pattern, const char *path)
{
    for (; *pattern != '\0'; pattern++) {
        size_t n = *pattern == '*' ? strcspn(path, "/") : *path == *pattern;
        if (n == 0)
            return false;
        path += n;
    }
    return *path == '\0';
}

static bool takes(const struct wf_http_route *row, const char *method)
{
    return strcmp(row->method, method) == 0 ||
           (strcmp(method, "HEAD") == 0 && strcmp(row->method, "GET") == 0);
}

// Answers that there is nothing at this path, or no such method.
static void refuse(const struct wf_routes *t, struct wf_exchange *ex)
{
    char allow[64] = "", text[200];
    const struct wf_header h = {"allow", allow};
    for (size_t i = 0, len = 0; i < t->n && len < sizeof allow; i++) {
        const char *method = t->rows[i].method;
        if (fits(t->rows[i].path, wf_exchange_path(ex)))
            len += (size_t)snprintf(allow + len, sizeof allow - len, "%s%s%s", len > 0 ? ", " : "",
                                    method, strcmp(method, "GET") == 0 ? ", HEAD" : "");
    }
    if (allow[0] == '\0')
        snprintf(text, sizeof text, "no such page\n");
    else
        snprintf(text, sizeof text, "use %s here\n", allow);
    wf_exchange_ignore(ex);
    wf_exchange_reply(ex, allow[0] == '\0' ? 404 : 405, plain, text, strlen(text), &h,
                      allow[0] != '\0');
}

static int read_parts(struct visit *v, const char *path, struct wf_err *err)
{
    size_t n = 0, len;
    for (const char *p = v->row->path; *p != '\0'; p++) {
        char *part;
        if (*p != '*') {
            path++;
            continue;
        }
        size_t raw = strcspn(path, "/");
        int rc = wf_url_decode(path, raw, &v->http.arena, &part, &len, err);
        if (rc != WF_OK)
            return rc;
        if (strlen(part) != len)
            return wf_fail(err, WF_INVALID_ARGUMENT, "the URL has a zero byte");
        WF_ASSERT(n < WF_ROUTE_PARTS_MAX);
        v->parts[n++] = part;
        path += raw;
    }
    return WF_OK;
}

// --- the request ---

void wf_request_reply_text(struct wf_request *r, int status, const char *text)
{
    wf_request_reply(r, status, plain, text, strlen(text));
}

const struct wf_http_route *wf_request_route(const struct wf_request *r)
{
    return ((const struct visit *)r)->row;
}

static void on_fail(struct wf_request *r, const struct wf_err *err)
{
    const struct wf_routes *t = ((struct visit *)r)->routes;
    if (t->refuse && t->refuse(t->ctx, r, err))
        return;
    const char *text = wf_arena_printf(&r->arena, "%s\n", err->msg);
    int status = wf_http_status((int)err->code);
    if (wf_reason_is(err->reason, WF_WHY_TOO_LONG))
        status = 413;
    else if (err->code == WF_DEADLINE_EXCEEDED && !r->whole)
        status = 408;
    else if (err->code == WF_UNAUTHENTICATED)
        wf_request_set_header(r, "www-authenticate", "Bearer");
    wf_request_reply_text(r, status, text ? text : "");
}

// The caller may have lost the right since the request's head.
static void on_whole(struct wf_request *r)
{
    struct visit *v = (struct visit *)r;
    struct wf_err err;
    if (v->row->role != 0 && v->routes->permit(v->routes->ctx, r, v->row, &err) != WF_OK)
        on_fail(r, &err);
    else
        v->row->fn(v->routes->ctx, r, v->parts);
}

static const struct wf_request_kind kind = {.whole = on_whole, .fail = on_fail};

static int begin(struct visit *v, struct wf_exchange *ex, struct wf_err *err)
{
    struct wf_request *r = &v->http;
    const struct wf_http_route *row = v->row;
    int rc = read_parts(v, wf_exchange_path(ex), err);
    if (rc == WF_OK && row->role != 0 && strcmp(row->method, "GET") != 0)
        rc = wf_browser_check(ex, false, err);
    if (rc == WF_OK && row->role != 0)
        rc = v->routes->permit(v->routes->ctx, r, row, err);
    return rc == WF_OK
               ? wf_request_open(r, row->body_max, r->began + WF_DEADLINE_DEFAULT_MS * 1000000, err)
               : rc;
}

void wf_routes_begin(void *routes, struct wf_exchange *ex)
{
    const struct wf_routes *t = routes;
    const struct wf_http_route *row = NULL;
    struct wf_err err;
    for (size_t i = 0; i < t->n && !row; i++)
        if (takes(&t->rows[i], wf_exchange_method(ex)) &&
            fits(t->rows[i].path, wf_exchange_path(ex)))
            row = &t->rows[i];
    if (!row) {
        refuse(t, ex);
        return;
    }
    struct visit *v = wf_request_new(t->requests, ex, &kind, sizeof *v);
    if (!v) {
        wf_exchange_reset(ex);
        return;
    }
    v->routes = t;
    v->row = row;
    wf_request_ref(&v->http);
    if (begin(v, ex, &err) != WF_OK)
        on_fail(&v->http, &err);
    wf_request_unref(&v->http);
}
