// SPDX-License-Identifier: Apache-2.0
#include "state/figures.h"

#include "proto/time.h"
#include "state/late.h"
#include "state/spooled.h"

void wf_figures_of_alert(struct wf_op *op, const Wf__Alert *m, Wf__PagerRecord *r)
{
    int64_t took = wf_when(op) - wf_timestamp_ms(m->triggered_at);
    bool answer =
        r->action == WF__PAGER_ACTION__RESOLVED || (r->action == WF__PAGER_ACTION__ACKNOWLEDGED &&
                                                    !m->acknowledged_at && !wf_said_before(op, m));
    bool opening = r->action == WF__PAGER_ACTION__TRIGGERED && m->count == 1;

    r->shadow = m->shadow;
    r->low_urgency = m->urgency == WF__URGENCY__LOW;
    r->counted = (r->action == WF__PAGER_ACTION__ESCALATED && !m->drill) ||
                 (m->service[0] != '\0' && (opening || answer));
    if (!r->counted || !answer)
        return;
    r->no_action = m->no_action;
    r->took = wf_arena_alloc(op->arena, sizeof *r->took);
    wf_duration_init(r->took, took > 0 ? took : 0); // time may have been set back
}

bool wf_figures_late(const Wf__PagerRecord *r, wf_unix_ms at)
{
    at = r->spooled_at ? wf_timestamp_ms(r->spooled_at) : at;
    return r->meant_at && at - wf_timestamp_ms(r->meant_at) > WF_LATE_MS;
}

void wf_figures_of_page(struct wf_op *op, const Wf__Page *p, Wf__PagerRecord *r)
{
    const Wf__Alert *m;

    r->counted = r->action == WF__PAGER_ACTION__ATTEMPT && p->kind == WF__PAGE_KIND__ALERT &&
                 (r->repeat || wf_figures_late(r, op->time));
    if (r->counted && (m = wf_alert_read(&op->s->db, op->arena, (int64_t)p->alert)))
        r->service = m->service;
}
