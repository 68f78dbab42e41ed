// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/lag.h"

#include "base/assert.h"

static bool is_member(const struct wf_node_status *s, uint64_t id)
{
    for (unsigned i = 0; i < s->n; i++)
        if (s->members[i].member.id == id)
            return true;
    return false;
}

static struct wf_lag_metrics *metrics_of(struct wf_lag *lag, const struct wf_member *m)
{
    unsigned free_slot = WF_MEMBERS_MAX;
    for (unsigned i = 0; i < WF_MEMBERS_MAX; i++) {
        if (lag->members[i].id == m->id)
            return &lag->members[i].metric;
        if (lag->members[i].id == 0)
            free_slot = i;
    }
    WF_ASSERT(free_slot < WF_MEMBERS_MAX); // there are never more members than slots
    lag->members[free_slot].id = m->id;
    wf_lag_metrics_init(&lag->members[free_slot].metric, lag->metrics, m->name);
    return &lag->members[free_slot].metric;
}

void wf_lag_measure(struct wf_lag *lag, const struct wf_node_status *s)
{
    for (unsigned i = 0; i < WF_MEMBERS_MAX; i++)
        if (lag->members[i].id != 0 && !is_member(s, lag->members[i].id)) {
            wf_metric_hide(lag->members[i].metric.bytes);
            wf_metric_hide(lag->members[i].metric.misled);
            lag->members[i].id = 0;
        }
    for (unsigned i = 0; i < s->n; i++) {
        const struct wf_lag_metrics *metric = metrics_of(lag, &s->members[i].member);
        wf_metric_set(metric->bytes, (double)s->members[i].lag_bytes);
        wf_metric_set(metric->misled, s->members[i].misled);
    }
}
