// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/posts.h"

#include "base/limits/posts.h"
#include "base/limits/state.h"
#include "state/degraded/logins.h"
#include "state/degraded/posts.h"
#include "state/degraded/spooled.h"

bool wf_gasp_judges(const Wf__Command *c)
{
    int request_case = (int)c->request_case;

    return wf_spooled_takes(request_case) || wf_is_post(request_case) || wf_is_login(request_case);
}

Wf__SpooledLogin *wf_gasp_login(struct wf_gasp *g, const Wf__Command *c)
{
    if (!g->copy || !wf_is_login((int)c->request_case))
        return NULL;
    Wf__SpooledLogin *login = wf_arena_message(&g->arena, &wf__spooled_login__descriptor);
    login->node = g->alone.node;
    login->known_index = g->alone.known;
    return login;
}

Wf__SpooledPost *wf_gasp_draft(struct wf_gasp *g, const Wf__Command *c, Wf__SpoolItem item)
{
    // The copy adds a summary, the recipients, and an incident's title and services at most. For a status post, it
    // adds three lists of components instead of the services, and for a change of command the change.
    enum { LIST = (WF_LIST_MAX + 8) * (WF_NAME_MAX + 2) };
    bool status = c->request_case == WF__COMMAND__REQUEST_POST_STATUS ||
                  c->request_case == WF__COMMAND__REQUEST_CHAT;
    int growth = WF_TITLE_MAX + 2 * WF_POST_LINE_MAX + (status ? 3 : 1) * LIST;
    _Static_assert(WF_TITLE_MAX + LIST >= WF_BODY_MAX + 4 * WF_NAME_MAX, "room for a change");
    // A chat command may be a status post.
    int request_case = status ? WF__COMMAND__REQUEST_POST_STATUS : (int)c->request_case;

    if (!wf_is_post_at(request_case, wf_state_schema(g->copy->state)) || g->alone.pages_only)
        return NULL;
    Wf__SpooledPost *post = wf_arena_message(&g->arena, &wf__spooled_post__descriptor);
    post->node = g->alone.node;
    post->known_seq = g->alone.known_seq;
    post->draft = true;
    Wf__SpooledPost largest = *post;
    largest.title = wf_arena_printf(&g->arena, "%*s", growth, "");
    item.post = &largest;
    return wf_backlog_check(&g->backlog, &g->arena, &item, false) == WF_OK ? post : NULL;
}

bool wf_gasp_receipts_due(const struct wf_gasp *g)
{
    enum { GATHER_MS = 1000 };

    return g->alone.n_sent > 0 && (g->alone.n_sent >= WF_RECEIPTS_MAX / 2 || !g->pages ||
                                   g->receipts_at / GATHER_MS != g->now / GATHER_MS);
}

void wf_gasp_take_receipts(struct wf_gasp *g, Wf__SpoolItem *item)
{
    item->sent = (Wf__SentUpdate **)wf_arena_calloc(&g->arena, g->alone.n_sent, sizeof(void *));
    for (; item->n_sent < g->alone.n_sent; item->n_sent++)
        item->sent[item->n_sent] = &g->alone.sent[item->n_sent];
    g->alone.n_sent = 0;
    g->receipts_at = g->now;
}
