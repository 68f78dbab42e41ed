// SPDX-License-Identifier: Apache-2.0
// Server streams, asynchronous and synchronous.
#include <stdlib.h>

#include "base/assert.h"
#include "client/internal.h"
#include "client/program.h"

// A stream is an operation that calls the program's own functions.
struct wf_client_stream {
    struct wf_client_op op;
};

struct wf_client_stream *wf_client_stream_open(struct wf_client *client, const char *method,
                                               const ProtobufCMessage *request,
                                               const struct wf_client_call_options *options,
                                               const struct wf_client_stream_events *events,
                                               void *ctx)
{
    struct wf_client_stream_events known = {0};
    struct wf_err refusal;
    int rc = events ? wf_program_struct(&known, sizeof known, events, &refusal) : WF_OK;
    // closed() also gets the refusal of the struct that it stands in.
    const struct wf_client_op_events theirs = {known.message, events ? events->closed : NULL};
    struct wf_client_op *op =
        wf_client_op_start(client, method, request, options, true, &theirs, ctx);
    if (op && rc != WF_OK)
        wf_client_op_refuse(op, &refusal);
    return (struct wf_client_stream *)op;
}

void wf_client_stream_pause(struct wf_client_stream *s)
{
    if (s)
        s->op.paused = true;
}

void wf_client_stream_resume(struct wf_client_stream *s)
{
    if (!s)
        return;
    s->op.paused = false;
    if (s->op.request && s->op.owed > 0)
        wf_http_request_consume(s->op.request, s->op.owed);
    s->op.owed = 0;
}

void wf_client_stream_cancel(struct wf_client_stream *s)
{
    if (s)
        wf_client_op_cancel(&s->op);
}

// --- reading -------------------------------------------------------------------------------------

enum { QUEUE_MAX = 64 }; // messages read ahead before the server is held back

struct queued {
    ProtobufCMessage *message;
    STAILQ_ENTRY(queued) next;
};

struct wf_client_reader {
    struct wf_client *client;
    struct wf_client_stream *stream; // NULL: closed
    STAILQ_HEAD(, queued) queue;
    unsigned n;
    bool failed; // out of memory
    struct wf_client_error end;
};

static void on_queued(void *ctx, ProtobufCMessage *message)
{
    struct wf_client_reader *r = ctx;
    struct queued *q = malloc(sizeof *q);
    if (!q || r->failed) {
        protobuf_c_message_free_unpacked(message, NULL);
        free(q);
        r->failed = true;
        return;
    }
    *q = (struct queued){.message = message};
    STAILQ_INSERT_TAIL(&r->queue, q, next);
    if (++r->n == QUEUE_MAX)
        wf_client_stream_pause(r->stream);
}

static void on_ended(void *ctx, const struct wf_client_error *err)
{
    struct wf_client_reader *r = ctx;
    r->stream = NULL;
    wf_program_error(&r->end, (struct wf_client_error *)err);
}

int wf_client_read_open(struct wf_client_reader **out, struct wf_client *client, const char *method,
                        const ProtobufCMessage *request,
                        const struct wf_client_call_options *options, struct wf_client_error *err)
{
    static const struct wf_client_stream_events events = {
        .size = sizeof events, .message = on_queued, .closed = on_ended};
    wf_client_error_clear(err);
    if (!out || !client)
        return wf_client_fail(err, WF_INVALID_ARGUMENT,
                              out ? "the client is NULL" : "the pointer for the reader is NULL");
    struct wf_client_reader *r = calloc(1, sizeof *r);
    if (!r)
        return wf_client_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    r->client = client;
    STAILQ_INIT(&r->queue);
    r->end = (struct wf_client_error)WF_CLIENT_ERROR_INIT;
    r->stream = wf_client_stream_open(client, method, request, options, &events, r);
    if (!r->stream) {
        free(r);
        return wf_client_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    *out = r;
    return WF_CLIENT_OK;
}

static ProtobufCMessage *take(struct wf_client_reader *r)
{
    struct queued *q = STAILQ_FIRST(&r->queue);
    if (!q)
        return NULL;
    ProtobufCMessage *message = q->message;
    STAILQ_REMOVE_HEAD(&r->queue, next);
    free(q);
    if (r->n-- == QUEUE_MAX && r->stream)
        wf_client_stream_resume(r->stream);
    return message;
}

static void on_waited(uv_timer_t *timer)
{
    *(bool *)timer->data = true;
}

static void on_timer_closed(uv_handle_t *h)
{
    *(bool *)h->data = true;
}

// Run the loop until a message or the end of the stream arrives, or until wait_ms have passed (0:
// no limit).
static void wait_for_more(struct wf_client_reader *r, unsigned wait_ms)
{
    uv_timer_t timer;
    bool late = false, closed = false;
    if (wait_ms > 0) {
        int rc = uv_timer_init(r->client->loop, &timer);
        WF_ASSERT(rc == 0);
        timer.data = &late;
        rc = uv_timer_start(&timer, on_waited, wait_ms, 0);
        WF_ASSERT(rc == 0);
    }
    while (STAILQ_EMPTY(&r->queue) && r->stream && !r->failed && !late)
        uv_run(r->client->loop, UV_RUN_ONCE);
    if (wait_ms > 0) {
        timer.data = &closed;
        uv_close((uv_handle_t *)&timer, on_timer_closed);
        while (!closed)
            uv_run(r->client->loop, UV_RUN_ONCE);
    }
}

int wf_client_read(struct wf_client_reader *r, ProtobufCMessage **message, unsigned wait_ms,
                   struct wf_client_error *err)
{
    wf_client_error_clear(err);
    if (!message)
        return wf_client_fail(err, WF_INVALID_ARGUMENT, "the pointer for the message is NULL");
    *message = NULL;
    if (!r)
        return wf_client_fail(err, WF_INVALID_ARGUMENT, "the reader is NULL");
    if (STAILQ_EMPTY(&r->queue) && r->stream) {
        int rc = wf_client_wait_begin(r->client, err);
        if (rc != WF_CLIENT_OK)
            return rc;
        wait_for_more(r, wait_ms);
        wf_client_wait_end(r->client);
    }
    *message = take(r);
    if (*message)
        return WF_CLIENT_OK;
    if (r->failed)
        return wf_client_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (r->stream) {
        struct wf_err why;
        wf_fail(&why, WF_DEADLINE_EXCEEDED, "no message within %u ms", wait_ms);
        wf_client_error_set(err, &why);
        return WF_CLIENT_DEADLINE_EXCEEDED;
    }
    wf_program_error(err, &r->end);
    return r->end.code;
}

void wf_client_read_close(struct wf_client_reader *r)
{
    ProtobufCMessage *message;
    if (!r)
        return;
    if (r->stream)
        wf_client_stream_cancel(r->stream);
    r->stream = NULL;
    while ((message = take(r)))
        protobuf_c_message_free_unpacked(message, NULL);
    wf_client_error_clear(&r->end);
    free(r);
}
