// SPDX-License-Identifier: Apache-2.0
// Shows in /metrics how far each member is behind, and if it was misled. Former members are not shown. One thread.
#ifndef WF_DAEMON_LAG_H
#define WF_DAEMON_LAG_H

#include "base/telemetry/metrics.h"
#include "cluster/replication/node/node.h"

struct wf_lag {
    struct wf_metrics *metrics;
    struct {
        uint64_t id; // 0: free
        struct wf_lag_metrics metric;
    } members[WF_MEMBERS_MAX];
};

void wf_lag_measure(struct wf_lag *lag, const struct wf_node_status *status);

#endif
