// SPDX-License-Identifier: Apache-2.0
#include "cluster/gossip/sights.h"

#include <string.h>

unsigned wf_region_sights(const struct wf_gossip_view *v, unsigned subject,
                          struct wf_region_sight out[WF_MEMBERS_MAX])
{
    struct {
        uint64_t rtt, loss, n;
    } sums[WF_MEMBERS_MAX] = {0};
    unsigned n = 0;
    for (unsigned i = 0; i < v->n; i++) {
        const struct wf_gossip_edge *e = &v->members[i].hears[subject];
        const char *region = v->members[i].member.region;
        unsigned r = 0;
        while (r < n && strcmp(out[r].region, region) != 0)
            r++;
        if (r == n)
            out[n++] = (struct wf_region_sight){.region = region};
        if (i == subject || e->sight == WF_SIGHT_UNKNOWN)
            continue;
        if (out[r].sight == WF_SIGHT_UNKNOWN || e->sight < out[r].sight)
            out[r].sight = e->sight;
        if (e->sight != WF_SIGHT_HEARD || e->rtt_us == 0)
            continue;
        sums[r].n++;
        sums[r].rtt += e->rtt_us;
        sums[r].loss += e->loss_percent;
        out[r].rtt_us = (uint32_t)(sums[r].rtt / sums[r].n);
        out[r].loss_percent = (uint32_t)(sums[r].loss / sums[r].n);
    }
    return n;
}
