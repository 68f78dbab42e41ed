// SPDX-License-Identifier: Apache-2.0
// links: wf_http
// HTTP/1.1 requests to a table of routes, whose handlers read path, query, form and what
// browsers add.
#include "net/http/browser.h"
#include "net/http/routes.h"
#include "net/http/url.h"
#include "http_pipe.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void form(void *ctx, struct wf_request *r, const char *const *parts)
{
    const char *texts[] = {wf_exchange_query(r->ex), wf_buf_cstr(&r->body)};
    char *value;
    size_t len;
    (void)ctx;
    for (int i = 0; i < 2; i++) {
        if (wf_url_param(texts[i], "a", &r->arena, &value, &len, NULL) != WF_OK)
            wf_request_reply_text(r, 400, "no form\n");
        else if (value)
            WF_ASSERT(len <= strlen(texts[i]) && value[len] == '\0');
    }
    char name[WF_BROWSER_NAME_SIZE];
    struct wf_bytes cookie = wf_browser_cookie(r->ex, "a");
    WF_ASSERT(cookie.len == 0 || !memchr(cookie.data, ';', cookie.len));
    WF_ASSERT(*wf_browser_name(wf_request_header(r, "user-agent"), name));
    WF_ASSERT(!wf_browser_own_path(parts[0]) || !strpbrk(parts[0], "\\\r\n\t\";"));
    if (wf_browser_check(r->ex, true, NULL) == WF_OK &&
        strcmp(wf_exchange_method(r->ex), "POST") == 0)
        WF_ASSERT(wf_browser_origin(r->ex) == WF_ORIGIN_OWN);
    WF_ASSERT(*parts[0]);
    wf_request_set_header(r, "x-part", "1");
    wf_request_reply_text(r, 200, parts[0]);
}

static const struct wf_http_route rows[] = {
    {"GET", "/a/*", 0, 0, form, NULL, 0},
    {"POST", "/*/b", 0, 100, form, NULL, 0},
};

static bool lenient(const struct wf_http_route *row)
{
    return row == &rows[1];
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_routes routes = {.rows = rows, .n = 2, .lenient = lenient};
    const struct wf_http_handler handler = {.ctx = &routes, .begin = wf_routes_begin};
    if (!routes.requests)
        routes.requests = wf_requests_new(uv_default_loop(), NULL);
    WF_ASSERT(routes.requests);
    fuzz_session(wf_h1_new, &handler, NULL, 0, data, size);
    WF_ASSERT(wf_requests_bytes(routes.requests)->used == 0);
    return 0;
}
