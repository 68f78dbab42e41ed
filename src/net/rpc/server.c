// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/server.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "net/rpc/call_internal.h"
#include "net/rpc/connect.h"
#include "net/rpc/envelope.h"
#include "net/rpc/health.h"
#include "net/rpc/json.h"
#include "net/rpc/reflection.h"
#include "net/rpc/route.h"

enum { ROUTES_MAX = 64 };

struct wf_rpc_server {
    const struct wf_schema *schema;
    const struct wf_method_table *methods;
    struct wf_route routes[ROUTES_MAX];
    size_t n_routes;
    size_t n_own;                     // number of built-in routes: health and reflection
    const struct wf_route **route_of; // by position in the method table
    struct wf_requests *requests;
    struct wf_buf scratch;
    wf_rpc_admit_fn *admit;
    void *admit_ctx;
    LIST_HEAD(, wf_call) streams;
    struct wf_health_service *health;
    struct wf_reflection reflection;
    struct wf_rpc_metrics metric;
    struct wf_rpc_code_metrics code[WF_CODE_MAX_];
};

// --- the calls' side ----------------------------------------------------------------------------

const struct wf_schema *wf_rpc_server_schema(const struct wf_rpc_server *s)
{
    return s->schema;
}

struct wf_buf *wf_rpc_server_scratch(struct wf_rpc_server *s)
{
    enum { KEEP = 64 * 1024 };

    if (s->scratch.cap > KEEP)
        wf_buf_free(&s->scratch);
    wf_buf_reset(&s->scratch);
    return &s->scratch;
}

void wf_call_list(struct wf_call *call)
{
    if (call->http.over || call->listed)
        return;
    LIST_INSERT_HEAD(&call->server->streams, call, streams);
    call->listed = true;
}

void wf_rpc_server_streams(struct wf_rpc_server *s, void (*fn)(void *ctx, struct wf_call *call),
                           void *ctx)
{
    struct wf_call *next;

    for (struct wf_call *call = LIST_FIRST(&s->streams); call; call = next) {
        next = LIST_NEXT(call, streams);
        wf_call_ref(call);
        fn(ctx, call);
        wf_call_unref(call);
    }
}

static struct wf_call *call_of(struct wf_request *r)
{
    return (struct wf_call *)r;
}

// --- requests coming in -------------------------------------------------------------------------

static void dispatch(struct wf_call *call)
{
    WF_ASSERT(!call->http.over);
    call->route->fn(call->route->ctx, call);
}

// Passes a message of a client stream to the handler. The message is freed after the callback.
static int take_streamed(struct wf_call *call, const struct wf_frame *f, struct wf_err *err)
{
    struct wf_arena a;
    ProtobufCMessage *message;

    wf_arena_init(&a, WF_CALL_MEMORY_MAX);
    int rc = wf_call_decode(call, f->data, f->len, &a, &message, err);
    if (rc == WF_OK && call->on_message)
        call->on_message(call, call->user, message);
    wf_arena_reset(&a);
    return rc;
}

static int take_message(struct wf_call *call, const struct wf_frame *f, struct wf_err *err)
{
    if ((f->flags & WF_FRAME_COMPRESSED) != 0)
        return wf_fail(err, WF_INTERNAL, "a compressed message without an encoding that says how");
    if (f->flags != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "unknown flags in a message's envelope");
    if (call->method->client_streaming)
        return take_streamed(call, f, err);
    if (call->n_messages++ > 0)
        return wf_fail(err, WF_UNIMPLEMENTED, "%s takes one request message, not several",
                       call->method->path);
    return wf_call_decode(call, f->data, f->len, &call->http.arena, &call->request, err);
}

static int take_frames(struct wf_request *r, const uint8_t *data, size_t len, struct wf_err *err)
{
    struct wf_call *call = call_of(r);
    struct wf_frame f;
    int got;

    wf_frame_feed(&call->frames, data, len);
    while ((got = wf_frame_next(&call->frames, &f, err)) == 1) {
        int rc = take_message(call, &f, err);
        if (rc != WF_OK)
            return rc;
        if (call->http.over) // the handler has ended the call, and its reader is freed
            return WF_OK;
    }
    if (got < 0)
        return (int)err->code;
    size_t pending = wf_frame_pending(&call->frames);
    wf_request_hold(&call->http, WF_CALL_COST + pending + wf_call_memory(call));
    return call->method->client_streaming ? wf_request_expect(&call->http, pending > 0, err)
                                          : WF_OK;
}

static int complete_framed(struct wf_call *call, struct wf_err *err)
{
    if (wf_frame_pending(&call->frames) > 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the request ends within a message");
    if (!call->method->client_streaming && call->n_messages == 0)
        return wf_fail(err, WF_UNIMPLEMENTED, "%s takes one request message, not none",
                       call->method->path);
    return WF_OK;
}

static int complete_bare(struct wf_call *call, struct wf_err *err)
{
    struct wf_connect_query q;

    if (call->codec == &wf_codec_connect_get) {
        int rc =
            wf_connect_query_parse(wf_exchange_query(call->http.ex), &call->http.arena, &q, err);
        if (rc != WF_OK)
            return rc;
        call->json = q.json;
        return wf_call_decode(call, (const uint8_t *)q.message, q.len, &call->http.arena,
                              &call->request, err);
    }
    if (call->json && call->http.body.len == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "an empty body is not JSON: send at least {}");
    int rc = wf_call_decode(call, call->http.body.data, call->http.body.len, &call->http.arena,
                            &call->request, err);
    wf_buf_free(&call->http.body);
    return rc;
}

static void on_whole(struct wf_request *r)
{
    struct wf_call *call = call_of(r);
    struct wf_err err;
    int rc = call->codec->framed ? complete_framed(call, &err) : complete_bare(call, &err);

    wf_request_hold(r, 0);
    if (rc == WF_OK && call->method->server_streaming &&
        wf_call_memory(call) > WF_STREAM_REQUEST_MAX)
        rc = wf_fail_reason(&err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                            "the request of a stream takes more than %d bytes when decoded: send "
                            "a shorter one",
                            WF_STREAM_REQUEST_MAX);
    if (rc != WF_OK)
        wf_call_fail(call, &err, NULL);
    else if (!call->method->client_streaming)
        dispatch(call);
    else if (call->on_message)
        call->on_message(call, call->user, NULL);
}

static void on_fail(struct wf_request *r, const struct wf_err *err)
{
    wf_call_fail(call_of(r), err, NULL);
}

static void on_writable(struct wf_request *r)
{
    struct wf_call *call = call_of(r);

    if (call->on_writable)
        call->on_writable(call, call->user);
}

static void on_drain(struct wf_request *r)
{
    struct wf_call *call = call_of(r);

    if (call->on_drain)
        call->on_drain(call, call->user);
}

static void on_over(struct wf_request *r, int code)
{
    struct wf_call *call = call_of(r);
    struct wf_rpc_server *s = call->server;

    if (call->listed)
        LIST_REMOVE(call, streams);
    call->listed = false;
    if (call->codec->framed)
        wf_frame_reader_free(&call->frames);
    wf_metric_add(s->code[code].ended, 1);
    if (!call->method->server_streaming)
        wf_metric_observe(s->metric.seconds, (double)(wf_clock_mono_ns() - r->began) / 1e9);
    if (call->on_over)
        call->on_over(call, call->user);
}

static void on_release(struct wf_request *r)
{
    struct wf_call *call = call_of(r);

    if (call->release)
        call->release(call->user);
}

static const struct wf_request_kind framed = {
    .part = take_frames,
    .whole = on_whole,
    .fail = on_fail,
    .writable = on_writable,
    .drain = on_drain,
    .over = on_over,
    .release = on_release,
};

// Unary Connect: one message, which is the whole body.
static const struct wf_request_kind bare = {
    .whole = on_whole,
    .fail = on_fail,
    .over = on_over,
    .release = on_release,
};

// --- new calls ----------------------------------------------------------------------------------

static const struct wf_route *find_route(const struct wf_rpc_server *s, const char *service,
                                         size_t len)
{
    for (size_t i = 0; i < s->n_routes; i++)
        if (strlen(s->routes[i].service) == len && memcmp(s->routes[i].service, service, len) == 0)
            return &s->routes[i];
    return NULL;
}

// True for "/package.Service/Method" of a served service.
static bool known_service(const struct wf_rpc_server *s, const char *path)
{
    const char *slash = path[0] == '/' ? strchr(path + 1, '/') : NULL;
    return slash && find_route(s, path + 1, (size_t)(slash - path - 1));
}

// Returns the time by which a call must be answered. A stream may last, unless the client has said
// how long it waits.
static wf_mono_ns due_of(const struct wf_call *call)
{
    uint64_t timeout = call->timeout, at;

    if (!call->method->server_streaming && !call->method->client_streaming) {
        if (timeout == UINT64_MAX)
            timeout = WF_DEADLINE_DEFAULT_MS * 1000000;
        if (timeout > WF_DEADLINE_MAX_MS * 1000000)
            timeout = WF_DEADLINE_MAX_MS * 1000000;
    }
    return __builtin_add_overflow(call->http.began, timeout, &at) ? UINT64_MAX : at;
}

void wf_rpc_server_admit(struct wf_rpc_server *s, wf_rpc_admit_fn *fn, void *ctx)
{
    s->admit = fn;
    s->admit_ctx = ctx;
}

static int admit(struct wf_call *call, struct wf_err *err)
{
    const struct wf_rpc_server *s = call->server;
    return s->admit ? s->admit(s->admit_ctx, call, &call->http.work, err) : WF_OK;
}

static void start_call(struct wf_call *call)
{
    size_t max = call->json ? wf_json_max(call->method->request) : WF_MESSAGE_MAX;
    struct wf_err err;

    if (call->codec->framed)
        wf_frame_reader_init(&call->frames, max);
    if (call->method->client_streaming)
        call->http.coming_since = 0; // each message has its own time
    wf_call_ref(call);
    int rc = call->codec->head(call, &err);
    if (rc == WF_OK)
        rc = admit(call, &err);
    if (rc == WF_OK)
        rc = wf_request_open(&call->http, max, due_of(call), &err);
    if (rc != WF_OK)
        wf_call_fail(call, &err, NULL);
    else if (call->method->client_streaming)
        dispatch(call);
    wf_call_unref(call);
}

bool wf_rpc_server_begin(struct wf_rpc_server *s, struct wf_exchange *ex)
{
    return wf_rpc_server_begin_in(s, s->requests, ex);
}

bool wf_rpc_server_begin_in(struct wf_rpc_server *s, struct wf_requests *requests,
                            struct wf_exchange *ex)
{
    const char *path = wf_exchange_path(ex);
    const struct wf_method *m = wf_method_find(s->methods, path);
    const struct wf_route *route = m ? s->route_of[m - wf_method_at(s->methods, 0)] : NULL;
    struct wf_err err;
    bool json;

    if (!route && !known_service(s, path) &&
        wf_content_of(wf_exchange_header(ex, "content-type"), &json) != WF_CONTENT_GRPC)
        return false;
    const struct wf_codec *codec = wf_route_codec(ex, route ? m : NULL, &json);
    if (!codec)
        return true;
    struct wf_call *call =
        wf_request_new(requests, ex, codec->framed ? &framed : &bare, sizeof *call);
    if (!call) {
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "the server is out of memory");
        wf_route_refuse(ex, wf_http_status(err.code), &err);
        return true;
    }
    call->server = s;
    call->codec = codec;
    call->method = m;
    call->route = route;
    call->json = json;
    call->timeout = UINT64_MAX;
    start_call(call);
    return true;
}

void wf_rpc_server_call_enveloped(struct wf_rpc_server *s, struct wf_request *r, const char *path,
                                  const char *json, const struct wf_envelope *envelope,
                                  const void *context)
{
    const struct wf_method *m = wf_method_find(s->methods, path);
    struct wf_err err;

    WF_ASSERT(m && !m->server_streaming && r->whole && !r->over && r->refs > 1);
    struct wf_call *call =
        wf_request_new(r->all, r->ex, &bare, sizeof *call + envelope->context_size);
    if (!call) {
        wf_request_reply(r, 503, "text/plain", "", 0);
        return;
    }
    call->server = s;
    call->codec = &wf_codec_envelope;
    call->method = m;
    call->route = s->route_of[m - wf_method_at(s->methods, 0)];
    call->json = true;
    call->envelope = envelope;
    call->envelope_context = memcpy(call + 1, context, envelope->context_size);
    call->http.whole = true;
    call->http.coming_since = 0;
    wf_request_settle(r, WF_OK);
    r->ex = NULL;

    wf_call_ref(call);
    int rc = wf_request_open(&call->http, r->body_max, r->due, &err);
    wf_request_unref(r); // the exchange's reference
    wf_request_hold(&call->http, 0);
    if (rc == WF_OK)
        rc = admit(call, &err);
    WF_WORKING_ON(&call->http.work);
    if (rc == WF_OK)
        rc = wf_call_decode(call, (const uint8_t *)json, strlen(json), &call->http.arena,
                            &call->request, &err);
    if (rc == WF_OK)
        dispatch(call);
    else
        wf_call_fail(call, &err, NULL);
    wf_call_unref(call);
}

// --- the server ---------------------------------------------------------------------------------

static bool serves(const struct wf_rpc_server *s, const char *service)
{
    return find_route(s, service, strlen(service)) != NULL;
}

static size_t count_methods(const struct wf_method_table *t)
{
    size_t n = 0;

    while (wf_method_at(t, n))
        n++;
    return n;
}

struct wf_rpc_server *wf_rpc_server_new(uv_loop_t *loop, const struct wf_schema *schema,
                                        const struct wf_method_table *methods,
                                        struct wf_metrics *metrics)
{
    struct wf_rpc_server *s = calloc(1, sizeof *s);

    WF_ASSERT(loop && schema && methods);
    if (!s)
        return NULL;
    s->schema = schema;
    s->methods = methods;
    wf_buf_init(&s->scratch, WF_RESPONSE_MAX + WF_FRAME_HEAD);
    wf_rpc_metrics_init(&s->metric, metrics, NULL);
    for (int i = 0; i < WF_CODE_MAX_; i++)
        wf_rpc_code_metrics_init(&s->code[i], metrics, wf_code_name(i));
    s->route_of = calloc(count_methods(methods) + 1, sizeof *s->route_of);
    s->health = wf_health_new();
    s->reflection = (struct wf_reflection){schema, serves, s};
    s->requests = wf_requests_new(loop, metrics);
    if (!s->route_of || !s->health || !s->requests) {
        wf_rpc_server_free(s);
        return NULL;
    }
    wf_rpc_server_handle(s, "grpc.health.v1.Health", wf_health_call, s->health);
    wf_rpc_server_handle(s, "grpc.reflection.v1.ServerReflection", wf_reflection_call,
                         &s->reflection);
    wf_rpc_server_handle(s, "grpc.reflection.v1alpha.ServerReflection", wf_reflection_call,
                         &s->reflection);
    s->n_own = s->n_routes;
    return s;
}

void wf_rpc_server_free(struct wf_rpc_server *s)
{
    if (!s)
        return;
    wf_requests_free(s->requests);
    wf_health_free(s->health);
    wf_buf_free(&s->scratch);
    free(s->route_of);
    free(s);
}

void wf_rpc_server_handle(struct wf_rpc_server *s, const char *service, wf_rpc_handler fn,
                          void *ctx)
{
    const struct wf_method *m;
    size_t found = 0;

    WF_ASSERT(fn && s->n_routes < ROUTES_MAX && !find_route(s, service, strlen(service)));
    struct wf_route *route = &s->routes[s->n_routes++];
    *route = (struct wf_route){service, fn, ctx};
    for (size_t i = 0; (m = wf_method_at(s->methods, i)); i++) {
        if (strcmp(m->service, service) != 0)
            continue;
        s->route_of[i] = route;
        found++;
    }
    WF_ASSERT(found > 0);
    wf_health_set(s->health, service, true);
}

void wf_rpc_server_set_health(struct wf_rpc_server *s, const char *service, bool serving)
{
    wf_health_set(s->health, service ? service : "", serving);
    for (size_t i = s->n_own; !service && i < s->n_routes; i++)
        wf_health_set(s->health, s->routes[i].service, serving);
}

struct wf_requests *wf_rpc_server_requests(struct wf_rpc_server *s)
{
    return s->requests;
}

void wf_rpc_server_drain(struct wf_rpc_server *s)
{
    wf_health_drain(s->health);
}
