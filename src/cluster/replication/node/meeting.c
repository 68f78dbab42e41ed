// SPDX-License-Identifier: Apache-2.0
// Makes the first members of a cluster wait until each has met all others. Two members have met
// when the link between them was up once, so that each knows the other's disk id. From then on all
// members notice a lost disk, and an empty disk in its place gets no links (hello.h). If a majority
// began without the others, one of its members could lose its disk and begin again with the others,
// and acknowledged writes would be forgotten. A first member that was away while the cluster began,
// and while some first members left it, learns from the messages of the others that the cluster has
// begun.
#include <stdio.h>
#include <string.h>

#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

enum { PATIENCE_MS = 3000 }; // time until the missing member is logged

// The log of a first member begins with term 1. Nobody leads in that term.
bool meeting_waits(const struct wf_node *n, char missing[WF_NODE_NAME_MAX + 1])
{
    struct raft *r = node_raft(n);
    const struct raft_configuration *c = wf_raft_configuration(r);
    struct wf_member m;

    if (wf_raft_term(r) != 1)
        return false;
    for (unsigned i = 0; i < c->n; i++) {
        const struct peer *p = peer_get(n, c->servers[i].id);

        if (c->servers[i].id == n->opts.id || (p && p->met))
            continue;
        if (missing && wf_member_parse(&c->servers[i], &m) == WF_OK)
            strcpy(missing, m.name);
        return true;
    }
    return false;
}

// Returns true if m shows that the cluster has begun. Its sender is past term 1, which takes the
// consent of a majority that has met all first members, including this node.
static bool has_begun(const struct wf_msg *m)
{
    return m->kind == WF_MSG_APPEND || m->kind == WF_MSG_INSTALL || m->kind == WF_MSG_TIMEOUT_NOW ||
           (m->kind == WF_MSG_VOTE && m->vote.term > 1u + m->vote.pre_vote);
}

bool meeting_heeds(const struct wf_node *n, const struct wf_msg *m)
{
    return has_begun(m) || !meeting_waits(n, NULL);
}

void meeting_tick(struct wf_node *n)
{
    char missing[WF_NODE_NAME_MAX + 1] = "";

    if (n->peers->met_all || node_now_ms(n) - n->peers->started_ms < PATIENCE_MS)
        return;
    n->peers->met_all = !meeting_waits(n, missing);
    if (n->peers->met_all || strcmp(missing, n->peers->missing) == 0)
        return;
    strcpy(n->peers->missing, missing);
    wf_log(WF_LOG_WARN, "waiting for all initial members to connect", "missing", missing, "hint",
           "start it; if it runs, its log says why it refuses this node: a node that has lost its "
           "disk cannot rejoin",
           NULL);
}
