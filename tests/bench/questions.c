// SPDX-License-Identifier: Apache-2.0
// gRPC load with another request each time, which h2load cannot send: see README.md.
//
//   bench_questions CA ADDRESS PATH FILE CALLS CONNECTIONS OUTSTANDING [TOKEN]
//
// FILE has gRPC frames, which are sent in turn. Prints the seconds, and the bytes of all answers.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "net/http/client.h"

enum { CONNECTIONS_MAX = 64, FRAME_HEADER = 5, FILE_MAX = 1 << 20 };

struct call {
    struct wf_http_client **client;
    struct wf_http_request *request;
};

static struct wf_http_client *clients[CONNECTIONS_MAX];
static uint8_t frames[FILE_MAX];
static size_t size, at, bytes;
static long unsent, unanswered, outstanding;
static const char *path;
static char bearer[300];
static struct call *calls, *unused;
static wf_mono_ns began;

static void fail(const char *what, const char *why)
{
    fprintf(stderr, "bench_questions: %s: %s\n", what, why);
    exit(1);
}

static void on_trailers(void *ctx, const struct wf_header *h, size_t n)
{
    (void)ctx;
    for (size_t i = 0; i < n; i++)
        if (strcmp(h[i].name, "grpc-status") == 0 && strcmp(h[i].value, "0") != 0)
            fail("a call was refused with status", h[i].value);
}

static void on_headers(void *ctx, int status, const struct wf_header *h, size_t n, bool end)
{
    if (status != 200)
        fail(path, "the answer is not gRPC's");
    if (end)
        on_trailers(ctx, h, n);
}

static void on_data(void *ctx, const uint8_t *data, size_t len)
{
    (void)data;
    bytes += len;
    wf_http_request_consume(((struct call *)ctx)->request, len);
}

static void ask(struct call *c);

static void on_answered(void *ctx, const struct wf_err *err, bool processed)
{
    (void)processed;
    if (err && err->code != WF_OK)
        fail(path, err->msg);
    if (--unanswered > 0) {
        ask(ctx);
        return;
    }
    printf("%.6f %zu\n", (double)(wf_clock_mono_ns() - began) / 1e9, bytes);
    exit(0);
}

static void ask(struct call *c)
{
    static const struct wf_http_response_events events = {on_headers, on_data, on_trailers,
                                                          on_answered};
    const struct wf_header h[] = {
        {"content-type", "application/grpc"}, {"te", "trailers"}, {"authorization", bearer}};
    size_t len = FRAME_HEADER + (size_t)(frames[at + 3] << 8 | frames[at + 4]);

    if (unsent-- <= 0)
        return;
    c->request = wf_http_client_request(*c->client, "POST", path, h, *bearer ? 3 : 2, frames + at,
                                        len, &events, c);
    if (!c->request)
        fail(path, "the connection takes no more calls");
    at = at + len < size ? at + len : 0;
}

static void on_open(void *ctx)
{
    for (long i = 0; i < outstanding; i++) {
        unused->client = ctx;
        ask(unused++);
    }
}

static void on_closed(void *ctx, const struct wf_err *err)
{
    (void)ctx;
    fail("a connection has ended", err ? err->msg : "");
}

int main(int argc, char **argv)
{
    static const struct wf_http_client_events events = {on_open, on_closed};
    long connections = argc >= 8 ? atol(argv[6]) : 0;
    struct wf_tls *tls;
    struct wf_err err;

    if (connections < 1 || connections > CONNECTIONS_MAX)
        fail("usage", "CA ADDRESS PATH FILE CALLS CONNECTIONS OUTSTANDING [TOKEN]");
    path = argv[3];
    unsent = unanswered = atol(argv[5]);
    outstanding = atol(argv[7]) / connections;
    unused = calls = calloc((size_t)(outstanding * connections), sizeof *calls);
    if (argc > 8)
        snprintf(bearer, sizeof bearer, "Bearer %s", argv[8]);
    FILE *f = fopen(argv[4], "rbe");
    if (!calls || !f || (size = fread(frames, 1, sizeof frames - FRAME_HEADER, f)) < FRAME_HEADER)
        fail(argv[4], "no requests can be read");
    fclose(f);
    if (wf_tls_load(&tls, &(struct wf_tls_options){.ca_file = argv[1]}, &err) != WF_OK)
        fail(argv[1], err.msg);
    began = wf_clock_mono_ns();
    for (long i = 0; i < connections; i++)
        clients[i] = wf_http_client_dial(uv_default_loop(), tls, argv[2], &events, &clients[i]);
    uv_run(uv_default_loop(), UV_RUN_DEFAULT);
    return 1;
}
