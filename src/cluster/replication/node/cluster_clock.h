// SPDX-License-Identifier: Apache-2.0
// The cluster's time, as this node knows it (decision 0021).
#ifndef WF_REPLICATION_CLUSTER_CLOCK_H
#define WF_REPLICATION_CLUSTER_CLOCK_H

#include "cluster/replication/node/clock_bounds.h"
#include "cluster/replication/transport/wire.h"

struct wf_node;

struct cluster_clock {
    // The cluster's time at the moment when our monotonic clock was 0; 0: not known yet.
    int64_t base;
    int64_t agreed;    // the least base with which this machine's clock has agreed; 0: none
    wf_unix_ms newest; // time of the last entry that libraft has handed out, applied or not
    bool is_off;       // this machine's clock is wrong
};

// What this node knows of another node's clock. The table of peers has one for each node.
struct peer_clock {
    uint64_t stamp, stamp_ms; // its last clock stamp, which we echo, and when it arrived; 0: none
    uint64_t echo;            // our newest stamp that it has repeated
    struct wf_clock_bounds bounds; // its clock at the moment when our monotonic clock was 0
    uint64_t measured_ms;          // time of that measurement; 0: never
};
// Returns NULL if the node is not known.
const struct peer_clock *peer_clock(const struct wf_node *n, uint64_t id);

void clock_tell(const struct wf_node *n, const struct peer_clock *to, struct wf_msg_clock *out);
void clock_heard(struct wf_node *n, struct peer_clock *from, const struct wf_msg_clock *m);
bool clock_is_off(const struct wf_node *n);    // this machine's clock is wrong
wf_unix_ms clock_now(const struct wf_node *n); // the cluster's time
// This machine's clock, or what a majority has reached if that is later. Nobody can make it earlier.
wf_unix_ms clock_latest(const struct wf_node *n);
wf_unix_ms clock_last(const struct wf_node *n); // time of the last entry in our log, applied or not
// Returns the time for an entry that follows an entry of time `last`. The result is not before
// `last`, with one exception: if a majority of the clocks is behind `last` by more than
// WF_CLOCK_SKEW_MS, the log's time is set back.
wf_unix_ms clock_stamp(const struct wf_node *n, wf_unix_ms last);
// True if the next entry would set the log's time back.
bool clock_goes_back(const struct wf_node *n);
// Returns true if the clock of that member is wrong. *by_ms is how far it is ahead of the cluster's
// time, in either case.
bool clock_off(const struct wf_node *n, uint64_t id, int64_t *by_ms);
bool clock_known(const struct wf_node *n, uint64_t id); // if false, clock_off() sets *by_ms to 0
// Returns true if no majority of clocks was heard: an entry would have no valid time.
bool clock_unheard(const struct wf_node *n);
void clock_tick(struct wf_node *n);
// Call this when libraft has handed out an entry of that time.
void clock_handed_out(struct wf_node *n, wf_unix_ms time);

#endif
