// SPDX-License-Identifier: Apache-2.0
// The twin of a link: a second connection that carries copies of short writes, so that a lost
// packet does not hold up all that follows it (decision 0123). Here are the sender's rules: when a
// link has a twin, and what is copied. The receiver has merge.h. Pure.
#ifndef WF_REPLICATION_TWIN_H
#define WF_REPLICATION_TWIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/hash.h"
#include "base/ratelimit.h"
#include "base/telemetry/tcp_stats.h"

enum { WF_TWIN_LOOK_MS = 1000 }; // the time between two calls of wf_twin_look()

enum wf_twin_state { WF_TWIN_NONE, WF_TWIN_JOINING, WF_TWIN_UP };
enum wf_twin_move { WF_TWIN_STAY, WF_TWIN_DIAL, WF_TWIN_CLOSE };

// The owner embeds it, and sets it to zero for each new link. Times are monotonic milliseconds.
struct wf_twin {
    enum wf_twin_state state;
    uint64_t since; // when that state began
    uint64_t wanted_until;
    unsigned backoff_ms; // how long the state NONE lasts at least
    // Losses are counted from these figures of the first connection, taken at that time.
    struct wf_tcp_stats counted;
    uint64_t counted_at;
    uint64_t jammed_until; // the line was full, and copies would only lengthen its queue
    // Packets began to queue on a line that lost none. Copies pause, unless it begins to lose.
    uint64_t crowded_until, losing_until;
    struct wf_ratelimit copied;
};

// Judges the line by the figures of both connections; twin is all zero while there is none. After
// DIAL the state is JOINING. After CLOSE the caller closes the twin and calls wf_twin_ended().
enum wf_twin_move wf_twin_look(struct wf_twin *t, const struct wf_tcp_stats *first,
                               const struct wf_tcp_stats *twin, uint64_t now);
void wf_twin_joined(struct wf_twin *t, uint64_t now); // the peer has accepted the twin
// The twin was not reached, was refused, broke or was closed. Each time the next one waits twice as
// long, up to ten minutes, unless this one had been up for a while.
void wf_twin_ended(struct wf_twin *t, uint64_t now);

// Takes the figures of the first connection before a write. Copies fill a narrow line in less time
// than lies between two looks.
void wf_twin_glance(struct wf_twin *t, const struct wf_tcp_stats *first, uint64_t now);
// True if a write of len bytes goes over the twin, too. queued: the bytes that wait there.
bool wf_twin_copies(struct wf_twin *t, size_t len, size_t queued, uint64_t now);

// The proofs with which both ends of a twin show that they are the ends of the link. They are made
// from the secrets of both connections (wf_link_ops.secret), so they are good on no other one.
struct wf_twin_proofs {
    uint8_t ask[WF_HASH_SIZE];    // from the node that has dialled
    uint8_t answer[WF_HASH_SIZE]; // from its peer
};
void wf_twin_prove(struct wf_twin_proofs *out, const uint8_t first[WF_HASH_SIZE],
                   const uint8_t twin[WF_HASH_SIZE]);

#endif
