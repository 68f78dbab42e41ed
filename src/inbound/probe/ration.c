// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/ration.h"

bool wf_ration_allows(const struct wf_ration *r, const struct wf_probe_record *record,
                      const Wf__ProbeCondition *c, int64_t now)
{
    const Wf__ProbeCondition *old = record->condition;
    Wf__ProbeAction wanted = wf_probe_action(record->probe, c);
    if (old->verdict != WF__PROBE_VERDICT__DOWN &&
        (c->verdict == WF__PROBE_VERDICT__DOWN || wanted > wf_probe_action(record->probe, old)))
        return true;
    bool matters =
        c->verdict != old->verdict || (record->open > wanted && wf_probe_is_sure(c->verdict));
    return r->full_at - now <= (int64_t)((matters ? WF_RATION : WF_RATION / 2) - 1) * WF_RATION_MS;
}

// No debt is kept, so another verdict waits WF_RATION_MS at most.
void wf_ration_spend(struct wf_ration *r, int64_t now)
{
    int64_t empty = now + (int64_t)WF_RATION * WF_RATION_MS;
    int64_t at = (r->full_at > now ? r->full_at : now) + WF_RATION_MS;
    r->full_at = at < empty ? at : empty;
}
