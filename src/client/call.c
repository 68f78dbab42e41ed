// SPDX-License-Identifier: Apache-2.0
// Unary calls, asynchronous and synchronous.
#include <stdlib.h>
#include <string.h>

#include "client/internal.h"
#include "client/program.h"

struct wf_client_request {
    struct wf_client_op *op;
    ProtobufCMessage *response;
    wf_client_done done; // takes the response
    wf_client_adapter adapter;
    wf_client_callback typed_done; // borrows the response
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
    memcpy(r->op->client->request_id, r->op->request_id, WF_CLIENT_REQUEST_ID_SIZE);
    if (r->adapter && r->typed_done)
        r->adapter(r->typed_done, r->ctx, r->response, err);
    if (r->done)
        r->done(r->ctx, r->response, err);
    else
        protobuf_c_message_free_unpacked(r->response, NULL);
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

struct wf_client_request *wf_client_start_typed(struct wf_client *client, const char *method,
                                                const ProtobufCMessage *request,
                                                const struct wf_client_call_options *options,
                                                wf_client_adapter adapter, wf_client_callback done,
                                                void *ctx)
{
    struct wf_client_request *r = wf_client_start(client, method, request, options, NULL, ctx);
    if (r) {
        r->adapter = adapter;
        r->typed_done = done;
    }
    return r;
}

const char *wf_client_request_id(const struct wf_client *client, char id[WF_CLIENT_REQUEST_ID_SIZE])
{
    if (!id)
        return "";
    snprintf(id, WF_CLIENT_REQUEST_ID_SIZE, "%s", client ? client->request_id : "");
    return id;
}

void wf_client_request_cancel(struct wf_client_request *r)
{
    if (!r || r->op->over)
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
    char id[WF_CLIENT_REQUEST_ID_SIZE];
    int rc = wf_client_wait_begin(client, err);
    if (rc != WF_CLIENT_OK)
        return rc;
    const struct wf_client_request *r =
        wf_client_start(client, method, request, options, on_waited, &w);
    if (!r) {
        client->request_id[0] = '\0';
        wf_client_wait_end(client);
        return wf_client_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    memcpy(id, r->op->request_id, sizeof id);
    while (!w.over)
        uv_run(client->loop, UV_RUN_ONCE);
    memcpy(client->request_id, id, sizeof id); // other calls may have ended after this call
    wf_client_wait_end(client);
    if (response)
        *response = w.response;
    else if (w.response)
        protobuf_c_message_free_unpacked(w.response, NULL);
    return w.code;
}
