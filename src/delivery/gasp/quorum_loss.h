// SPDX-License-Identifier: Apache-2.0
// Decides whether the loss of the quorum is confirmed, so that degraded mode can start early. Three
// sources must agree: the node has no leader, gossip reaches no majority of the voters, and no member
// reports a working cluster when polled. In an ordinary election, gossip still reaches a majority.
// One thread; no I/O.
#ifndef WF_GASP_QUORUM_LOSS_H
#define WF_GASP_QUORUM_LOSS_H

#include <stdbool.h>

#include "base/clock.h"

enum {
    WF_LOSS_CONFIRM_MS = 2000, // enough to poll another region, with one lost packet
    WF_LOSS_STAGGER_MS = 3000, // from the first survivor's turn to the last one's
    // After so long without a leader, people are told of the loss even if the sources disagree.
    WF_LOSS_UNCONFIRMED_MS = 8000,
};

// Starts as zeros.
struct wf_quorum_loss {
    bool suspected; // by gossip: poll the other members
    bool confirmed; // until a quorum is found
    wf_unix_ms suspected_at, confirmed_at, reported_at;
    int64_t stagger_ms;   // this node's part of WF_LOSS_STAGGER_MS
    const void *reporter; // the peer that last reported a working cluster, until its poll fails
};

// Call on every beat. rank and survivors are as in struct wf_gasp_moment. Returns true if this call
// confirms the loss.
bool wf_quorum_loss_update(struct wf_quorum_loss *l, wf_unix_ms now, bool quorum, unsigned rank,
                           unsigned survivors);
// Records the result of a poll. The peer is only compared, never dereferenced.
void wf_quorum_loss_polled(struct wf_quorum_loss *l, wf_unix_ms now, const void *peer, bool works);

#endif
