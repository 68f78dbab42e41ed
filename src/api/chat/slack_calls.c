// SPDX-License-Identifier: Apache-2.0
#include "api/chat/slack_calls.h"

#include <stdlib.h>
#include <string.h>

#include "api/chat/home.h"
#include "api/chat/responses.h"
#include "api/core/fetches.h"
#include "base/telemetry/log.h"
#include "delivery/notify/chat_message.h"
#include "delivery/notify/courier.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/origin.h"

enum { REQUEST_MS = 5000 };

static bool start(struct wf_api *api, const struct wf_dispatch *e, wf_trip_fn *done, void *ctx)
{
    struct wf_courier *courier = wf_api_courier(api);
    bool started = courier && wf_courier_send(courier, e, REQUEST_MS, done, ctx);
    api->jobs += started;
    return started;
}

// Whoever has the signing secret chooses the URL, and must not reach other servers through this node.
static bool may_respond_to(const Wf__Provider *p, const char *url)
{
    static const char *const slack[] = {"https://hooks.slack.com/", "https://hooks.slack-gov.com/"};
    for (size_t i = 0; i < sizeof slack / sizeof *slack; i++)
        if (strncmp(url, slack[i], strlen(slack[i])) == 0)
            return true;
    return *p->url && wf_same_origin(url, p->url);
}

static void on_responded(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_api *api = ctx;
    api->jobs--;
    if (end->failure || end->status != 200)
        wf_log(WF_LOG_WARN, "cannot respond to a person in Slack", "why",
               end->failure ? end->failure : "Slack rejected the response", NULL);
}

static void respond(struct wf_api *api, const char *url, const char *message)
{
    const struct wf_dispatch e = {
        .url = url, .body = message, .headers = {"Content-Type: application/json"}};
    if (*url && *message)
        start(api, &e, on_responded, api);
}

void wf_slack_respond(struct wf_api *api, const struct wf_letter *l, const char *response_url,
                      const char *message)
{
    if (may_respond_to(l->provider, response_url))
        respond(api, response_url, message);
}

// Calls a method of the Web API, and frees its arguments. False if the call has not started.
static bool call(struct wf_api *api, const struct wf_letter *l, const char *path, json_t *arguments,
                 wf_trip_fn *done, void *ctx)
{
    const char *token = wf_secret_first(l);
    struct wf_dispatch e = {.url = wf_letter_url(l, "https://slack.com", path)};
    struct wf_fate f = {0};
    wf_dispatch_header(l, &e, "Authorization: Bearer", token);
    wf_dispatch_json(l, &e, arguments, &f);
    return !f.outcome && !wf_is_web_url(token) && start(api, &e, done, ctx);
}

static bool has_succeeded(const struct wf_dispatch_end *end, const char *warning)
{
    struct wf_fate f = {0};
    wf_carrier_judge(wf_carrier_of(WF__CHANNEL__SLACK), end, &f);
    if (f.outcome != WF__OUTCOME__SENT)
        wf_log(WF_LOG_WARN, warning, "why", f.detail, NULL);
    return f.outcome == WF__OUTCOME__SENT;
}

static void on_told(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_api *api = ctx;
    has_succeeded(end, "cannot respond to a person in Slack");
    api->jobs--;
}

static void fall_back(struct wf_api *api, const struct wf_letter *l,
                      const struct wf_slack_fallback *f)
{
    if (may_respond_to(l->provider, f->response_url))
        respond(api, f->response_url, f->message);
    else if (f->from_home)
        wf_chat_home_refresh(api, l->provider->name, f->member, f->text);
    else
        call(api, l, "/api/chat.postMessage",
             json_pack("{ss ss s[{ss s{ss ss}}]}", "channel", f->member, "text",
                       "Watchfire's reply", "blocks", "type", "section", "text", "type",
                       "plain_text", "text", wf_arena_cut(l->arena, f->text, WF_CHAT_FIELD_MAX)),
             on_told, api);
}

// A views.open request that is under way.
struct opening {
    struct wf_api *api;
    const char *provider;
    struct wf_slack_fallback fallback;
    struct wf_arena arena;
};

static void free_opening(struct opening *o)
{
    if (o)
        wf_arena_free(&o->arena);
    free(o);
}

static struct opening *new_opening(struct wf_api *api, const char *provider,
                                   const struct wf_slack_fallback *f)
{
    struct opening *o = malloc(sizeof *o);
    if (!o || !wf_arena_try_sure(&o->arena)) {
        free(o);
        return NULL;
    }
    struct wf_arena *a = &o->arena;
    o->api = api;
    o->provider = wf_arena_text(a, provider);
    o->fallback = (struct wf_slack_fallback){
        wf_arena_text(a, f->response_url), wf_arena_text(a, f->message),
        wf_arena_text(a, f->member), wf_arena_text(a, f->text), f->from_home};
    return o;
}

static void on_opened(void *ctx, const struct wf_dispatch_end *end)
{
    struct opening *o = ctx;
    struct wf_letter l;
    if (!has_succeeded(end, "cannot open a form in Slack") &&
        wf_chat_letter(o->api, &o->arena, o->provider, &l)) {
        fall_back(o->api, &l, &o->fallback);
        wf_chat_letter_wipe(&l);
    }
    o->api->jobs--;
    free_opening(o);
}

void wf_slack_open_view(struct wf_api *api, const struct wf_letter *l, const char *trigger,
                        json_t *view, const struct wf_slack_fallback *fallback)
{
    json_auto_t *arguments = json_pack("{ss so}", "trigger_id", trigger, "view", view);
    struct opening *o = new_opening(api, l->provider->name, fallback);
    if (!o || !call(api, l, "/api/views.open", json_incref(arguments), on_opened, o)) {
        free_opening(o);
        fall_back(api, l, fallback);
    }
}

static void on_published(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_api *api = ctx;
    has_succeeded(end, "cannot publish a Home tab in Slack");
    api->jobs--;
}

void wf_slack_publish_home(struct wf_api *api, const struct wf_letter *l, const char *member,
                           json_t *view)
{
    call(api, l, "/api/views.publish", json_pack("{ss so}", "user_id", member, "view", view),
         on_published, api);
}
