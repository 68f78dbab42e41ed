// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/server.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/text/base64.h"
#include "net/http/server.h"
#include "net/rpc/frame.h"
#include "config/terraform/protocol.h"
#include "net/tls/listener.h"
#include "net/tls/pinned.h"

enum {
    MESSAGE_MAX = 64 * 1024 * 1024, // Terraform's own limit
    CHUNK = 64 * 1024,
    PARENT_CHECK_MS = 1000,
    SHUTDOWN_GRACE_MS = 20,
};

struct server {
    struct wf_tf_provider *provider;
    GThreadPool *workers;
    GAsyncQueue *finished;
    uv_async_t wake;
    uv_timer_t timer;
    pid_t parent;
};

// While busy, a worker owns the buffers and the status.
struct job {
    struct server *server;
    struct wf_exchange *exchange; // NULL once it is closed
    char *path;
    struct wf_buf request, response;
    size_t sent;
    int status;
    bool busy;
};

static void free_job(struct job *job)
{
    wf_buf_free(&job->request);
    wf_buf_free(&job->response);
    g_free(job->path);
    g_free(job);
}

static void work(void *data, void *server)
{
    struct job *job = data;
    struct server *s = server;
    struct wf_frame_reader reader;
    struct wf_frame frame;
    wf_frame_reader_init(&reader, MESSAGE_MAX);
    wf_frame_feed(&reader, job->request.data, job->request.len);
    if (wf_frame_next(&reader, &frame, NULL) == 1 && frame.flags == 0)
        job->status = wf_tf_handle(s->provider, job->path, (struct wf_bytes){frame.data, frame.len},
                                   &job->response);
    else
        job->status = WF_INVALID_ARGUMENT;
    wf_frame_reader_free(&reader);
    g_async_queue_push(s->finished, job);
    uv_async_send(&s->wake);
}

static void send_body(struct wf_exchange *ex, void *user)
{
    struct job *job = user;
    while (job->sent < job->response.len) {
        size_t n = MIN(CHUNK, job->response.len - job->sent);
        if (wf_exchange_queued(ex) > 2 * CHUNK ||
            wf_exchange_write(ex, job->response.data + job->sent, n) != WF_OK)
            return;
        job->sent += n;
    }
    wf_exchange_finish(ex, &(struct wf_header){"grpc-status", "0"}, 1);
}

static void respond(struct job *job)
{
    char status[16];
    uint8_t head[WF_FRAME_HEAD];
    snprintf(status, sizeof status, "%d", job->status);
    wf_frame_head(head, 0, job->response.len);
    const struct wf_header headers[] = {{"content-type", "application/grpc"},
                                        {"grpc-status", status}};
    if (job->status != WF_OK)
        wf_exchange_respond(job->exchange, 200, headers, 2, true);
    else if (wf_exchange_respond(job->exchange, 200, headers, 1, false) == WF_OK &&
             wf_exchange_write(job->exchange, head, sizeof head) == WF_OK)
        send_body(job->exchange, job);
}

static void stop(uv_timer_t *timer)
{
    uv_stop(timer->loop);
}

static void on_finished(uv_async_t *wake)
{
    struct server *s = wake->data;
    for (struct job *job; (job = g_async_queue_try_pop(s->finished));) {
        job->busy = false;
        if (strcmp(job->path, WF_TF_SHUTDOWN) == 0)
            uv_timer_start(&s->timer, stop, SHUTDOWN_GRACE_MS, 0);
        if (job->exchange)
            respond(job);
        else
            free_job(job);
    }
}

static void check_parent(uv_timer_t *timer)
{
    if (getppid() != ((struct server *)timer->data)->parent)
        stop(timer);
}

static void on_begin(void *server, struct wf_exchange *ex)
{
    const char *path = wf_exchange_path(ex);
    if (g_str_has_prefix(path, "/plugin.GRPCBroker/")) { // a stream, whose request never ends
        wf_exchange_ignore(ex);
        respond(&(struct job){.exchange = ex, .status = WF_UNIMPLEMENTED});
        return;
    }
    struct job *job = g_new(struct job, 1);
    *job = (struct job){.server = server, .exchange = ex, .path = g_strdup(path)};
    wf_buf_init(&job->request, MESSAGE_MAX);
    wf_buf_init(&job->response, MESSAGE_MAX);
    wf_exchange_set_user(ex, job);
}

static void on_data(struct wf_exchange *ex, void *user, const uint8_t *data, size_t len)
{
    wf_buf_append(&((struct job *)user)->request, data,
                  len); // a failure leaves the frame incomplete
    wf_exchange_consume(ex, len);
}

static void on_end(struct wf_exchange *ex, void *user)
{
    struct job *job = user;
    (void)ex;
    job->busy = true;
    g_thread_pool_push(job->server->workers, job, NULL);
}

static void on_closed(struct wf_exchange *ex, void *user, int code)
{
    struct job *job = user;
    (void)ex, (void)code;
    job->exchange = NULL;
    if (!job->busy)
        free_job(job);
}

static int print_handshake(const struct wf_tls *tls, unsigned port, struct wf_err *err)
{
    WF_SCOPED_BUF(certificate, CHUNK);
    uint8_t *der = NULL;
    int len = i2d_X509(wf_tls_certificate(tls), &der);
    bool ok = len > 0 && wf_base64_put(&certificate, der, (size_t)len, false) == WF_OK &&
              printf("1|6|tcp|127.0.0.1:%u|grpc|%s\n", port, wf_buf_text(&certificate)) > 0 &&
              fflush(stdout) == 0;
    OPENSSL_free(der);
    return ok ? WF_OK : wf_fail_errno(err, errno, "cannot write the handshake");
}

int wf_tf_serve(struct wf_tf_provider *provider, const char *client_pem, struct wf_err *err)
{
    static struct server s; // workers can outlive this call
    static const struct wf_http_handler handler = {.ctx = &s,
                                                   .begin = on_begin,
                                                   .data = on_data,
                                                   .end = on_end,
                                                   .writable = send_body,
                                                   .closed = on_closed};
    uv_loop_t *loop = uv_default_loop();
    s = (struct server){.provider = provider,
                        .workers = g_thread_pool_new(work, &s, WF_TF_PARALLELISM, true, NULL),
                        .finished = g_async_queue_new(),
                        .wake.data = &s,
                        .timer.data = &s,
                        .parent = getppid()};
    struct wf_http_server *http = loop ? wf_http_server_new(loop, &handler, NULL) : NULL;
    if (!http || !s.workers || uv_async_init(loop, &s.wake, on_finished) != 0)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory, threads or file descriptors");
    uv_timer_init(loop, &s.timer);
    uv_timer_start(&s.timer, check_parent, PARENT_CHECK_MS, PARENT_CHECK_MS);

    const struct wf_conn_proto h2 = wf_http_server_h2(http);
    const struct wf_listener_options options = {
        .address = "127.0.0.1:0", .protos = &h2, .n_protos = 1};
    struct wf_listener *listener;
    struct wf_tls *tls;
    int rc = wf_tls_pinned(&tls, client_pem, err);
    if (rc == WF_OK)
        rc = wf_listener_open(&listener, loop, tls, &options, err);
    if (rc == WF_OK)
        rc = print_handshake(tls, wf_listener_port(listener), err);
    if (rc == WF_OK)
        uv_run(loop, UV_RUN_DEFAULT);
    return rc;
}
