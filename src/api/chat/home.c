// SPDX-License-Identifier: Apache-2.0
#include "api/chat/home.h"

#include <stdlib.h>
#include <string.h>

#include "api/chat/requests.h"
#include "api/chat/slack_calls.h"
#include "api/core/spooling.h"
#include "delivery/notify/slack_home.h"
#include "inbound/replies/chat_input.h"
#include "state/paging.h"
#include "query/chat/chat_home.h"
#include "query/wording/filtered.h"

#define NO_QUORUM "Watchfire has no quorum, so this tab may be stale or incomplete."

void wf_chat_home_publish(struct wf_visit *v, const struct wf_letter *l, const char *member,
                          const char *user, const char *notice)
{
    wf_unix_ms now = wf_api_time(v->api);
    const Wf__ChatHome *home = NULL;

    if (user) {
        struct wf_state_reader *real =
            wf_spool_view(v->api, v->spooled); // which has the newest alerts
        home = wf_state_chat_home(v->api->reader, v->arena, user, now);
        home = wf_state_filtered(v->api->reader, v->arena, &home->base);
        wf_spool_unview(v->api, real);
    }
    if (user && v->spooled)
        notice = wf_arena_printf(v->arena, NO_QUORUM "\n%s", notice);
    wf_slack_publish_home(v->api, l, member, wf_slack_home(l, home, notice, now));
}

// A visit cannot begin while another ends, because they share an arena. So this waits for the loop's next turn.
struct refresh {
    uv_timer_t timer;
    struct wf_api *api;
    char *payload; // follows the provider
    char provider[];
};

static void ignore_response(void *ctx, struct wf_bytes response)
{
    (void)ctx;
    (void)response;
}

static void free_refresh(uv_handle_t *timer)
{
    struct refresh *r = timer->data;

    r->api->jobs--;
    free(r);
}

static void on_next_turn(uv_timer_t *timer)
{
    struct refresh *r = timer->data;
    const Wf__Provider *provider;
    struct wf_bytes sealed;
    struct wf_err err;

    if (wf_state_provider(r->api->reader, r->provider, &provider, &sealed, &err) == WF_OK)
        wf_chat_relay(r->api,
                      &(struct wf_chat_relay){WF__CHANNEL__SLACK, r->provider, sealed,
                                              .done = ignore_response},
                      (struct wf_bytes){(const uint8_t *)r->payload, strlen(r->payload)});
    uv_close((uv_handle_t *)timer, free_refresh);
}

void wf_chat_home_refresh(struct wf_api *api, const char *provider, const char *member,
                          const char *notice)
{
    json_t *payload =
        json_pack("{ss ss ss}", "type", WF_CHAT_REFRESH, "member", member, "notice", notice);
    size_t len = payload ? json_dumpb(payload, NULL, 0, JSON_COMPACT) : 0;
    struct refresh *r = len > 0 ? calloc(1, sizeof *r + strlen(provider) + 1 + len + 1) : NULL;

    if (r) {
        r->api = api;
        r->payload = stpcpy(r->provider, provider) + 1;
        (void)json_dumpb(payload, r->payload, len, JSON_COMPACT);
        r->timer.data = r;
        api->jobs++;
        uv_timer_init(api->o.loop, &r->timer);
        uv_timer_start(&r->timer, on_next_turn, 0, 0);
    }
    json_decref(payload);
}
