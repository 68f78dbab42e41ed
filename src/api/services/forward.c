// SPDX-License-Identifier: Apache-2.0
#include "api/services/forward.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/services/reports.h"
#include "net/http/browser.h"
#include "net/http/client.h"
#include "net/rpc/client_codec.h"

// Freed with the call, to which it holds a reference until the connection has closed.
struct forward {
    struct wf_api *api;
    struct wf_call *call;
    char *leader, *origin;
    const char *header; // "authorization" or "cookie"
    char *credential;   // its value
    struct wf_tls *tls;
    struct wf_http_client *client; // NULL: closed
    struct wf_client_reply reply;
    struct wf_buf response;
};

static void refuse_for_now(struct wf_call *call, const char *why)
{
    wf_call_refuse(call, WF_UNAVAILABLE, WF_WHY_NO_LEADER,
                   "this server cannot forward the change to the leader: %s. Try again in a moment",
                   why);
}

// --- the response ---

static void on_message(void *ctx, const uint8_t *data, size_t len)
{
    (void)wf_buf_append(&((struct forward *)ctx)->response, data, len);
}

static void on_headers(void *ctx, int status, const struct wf_header *h, size_t n, bool end)
{
    wf_client_reply_headers(&((struct forward *)ctx)->reply, status, h, n, end);
}

// The responses are far smaller than the stream's window, so nothing needs to be consumed.
static void on_data(void *ctx, const uint8_t *data, size_t len)
{
    (void)wf_client_reply_data(&((struct forward *)ctx)->reply, data, len);
}

static void on_trailers(void *ctx, const struct wf_header *h, size_t n)
{
    wf_client_reply_trailers(&((struct forward *)ctx)->reply, h, n);
}

static void on_response(void *ctx, const struct wf_err *err, bool processed)
{
    struct forward *f = ctx;
    const struct wf_client_reply *r = &f->reply;
    int rc = wf_client_reply_closed(&f->reply, err);
    if (rc == WF_OK && r->n_messages == 1 && !f->response.failed)
        wf_call_reply_packed(f->call, f->response.data, f->response.len);
    else if (!processed || wf_reason_is(r->err.reason, WF_WHY_NOT_LEADER))
        refuse_for_now(f->call, processed ? "the leader has changed" : r->err.msg);
    else if (rc != WF_OK && r->has_status)
        wf_call_fail(f->call, &r->err, r->detail ? &r->detail->base : NULL);
    else
        wf_call_refuse(f->call, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME,
                       "the leader %s did not answer: look at the members before repeating the "
                       "change",
                       f->leader);
}

// --- the connection ---

static void on_open(void *ctx)
{
    static const struct wf_http_response_events events = {on_headers, on_data, on_trailers,
                                                          on_response};
    struct forward *f = ctx;
    const struct wf_identity *peer = wf_http_client_peer(f->client);
    const struct wf_header headers[] = {{"content-type", "application/grpc"},
                                        {"te", "trailers"},
                                        {"origin", f->origin},
                                        {f->header, f->credential}};
    WF_SCOPED_BUF(body, WF_MESSAGE_MAX + WF_FRAME_HEAD);
    if (peer->kind != WF_ID_NODE || strcmp(peer->name, f->leader) != 0)
        refuse_for_now(f->call, "another server answers at its address");
    else if (wf_client_put(&body, wf_call_request(f->call)) != WF_OK ||
             !wf_http_client_request(f->client, "POST", wf_call_method(f->call)->path, headers,
                                     G_N_ELEMENTS(headers), body.data, body.len, &events, f))
        refuse_for_now(f->call, "the connection took no request");
}

static void on_closed(void *ctx, const struct wf_err *err)
{
    struct forward *f = ctx;
    f->client = NULL;
    f->api->jobs--;
    refuse_for_now(f->call, err->msg); // unless the call has ended
    wf_call_unref(f->call);
}

static void on_over(struct wf_call *call, void *user)
{
    struct forward *f = user;
    (void)call;
    if (f->client)
        wf_http_client_close(f->client);
}

static void release(void *user)
{
    struct forward *f = user;
    OPENSSL_cleanse(f->credential, strlen(f->credential));
    g_free(f->credential);
    g_free(f->origin);
    g_free(f->leader);
    wf_tls_unref(f->tls);
    wf_client_reply_free(&f->reply);
    wf_buf_free(&f->response);
    g_free(f);
}

static void start(struct wf_api *api, struct wf_call *call, const struct wf_view *view,
                  const char *bearer, struct wf_bytes cookie)
{
    static const struct wf_http_client_events events = {on_open, on_closed};
    struct forward *f = g_new0(struct forward, 1);
    f->api = api;
    f->call = call;
    f->leader = g_strdup(view->leader);
    f->origin = g_strconcat("https://", view->leader_address, NULL);
    f->header = bearer ? "authorization" : "cookie";
    f->credential = bearer ? g_strdup(bearer)
                           : g_strdup_printf(WF_SESSION_COOKIE "=%.*s", (int)cookie.len,
                                             (const char *)cookie.data);
    f->tls = wf_peer_reports_tls(api->o.reports);
    wf_client_reply_init(&f->reply, on_message, f);
    wf_buf_init(&f->response, WF_MESSAGE_MAX);
    wf_call_set_user(call, f, on_over, release);
    f->client = wf_http_client_dial(api->o.loop, f->tls, view->leader_address, &events, f);
    if (!f->client) {
        refuse_for_now(call, "it is out of memory");
        return;
    }
    wf_call_ref(call);
    api->jobs++;
}

bool wf_forward_to_leader(struct wf_api *api, struct wf_call *call)
{
    const struct wf_exchange *ex = wf_call_http(call)->ex;
    struct wf_view view;
    wf_board_view(api->o.port->board, &view);
    // A call from a node has been forwarded once already.
    if (view.leading || !api->o.reports || !ex || wf_call_over(call) ||
        wf_call_peer(call)->kind == WF_ID_NODE)
        return false;
    struct wf_bytes cookie = wf_browser_cookie(ex, WF_SESSION_COOKIE);
    const char *bearer = wf_call_metadata(call, "authorization");
    if (!bearer && cookie.len == 0)
        return false;
    if (*view.leader_address)
        start(api, call, &view, bearer, cookie);
    else
        refuse_for_now(call, "no leader is known");
    return true;
}
