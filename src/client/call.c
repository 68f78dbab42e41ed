// SPDX-License-Identifier: Apache-2.0
// Unary calls, asynchronous and synchronous.
#include <stdlib.h>

#include "client/internal.h"
#include "client/program.h"

struct wf_client_request {
    struct wf_client_op *op;
    ProtobufCMessage *response;
    wf_client_done done;
    void *ctx;
};

static void on_message(void *ctx, ProtobufCMessage *message)
{
    struct wf_client_request *r = ctx;
    if (r->response)
        protobuf_c_message_free_unpacked(message, NULL); // one too many; the op reports it
    else
        r->response = message;
}

static void on_done(void *ctx, const struct wf_client_error *err)
{
    struct wf_client_request *r = ctx;
    if (err->code != WF_CLIENT_OK && r->response) {
        protobuf_c_message_free_unpacked(r->response, NULL);
        r->response = NULL;
    }
    r->done(r->ctx, r->response, err);
    free(r);
}

struct wf_client_request *wf_client_start(struct wf_client *client, const char *method,
                                          const ProtobufCMessage *request,
                                          const struct wf_client_call_options *options,
                                          wf_client_done done, void *ctx)
{
    static const struct wf_client_op_events events = {on_message, on_done};
    struct wf_client_request *r = calloc(1, sizeof *r);
    if (!r)
        return NULL;
    r->done = done;
    r->ctx = ctx;
    r->op = wf_client_op_start(client, method, request, options, false, &events, r);
    if (!r->op) {
        free(r);
        return NULL;
    }
    return r;
}

void wf_client_request_cancel(struct wf_client_request *r)
{
    if (r->op->over)
        return;
    wf_client_op_cancel(r->op);
    protobuf_c_message_free_unpacked(r->response, NULL);
    free(r);
}

// --- waiting -------------------------------------------------------------------------------------

struct waited {
    ProtobufCMessage *response;
    struct wf_client_error *err;
    int code;
    bool over;
};

static void on_waited(void *ctx, ProtobufCMessage *response, const struct wf_client_error *err)
{
    struct waited *w = ctx;
    w->response = response;
    w->code = err->code;
    w->over = true;
    wf_program_error(w->err, (struct wf_client_error *)err); // keeps the detail
}

int wf_client_call(struct wf_client *client, const char *method, const ProtobufCMessage *request,
                   ProtobufCMessage **response, const struct wf_client_call_options *options,
                   struct wf_client_error *err)
{
    struct waited w = {.err = err};
    wf_client_error_clear(err);
    int rc = wf_client_wait_begin(client, err);
    if (rc != WF_CLIENT_OK)
        return rc;
    if (!wf_client_start(client, method, request, options, on_waited, &w)) {
        wf_client_wait_end(client);
        return wf_client_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    while (!w.over)
        uv_run(client->loop, UV_RUN_ONCE);
    wf_client_wait_end(client);
    if (response)
        *response = w.response;
    else if (w.response)
        protobuf_c_message_free_unpacked(w.response, NULL);
    return w.code;
}
