// SPDX-License-Identifier: Apache-2.0
// The functions of gasp.h that any thread may call.
#include "delivery/degraded/gasp_internal.h"

enum { BORROW_MS = 200 }; // then an API worker continues without the copy

struct wf_state_reader *wf_gasp_borrow(struct wf_gasp *g)
{
    for (int waited = 0; pthread_mutex_trylock(&g->lock) != 0; uv_sleep(1))
        if (waited++ == BORROW_MS)
            return NULL;
    if (g->copy)
        return g->copy->reader;
    pthread_mutex_unlock(&g->lock);
    return NULL;
}

void wf_gasp_give_back(struct wf_gasp *g)
{
    pthread_mutex_unlock(&g->lock);
}

bool wf_gasp_well(const struct wf_gasp *g)
{
    return g->well;
}

bool wf_gasp_holds(const struct wf_gasp *g)
{
    return g->holds;
}

bool wf_gasp_diverts(const struct wf_gasp *g)
{
    return g->diverts;
}

bool wf_gasp_stranded(const struct wf_gasp *g)
{
    return g->stranded;
}

bool wf_gasp_pages(const struct wf_gasp *g)
{
    return g->pages;
}

uint64_t wf_gasp_posts(const struct wf_gasp *g)
{
    return g->posts;
}

bool wf_gasp_cut_off(const struct wf_gasp *g)
{
    return g->cut_off;
}

bool wf_gasp_merges_first(const struct wf_gasp *g)
{
    return g->holds && g->was_cut_off;
}
