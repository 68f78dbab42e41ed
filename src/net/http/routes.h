// SPDX-License-Identifier: Apache-2.0
// Tables of what is served besides RPC: pages, webhooks, files. One row says who may send what where.
// HEAD, and the answers 400, 401, 403, 404, 405, 408, 413 and 429 come from the table. One loop
// thread.
//
// A table can answer all requests of a listener of its own: wf_routes_begin() is the begin of a
// struct wf_http_handler whose ctx is the table.
#ifndef WF_HTTP_ROUTES_H
#define WF_HTTP_ROUTES_H

#include "net/http/request.h"

enum { WF_ROUTE_PARTS_MAX = 4 };

struct wf_http_route {
    const char *method; // or a list, "POST, PUT". "GET" alone is for HEAD, too
    const char *path;   // "/healthz"; in "/alerts/*/close" the star stands for one part
    int role;           // the least that the caller needs, as permit() knows roles; 0: anybody may
    uint32_t body_max;  // a larger body is refused
    // The whole request has arrived; r->body has the body. Answer with wf_request_reply(), now or
    // later: then keep a reference. parts are what the stars stand for, decoded.
    void (*fn)(void *ctx, struct wf_request *r, const char *const *parts);
    const void *with; // for a function that serves several rows
    unsigned on;      // flags for the tables that serve the row; see wf_routes.on
};

struct wf_routes {
    const struct wf_http_route *rows; // the first one that fits counts
    size_t n;
    unsigned on; // serves only the rows that have one of these flags; 0: all rows
    struct wf_requests *requests;
    // Checks that the caller may. An error is the answer. NULL if no row has a role.
    int (*permit)(void *ctx, const struct wf_request *r, const struct wf_http_route *row,
                  struct wf_err *err);
    // May answer an error of a row's request in its own form, and then returns true. May be NULL.
    bool (*refuse)(void *ctx, struct wf_request *r, const struct wf_err *err);
    // True if the row accepts trailing and repeated slashes, and a stray "%". May be NULL.
    bool (*lenient)(const struct wf_http_route *row);
    // Writes the JSON body for an error at that path. Writing nothing means plain text. May be NULL.
    void (*json_error)(const char *path, const char *message, struct wf_buf *out);
    void *ctx;
};

void wf_routes_begin(void *routes, struct wf_exchange *ex);
// Returns the row that wf_routes_begin() would choose, or NULL.
const struct wf_http_route *wf_routes_find(const struct wf_routes *t, const struct wf_exchange *ex);

static inline bool wf_routes_serve(const struct wf_routes *t, const struct wf_http_route *row)
{
    return t->on == 0 || (t->on & row->on) != 0;
}

// Returns the row of a request that a table has made.
const struct wf_http_route *wf_request_route(const struct wf_request *r);
// Returns that table.
const struct wf_routes *wf_request_routes(const struct wf_request *r);

// Has fn called when the request is over: answered, left by its client, or past its deadline. fn may
// be NULL.
void wf_request_on_over(struct wf_request *r, void (*fn)(void *ctx), void *ctx);

// For refuse(), if the body is too large: discards the body and calls the row's function anyway.
void wf_request_skip_body(struct wf_request *r);
bool wf_request_body_skipped(const struct wf_request *r);

// Replies with an error, in the format that the table has for the row's path.
void wf_request_reply_error(struct wf_request *r, int status, const char *message);

// Replies with a line of text.
void wf_request_reply_text(struct wf_request *r, int status, const char *text);

#endif
