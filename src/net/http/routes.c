// SPDX-License-Identifier: Apache-2.0
#include "net/http/routes.h"

#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "base/work/set_aside.h"
#include "net/http/browser.h"
#include "net/http/url.h"

enum { ERROR_BYTES = 8192 };

static const char plain[] = "text/plain; charset=utf-8";

// A request for a row of the table.
struct visit {
    struct wf_request http; // must be first
    const struct wf_routes *routes;
    const struct wf_http_route *row;
    const char *parts[WF_ROUTE_PARTS_MAX];
    bool body_skipped;
    void (*on_over)(void *ctx);
    void *over_ctx;
};

// --- the row ---

static bool is_lenient(const struct wf_routes *t, const struct wf_http_route *row)
{
    return t->lenient && t->lenient(row);
}

// Returns how many bytes of the path one character of a pattern matches. A star matches one part.
static size_t match(char pattern, const char *path, bool lenient)
{
    if (pattern == '*')
        return strcspn(path, "/");
    return pattern == '/' && lenient ? strspn(path, "/") : *path == pattern;
}

static bool fits(const struct wf_routes *t, const struct wf_http_route *row, const char *path)
{
    if (!wf_routes_serve(t, row))
        return false;
    // The first letter rules out most rows cheaply.
    if (path[0] == '/' && path[1] != '/' && row->path[1] != '*' && row->path[1] != path[1])
        return false;
    bool lenient = is_lenient(t, row);
    for (const char *p = row->path; *p != '\0'; p++) {
        size_t n = match(*p, path, lenient);
        if (n == 0)
            return false;
        path += n;
    }
    return path[lenient ? strspn(path, "/") : 0] == '\0';
}

static const char *methods_of(const struct wf_http_route *row)
{
    return strcmp(row->method, "GET") == 0 ? "GET, HEAD" : row->method;
}

static bool takes(const struct wf_http_route *row, const char *method)
{
    size_t n = strlen(method);
    for (const char *m = methods_of(row); *m; m += strcspn(m, ","), m += strspn(m, ", "))
        if (strncmp(m, method, n) == 0 && (m[n] == ',' || m[n] == '\0'))
            return true;
    return false;
}

// Writes the body of an error and returns its content type.
static const char *put_error(const struct wf_routes *t, const char *path, const char *message,
                             struct wf_buf *out)
{
    if (t->json_error)
        t->json_error(path, message, out);
    if (out->len > 0)
        return "application/json";
    wf_buf_printf(out, "%s\n", message);
    return plain;
}

// Answers that there is nothing at this path, or no such method.
static void refuse(const struct wf_routes *t, struct wf_exchange *ex)
{
    char allow[64] = "", text[200] = "no such page";
    const struct wf_header h = {"allow", allow};
    WF_SCOPED_BUF(body, ERROR_BYTES);
    for (size_t i = 0, len = 0; i < t->n && len < sizeof allow; i++)
        if (fits(t, &t->rows[i], wf_exchange_path(ex)))
            len += (size_t)snprintf(allow + len, sizeof allow - len, "%s%s", len > 0 ? ", " : "",
                                    methods_of(&t->rows[i]));
    if (allow[0] != '\0')
        snprintf(text, sizeof text, "use %s here", allow);
    const char *type = put_error(t, wf_exchange_path(ex), text, &body);
    wf_exchange_ignore(ex);
    wf_exchange_reply(ex, allow[0] == '\0' ? 404 : 405, type, body.data, body.len, &h,
                      allow[0] != '\0');
}

static int read_parts(struct visit *v, const char *path, struct wf_err *err)
{
    bool lenient = is_lenient(v->routes, v->row);
    size_t n = 0, len = 0;
    for (const char *p = v->row->path; *p != '\0'; p++) {
        size_t raw = match(*p, path, lenient);
        char *part;
        if (*p != '*') {
            path += raw;
            continue;
        }
        int rc = wf_url_decode(path, raw, &v->http.arena, &part, &len, err);
        if (rc != WF_OK && lenient &&
            (part = wf_url_decode_lenient(path, raw, false, &v->http.arena))) {
            len = strlen(part);
            rc = WF_OK;
        }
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

const struct wf_routes *wf_request_routes(const struct wf_request *r)
{
    return ((const struct visit *)r)->routes;
}

void wf_request_reply_error(struct wf_request *r, int status, const char *message)
{
    const struct visit *v = (struct visit *)r;
    WF_SCOPED_BUF(body, ERROR_BYTES);
    const char *type = put_error(v->routes, v->row->path, message, &body);
    wf_request_reply(r, status, type, body.data, body.len);
}

static void on_fail(struct wf_request *r, const struct wf_err *err)
{
    const struct wf_routes *t = ((struct visit *)r)->routes;
    if (t->refuse && t->refuse(t->ctx, r, err))
        return;
    int status = wf_http_status((int)err->code);
    if (wf_reason_is(err->reason, WF_WHY_TOO_LONG))
        status = 413;
    else if (err->code == WF_DEADLINE_EXCEEDED && !r->whole)
        status = 408;
    else if (err->code == WF_UNAUTHENTICATED)
        wf_request_set_header(r, "www-authenticate", "Bearer");
    wf_request_reply_error(r, status, err->msg);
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

void wf_request_skip_body(struct wf_request *r)
{
    struct wf_err err;
    ((struct visit *)r)->body_skipped = true;
    if (wf_request_discard_body(r, &err) == WF_OK)
        on_whole(r);
    else
        on_fail(r, &err);
}

bool wf_request_body_skipped(const struct wf_request *r)
{
    return ((const struct visit *)r)->body_skipped;
}

void wf_request_on_over(struct wf_request *r, void (*fn)(void *ctx), void *ctx)
{
    struct visit *v = (struct visit *)r;
    v->on_over = fn;
    v->over_ctx = ctx;
}

static void on_over(struct wf_request *r, int code)
{
    const struct visit *v = (struct visit *)r;
    (void)code;
    if (v->on_over)
        v->on_over(v->over_ctx);
}

static const struct wf_request_kind kind = {.whole = on_whole, .fail = on_fail, .over = on_over};

static int begin(struct visit *v, struct wf_exchange *ex, struct wf_err *err)
{
    struct wf_request *r = &v->http;
    const struct wf_http_route *row = v->row;
    char client[17];
    snprintf(client, sizeof client, "%llx", (unsigned long long)r->client);
    r->work = wf_work_of(WF_WORK_ROUTE, row->path, client, 0);
    if (wf_is_set_aside(&r->work))
        return wf_fail_set_aside(err);
    WF_WORKING_ON(&r->work);
    int rc = read_parts(v, wf_exchange_path(ex), err);
    if (rc == WF_OK && row->role != 0 && strcmp(row->method, "GET") != 0)
        rc = wf_browser_check(ex, false, err);
    if (rc == WF_OK && row->role != 0)
        rc = v->routes->permit(v->routes->ctx, r, row, err);
    return rc == WF_OK
               ? wf_request_open(r, row->body_max, r->began + WF_DEADLINE_DEFAULT_MS * 1000000, err)
               : rc;
}

const struct wf_http_route *wf_routes_find(const struct wf_routes *t, const struct wf_exchange *ex)
{
    const char *path = wf_exchange_path(ex);
    for (size_t i = 0; i < t->n; i++)
        if (fits(t, &t->rows[i], path) && takes(&t->rows[i], wf_exchange_method(ex)))
            return &t->rows[i];
    return NULL;
}

void wf_routes_begin(void *routes, struct wf_exchange *ex)
{
    const struct wf_routes *t = routes;
    const struct wf_http_route *row = wf_routes_find(t, ex);
    struct wf_err err;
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
