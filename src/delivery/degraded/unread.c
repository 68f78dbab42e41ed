// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/unread.h"

#include "delivery/degraded/gasp_internal.h"

bool wf_gasp_has_unread_status(struct wf_gasp *g)
{
    struct wf_arena_mark mark = wf_arena_here(&g->arena);
    bool found = false;

    // A bare copy means that the cluster works, and has the last word on the page.
    if (g->copy && (g->bare || (!g->alone.pages_only && g->posts == g->copy->posts)))
        return false;
    for (const struct wf_backlog_item *i = TAILQ_FIRST(&g->backlog.items); i && !found;
         i = TAILQ_NEXT(i, others)) {
        const Wf__SpoolItem *item =
            i->author ? wf_arena_unpack(&g->arena, &wf__spool_item__descriptor, i->len, i->packed)
                      : NULL;
        found = item && item->post && item->post->story != 0 &&
                !wf_state_has_item(g->o.sender.reader, i->id, i->at);
        wf_arena_back(&g->arena, mark);
    }
    return found;
}

void wf_gasp_read_status(struct wf_gasp *g)
{
    bool has_tried = g->copied_at > 0;

    if (!has_tried && !g->well && g->pulse.rank != 0)
        wf_gasp_make_copy(g);
}
