// SPDX-License-Identifier: Apache-2.0
// Handles disks that are short of room, on this node and on the other voters: decides who leads and
// whether new writes are accepted. It is better to refuse writes while all nodes still run and
// answer reads than to let one node after the other end with a full disk.
#include "base/telemetry/log.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/membership.h"
#include "cluster/replication/node/node_internal.h"

bool disk_low_too_few(const struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    unsigned voters = 0, low = 0;

    for (unsigned i = 0; i < c->n; i++) {
        if (c->servers[i].role != RAFT_VOTER)
            continue;
        voters++;
        low += peer_disk_low(n, c->servers[i].id);
    }
    return low > 0 && voters - low <= voters / 2;
}

static void set_refusing(struct wf_node *n, bool refusing)
{
    if (refusing == n->refusing)
        return;
    n->refusing = refusing;
    n->changed = true;
    if (refusing)
        wf_log(WF_LOG_WARN, "new writes are refused: too few voters have free disk space", NULL);
    else if (node_leads(n))
        wf_log(WF_LOG_INFO, "writes are accepted again", NULL);
}

static void hand_over(struct wf_node *n)
{
    uint64_t now = node_now_ms(n), before;

    if (membership_busy(n) || (n->membership->disk_low_tried_ms != 0 &&
                               now - n->membership->disk_low_tried_ms < WF_DISK_LOW_AGAIN_MS))
        return;
    n->membership->disk_low_tried_ms = now;
    if (wf_seldom(&n->membership->disk_low_said, now, &before))
        wf_log(WF_LOG_WARN, "transferring leadership to a healthier voter", "why",
               n->disk_low ? "this node is low on disk space"
                           : "the clock of this machine is wrong",
               "times_not_logged", wf_log_u(before), NULL);
    (void)wf_node_transfer(n, "", NULL, NULL); // tried again later if this fails
}

void disk_low_tick(struct wf_node *n)
{
    bool leads = node_leads(n);
    bool better = leads && (n->disk_low || clock_is_off(n)) && transfer_to_fit(n);

    if (better)
        hand_over(n);
    set_refusing(n, leads && ((n->disk_low && !better) || disk_low_too_few(n)));
}

void wf_node_set_disk_low(struct wf_node *n, bool low)
{
    if (low == n->disk_low)
        return;
    n->disk_low = low;
    n->membership->disk_low_tried_ms = 0;
    n->changed = true;
}
