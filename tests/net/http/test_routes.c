// SPDX-License-Identifier: Apache-2.0
// A table of routes: over HTTP/1.1 without sockets, and over TLS on loopback.
#include "net/http/routes.h"

#include "check.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/http/client.h"
#include "pipe.h"
#include "testcert.h"
#include "net/tls/listener.h"

enum { VIEWER = 1, ADMIN = 3 };

static uv_loop_t loop;
static struct wf_routes routes;
static struct wf_request *kept;

// --- what is served ---

static void home(void *ctx, struct wf_request *r, const char *const *parts)
{
    (void)parts;
    assert_ptr_equal(ctx, &routes);
    wf_request_set_header(r, "etag", "\"1\"");
    wf_request_reply_text(r, 200, "hello\n");
}

static void hook(void *ctx, struct wf_request *r, const char *const *parts)
{
    char text[300];
    (void)ctx;
    snprintf(text, sizeof text, "%s|%s|%.*s", parts[0], parts[1], (int)r->body.len,
             (const char *)r->body.data);
    size_t len = r->body.len;
    wf_request_reply_text(r, 202, text);
    assert_int_equal(r->body.len, len); // a handler may read on after its answer
}

static void admin(void *ctx, struct wf_request *r, const char *const *parts)
{
    (void)ctx, (void)parts;
    wf_request_reply(r, 204, "", NULL, 0);
}

static void later(void *ctx, struct wf_request *r, const char *const *parts)
{
    (void)ctx, (void)parts;
    kept = wf_request_ref(r);
}

static bool revoked;

static int permit(void *ctx, const struct wf_request *r, const struct wf_http_route *row,
                  struct wf_err *err)
{
    const char *shown = wf_request_header(r, "authorization");
    (void)ctx;
    if (!shown || revoked)
        return wf_fail(err, WF_UNAUTHENTICATED, "show a token");
    return atoi(shown) >= row->role ? WF_OK : wf_fail(err, WF_PERMISSION_DENIED, "not you");
}

static const struct wf_http_route rows[] = {
    {"GET", "/", 0, 0, home, NULL, 0},
    {"POST", "/hooks/*/*/close", 0, 100, hook, NULL, 0},
    {"GET", "/admin", VIEWER, 0, admin, NULL, 0},
    {"POST", "/admin", ADMIN, 10, admin, NULL, 0},
    {"POST", "/later", 0, 1000, later, NULL, 0},
};

static int set_up(void **state)
{
    (void)state;
    uv_loop_init(&loop);
    routes = (struct wf_routes){.rows = rows,
                                .n = sizeof rows / sizeof rows[0],
                                .requests = wf_requests_new(&loop, NULL),
                                .permit = permit,
                                .ctx = &routes};
    return routes.requests ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    wf_requests_free(routes.requests);
    uv_run(&loop, UV_RUN_DEFAULT);
    return uv_loop_close(&loop);
}

// --- without sockets ---

static struct pipe *open_pipe(void)
{
    struct pipe *p = pipe_new(wf_h1_new);
    p->handler = (struct wf_http_handler){.ctx = &routes, .begin = wf_routes_begin};
    return p;
}

static void a_right_that_ends_during_the_request_is_none(void **state)
{
    struct pipe *p = open_pipe();
    (void)state;
    pipe_puts(p,
              "POST /admin HTTP/1.1\r\nHost: x\r\nAuthorization: 3\r\nContent-Length: 1\r\n\r\n");
    revoked = true;
    pipe_puts(p, "x");
    revoked = false;
    assert_non_null(strstr(wf_buf_cstr(&p->out), "401 Unauthorized"));
    pipe_free(p);
}

static void the_table_answers(void **state)
{
    static const struct {
        const char *line, *fields, *answer, *has;
    } cases[] = {
        {"GET / ", "", "200 OK", "etag: \"1\"\r\n\r\nhello\n"},
        {"HEAD / ", "", "200 OK", "content-length: 6\r\netag: \"1\"\r\n\r\n"},
        {"GET /nothing ", "", "404 Not Found", "no such page"},
        {"GET /hooks/a/b/close/ ", "", "404 Not Found", ""},
        {"POST /hooks//b/close ", "", "404 Not Found", ""},
        {"PUT / ", "", "405 Method Not Allowed", "allow: GET, HEAD\r\n"},
        {"DELETE /admin ", "", "405 Method Not Allowed", "allow: GET, HEAD, POST\r\n"},
        {"POST /hooks/a%2Fb/%C3%A4+/close ", "Content-Length: 3\r\n\r\nx=1", "202 Accepted",
         "\r\n\r\na/b|\xc3\xa4+|x=1"},
        {"POST /hooks/a/b/close ", "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n1\r\nc\r\n0\r\n",
         "202 Accepted", "\r\n\r\na|b|abc"},
        {"POST /hooks/a/%zz/close ", "", "400 Bad Request", "broken % escape"},
        {"POST /hooks/a/%00/close ", "", "400 Bad Request", "zero byte"},
        {"POST /hooks/a/b/close ", "Content-Length: 101\r\nExpect: 100-continue\r\n",
         "413 Content Too Large", "larger than 100 bytes"},
        {"POST /hooks/a/b/close ", "Content-Length: 9999999999\r\n", "413 Content Too Large", ""},
        {"GET /admin ", "", "401 Unauthorized", "www-authenticate: Bearer\r\n"},
        {"GET /admin ", "Authorization: 1\r\n", "204 No Content",
         "HTTP/1.1 204 No Content\r\n\r\n"},
        {"POST /admin ", "Authorization: 1\r\n", "403 Forbidden", "not you"},
        {"POST /admin ", "Authorization: 3\r\n", "204 No Content", ""},
        {"POST /admin ", "Authorization: 3\r\nOrigin: https://x:1\r\n", "204 No Content", ""},
        {"POST /admin ", "Authorization: 3\r\nOrigin: https://evil\r\n", "403 Forbidden",
         "cross-site"},
        {"POST /admin ", "Authorization: 3\r\nOrigin: null\r\n", "403 Forbidden", "cross-site"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct pipe *p = open_pipe();
        char begin[64];
        pipe_puts(p, cases[i].line);
        pipe_puts(p, "HTTP/1.1\r\nHost: x:1\r\n");
        pipe_puts(p, cases[i].fields);
        pipe_puts(p, "\r\n");
        snprintf(begin, sizeof begin, "HTTP/1.1 %s\r\n", cases[i].answer);
        const char *got = wf_buf_cstr(&p->out);
        if (strncmp(got, begin, strlen(begin)) != 0 || !strstr(got, cases[i].has))
            fail_msg("%s%s was answered with %s", cases[i].line, cases[i].fields, got);
        if (strncmp(cases[i].line, "HEAD", 4) == 0)
            assert_string_equal(got + strlen(got) - 4, "\r\n\r\n");
        pipe_free(p);
    }
}

static void a_body_is_cut_off_at_its_limit(void **state)
{
    struct pipe *p = open_pipe();
    (void)state;
    pipe_puts(p, "POST /hooks/a/b/close HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
    for (int i = 0; i < 10; i++)
        pipe_puts(p, "a\r\n0123456789\r\n");
    assert_int_equal(p->out.len, 0);
    pipe_puts(p, "1\r\nx\r\n");
    assert_non_null(strstr(wf_buf_cstr(&p->out), "HTTP/1.1 413 "));
    assert_int_equal(wf_requests_bytes(routes.requests)->used, 0);
    pipe_free(p);
}

static void an_answer_may_come_later_or_never(void **state)
{
    struct wf_err late;
    (void)state;
    wf_fail(&late, WF_DEADLINE_EXCEEDED, "too late");
    for (int i = 0; i < 3; i++) {
        struct pipe *p = open_pipe();
        pipe_puts(p, "POST /later HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc");
        assert_int_equal(p->out.len, 0);
        assert_memory_equal(kept->body.data, "abc", 3);
        assert_in_range(wf_requests_bytes(routes.requests)->used, 3, 10000);
        if (i == 0)
            wf_request_reply_text(kept, 200, "done");
        if (i == 1)
            (kept->kind->fail)(kept, &late); // as the timer does
        assert_int_equal(kept->over, i < 2);
        pipe_run(p);
        if (i < 2)
            assert_non_null(strstr(wf_buf_cstr(&p->out), i == 0 ? "done" : "504 Gateway Timeout"));
        pipe_free(p);
        assert_true(kept->over);
        wf_request_reply_text(kept, 200, "to nobody");
        wf_request_unref(kept);
    }
}

// --- over a socket ---

struct answer {
    struct wf_http_request *r;
    int status;
    char body[200];
    size_t len;
    bool opened, done, closed;
};

static void on_open(void *ctx)
{
    ((struct answer *)ctx)->opened = true;
}

static void on_lost(void *ctx, const struct wf_err *err)
{
    (void)err;
    ((struct answer *)ctx)->closed = true;
}

static void on_headers(void *ctx, int status, const struct wf_header *h, size_t n, bool end)
{
    (void)h, (void)n, (void)end;
    ((struct answer *)ctx)->status = status;
}

static void on_data(void *ctx, const uint8_t *data, size_t len)
{
    struct answer *a = ctx;
    assert_true(a->len + len < sizeof a->body);
    memcpy(a->body + a->len, data, len);
    a->len += len;
    wf_http_request_consume(a->r, len);
}

static void on_trailers(void *ctx, const struct wf_header *h, size_t n)
{
    (void)ctx, (void)h, (void)n;
}

static void on_done(void *ctx, const struct wf_err *err, bool processed)
{
    (void)err, (void)processed;
    ((struct answer *)ctx)->done = true;
}

static void set(void *flag)
{
    *(bool *)flag = true;
}

static void run_until(const bool *flag)
{
    while (!*flag && uv_run(&loop, UV_RUN_ONCE))
        continue;
    assert_true(*flag);
}

static void a_listener_of_its_own_takes_a_post(void **state)
{
    static const struct wf_http_client_events events = {on_open, on_lost};
    static const struct wf_http_response_events answers = {on_headers, on_data, on_trailers,
                                                           on_done};
    const struct wf_http_handler handler = {.ctx = &routes, .begin = wf_routes_begin};
    struct testcert_dir dir = testcert_new();
    struct wf_listener *listener;
    struct answer a = {0};
    char address[32];
    bool ended = false;
    (void)state;
    testcert_ca(&dir, "ca");
    testcert_leaf(&dir, "ca", "node", "spiffe://prod/node/n1", -3600, 86400);
    struct wf_tls *server_tls = testcert_load(&dir, "ca", "node", "prod");
    struct wf_tls *client_tls = testcert_load(&dir, "ca", NULL, NULL);
    struct wf_http_server *server = wf_http_server_new(&loop, &handler, NULL);
    const struct wf_conn_proto protos[] = {wf_http_server_h2(server), wf_http_server_h1(server)};
    const struct wf_listener_options o = {
        .address = "127.0.0.1:0", .protos = protos, .n_protos = 2};
    assert_int_equal(wf_listener_open(&listener, &loop, server_tls, &o, NULL), WF_OK);
    snprintf(address, sizeof address, "127.0.0.1:%u", wf_listener_port(listener));
    struct wf_http_client *client = wf_http_client_dial(&loop, client_tls, address, &events, &a);
    run_until(&a.opened);
    a.r = wf_http_client_request(client, "POST", "/hooks/INC-42/x/close", NULL, 0, "{\"a\":1}", 7,
                                 &answers, &a);
    run_until(&a.done);
    assert_int_equal(a.status, 202);
    assert_string_equal(a.body, "INC-42|x|{\"a\":1}");
    wf_http_client_close(client);
    wf_listener_close(listener, set, &ended);
    run_until(&ended);
    run_until(&a.closed);
    wf_http_server_free(server);
    uv_run(&loop, UV_RUN_DEFAULT);
    wf_tls_unref(server_tls);
    wf_tls_unref(client_tls);
    testcert_remove(&dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_table_answers),
        cmocka_unit_test(a_right_that_ends_during_the_request_is_none),
        cmocka_unit_test(a_body_is_cut_off_at_its_limit),
        cmocka_unit_test(an_answer_may_come_later_or_never),
        cmocka_unit_test(a_listener_of_its_own_takes_a_post),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
