// SPDX-License-Identifier: Apache-2.0
#include "state/providers/candidates.h"

#include <string.h>

#include "base/limits/outbound.h"
#include "domain/pager/delivery/channel.h"
#include "state/core/resources/things.h"
#include "state/contact_methods/contacts.h"
#include "state/providers/crashing_providers.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"
#include "state/providers/provider_nodes.h"
#include "state/outbox/bulk.h"
#include "state/degraded/alone.h"

// Narrows the n providers of a per_webhook channel to the one that the page or its address names. A
// contact method that only has somebody to mention may use them all.
static size_t select_webhook(struct wf_db *db, struct wf_arena *a, const Wf__Page *p,
                             struct wf_way_provider *out, size_t n)
{
    const Wf__Contact *c = wf_contact_read(db, a, (int64_t)p->contact);
    const char *address = *p->provider ? p->provider
                          : p->post    ? p->post->address
                          : c          ? c->address
                                       : "";
    const char *name = wf_arena_copy(a, address, strcspn(address, ":"));
    const Wf__Provider *named = (void *)wf_thing_find(db, a, &wf_kind_provider, name);

    if (!named || named->channel != p->channel)
        return p->post || strchr(address, ':') ? 0 : n;
    out[0] = (struct wf_way_provider){.m = named};
    return !named->disabled;
}

// Mattermost's bots, which have a url, reach no person, and its hooks edit nothing: where there are
// both, each does its part.
static size_t select_suitable(const Wf__Page *p, struct wf_way_provider *out, size_t all)
{
    bool personal = !p->post || p->post->action == WF__CHAT_ACTION__PROMPT;
    bool split = wf_channel_of(p->channel)->only_webhooks_reach_people;
    size_t n = 0;

    for (size_t i = 0; i < all; i++)
        if (*p->provider ? strcmp(p->provider, out[i].m->name) == 0
                         : split && personal == !*out[i].m->url)
            out[n++] = out[i];
    return n > 0 || *p->provider ? n : all;
}

static size_t select_allowed(const Wf__Page *p, struct wf_way_provider *out, size_t all)
{
    size_t n = 0;

    for (size_t i = 0; i < all; i++) {
        bool allowed = p->n_allowed_providers == 0;
        for (size_t k = 0; k < p->n_allowed_providers; k++)
            allowed |= strcmp(p->allowed_providers[k], out[i].m->name) == 0;
        if (allowed)
            out[n++] = out[i];
    }
    return n;
}

size_t wf_candidates_for_contact(struct wf_db *db, struct wf_arena *a, const Wf__Contact *c,
                                 struct wf_way_provider *all, size_t n)
{
    Wf__Page p = WF__PAGE__INIT;

    p.channel = c->channel;
    p.contact = (uint64_t)wf_contact_number(c->id);
    return select_suitable(
        &p, all, wf_channel_of(p.channel)->per_webhook ? select_webhook(db, a, &p, all, n) : n);
}

size_t wf_candidates(struct wf_op *op, const Wf__Page *p,
                     struct wf_way_provider out[WF_PROVIDERS_MAX])
{
    size_t all = select_allowed(p, out, wf_providers_of(op, p->channel, out));

    all = wf_provider_nodes_filter(op, out, all);
    if (wf_is_bulk(p) && p->channel == WF__CHANNEL__WEBHOOK) {
        out[0] = (struct wf_way_provider){.m = p->news ? &wf_news_webhook : &wf_outbound_webhook};
        return 1;
    }
    if (wf_channel_of(p->channel)->per_webhook)
        all = select_webhook(&op->s->db, op->arena, p, out, all);
    for (size_t i = 0; i < all; i++)
        out[i].wait_ms = wf_way_wait(p, out[i].m->name, op->time);
    for (size_t i = 0; i < all && all > 1; i++)
        wf_provider_demote_if_crashing(op, &out[i]);
    for (size_t i = 0; i < all && op->s->alone; i++)
        out[i].failed |= wf_alone_is_far(op, out[i].m);
    if (wf_is_bulk(p) && !*p->provider) {
        wf_bulk_rank_providers(op, p, out, all);
        return all;
    }
    return select_suitable(p, out, all);
}

bool wf_has_untried_provider(struct wf_op *op, const Wf__Page *p)
{
    struct wf_way_provider all[WF_PROVIDERS_MAX];

    for (size_t i = 0, n = wf_candidates(op, p, all); i < n; i++)
        if (strcmp(all[i].m->name, p->attempts[p->n_attempts - 1]->provider) != 0 &&
            !wf_way_spent(p, all[i].m->name))
            return true;
    return false;
}

uint32_t wf_request_timeout(struct wf_op *op, const Wf__Page *p)
{
    enum { SHORT_MS = WF_ATTEMPT_MS - WF_OUTCOME_MS, PATIENT_ROUND = 3 };
    bool email = p->channel == WF__CHANNEL__EMAIL;
    bool notice = p->kind == WF__PAGE_KIND__LOGIN || p->kind == WF__PAGE_KIND__REPORT ||
                  p->kind == WF__PAGE_KIND__REMINDER;

    if (!wf_has_schema(op, WF_SCHEMA_5) ||
        !(wf_is_bulk(p) || (email && (notice || wf_way_is_page(p)))))
        return 0;
    // The other providers may all be broken, so every third round waits for a slow one.
    bool patient = (p->round + 1) % PATIENT_ROUND == 0 || (p->outbound && p->outbound->test);
    if (!patient && wf_has_untried_provider(op, p))
        return SHORT_MS;
    if (email)
        return 0;
    // A second server must get its chance before the backup pager takes over.
    bool first_to_primary =
        p->outbound && p->outbound->to_primary && p->round == 0 && p->n_attempts == 1;
    return p->news || first_to_primary ? SHORT_MS : WF_WEBHOOK_TIMEOUT_MS;
}
