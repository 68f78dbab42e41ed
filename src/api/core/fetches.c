// SPDX-License-Identifier: Apache-2.0
#include "api/core/fetches.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/intake.h"
#include "inbound/intake/intake.h"
#include "delivery/notify/courier.h"

enum { GOOD_S = 7 * 86400, FAILED_S = 10 }; // how long an answer counts; SNS repeats after 20 s

struct fetch {
    struct wf_api *api;
    uint8_t key[WF_HASH_SIZE]; // of the request
    bool busy;                 // it is under way, or its visits are being woken
    bool once;                 // its answer is not kept
    wf_mono_ns came;           // the answer; 0: there is none
    wf_mono_ns used;
    uint64_t sender; // who asked first
    int status;
    const char *failure;
    struct wf_buf body;
    struct wf_visit_queue waiting;
};

enum pool { ALERTS, STRANGERS, USERS, CHATS, POOLS };

struct wf_fetches {
    struct wf_courier *courier;
    struct fetch all[POOLS][WF_FETCHES_MAX];
};

static void on_end(void *fetch, const struct wf_dispatch_end *end)
{
    struct fetch *f = fetch;
    bool kept =
        end->body.len == 0 || wf_buf_append(&f->body, end->body.data, end->body.len) == WF_OK;
    f->status = end->failure || !kept ? 0 : end->status;
    f->failure = kept ? end->failure : "out of memory";
    wf_visits_wake(&f->waiting);
    f->busy = false;
    f->came = f->once ? 0 : wf_api_now(f->api);
    if (f->once)
        wf_buf_free(&f->body);
}

// Returns the request's place, or else the one that was used least lately: one of the sender's
// own, if it has its share. NULL: all of these are under way.
static struct fetch *place_of(struct fetch *all, const uint8_t key[WF_HASH_SIZE], uint64_t sender)
{
    struct fetch *oldest = NULL, *own = NULL;
    unsigned has = 0;
    for (struct fetch *f = all; f < all + WF_FETCHES_MAX; f++) {
        if (memcmp(f->key, key, WF_HASH_SIZE) == 0)
            return f;
        if (!f->busy && (!oldest || f->used < oldest->used))
            oldest = f;
        has += f->sender == sender;
        if (!f->busy && f->sender == sender && (!own || f->used < own->used))
            own = f;
    }
    if (has >= WF_FETCHES_OF_ONE)
        oldest = own;
    if (oldest) {
        oldest->sender = sender;
        memcpy(oldest->key, key, WF_HASH_SIZE);
        oldest->came = 0;
    }
    return oldest;
}

static bool prepare(struct wf_api *api)
{
    if (!api->fetches)
        api->fetches = calloc(1, sizeof *api->fetches);
    if (api->fetches && !api->fetches->courier)
        api->fetches->courier = wf_courier_new(api->o.loop, api->o.provider_ca);
    return api->fetches && api->fetches->courier;
}

struct wf_courier *wf_api_courier(struct wf_api *api)
{
    return prepare(api) ? api->fetches->courier : NULL;
}

static void key_of(const struct wf_dispatch *d, uint8_t out[WF_HASH_SIZE])
{
    const char *const parts[] = {d->url, d->body, d->headers[0], d->token_form};
    struct wf_hash h;
    wf_hash_init(&h);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        wf_hash_update(&h, parts[i] ? parts[i] : "", parts[i] ? strlen(parts[i]) + 1 : 1);
    wf_hash_final(&h, out);
}

static struct wf_fetched fetch(struct wf_visit *v, enum pool pool, uint64_t sender,
                               const struct wf_dispatch *d, unsigned good_s)
{
    struct wf_api *api = v->api;
    uint8_t key[WF_HASH_SIZE];
    key_of(d, key);
    struct fetch *f = prepare(api) ? place_of(api->fetches->all[pool], key, sender) : NULL;
    if (!f)
        return (struct wf_fetched){0};
    f->used = wf_api_now(api);
    wf_mono_ns good = (f->status == 200 ? good_s : FAILED_S) * 1000000000ull;
    if (!f->busy && (f->came == 0 || f->came + good <= f->used)) {
        if (!wf_courier_send(api->fetches->courier, d, WF_FETCH_MS, on_end, f))
            return (struct wf_fetched){.failure = "out of memory"};
        f->api = api;
        f->busy = true;
        f->once = good_s == 0;
        f->status = WF_FETCH_LATER;
        wf_buf_free(&f->body);
        wf_buf_init(&f->body, d->answer_max ? d->answer_max : WF_PROVIDER_ANSWER_MAX);
        STAILQ_INIT(&f->waiting);
    }
    if (f->status == WF_FETCH_LATER)
        v->waits = &f->waiting;
    return (struct wf_fetched){f->status, {f->body.data, f->body.len}, f->failure};
}

int wf_fetch(struct wf_visit *v, const char *url, struct wf_bytes *body)
{
    const struct wf_dispatch get = {.kind = WF_DISPATCH_HTTP, .url = url};
    struct wf_fetched got = fetch(v, ALERTS, v->sender, &get, GOOD_S);
    *body = got.body;
    return got.status;
}

struct wf_fetched wf_fetch_for_login(struct wf_visit *v, uint64_t user, const struct wf_dispatch *d,
                                     unsigned good_s)
{
    return fetch(v, user ? USERS : STRANGERS, user ? user : v->http->client, d, good_s);
}

struct wf_fetched wf_fetch_for_chat(struct wf_visit *v, const struct wf_dispatch *d)
{
    return fetch(v, CHATS, v->sender, d, FAILED_S);
}

struct wf_fetched wf_fetch_once(struct wf_visit *v, const struct wf_dispatch *d)
{
    return fetch(v, CHATS, v->sender, d, 0);
}

void wf_fetches_close(struct wf_api *api)
{
    if (!api->fetches)
        return;
    if (api->fetches->courier)
        wf_courier_close(api->fetches->courier);
    for (int i = 0; i < POOLS * WF_FETCHES_MAX; i++)
        wf_buf_free(&api->fetches->all[i / WF_FETCHES_MAX][i % WF_FETCHES_MAX].body);
    free(api->fetches);
    api->fetches = NULL;
}
