// SPDX-License-Identifier: Apache-2.0
// Decides whether the loss of the quorum is confirmed, so that degraded mode can start early. Three
// sources must agree: the node has no leader, gossip reaches no majority of the voters, and no member
// reports a working cluster when polled. In an ordinary election, gossip still reaches a majority.
// One thread; no I/O.
#ifndef WF_GASP_QUORUM_LOSS_H
#define WF_GASP_QUORUM_LOSS_H

#include <stdbool.h>

#include "base/clock.h"
#include "base/limits.h"

enum {
    WF_LOSS_CONFIRM_MS = 2000, // enough to poll another region, with one lost packet
    WF_LOSS_STAGGER_MS = 3000, // between the turns of two survivors
    WF_LOSS_GAP_MS = 2000, // between two turns of more: for a provider's response, and to share it
    // After so long without a leader, people are told of the loss even if the sources disagree.
    WF_LOSS_UNCONFIRMED_MS = 8000,
};

// Starts as zeros.
struct wf_quorum_loss {
    bool suspected; // by gossip: poll the other members
    bool confirmed; // until a quorum is found
    wf_unix_ms suspected_at, confirmed_at, reported_at;
    int64_t stagger_ms;   // from the first survivor's turn to this node's
    const void *reporter; // the peer that last reported a working cluster, until its poll fails
    // By place among the members: when that member last answered that it has no working cluster either.
    wf_unix_ms shared_at[WF_MEMBERS_MAX + 1];
};

// The nodes that take turns with this one, itself included.
struct wf_survivor_count {
    unsigned n, rank; // rank: this node's place among them, from 0
};

// Call on every beat. gossip is as in struct wf_gasp_moment, and place is this node's among the members, from 1.
// Returns true if this call confirms the loss.
bool wf_quorum_loss_update(struct wf_quorum_loss *l, wf_unix_ms now, bool quorum,
                           struct wf_survivor_count gossip, unsigned place);
// Records that the member at that place has answered a poll, at any of its addresses, and has no quorum.
void wf_quorum_loss_shared(struct wf_quorum_loss *l, wf_unix_ms now, unsigned place);
// Records the result of a poll. The peer is only compared, never dereferenced.
void wf_quorum_loss_polled(struct wf_quorum_loss *l, wf_unix_ms now, const void *peer, bool works);

#endif
