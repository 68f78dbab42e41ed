// SPDX-License-Identifier: Apache-2.0
#include "api/fetches.h"

#include <stdlib.h>
#include <string.h>

#include "intake/intake.h"
#include "notify/courier.h"

enum { GOOD_S = 7 * 86400, FAILED_S = 10 }; // how long an answer counts; SNS repeats after 20 s

struct fetch {
    struct wf_api *api;
    uint8_t url[WF_HASH_SIZE];
    wf_mono_ns until; // UINT64_MAX while it is under way
    wf_mono_ns used;
    uint64_t sender; // who asked first
    int status;
    struct wf_buf body;
    struct wf_visit_queue waiting;
};

struct wf_fetches {
    struct wf_courier *courier;
    struct fetch all[WF_FETCHES_MAX];
};

static void on_end(void *fetch, const struct wf_dispatch_end *end)
{
    struct fetch *f = fetch;
    bool kept =
        end->body.len == 0 || wf_buf_append(&f->body, end->body.data, end->body.len) == WF_OK;
    f->status = end->failure || !kept ? 0 : end->status;
    wf_visits_wake(&f->waiting);
    f->until = wf_api_now(f->api) + (f->status == 200 ? GOOD_S : FAILED_S) * 1000000000ull;
}

// Returns the address's place, or else the one that was used least lately: one of the sender's
// own, if it has its share. NULL: all of these are under way.
static struct fetch *place_of(struct wf_fetches *fetches, const uint8_t url[WF_HASH_SIZE],
                              uint64_t sender)
{
    struct fetch *oldest = NULL, *own = NULL;
    unsigned has = 0;
    for (struct fetch *f = fetches->all; f < fetches->all + WF_FETCHES_MAX; f++) {
        if (memcmp(f->url, url, WF_HASH_SIZE) == 0)
            return f;
        if (f->until != UINT64_MAX && (!oldest || f->used < oldest->used))
            oldest = f;
        has += f->sender == sender;
        if (f->until != UINT64_MAX && f->sender == sender && (!own || f->used < own->used))
            own = f;
    }
    if (has >= WF_FETCHES_OF_ONE)
        oldest = own;
    if (oldest) {
        oldest->sender = sender;
        memcpy(oldest->url, url, WF_HASH_SIZE);
        oldest->until = 0;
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

int wf_fetch(struct wf_visit *v, const char *url, struct wf_bytes *body)
{
    const struct wf_dispatch get = {.kind = WF_DISPATCH_HTTP, .url = url};
    struct wf_api *api = v->api;
    uint8_t hash[WF_HASH_SIZE];
    wf_hash_pair(url, strlen(url), "", 0, hash);
    struct fetch *f = prepare(api) ? place_of(api->fetches, hash, v->sender) : NULL;
    if (!f)
        return 0;
    f->used = wf_api_now(api);
    if (f->until <= f->used) {
        if (!wf_courier_send(api->fetches->courier, &get, WF_FETCH_MS, on_end, f))
            return 0;
        f->api = api;
        f->until = UINT64_MAX;
        f->status = WF_FETCH_LATER;
        wf_buf_free(&f->body);
        wf_buf_init(&f->body, WF_PROVIDER_ANSWER_MAX);
        STAILQ_INIT(&f->waiting);
    }
    if (f->status == WF_FETCH_LATER)
        v->waits = &f->waiting;
    *body = (struct wf_bytes){f->body.data, f->body.len};
    return f->status;
}

void wf_fetches_close(struct wf_api *api)
{
    if (!api->fetches)
        return;
    if (api->fetches->courier)
        wf_courier_close(api->fetches->courier);
    for (int i = 0; i < WF_FETCHES_MAX; i++)
        wf_buf_free(&api->fetches->all[i].body);
    free(api->fetches);
    api->fetches = NULL;
}
