// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/copying.h"

#include "base/telemetry/log.h"
#include "delivery/degraded/gasp_internal.h"

enum { SLICE_ITEMS = 250 }; // some tens of milliseconds

static struct wf_copy_origin origin_of(const struct wf_alone *alone)
{
    return (struct wf_copy_origin){alone->last_alert, alone->known, alone->known_seq,
                                   alone->pages_only};
}

// Returns the origin that it has replaced.
static struct wf_copy_origin use_origin(struct wf_alone *alone, struct wf_copy_origin origin)
{
    struct wf_copy_origin before = origin_of(alone);

    alone->last_alert = origin.last_alert;
    alone->known = origin.known;
    alone->known_seq = origin.known_seq;
    alone->pages_only = origin.pages_only;
    return before;
}

static void set_copy(struct wf_gasp *g, struct wf_copy *c)
{
    struct wf_copy *old = g->copy;

    pthread_mutex_lock(&g->lock);
    g->copy = c;
    pthread_mutex_unlock(&g->lock);
    wf_copy_free(old);
}

// True if the new copy has all items.
static bool merge_slice(struct wf_gasp *g)
{
    struct wf_gasp_copying *next = &g->copying;
    struct wf_arena_mark mark = wf_arena_here(&g->arena);
    struct wf_copy_origin in_use = use_origin(&g->alone, next->origin);
    const struct wf_backlog_item *i = wf_backlog_after(&g->backlog, next->place);

    next->copy->now = g->now;
    for (int n = 0; i && n < SLICE_ITEMS; n++, i = TAILQ_NEXT(i, others)) {
        wf_copy_merge(next->copy, &g->arena,
                      wf_arena_unpack(&g->arena, &wf__spool_item__descriptor, i->len, i->packed));
        wf_arena_back(&g->arena, mark);
        next->place = i->place;
    }
    use_origin(&g->alone, in_use);
    return !i;
}

// The outcome of a request that the old copy has under way would be lost with that copy.
static bool old_copy_is_sending(const struct wf_gasp *g)
{
    return g->copy && !wf_sender_idle(g->copy->sender);
}

void wf_gasp_continue_copy(struct wf_gasp *g)
{
    struct wf_gasp_copying *next = &g->copying;

    if (!next->copy)
        return;
    if (g->alone.n_sent > 0 && !old_copy_is_sending(g))
        wf_gasp_keep_receipts(g);
    if (!merge_slice(g) || old_copy_is_sending(g))
        return;
    use_origin(&g->alone, next->origin);
    g->copied = next->applied;
    g->copy_told = next->told;
    g->bare = next->bare;
    g->renewed = true;
    set_copy(g, next->copy);
    next->copy = NULL;
}

void wf_gasp_make_copy(struct wf_gasp *g)
{
    struct wf_copy_origin in_use = origin_of(&g->alone);
    struct wf_err err;

    g->alone.handed_at = g->backlog.posts_merged_to;
    struct wf_copy *c = wf_copy_new(&g->o, &g->alone, g->now, g->well, &err);
    g->copying = (struct wf_gasp_copying){.copy = c,
                                          .origin = use_origin(&g->alone, in_use),
                                          .applied = c ? wf_state_applied(c->state) : 0,
                                          .told = g->alone.told.distinct,
                                          .bare = g->well};
    g->copied_at = g->now;
    g->renewed = true;
    g->misjudged = !c;
    if (!c) {
        g->bare = g->well;
        wf_log(WF_LOG_ERROR, "the node cannot page in degraded mode", "why", err.msg, NULL);
        return;
    }
    wf_sender_use_gate(c->sender, &g->recheck.gate);
    wf_gasp_continue_copy(g);
}

void wf_gasp_need_copy(struct wf_gasp *g)
{
    if (!g->copy && !g->copying.copy)
        wf_gasp_make_copy(g);
    while (!g->copy && g->copying.copy)
        wf_gasp_continue_copy(g);
}

void wf_gasp_abandon_copy(struct wf_gasp *g)
{
    wf_copy_free(g->copying.copy);
    g->copying.copy = NULL;
}

void wf_gasp_drop_copy(struct wf_gasp *g)
{
    wf_gasp_abandon_copy(g);
    set_copy(g, NULL);
}

bool wf_gasp_has_work(const struct wf_gasp *g)
{
    return g->copying.copy && wf_backlog_after(&g->backlog, g->copying.place);
}
