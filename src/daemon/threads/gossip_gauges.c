// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/gossip_gauges.h"

#include <stdio.h>
#include <string.h>

#include "cluster/gossip/sights.h"

static void put(struct wf_metric *gauge, bool known, double value)
{
    if (known)
        wf_metric_set(gauge, value);
    else
        wf_metric_hide(gauge);
}

static void put_member(const struct wf_gossip_peer_metrics *x, const struct wf_gossip_seen *m)
{
    put(x->verdict, m->member.id != 0, m->health);
    put(x->ahead, m->clock_known, (double)m->clock_ahead_ms / 1000);
    put(x->agrees, m->digest != WF_AGREEMENT_UNKNOWN, m->digest == WF_AGREEMENT_SAME);
}

static void put_sight(const struct wf_gossip_sight_metrics *x, const struct wf_region_sight *s)
{
    put(x->seen, s->sight != WF_SIGHT_UNKNOWN, s->sight != WF_SIGHT_SILENT);
    put(x->round_trip, s->rtt_us != 0, s->rtt_us / 1e6);
    put(x->loss, s->rtt_us != 0, s->loss_percent / 100.0);
}

static void make_sight(struct wf_gossip_sight_metrics *x, struct wf_metrics *m, const char *name,
                       const char *region)
{
    char one[WF_LABEL_MAX], other[WF_LABEL_MAX], both[WF_LABEL_MAX];
    wf_metric_label(one, "peer", name);
    wf_metric_label(other, "region", region);
    if (snprintf(both, sizeof both, "%s,%s", one, other) < (int)sizeof both)
        wf_gossip_sight_metrics_init(x, m, both);
}

void wf_gossip_gauges_set(struct wf_gossip_gauges *g, const struct wf_gossip_view *v)
{
    uint64_t ids[WF_MEMBERS_MAX] = {0};
    for (unsigned i = 0; i < v->n; i++)
        ids[i] = v->members[i].member.id;
    bool anew = memcmp(ids, g->ids, sizeof ids) != 0;
    memcpy(g->ids, ids, sizeof ids);
    for (unsigned i = 0; anew && i < WF_MEMBERS_MAX; i++) {
        put_member(&g->peers[i], &(struct wf_gossip_seen){0});
        for (unsigned r = 0; r < WF_MEMBERS_MAX; r++)
            put_sight(&g->sights[i][r], &(struct wf_region_sight){0});
    }
    for (unsigned i = 0; i < v->n; i++) {
        const struct wf_gossip_seen *m = &v->members[i];
        struct wf_region_sight sights[WF_MEMBERS_MAX];
        if (anew)
            wf_gossip_peer_metrics_init(&g->peers[i], g->metrics, m->member.name);
        put_member(&g->peers[i], m);
        for (unsigned r = 0, n = wf_region_sights(v, i, sights); r < n; r++) {
            if (anew)
                make_sight(&g->sights[i][r], g->metrics, m->member.name, sights[r].region);
            put_sight(&g->sights[i][r], &sights[r]);
        }
    }
}
