// SPDX-License-Identifier: Apache-2.0
// What a node does for gossip: it says who may speak and who was heard, and carries packets.
#include <string.h>

#include "cluster/replication/node/apply.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

// Gossip is of use only while it is new, and must not fill a link that stands still.
enum { QUEUED_MAX = 64 * 1024 };

unsigned wf_node_roll(const struct wf_node *n, struct wf_member out[WF_MEMBERS_MAX])
{
    const struct roll *roll = &n->peers->roll;

    memcpy(out, roll->members, roll->n * sizeof *out);
    for (unsigned i = 0; i < roll->n; i++) {
        const char *moved = peers_place(n, out[i].name);

        if (moved)
            strcpy(out[i].address, moved);
    }
    return roll->n;
}

int64_t wf_node_heard_ms_ago(const struct wf_node *n, uint64_t id)
{
    const struct peer *p = peer_get(n, id);

    return p && p->heard_ms != 0 ? (int64_t)(node_now_ms(n) - p->heard_ms) : -1;
}

uint64_t wf_node_mark(const struct wf_node *n, uint8_t digest[WF_HASH_SIZE])
{
    const struct mark *mark = apply_mark(n, apply_index(n) / WF_DIGEST_EVERY * WF_DIGEST_EVERY);

    if (!mark)
        return 0;
    memcpy(digest, mark->digest, WF_HASH_SIZE);
    return mark->index;
}

bool wf_node_gossip(struct wf_node *n, uint64_t to, struct wf_bytes packet)
{
    const struct wf_msg m = {.kind = WF_MSG_GOSSIP, .gossip = packet};

    return !n->dead && !n->stopping && n->net->connected(n->net->ctx, to) &&
           n->net->queued(n->net->ctx, to, WF_LANE_URGENT) < QUEUED_MAX &&
           node_send(n, to, &m) == WF_OK;
}
