// SPDX-License-Identifier: Apache-2.0
#include "api/jobs/slack_link.h"

#include <stdlib.h>
#include <string.h>

#include "api/chat/requests.h"
#include "api/chat/slack_calls.h"
#include "delivery/notify/socket/slack.h"
#include "delivery/notify/socket/websocket.h"
#include "state/paging.h"

enum { ACKNOWLEDGE_MS = 2500 }; // Slack waits three seconds

// A request that api/chat is working on.
struct wf_slack_envelope {
    uv_timer_t timer;
    struct wf_api *api;
    struct wf_slack_link *link; // NULL once the envelope is acknowledged, or the link is closed
    struct wf_arena arena;
    struct wf_slack_message message;
    const char *provider;
    LIST_ENTRY(wf_slack_envelope) others;
};

// --- envelopes ---

static void detach(struct wf_slack_envelope *e)
{
    LIST_REMOVE(e, others);
    e->link = NULL;
}

static bool acknowledge(struct wf_slack_envelope *e, struct wf_bytes response)
{
    struct wf_slack_link *link = e->link;
    if (!link)
        return false;
    detach(e);
    return wf_websocket_send(link->socket,
                             wf_slack_acknowledgement(&e->arena, e->message.envelope, response));
}

// A form has no response URL. If it were acknowledged early, it would close and hide an error.
static void acknowledge_early(struct wf_slack_envelope *e)
{
    if (*e->message.response_url)
        acknowledge(e, (struct wf_bytes){0});
}

static void on_slow(uv_timer_t *timer)
{
    acknowledge_early(timer->data);
}

static void free_envelope(uv_handle_t *timer)
{
    struct wf_slack_envelope *e = timer->data;
    wf_arena_free(&e->arena);
    free(e);
}

static void respond_late(struct wf_slack_envelope *e, struct wf_bytes response)
{
    struct wf_letter l = {.arena = &e->arena, .secret = ""};
    struct wf_bytes sealed;
    struct wf_err err;
    if (wf_state_provider(e->api->reader, e->provider, &l.provider, &sealed, &err) == WF_OK)
        wf_slack_respond(e->api, &l, e->message.response_url,
                         wf_arena_copy(&e->arena, response.data, response.len));
}

static void on_handled(void *envelope, struct wf_bytes response)
{
    struct wf_slack_envelope *e = envelope;
    if (!e->message.accepts_response)
        response.len = 0;
    if (!acknowledge(e, response) && response.len > 0)
        respond_late(e, response);
    uv_close((uv_handle_t *)&e->timer, free_envelope);
}

// Takes the envelope over.
static void handle(struct wf_slack_link *link, struct wf_slack_envelope *e)
{
    const struct wf_slack_link_owner *owner = link->owner;
    const char *payload = e->message.payload;
    struct wf_bytes sealed;

    e->api = owner->api;
    e->link = link;
    e->provider = wf_arena_text(&e->arena, owner->provider);
    LIST_INSERT_HEAD(&link->envelopes, e, others);
    uv_timer_init(e->api->o.loop, &e->timer);
    e->timer.data = e;
    uv_timer_start(&e->timer, on_slow, ACKNOWLEDGE_MS, 0);
    if (!payload) {
        on_handled(e, (struct wf_bytes){0});
    } else if (strlen(payload) <= WF_BUTTON_BYTES_MAX &&
               owner->secret(owner->ctx, &e->arena, &sealed)) {
        wf_metric_add(owner->requests, 1);
        wf_chat_relay(e->api,
                      &(struct wf_chat_relay){WF__CHANNEL__SLACK, e->provider, sealed,
                                              .done = on_handled, .ctx = e},
                      (struct wf_bytes){(const uint8_t *)payload, strlen(payload)});
    } else {
        detach(e); // without an acknowledgement, Slack tells the person that it failed
        uv_close((uv_handle_t *)&e->timer, free_envelope);
    }
}

// --- the connection ---

static void change(struct wf_slack_link *link, enum wf_slack_link_state state, const char *problem)
{
    link->state = state;
    link->problem = problem;
    link->owner->changed(link->owner->ctx, link);
}

static void on_text(void *ctx, struct wf_bytes text)
{
    struct wf_slack_link *link = ctx;
    struct wf_slack_envelope *e = calloc(1, sizeof *e);
    if (!e || !wf_arena_try_sure(&e->arena)) {
        free(e);
        return;
    }
    const struct wf_slack_message m = e->message = wf_slack_message_read(&e->arena, text);
    if (m.type == WF_SLACK_ENVELOPE) {
        handle(link, e);
        return;
    }
    wf_arena_free(&e->arena);
    free(e);
    if (m.type == WF_SLACK_HELLO && link->state == WF_SLACK_LINK_CONNECTING)
        change(link, WF_SLACK_LINK_OPEN, NULL);
    else if (m.type == WF_SLACK_DISCONNECT && m.problem)
        change(link, WF_SLACK_LINK_ENDED, m.problem);
    else if (m.type == WF_SLACK_DISCONNECT && link->state == WF_SLACK_LINK_OPEN)
        change(link, WF_SLACK_LINK_EXPIRING, NULL);
}

static void on_ended(void *ctx, const char *why)
{
    struct wf_slack_link *link = ctx;
    change(link, WF_SLACK_LINK_ENDED, link->state == WF_SLACK_LINK_EXPIRING ? NULL : why);
}

struct wf_slack_link *wf_slack_link_open(const struct wf_slack_link_owner *owner, const char *url)
{
    static const struct wf_websocket_handler handler = {on_text, on_ended};
    const struct wf_api_options *o = &owner->api->o;
    struct wf_slack_link *link = calloc(1, sizeof *link);
    if (!link ||
        !(link->socket = wf_websocket_open(o->loop, url, o->provider_ca, &handler, link))) {
        free(link);
        return NULL;
    }
    link->owner = owner;
    return link;
}

void wf_slack_link_close(struct wf_slack_link *link)
{
    for (struct wf_slack_envelope *e = LIST_FIRST(&link->envelopes), *next; e; e = next) {
        next = LIST_NEXT(e, others);
        acknowledge_early(e);
        if (e->link)
            detach(e);
    }
    wf_websocket_close(link->socket);
    free(link);
}
