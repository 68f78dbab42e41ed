// SPDX-License-Identifier: Apache-2.0
// Answers the requests of other threads to the node: commands, reads, membership changes, status
// and pinned states. Consensus thread.
#ifndef WF_DAEMON_CLERK_H
#define WF_DAEMON_CLERK_H

#include "base/telemetry/metrics.h"
#include "daemon/consensus/raft_link.h"
#include "daemon/consensus/reporter.h"
#include "daemon/consensus/standing.h"
#include "cluster/gossip/view.h"
#include "cluster/port/hub.h"

struct wf_clerk {
    struct wf_state *state; // the pointers belong to the owner
    struct wf_standing *standing;
    struct wf_reporter *reporter; // is told who asked for a membership change
    const struct wf_gossip_view *gossip;
    const struct wf_raft_dialer *dialer;
    struct wf_consensus_metrics metric;
    bool stopping; // set by the owner: the node takes no more requests
};

// Take an ask, as struct wf_hub wants it: the hub's ctx is the clerk.
void wf_clerk_take(void *clerk, struct wf_ask *ask);

#endif
