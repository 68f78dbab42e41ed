// SPDX-License-Identifier: Apache-2.0
// The front in one process, from the bytes of HTTP connections to the api on a real state: random
// calls whose clients, connections, node and clock do as they like. A seed is one run and replays
// nearly the same: only threads of the pool and deadlines come when they come.
//
// With --starve N one in N of the front's allocations finds no memory.
//
//   front_storm [--seed N] [--seeds N] [--connections N] [--starve N]
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "base/assert.h"
#include "base/telemetry/log.h"
#include "generate.h"
#include "net/http/session.h"
#include "net/rpc/json.h"
#include "world.h"

enum { LINES = 4, STEPS_MAX = 60, STREAMS_MAX = 8, CHOKED = 1000000 };

// One connection, seen from its client.
struct line {
    struct wf_http_session *session; // NULL: none
    bool h2, wake, paused, closed, choked;
    bool cut; // and the session has not been told yet
    struct wf_identity peer;
    struct wf_buf out; // not sent yet
    unsigned streams, steps;
};

struct storm {
    struct world *w;
    struct wf_http_shared shared;
    struct wf_http_handler handler;
    struct line lines[LINES];
    uint64_t seed, now;
    size_t n_methods;
};

static uint64_t roll(struct storm *s, uint64_t n)
{
    uint64_t z = s->seed += 0x9e3779b97f4a7c15u;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9u;
    z = (z ^ z >> 27) * 0x94d049bb133111ebu;
    return (z ^ z >> 31) % n;
}

#define PICK(s, list) list[roll(s, sizeof(list) / sizeof *(list))]

// --- memory ---

static uint64_t starve, luck;
static _Thread_local bool at_work;

void *__real_malloc(size_t n);
void *__real_calloc(size_t n, size_t size);
void *__real_realloc(void *p, size_t n);
void *__wrap_malloc(size_t n);
void *__wrap_calloc(size_t n, size_t size);
void *__wrap_realloc(void *p, size_t n);

static bool no_memory(void)
{
    if (!at_work || starve == 0)
        return false;
    luck = luck * 6364136223846793005u + 1442695040888963407u;
    return (luck >> 33) % starve == 0;
}

void *__wrap_malloc(size_t n)
{
    return no_memory() ? NULL : __real_malloc(n);
}

void *__wrap_calloc(size_t n, size_t size)
{
    return no_memory() ? NULL : __real_calloc(n, size);
}

void *__wrap_realloc(void *p, size_t n)
{
    return no_memory() ? NULL : __real_realloc(p, n);
}

// Without memory for a query the state ends the process, as it is meant to: it has some.
#define FED(name, parameters, arguments)                                                           \
    int __real_##name parameters;                                                                  \
    int __wrap_##name parameters;                                                                  \
    int __wrap_##name parameters                                                                   \
    {                                                                                              \
        bool was = at_work;                                                                        \
        at_work = false;                                                                           \
        int rc = __real_##name arguments;                                                          \
        at_work = was;                                                                             \
        return rc;                                                                                 \
    }

FED(wf_state_query,
    (struct wf_state_reader * r, const ProtobufCMessage *request, ProtobufCMessage **out,
     struct wf_err *err),
    (r, request, out, err))
FED(wf_state_certificate,
    (struct wf_state_reader * r, const char *name, int kind, struct wf_principal *out,
     struct wf_err *err),
    (r, name, kind, out, err))
FED(wf_state_token,
    (struct wf_state_reader * r, const uint8_t *hash, wf_unix_ms now, struct wf_principal *out,
     struct wf_err *err),
    (r, hash, now, out, err))

FED(wf_state_reader_open,
    (struct wf_state_reader * *out, const struct wf_state *state, struct wf_err *err),
    (out, state, err))

static void set_at_work(bool on)
{
    at_work = on;
}

// --- the connection ---

static _Atomic uint64_t clock_ms; // what has passed in leaps, for everybody

uint64_t __real_uv_now(const uv_loop_t *loop);
__attribute__((visibility("default"))) uint64_t __wrap_uv_now(const uv_loop_t *loop);
wf_mono_ns __real_wf_clock_mono_ns(void);
wf_mono_ns __wrap_wf_clock_mono_ns(void);

uint64_t __wrap_uv_now(const uv_loop_t *loop)
{
    return __real_uv_now(loop) + clock_ms;
}

wf_mono_ns __wrap_wf_clock_mono_ns(void)
{
    return __real_wf_clock_mono_ns() + clock_ms * 1000000;
}

// A backup rests for as long as it has worked, and would really sleep through the clock's leaps.
void __wrap_wf_disk_rest(wf_mono_ns begin);

void __wrap_wf_disk_rest(wf_mono_ns begin)
{
    (void)begin;
}

static int line_write(void *ctx, const uint8_t *data, size_t len)
{
    struct line *l = ctx;
    (void)data;
    l->cut |= l->choked && len > 1000; // it does not heed that there is no room
    return l->closed || l->cut ? WF_UNAVAILABLE : WF_OK;
}

static bool line_may_write(void *ctx)
{
    const struct line *l = ctx;
    return !l->closed && !l->choked && !l->cut;
}

static size_t line_queued(void *ctx)
{
    return ((const struct line *)ctx)->choked ? CHOKED : 0;
}

static bool line_time_is_up(void *ctx)
{
    static unsigned asked;
    (void)ctx;
    return ++asked % 7 == 0;
}

static bool line_take_turn(void *ctx)
{
    (void)ctx;
    return true;
}

static void line_wake(void *ctx)
{
    ((struct line *)ctx)->wake = true;
}

static void line_pause(void *ctx, bool on)
{
    ((struct line *)ctx)->paused = on;
}

static void line_close(void *ctx, bool graceful)
{
    struct line *l = ctx;
    (void)graceful;
    WF_ASSERT(!l->closed);
    l->closed = true;
}

static uint64_t line_now(void *ctx)
{
    (void)ctx;
    return clock_ms;
}

static const struct wf_transport_ops on_line = {
    line_write, line_may_write, line_queued, line_queued, line_take_turn, line_wake,
    line_pause, line_close,     line_now,    NULL,        line_time_is_up};

// --- the front, as the daemon has it ---

static void begin(void *ctx, struct wf_exchange *ex)
{
    struct storm *s = ctx;
    if (!wf_rpc_server_begin(s->w->rpc, ex))
        wf_api_page(s->w->api, ex);
}

static void page_data(struct wf_exchange *ex, void *user, const uint8_t *data, size_t len)
{
    (void)user, (void)data;
    wf_exchange_consume(ex, len);
}

// --- requests ---

// Names that mean something, in place of most random ones.
static void name_things(struct storm *s, ProtobufCMessage *m)
{
    static char *const words[] = {(char *)"INC-1", (char *)"INC-1", (char *)"ricardo",
                                  (char *)"tok-1", (char *)"mail",  (char *)""};
    for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
        if (f->type == PROTOBUF_C_TYPE_STRING && f->label == PROTOBUF_C_LABEL_NONE &&
            !(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) && roll(s, 4))
            *(char **)((char *)m + f->offset) = PICK(s, words);
    }
}

static void put_message(struct storm *s, const struct wf_method *m, bool json, struct wf_buf *out)
{
    struct wf_arena a;
    wf_arena_init(&a, 16 * 1024 * 1024);
    ProtobufCMessage *made = generate(wf_schema_type(s->w->schema, m->request), &s->seed, &a);
    name_things(s, made);
    if (roll(s, 10) == 0)
        wf_buf_puts(out, json ? "{" : "\1");
    else if (json)
        wf_json_write(s->w->schema, made, 0, out);
    else
        wf_buf_commit(out,
                      protobuf_c_message_pack(
                          made, wf_buf_reserve(out, 1 + protobuf_c_message_get_packed_size(made))));
    wf_arena_reset(&a);
}

struct request {
    const struct wf_method *method;
    struct wf_header headers[4];
    size_t n;
    struct wf_buf body;
};

static void make_request(struct storm *s, struct line *l, struct request *r)
{
    static const char *const types[2][2][2] = {
        {{"application/proto", "application/json"},
         {"application/connect+proto", "application/connect+json"}},
        {{"application/grpc", "application/grpc+json"},
         {"application/grpc", "application/grpc+json"}}};
    static const char *const tokens[] = {"Bearer wf_nobodys", "Basic x"};
    static const char *const timeouts[] = {"0", "1", "1", "30000"};
    const struct wf_method *m;
    bool lasting = roll(s, 4) == 0; // streams live longest, and are few among the methods
    do
        m = r->method = wf_method_at(s->w->methods, roll(s, s->n_methods));
    while (lasting && !m->server_streaming);
    bool grpc = l->h2 && roll(s, 2), json = roll(s, 2);
    bool stream = m->server_streaming || m->client_streaming;
    r->n = 0;
    r->headers[r->n++] = (struct wf_header){"content-type", types[grpc][stream][json]};
    if (roll(s, 8) == 0)
        r->headers[r->n++] = (struct wf_header){"authorization", PICK(s, tokens)};
    if (grpc && roll(s, 2))
        r->headers[r->n++] = (struct wf_header){"grpc-timeout", roll(s, 2) ? "1m" : "0m"};
    else if (roll(s, 2))
        r->headers[r->n++] = (struct wf_header){"connect-timeout-ms", PICK(s, timeouts)};
    wf_buf_init(&r->body, 64 * 1024 * 1024);
    struct wf_buf message;
    wf_buf_init(&message, 64 * 1024 * 1024);
    put_message(s, m, json, &message);
    if (grpc || stream)
        wf_buf_append(&r->body,
                      (uint8_t[]){0, 0, (uint8_t)(message.len >> 16), (uint8_t)(message.len >> 8),
                                  (uint8_t)message.len},
                      5);
    wf_buf_append(&r->body, message.data, message.len);
    wf_buf_free(&message);
}

static void put_h1(struct storm *s, struct line *l)
{
    struct request r;
    make_request(s, l, &r);
    wf_buf_printf(&l->out, "POST %s HTTP/1.1\r\nhost: x\r\ncontent-length: %zu\r\n", r.method->path,
                  r.body.len);
    for (size_t i = 0; i < r.n; i++)
        wf_buf_printf(&l->out, "%s: %s\r\n", r.headers[i].name, r.headers[i].value);
    wf_buf_puts(&l->out, "\r\n");
    wf_buf_append(&l->out, r.body.data, r.body.len);
    wf_buf_free(&r.body);
}

enum { DATA, HEADERS, RST_STREAM = 3, SETTINGS, PING = 6, GOAWAY, WINDOW_UPDATE };
enum { END_STREAM = 1, END_HEADERS = 4 };

static void put_frame(struct line *l, uint8_t type, uint8_t flags, uint32_t id, const void *data,
                      size_t n)
{
    const uint8_t head[] = {(uint8_t)(n >> 16),  (uint8_t)(n >> 8),  (uint8_t)n, type, flags, 0,
                            (uint8_t)(id >> 16), (uint8_t)(id >> 8), (uint8_t)id};
    wf_buf_append(&l->out, head, sizeof head);
    wf_buf_append(&l->out, data, n);
}

static void put_field(struct wf_buf *b, const char *name, const char *value)
{
    const char *const texts[] = {name, value};
    wf_buf_put_u8(b, 0x10); // never indexed, no Huffman code
    for (int i = 0; i < 2; i++) {
        size_t n = strlen(texts[i]);
        WF_ASSERT(n < 127);
        wf_buf_put_u8(b, (uint8_t)n);
        wf_buf_append(b, texts[i], n);
    }
}

// A stream, whole or not, cancelled or not; or a frame about another one, or all.
static void put_h2(struct storm *s, struct line *l)
{
    static const uint8_t number[] = {0, 0, 0, 8}, window[] = {0, 0, 4, 0},
                         settings[] = {0, 4, 0, 0, 0, 1};
    uint32_t id = 1 + 2 * l->streams, other = 1 + 2 * (uint32_t)roll(s, l->streams + 1);
    if (other < id && roll(s, 2)) {
        switch (roll(s, 8)) {
        case 0:
            put_frame(l, SETTINGS, 0, 0, settings, sizeof settings);
            return;
        case 1:
            put_frame(l, GOAWAY, 0, 0, (uint8_t[8]){0}, 8);
            return;
        case 2:
        case 3:
            put_frame(l, WINDOW_UPDATE, 0, roll(s, 2) ? other : 0, window, sizeof window);
            return;
        case 4:
            put_frame(l, DATA, END_STREAM, other, "", 0);
            return;
        default:
            put_frame(l, RST_STREAM, 0, other, number, sizeof number);
            return;
        }
    }
    struct request r;
    struct wf_buf head;
    make_request(s, l, &r);
    wf_buf_init(&head, 4096);
    put_field(&head, ":method", "POST");
    put_field(&head, ":scheme", "https");
    put_field(&head, ":path", r.method->path);
    put_field(&head, ":authority", "x");
    for (size_t i = 0; i < r.n; i++)
        put_field(&head, r.headers[i].name, r.headers[i].value);
    put_frame(l, HEADERS, END_HEADERS, id, head.data, head.len);
    l->streams++;
    size_t at = 0;
    for (size_t n; at < r.body.len; at += n) {
        n = 1 + roll(s, r.body.len - at);
        n = n < 16384 ? n : 16384;
        put_frame(l, DATA, 0, id, r.body.data + at, n);
    }
    if (roll(s, 4))
        put_frame(l, DATA, END_STREAM, id, "", 0);
    if (roll(s, 4) == 0)
        put_frame(l, RST_STREAM, 0, id, number, sizeof number);
    wf_buf_free(&head);
    wf_buf_free(&r.body);
}

// --- what happens ---

static void dial(struct storm *s, struct line *l)
{
    static const char preface[] = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    static const struct wf_identity callers[] = {
        {.kind = WF_ID_NONE, .cluster = "", .name = ""},
        {.kind = WF_ID_USER, .cluster = "test", .name = "ricardo"},
        {.kind = WF_ID_USER, .cluster = "test", .name = "ricardo"},
        {.kind = WF_ID_USER, .cluster = "test", .name = "vera"}};
    *l = (struct line){.h2 = roll(s, 3), .peer = PICK(s, callers)};
    wf_buf_init(&l->out, 256 * 1024 * 1024);
    const struct wf_transport t = {
        .ops = &on_line, .ctx = l, .peer = &l->peer, .address = "storm", .loop = s->w->loop};
    if (l->h2) {
        wf_buf_append(&l->out, preface, sizeof preface - 1);
        put_frame(l, SETTINGS, 0, 0, "", 0);
    }
    at_work = true;
    l->session = (l->h2 ? wf_h2_new : wf_h1_new)(&s->shared, &t);
    at_work = false;
    if (!l->session)
        wf_buf_free(&l->out);
}

static void lose(struct line *l)
{
    l->closed = true;
    l->session->ops->lost(l->session);
    l->session = NULL;
    wf_buf_free(&l->out);
}

static void send_some(struct storm *s, struct line *l)
{
    if (l->paused || l->closed || l->cut)
        return;
    at_work = false; // the client is
    if (l->out.len == 0 && l->streams < STREAMS_MAX) {
        if (l->h2)
            put_h2(s, l);
        else
            put_h1(s, l);
    }
    size_t n = roll(s, 3) ? l->out.len : roll(s, l->out.len + 1);
    n = n < 65536 ? n : 65536;
    uint8_t *exact = malloc(n + 1); // so that a read past the end is seen
    WF_ASSERT(exact);
    memcpy(exact, l->out.data, n);
    wf_buf_consume(&l->out, n);
    at_work = true;
    if (n > 0)
        l->session->ops->read(l->session, exact, n);
    free(exact);
}

// What the daemon's loop does at the end of a turn.
static void flush(struct line *l)
{
    for (int i = 0; i < 8 && l->wake && !l->closed && !l->choked && !l->cut; i++) {
        l->wake = false;
        l->session->ops->writable(l->session);
    }
}

// The node behind the front changes its mind.
static void trouble(struct storm *s)
{
    struct world *w = s->w;
    switch (roll(s, 8)) {
    case 0:
        w->failing = roll(s, 2) ? "NO_LEADER" : NULL;
        w->failing_code = WF_UNAVAILABLE;
        return;
    case 1:
        world_fill(w, roll(s, 3) == 0);
        return;
    case 2:
        w->view->fenced = roll(s, 4) == 0;
        return;
    case 3:
        snprintf(w->view->leader, sizeof w->view->leader, "%s", roll(s, 2) ? "" : "iad-1");
        return;
    case 4:
        wf_api_review(w->api, false);
        return;
    default:
        w->view->leading = roll(s, 2);
    }
}

static void happen(struct storm *s, struct line *l)
{
    const struct wf_http_session_ops *ops = l->session->ops;
    uint64_t what = roll(s, 100);
    if (what < 45) {
        send_some(s, l);
    } else if (what < 75) {
        at_work = false; // the node behind it has its memory
        world_step(s->w);
        at_work = true;
    } else if (what < 80) {
        l->choked = !l->choked && roll(s, 2);
        l->wake = true;
    } else if (what < 85) {
        clock_ms += roll(s, 3) ? roll(s, 1000) : roll(s, 40000);
        s->w->api->second.timer_cb(&s->w->api->second);
        ops->tick(l->session, clock_ms);
    } else if (what < 88 && !l->closed && !l->cut) {
        ops->eof(l->session);
    } else if (what < 90 && !l->closed) {
        ops->drain(l->session);
    } else if (what < 93) {
        l->cut = true;
    } else if (what < 96) {
        trouble(s);
    } else if (what < 98 && l->choked) { // a reader that takes nothing for a while
        for (int i = 0; i < 3; i++, clock_ms += 25000)
            s->w->api->second.timer_cb(&s->w->api->second);
    }
    if (roll(s, 5))
        flush(l);
    if (++l->steps > STEPS_MAX || ((l->closed || l->cut) && roll(s, 3) == 0))
        lose(l);
}

static void run(uint64_t seed, unsigned connections)
{
    struct storm *s = calloc(1, sizeof *s);
    WF_ASSERT(s);
    s->seed = seed;
    luck = seed;
    s->w = world_new();
    s->w->at_work = set_at_work;
    s->handler = (struct wf_http_handler){.ctx = s, .begin = begin, .data = page_data};
    wf_http_shared_init(&s->shared, &s->handler, NULL);
    while (wf_method_at(s->w->methods, s->n_methods))
        s->n_methods++;
    for (unsigned dialled = 0, open = 1; dialled < connections || open > 0;) {
        open = 0;
        for (int i = 0; i < LINES; i++) {
            struct line *l = &s->lines[i];
            if (!l->session && dialled < connections) {
                dial(s, l);
                dialled++;
            }
            at_work = true;
            if (l->session)
                happen(s, l);
            at_work = false;
            open += l->session != NULL;
        }
        if (dialled == connections && roll(s, 50) == 0) { // the end, while calls are under way
            wf_rpc_server_drain(s->w->rpc);
            wf_api_drain(s->w->api);
        }
    }
    world_fill(s->w, false);
    s->w->at_work = NULL;
    do
        world_turn(s->w);
    while (s->w->port.under_way > 0 || !wf_api_idle(s->w->api));
    wf_http_shared_free(&s->shared);
    world_free(s->w);
    free(s);
}

static uint64_t option(int argc, char **argv, const char *name, uint64_t otherwise)
{
    for (int i = 1; i + 1 < argc; i++)
        if (strcmp(argv[i], name) == 0)
            return strtoull(argv[i + 1], NULL, 10);
    return otherwise;
}

int main(int argc, char **argv)
{
    uint64_t first = option(argc, argv, "--seed", 1), n = option(argc, argv, "--seeds", 1);
    unsigned connections = (unsigned)option(argc, argv, "--connections", 500);
    starve = option(argc, argv, "--starve", 0);
    wf_log_setup(WF_LOG_ERROR, WF_LOG_LOGFMT, "storm");
    for (uint64_t seed = first; seed < first + n; seed++) {
        fprintf(stderr, "front_storm --seed %llu --connections %u\n", (unsigned long long)seed,
                connections);
        run(seed, connections);
    }
    return 0;
}
