// SPDX-License-Identifier: Apache-2.0
#include "api/chat/teams_calls.h"

#include <stdlib.h>

#include "api/chat/responses.h"
#include "api/core/fetches.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/teams/connector.h"

enum step { MESSAGE, FALLBACK, NOTICE, STEPS };
enum { REQUEST_MS = 5000, TRIES_MAX = 3, WAIT_MAX_S = 60 };

struct reply {
    uv_timer_t timer;
    struct wf_api *api;
    const char *provider;
    struct wf_teams_target origin;
    bool in_direct_chat;
    json_t *activities[STEPS];
    unsigned step, tries; // tries of this step
    unsigned wait_s;      // until the next try
    struct wf_arena arena;
};

static void free_reply(uv_handle_t *timer)
{
    struct reply *r = timer->data;

    for (size_t i = 0; i < STEPS; i++)
        json_decref(r->activities[i]);
    r->api->jobs--;
    wf_arena_free(&r->arena);
    free(r);
}

static void on_sent(void *ctx, const struct wf_dispatch_end *end);

// False if the request has not started.
static bool send_step(struct reply *r)
{
    struct wf_courier *courier = wf_api_courier(r->api);
    struct wf_teams_target to = r->origin;
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    struct wf_letter l;

    if (!r->activities[r->step] || !courier || !wf_chat_letter(r->api, &r->arena, r->provider, &l))
        return false;
    if (r->step != NOTICE && !r->in_direct_chat)
        to.conversation = NULL;
    wf_teams_post(&l, to, json_deep_copy(r->activities[r->step]), &e, &f);
    bool started = !f.outcome && wf_courier_send(courier, &e, REQUEST_MS, on_sent, r);
    wf_chat_letter_wipe(&l);
    r->tries++;
    return started;
}

static void go_on(struct reply *r)
{
    for (; r->step < STEPS; r->step++, r->tries = 0)
        if (send_step(r))
            return;
    uv_close((uv_handle_t *)&r->timer, free_reply);
}

// A server that shuts down does not wait for a rate limit.
static void on_second(uv_timer_t *timer)
{
    struct reply *r = timer->data;

    if (r->api->draining) {
        uv_close((uv_handle_t *)timer, free_reply);
    } else if (--r->wait_s == 0) {
        uv_timer_stop(timer);
        go_on(r);
    }
}

static void on_sent(void *ctx, const struct wf_dispatch_end *end)
{
    struct reply *r = ctx;
    struct wf_fate f = {0};

    wf_carrier_judge(wf_carrier_of(WF__CHANNEL__TEAMS_BOT), end, &f);
    // A reply's own ID is not needed.
    bool sent = f.outcome == WF__OUTCOME__SENT || (!end->failure && end->status / 100 == 2);
    if (!sent && f.outcome != WF__OUTCOME__REFUSED && r->tries < TRIES_MAX &&
        f.retry_after_seconds <= WAIT_MAX_S) {
        r->wait_s = f.retry_after_seconds > r->tries ? f.retry_after_seconds : r->tries;
        uv_timer_start(&r->timer, on_second, 1000, 1000);
        return;
    }
    if (!sent)
        wf_log(WF_LOG_WARN, "cannot respond to a person in Microsoft Teams", "why", f.detail, NULL);
    r->step = sent || end->status == 429 || r->api->draining ? STEPS : r->step + 1;
    r->tries = 0;
    go_on(r);
}

void wf_teams_send_reply(struct wf_api *api, const char *provider, const struct wf_chat_input *to,
                         struct wf_teams_reply reply)
{
    json_auto_t *message = reply.message, *fallback = reply.fallback, *notice = reply.notice;
    struct reply *r = calloc(1, sizeof *r);

    if (!r || !wf_arena_try_sure(&r->arena)) {
        free(r);
        return;
    }
    r->api = api;
    r->provider = wf_arena_text(&r->arena, provider);
    r->origin = (struct wf_teams_target){wf_arena_text(&r->arena, to->response_url),
                                         wf_arena_text(&r->arena, to->command.channel_id),
                                         wf_arena_text(&r->arena, to->command.member)};
    r->in_direct_chat = to->in_direct_chat;
    r->activities[MESSAGE] = json_incref(message);
    r->activities[FALLBACK] = json_incref(fallback);
    r->activities[NOTICE] = json_incref(notice);
    r->timer.data = r;
    api->jobs++;
    uv_timer_init(api->o.loop, &r->timer);
    go_on(r);
}
