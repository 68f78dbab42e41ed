// SPDX-License-Identifier: Apache-2.0
// An activity takes two visits. The first checks it, and is all that an unauthenticated client gets. The second runs
// its command, and goes on if the response has to be sent before the result is known.
#include "api/chat/teams_endpoint.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "api/chat/requests.h"
#include "api/chat/teams_keys.h"
#include "api/core/spooling.h"
#include "api/core/visit.h"
#include "base/telemetry/log.h"
#include "delivery/notify/teams/connector.h"
#include "inbound/replies/teams_input.h"
#include "inbound/replies/teams_token.h"
#include "state/chat/messages/chat_places.h"
#include "state/paging.h"

// Teams waits five seconds for the response to a press. The rest is for the network.
enum { RESPOND_MS = 4000, RESPONSE_MAX = 1024 };

// What the first visit has found. It is the visit's `kept`, in memory of the request.
struct check {
    bool waited; // for keys, which it does only once
    enum wf_teams_kind kind;
    struct wf_bytes sealed;
};

// A checked activity, until its command has ended.
struct activity {
    uv_timer_t timer;
    struct wf_api *api;
    struct wf_request *http;
    const char *provider;
    const struct check *check;
};

// --- running the command ---

// Only the response to a press can show a text.
static void respond_with_text(const struct activity *a, const char *text)
{
    WF_SCOPED_BUF(out, RESPONSE_MAX);

    if (a->check->kind == WF_TEAMS_PRESS)
        wf_teams_respond_with_text(&out, text);
    wf_request_reply(a->http, 200, "application/json", out.data, out.len);
}

static void free_activity(uv_handle_t *timer)
{
    struct activity *a = timer->data;

    a->api->jobs--;
    wf_request_unref(a->http);
    free(a);
}

static void on_done(void *ctx, struct wf_bytes response)
{
    struct activity *a = ctx;

    if (response.len > 0 && a->check->kind == WF_TEAMS_PRESS)
        wf_request_reply(a->http, 200, "application/json", response.data, response.len);
    else
        respond_with_text(a, "Nothing was done: this bot takes no commands now. Use Watchfire's "
                             "console, or the link in your page.");
    uv_close((uv_handle_t *)&a->timer, free_activity);
}

static void on_slow(uv_timer_t *timer)
{
    respond_with_text(
        timer->data,
        "Watchfire is still working on this, and will send you the result in its chat.");
}

// A visit cannot begin while another ends, because they share an arena.
static void on_next_turn(uv_timer_t *timer)
{
    struct activity *a = timer->data;
    const struct wf_chat_relay relay = {
        WF__CHANNEL__TEAMS_BOT, a->provider, a->check->sealed, on_done, a, a->http};
    wf_mono_ns now = wf_clock_mono_ns(), due = a->http->began + RESPOND_MS * 1000000ull;

    uv_timer_start(timer, on_slow, due > now ? (due - now) / 1000000 : 0, 0);
    wf_chat_relay(a->api, &relay, (struct wf_bytes){a->http->body.data, a->http->body.len});
}

static void run_command(struct wf_visit *v)
{
    struct activity *a = malloc(sizeof *a);

    if (!a) {
        wf_request_reply_text(v->http, 503, "the server is out of memory: try again\n");
        return;
    }
    *a = (struct activity){
        .api = v->api, .http = wf_request_ref(v->http), .provider = v->parts[0], .check = v->kept};
    a->timer.data = a;
    v->api->jobs++;
    uv_timer_init(v->api->o.loop, &a->timer);
    uv_timer_start(&a->timer, on_next_turn, 0, 0);
}

// --- checking ---

// No command waits for this. If it is lost, the next activity repeats it.
static void note_places(struct wf_api *api, const Wf__ChatPlacesCommand *places)
{
    struct wf_command c;

    if (wf_quorum_is_lost(api) || !wf_state_chat_places_differ(api->reader, places))
        return;
    wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_CHAT_PLACES, places);
    c.m.sender = api->o.node;
    (void)wf_port_ask(api->o.port, wf_ask_command(&c, wf_ask_free, NULL));
}

// Microsoft signs for every tenant, so the token alone does not show that the activity is for ours.
static int check_origin(const struct wf_teams_envelope *e, const Wf__Provider *p,
                        const char *signed_url, struct wf_err *err)
{
    if (!wf_teams_same_service(signed_url, e->places.service_url))
        return wf_fail(err, WF_UNAUTHENTICATED, "the token is for another serviceUrl");
    if (!wf_teams_may_call(p, e->places.service_url))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the serviceUrl is neither Microsoft's, nor on the provider's URL");
    if (!*e->tenant || strcasecmp(e->tenant, p->tenant_id) != 0)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the activity is from another tenant: check the provider's tenant ID");
    return WF_OK;
}

static int begin_check(struct wf_visit *v, struct wf_err *err)
{
    struct wf_arena *kept = &v->http->arena;
    const char *body = wf_buf_cstr(&v->http->body), *signed_url = "";
    const Wf__Provider *p = NULL;
    struct wf_teams_envelope envelope;
    struct wf_bytes sealed;

    if (!body || (!v->kept && !(v->kept = wf_arena_calloc(kept, 1, sizeof(struct check)))))
        return wf_fail(err, WF_UNAVAILABLE, "this server lacks memory");
    struct check *check = v->kept;
    int rc = wf_state_provider(v->api->reader, v->parts[0], &p, &sealed, err);
    if (rc != WF_OK && rc != WF_NOT_FOUND && rc != WF_INVALID_ARGUMENT)
        return rc;
    if (rc != WF_OK || p->channel != WF__CHANNEL__TEAMS_BOT || p->disabled)
        return wf_fail(err, WF_NOT_FOUND, "no enabled Teams bot has this endpoint");
    rc = wf_teams_authenticate(v, p, !check->waited, &signed_url, err);
    check->waited |= v->waits != NULL;
    if (rc != WF_OK || (rc = wf_teams_envelope_read(&envelope, v->arena, body, err)) != WF_OK ||
        (rc = check_origin(&envelope, p, signed_url, err)) != WF_OK)
        return rc;
    v->sender =
        UINT64_MAX - p->channel; // as in requests.c, so that strangers cannot use up its share
    check->kind = envelope.kind;
    if (sealed.len > 0 && (check->sealed.data = wf_arena_copy(kept, sealed.data, sealed.len)))
        check->sealed.len = sealed.len;
    envelope.places.provider = v->parts[0];
    note_places(v->api, &envelope.places);
    return WF_OK;
}

// Nobody sees the response to Microsoft, so an admin who has mistyped an ID needs the log.
static void refuse(struct wf_visit *v, const struct wf_err *err)
{
    static thread_local struct wf_repeats logged;
    int status = err->code == WF_NOT_FOUND ? 401 : wf_http_status((int)err->code);
    uint64_t left_out;

    if (status >= 500 || status == 429) {
        wf_request_reply_text(v->http, 503, "the server cannot check this now: try again\n");
        return;
    }
    if (err->code != WF_NOT_FOUND &&
        wf_repeats_say(&logged, err->msg, "", wf_api_now(v->api) / 1000000, &left_out))
        wf_log(WF_LOG_WARN, "refused a request to a Teams bot", "provider", v->parts[0], "why",
               err->msg, NULL);
    wf_request_reply_text(v->http, status,
                          status == 401 ? "this is not signed by Microsoft for an enabled bot\n"
                                        : wf_arena_printf(v->arena, "%s\n", err->msg));
}

static void end_check(struct wf_visit *v, const struct wf_err *err)
{
    const struct check *check = v->kept;

    if (err)
        refuse(v, err);
    else if (check->kind == WF_TEAMS_OTHER_INVOKE)
        wf_request_reply_text(v->http, 501, "the app has no such feature\n");
    else if (check->kind == WF_TEAMS_EVENT)
        wf_request_reply(v->http, 200, "application/json", "", 0);
    else
        run_command(v);
}

void wf_on_teams_activity(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {.begin = begin_check, .end = end_check};

    wf_visit_run(api, r, parts, &kind);
}
