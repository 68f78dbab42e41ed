// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/progress.h"

#include <sys/param.h>

#include "base/limits/alerts.h"
#include "domain/pager/delivery/way.h"
#include "state/degraded/positions.h"

static void spool_positions(struct wf_gasp *g)
{
    for (;;) {
        Wf__SpoolItem content = WF__SPOOL_ITEM__INIT;
        if (!wf_state_changed_positions(g->copy->state, &g->arena, &content))
            return;
        wf_gasp_keep_progress(g, &content);
    }
}

// Only a page that a provider has taken, or had, needs all its alerts on the record.
static bool was_taken(const Wf__Page *p)
{
    const Wf__Attempt *last = p->attempts[p->n_attempts - 1];
    bool taken = wf_way_may_repeat(p) || last->outcome == WF__OUTCOME__DELIVERED;

    for (size_t i = 0; i < p->n_attempts; i++)
        taken |= *p->attempts[i]->receipt != 0;
    return taken;
}

static void spool_page(struct wf_gasp *g, Wf__SpooledPage *p)
{
    enum { PART = WF_INTAKE_MAX - WF_ATTEMPTS_MAX };
    Wf__SpoolItem content = WF__SPOOL_ITEM__INIT;
    size_t left = p->n_alerts;

    content.page = p;
    do {
        p->n_alerts = MIN(left, PART);
        wf_gasp_keep_progress(g, &content);
        p->alerts += p->n_alerts;
        left -= p->n_alerts;
    } while (left > 0 && was_taken(p->page));
}

void wf_gasp_spool_progress(struct wf_gasp *g)
{
    // Until the node pages, the copy's steps have woken nobody, and must not use up their waits. A cluster that has
    // a quorum and does not tick would take the step at once, and look as if it worked again.
    if (g->pages && !g->quorum)
        spool_positions(g);
    for (Wf__SpooledPage *p; (p = wf_state_changed_page(g->copy->state, &g->arena));) {
        spool_positions(g); // the merge must take a step before it can count the step's page
        spool_page(g, p);
    }
}
