// SPDX-License-Identifier: Apache-2.0
#include "cli/event/post.h"

#include <string.h>

#include "base/assert.h"
#include "net/http/client.h"

struct posting {
    const char *path, *json;
    struct wf_http_client *client;
    struct wf_http_request *request;
    uv_timer_t timer;
    int status;
    bool late;
    char body[300];
    size_t len;
    struct wf_err why;
};

static void on_headers(void *ctx, int status, const struct wf_header *h, size_t n, bool end)
{
    (void)h, (void)n, (void)end;
    ((struct posting *)ctx)->status = status;
}

static void on_data(void *ctx, const uint8_t *data, size_t len)
{
    struct posting *p = ctx;
    size_t room = sizeof p->body - 1 - p->len, n = len < room ? len : room;
    memcpy(p->body + p->len, data, n);
    p->len += n;
    wf_http_request_consume(p->request, len);
}

static void on_trailers(void *ctx, const struct wf_header *h, size_t n)
{
    (void)ctx, (void)h, (void)n;
}

static void on_answered(void *ctx, const struct wf_err *err, bool processed)
{
    (void)err, (void)processed;
    wf_http_client_close(((struct posting *)ctx)->client);
}

static void on_open(void *ctx)
{
    static const struct wf_http_response_events events = {on_headers, on_data, on_trailers,
                                                          on_answered};
    static const struct wf_header type = {"content-type", "application/json"};
    struct posting *p = ctx;
    p->request = wf_http_client_request(p->client, "POST", p->path, &type, 1, p->json,
                                        strlen(p->json), &events, p);
    if (!p->request)
        wf_http_client_close(p->client);
}

static void on_closed(void *ctx, const struct wf_err *err)
{
    struct posting *p = ctx;
    p->why = *err;
    uv_close((uv_handle_t *)&p->timer, NULL);
}

static void on_late(uv_timer_t *timer)
{
    struct posting *p = timer->data;
    p->late = true;
    wf_http_client_close(p->client);
}

int wf_cli_http_post(struct wf_tls *tls, const char *endpoint, const char *path, const char *json,
                     unsigned timeout_ms, struct wf_err *said)
{
    static const struct wf_http_client_events events = {on_open, on_closed};
    struct posting p = {.path = path, .json = json, .why.msg = "out of memory or files"};
    uv_loop_t loop;
    if (uv_loop_init(&loop) == 0) {
        p.client = wf_http_client_dial(&loop, tls, endpoint, &events, &p);
        if (p.client) {
            uv_timer_init(&loop, &p.timer);
            p.timer.data = &p;
            uv_timer_start(&p.timer, on_late, timeout_ms, 0);
        }
        uv_run(&loop, UV_RUN_DEFAULT);
        int rc = uv_loop_close(&loop);
        WF_ASSERT(rc == 0);
    }
    if (p.status)
        wf_fail(said, WF_UNAVAILABLE, "%s answered %d: %s", endpoint, p.status, p.body);
    else if (p.late || !*p.why.msg)
        wf_fail(said, WF_UNAVAILABLE, "%s did not answer", endpoint);
    else
        wf_fail(said, WF_UNAVAILABLE, "%s", p.why.msg);
    return p.status;
}
