// SPDX-License-Identifier: Apache-2.0
#include "fake_node.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "net/http/server.h"
#include "net/rpc/schema.h"
#include "net/rpc/server.h"
#include "net/tls/listener.h"

struct fake_node {
    uv_thread_t thread;
    uv_loop_t loop;
    uv_async_t async;
    uv_mutex_t lock;
    uv_cond_t changed;
    bool ready, stopping;
    void (*run)(void *ctx); // to be called on the thread
    void *run_ctx;
    char address[64];
    void (*fn)(void *ctx, struct wf_call *call);
    void *ctx;
    struct wf_tls *tls;
    struct wf_schema *schema;
    struct wf_method_table *methods;
    struct wf_rpc_server *rpc;
    struct wf_http_server *http;
    struct wf_listener *listener;
    struct wf_http_times times;
    struct wf_http_route route;
    void (*answer)(void *ctx, struct wf_request *r, const char *const *parts);
    struct wf_routes routes;
};

static uv_mutex_t answering; // held while a test's function answers
static uv_once_t once = UV_ONCE_INIT;

static void make_lock(void)
{
    WF_ASSERT(uv_mutex_init(&answering) == 0);
}

void fake_node_meet(void)
{
    uv_once(&once, make_lock);
    uv_mutex_lock(&answering);
    uv_mutex_unlock(&answering);
}

static void on_call(void *ctx, struct wf_call *call)
{
    struct fake_node *n = ctx;
    uv_mutex_lock(&answering);
    n->fn(n->ctx, call);
    uv_mutex_unlock(&answering);
}

static void on_begin(void *ctx, struct wf_exchange *ex)
{
    struct fake_node *n = ctx;
    if (wf_rpc_server_begin(n->rpc, ex))
        return;
    if (n->routes.rows)
        wf_routes_begin(&n->routes, ex);
    else
        wf_exchange_reply(ex, 404, "text/plain", "no", 2, NULL, 0);
}

static void on_closed(void *ctx)
{
    struct fake_node *n = ctx;
    wf_http_server_free(n->http);
    wf_rpc_server_free(n->rpc);
    wf_method_table_free(n->methods);
    wf_schema_free(n->schema);
    uv_close((uv_handle_t *)&n->async, NULL);
}

static void on_async(uv_async_t *async)
{
    struct fake_node *n = async->data;
    uv_mutex_lock(&n->lock);
    void (*run)(void *ctx) = n->run;
    void *ctx = n->run_ctx;
    bool stopping = n->stopping;
    n->run = NULL;
    uv_mutex_unlock(&n->lock);
    if (run)
        run(ctx);
    uv_mutex_lock(&n->lock);
    n->ready = true;
    uv_cond_signal(&n->changed);
    uv_mutex_unlock(&n->lock);
    if (stopping)
        wf_listener_close(n->listener, on_closed, n);
}

static void serve(struct fake_node *n)
{
    static const char *const services[] = {
        "watchfire.v1.IncidentService",   "watchfire.v1.LogService",
        "watchfire.v1.ClusterService",    "watchfire.v1.AccessService",
        "watchfire.v1.UserService",       "watchfire.v1.StatusService",
        "watchfire.v1.ScheduleService",   "watchfire.v1.AlertService",
        "watchfire.v1.ContactService",    "watchfire.v1.ServiceService",
        "watchfire.v1.PostmortemService", "watchfire.v1.DrillService",
        "watchfire.v1.ProviderService"};
    struct wf_err err;
    struct wf_schema_source source = wf_schema_embedded();
    WF_ASSERT(wf_schema_new(&source, &n->schema, &err) == WF_OK);
    n->methods = wf_method_table_new(n->schema);
    n->rpc = wf_rpc_server_new(&n->loop, n->schema, n->methods, NULL);
    struct wf_http_handler handler = {.ctx = n, .begin = on_begin};
    n->http = wf_http_server_new(&n->loop, &handler, NULL);
    WF_ASSERT(n->methods && n->rpc && n->http);
    for (size_t i = 0; i < sizeof services / sizeof services[0]; i++)
        wf_rpc_server_handle(n->rpc, services[i], on_call, n);
    struct wf_conn_proto protos[] = {wf_http_server_h2(n->http), wf_http_server_h1(n->http)};
    struct wf_listener_options o = {.address = "127.0.0.1:0", .protos = protos, .n_protos = 2};
    WF_ASSERT(wf_listener_open(&n->listener, &n->loop, n->tls, &o, &err) == WF_OK);
    snprintf(n->address, sizeof n->address, "127.0.0.1:%u", wf_listener_port(n->listener));
}

static void node_thread(void *arg)
{
    struct fake_node *n = arg;
    serve(n);
    uv_async_send(&n->async);
    uv_run(&n->loop, UV_RUN_DEFAULT);
    WF_ASSERT(uv_loop_close(&n->loop) == 0);
}

static void wait_ready(struct fake_node *n)
{
    uv_mutex_lock(&n->lock);
    while (!n->ready)
        uv_cond_wait(&n->changed, &n->lock);
    n->ready = false;
    uv_mutex_unlock(&n->lock);
}

struct fake_node *fake_node_start(const struct testcert_dir *certs,
                                  void (*fn)(void *ctx, struct wf_call *call), void *ctx)
{
    struct fake_node *n = calloc(1, sizeof *n);
    WF_ASSERT(n);
    fake_node_meet();
    n->fn = fn;
    n->ctx = ctx;
    n->tls = testcert_load(certs, "ca", "node", "acme");
    WF_ASSERT(uv_loop_init(&n->loop) == 0 && uv_mutex_init(&n->lock) == 0 &&
              uv_cond_init(&n->changed) == 0 && uv_async_init(&n->loop, &n->async, on_async) == 0);
    n->async.data = n;
    WF_ASSERT(uv_thread_create(&n->thread, node_thread, n) == 0);
    wait_ready(n);
    return n;
}

const char *fake_node_address(const struct fake_node *n)
{
    return n->address;
}

void fake_node_do(struct fake_node *n, void (*run)(void *ctx), void *ctx)
{
    uv_mutex_lock(&n->lock);
    n->run = run;
    n->run_ctx = ctx;
    uv_mutex_unlock(&n->lock);
    uv_async_send(&n->async);
    wait_ready(n);
}

static void set_age(void *ctx)
{
    struct fake_node *n = ctx;
    wf_http_server_set_times(n->http, &n->times);
}

void fake_node_age(struct fake_node *n, unsigned ms)
{
    n->times = (struct wf_http_times){.request_head = WF_REQUEST_HEAD_MS,
                                      .request_body = WF_REQUEST_BODY_MS,
                                      .h1_idle = WF_H1_IDLE_MS,
                                      .h2_idle = WF_IDLE_MS,
                                      .keepalive = WF_KEEPALIVE_MS,
                                      .keepalive_wait = WF_KEEPALIVE_WAIT_MS,
                                      .max_age = ms};
    fake_node_do(n, set_age, n);
}

static void on_route(void *ctx, struct wf_request *r, const char *const *parts)
{
    struct fake_node *n = ctx;
    uv_mutex_lock(&answering);
    n->answer(n->ctx, r, parts);
    uv_mutex_unlock(&answering);
}

static void set_route(void *ctx)
{
    struct fake_node *n = ctx;
    n->routes = (struct wf_routes){
        .rows = &n->route, .n = 1, .requests = wf_rpc_server_requests(n->rpc), .ctx = n};
}

void fake_node_route(struct fake_node *n, const struct wf_http_route *route)
{
    n->route = *route;
    n->route.fn = on_route;
    n->answer = route->fn;
    fake_node_do(n, set_route, n);
}

void fake_node_stop(struct fake_node *n)
{
    uv_mutex_lock(&n->lock);
    n->stopping = true;
    uv_mutex_unlock(&n->lock);
    uv_async_send(&n->async);
    uv_thread_join(&n->thread);
    wf_tls_unref(n->tls);
    uv_mutex_destroy(&n->lock);
    uv_cond_destroy(&n->changed);
    free(n);
}

struct testcert_dir fake_node_certs(void)
{
    struct testcert_dir d = testcert_new();
    testcert_ca(&d, "ca");
    testcert_leaf(&d, "ca", "node", "spiffe://acme/node/fra-1", -60, 3600);
    testcert_leaf(&d, "ca", "user", "spiffe://acme/user/ricardo", -60, 3600);
    return d;
}
