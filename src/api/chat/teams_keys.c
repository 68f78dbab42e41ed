// SPDX-License-Identifier: Apache-2.0
#include "api/chat/teams_keys.h"

#include <stdlib.h>
#include <string.h>

#include "api/core/fetches.h"
#include "base/limits/intake.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/teams/connector.h"
#include "inbound/replies/teams_token.h"

// Microsoft publishes hundreds of keys, each with its certificates.
enum { KEYS_BYTES_MAX = 8 * 1024 * 1024 };

// The keys behind one metadata URL. Only an admin's provider adds such a URL.
struct wf_teams_keys {
    struct wf_teams_keys *next;
    struct wf_api *api;
    char *set; // NULL: no fetch has succeeded
    struct wf_teams_key_schedule schedule;
    bool fetching;
    struct wf_visit_queue waiting;
    struct wf_seldom failures;
    char url[];
};

static uint64_t now_ms(const struct wf_teams_keys *k)
{
    return wf_api_now(k->api) / 1000000;
}

static void end_fetch(struct wf_teams_keys *k, const char *failure)
{
    uint64_t left_out;

    if (failure && wf_seldom(&k->failures, now_ms(k), &left_out))
        wf_log(WF_LOG_WARN, "cannot fetch the keys that sign Microsoft Teams' requests", "url",
               k->url, "why", failure, "has_older_keys", k->set ? "yes" : "no", NULL);
    k->fetching = false;
    k->api->jobs--;
    wf_visits_wake(&k->waiting);
}

static const char *failure_of(const struct wf_dispatch_end *end)
{
    return end->failure ? end->failure : end->status != 200 ? "the status is not 200" : NULL;
}

static bool get(struct wf_teams_keys *k, const char *url, wf_trip_fn *done)
{
    const struct wf_dispatch request = {.url = url, .answer_max = KEYS_BYTES_MAX};
    struct wf_courier *courier = wf_api_courier(k->api);

    return courier && wf_courier_send(courier, &request, WF_FETCH_MS, done, k);
}

static void on_keys(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_teams_keys *k = ctx;
    const char *failure = failure_of(end);
    char *set = failure ? NULL : wf_teams_keys_read(end->body);

    if (set) {
        free(k->set);
        k->set = set;
        wf_teams_keys_fetched(&k->schedule, now_ms(k));
    }
    end_fetch(k, set || failure ? failure : "no key is endorsed for Teams");
}

static void on_metadata(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_teams_keys *k = ctx;
    struct wf_arena a;

    if (failure_of(end) || !wf_arena_try_sure(&a)) {
        end_fetch(k, failure_of(end) ? failure_of(end) : "out of memory");
        return;
    }
    const char *url = wf_teams_keys_url(&a, end->body, k->url);
    if (!url || !get(k, url, on_keys))
        end_fetch(k, url ? "out of memory" : "the metadata names no keys on its own server");
    wf_arena_free(&a);
}

static void fetch_if_due(struct wf_teams_keys *k, bool key_is_unknown)
{
    if (k->fetching || !wf_teams_keys_attempt(&k->schedule, now_ms(k), key_is_unknown))
        return;
    k->fetching = get(k, k->url, on_metadata);
    k->api->jobs += k->fetching;
}

// NULL if memory runs out.
static struct wf_teams_keys *keys_at(struct wf_api *api, const char *url)
{
    struct wf_teams_keys *k = api->teams_keys;

    while (k && strcmp(k->url, url) != 0)
        k = k->next;
    if (k || !(k = calloc(1, sizeof *k + strlen(url) + 1)))
        return k;
    memcpy(k->url, url, strlen(url) + 1);
    STAILQ_INIT(&k->waiting);
    k->api = api;
    k->next = api->teams_keys;
    return api->teams_keys = k;
}

int wf_teams_authenticate(struct wf_visit *v, const Wf__Provider *p, bool may_wait,
                          const char **service_url, struct wf_err *err)
{
    const wf_unix_ms now[] = {wf_api_time(v->api), wf_api_other_time(v->api)};
    struct wf_teams_token token;
    int rc = wf_teams_token_read(&token, v->arena, v->head.authorization, err);

    if (rc != WF_OK)
        return rc;
    struct wf_teams_keys *k =
        keys_at(v->api, wf_teams_login_url(v->arena, p, "https://login.botframework.com",
                                           "/v1/.well-known/openidconfiguration"));
    if (!k)
        return wf_fail(err, WF_UNAVAILABLE, "this server lacks memory");
    rc = k->set
             ? wf_teams_token_check(&token, k->set, p->client_id, now, v->arena, service_url, err)
             : WF_NOT_FOUND;
    if (may_wait)
        fetch_if_due(k, rc == WF_NOT_FOUND);
    if (rc != WF_NOT_FOUND)
        return rc;
    if (may_wait && k->fetching)
        v->waits = &k->waiting;
    if (v->waits || !k->set)
        return wf_fail(err, WF_UNAVAILABLE, "this server does not have Microsoft's keys");
    return (int)(err->code = WF_UNAUTHENTICATED);
}

void wf_teams_keys_free(struct wf_teams_keys *keys)
{
    while (keys) {
        struct wf_teams_keys *next = keys->next;
        free(keys->set);
        free(keys);
        keys = next;
    }
}
