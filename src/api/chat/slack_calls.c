// SPDX-License-Identifier: Apache-2.0
#include "api/chat/slack_calls.h"

#include <stdlib.h>
#include <string.h>

#include "api/core/fetches.h"
#include "base/telemetry/log.h"
#include "delivery/notify/chat_message.h"
#include "delivery/notify/courier.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/origin.h"

enum { REQUEST_MS = 5000 };

// A views.open request that is under way.
struct opening {
    struct wf_api *api;
    char *response_url; // "": there is none
    char *fallback;
    char texts[];
};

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

static void on_opened(void *ctx, const struct wf_dispatch_end *end)
{
    struct opening *o = ctx;
    struct wf_fate f = {0};
    wf_carrier_judge(wf_carrier_of(WF__CHANNEL__SLACK), end, &f);
    if (f.outcome != WF__OUTCOME__SENT) {
        wf_log(WF_LOG_WARN, "cannot open a form in Slack", "why", f.detail, NULL);
        respond(o->api, o->response_url, o->fallback);
    }
    o->api->jobs--;
    free(o);
}

void wf_slack_open_view(struct wf_api *api, const struct wf_letter *l, const char *trigger,
                        json_t *view, const char *response_url, const char *fallback)
{
    const char *url = may_respond_to(l->provider, response_url) ? response_url : "";
    const char *token = wf_secret_first(l);
    struct wf_dispatch e = {.url = wf_letter_url(l, "https://slack.com", "/api/views.open")};
    struct wf_fate f = {0};
    wf_dispatch_header(l, &e, "Authorization: Bearer", token);
    wf_dispatch_json(l, &e, json_pack("{ss so}", "trigger_id", trigger, "view", view), &f);
    struct opening *o = f.outcome || wf_is_web_url(token)
                            ? NULL
                            : malloc(sizeof *o + strlen(url) + strlen(fallback) + 2);
    if (o) {
        o->api = api;
        o->response_url = o->texts;
        o->fallback = stpcpy(o->texts, url) + 1;
        memcpy(o->fallback, fallback, strlen(fallback) + 1);
    }
    if (!o || !start(api, &e, on_opened, o)) {
        free(o);
        respond(api, url, fallback);
    }
}

static void on_published(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_api *api = ctx;
    struct wf_fate f = {0};
    wf_carrier_judge(wf_carrier_of(WF__CHANNEL__SLACK), end, &f);
    if (f.outcome != WF__OUTCOME__SENT)
        wf_log(WF_LOG_WARN, "cannot publish a Home tab in Slack", "why", f.detail, NULL);
    api->jobs--;
}

void wf_slack_publish_home(struct wf_api *api, const struct wf_letter *l, const char *member,
                           json_t *view)
{
    const char *token = wf_secret_first(l);
    struct wf_dispatch e = {.url = wf_letter_url(l, "https://slack.com", "/api/views.publish")};
    struct wf_fate f = {0};
    wf_dispatch_header(l, &e, "Authorization: Bearer", token);
    wf_dispatch_json(l, &e, json_pack("{ss so}", "user_id", member, "view", view), &f);
    if (!f.outcome && !wf_is_web_url(token))
        start(api, &e, on_published, api);
}
