// SPDX-License-Identifier: Apache-2.0
// Shows the detector's view in /metrics. One thread.
#ifndef WF_DAEMON_GOSSIP_GAUGES_H
#define WF_DAEMON_GOSSIP_GAUGES_H

#include "base/telemetry/metrics.h"
#include "cluster/gossip/view.h"

// The owner embeds it, and sets metrics.
struct wf_gossip_gauges {
    struct wf_metrics *metrics;
    uint64_t ids[WF_MEMBERS_MAX]; // for which these were made
    struct wf_gossip_peer_metrics peers[WF_MEMBERS_MAX];
    struct wf_gossip_sight_metrics sights[WF_MEMBERS_MAX][WF_MEMBERS_MAX];
};

// What is not known, and who is no member any more, is left out.
void wf_gossip_gauges_set(struct wf_gossip_gauges *g, const struct wf_gossip_view *v);

#endif
