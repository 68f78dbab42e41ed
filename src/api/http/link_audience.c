// SPDX-License-Identifier: Apache-2.0
#include "api/http/link_audience.h"

#include <openssl/crypto.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"
#include "state/paging.h"

// Only the secret tells a bot from an incoming webhook.
static bool is_bot_token(struct wf_api *api, const char *name)
{
    const Wf__Provider *provider;
    struct wf_bytes sealed;
    struct wf_err err;
    char secret[WF_SECRET_MAX + 1];

    if (wf_state_provider(api->reader, name, &provider, &sealed, &err) != WF_OK)
        return false;
    bool readable = wf_pager_key_unseal(api->o.pager_key, name, sealed, secret, &err) == WF_OK;
    if (readable)
        secret[strcspn(secret, " ")] = '\0';
    bool is_bot = readable && *secret && !wf_is_web_url(secret);
    OPENSSL_cleanse(secret, sizeof secret);
    return is_bot;
}

// Incoming webhooks ignore the address, and post to their own channel.
static bool only_bots_have_sent(struct wf_api *api, const Wf__Page *p)
{
    for (size_t i = 0; i < p->n_attempts; i++)
        if (!is_bot_token(api, p->attempts[i]->provider))
            return false;
    return true;
}

bool wf_link_is_personal(struct wf_api *api, struct wf_arena *a, uint64_t page)
{
    const Wf__Delivery *d;
    struct wf_err err;

    if (wf_state_envelope(api->reader, page, &d, &err) != WF_OK || d->page->post || !*d->address)
        return false;
    const struct wf_channel_info *channel = wf_channel_of(d->page->channel);
    if (channel->is_shared && channel->is_shared(d->address))
        return false;
    if (!channel->webhook_ignores_address)
        return true;
    const Wf__Page *copy = wf_arena_clone(a, &d->page->base);
    return copy && only_bots_have_sent(api, copy);
}
