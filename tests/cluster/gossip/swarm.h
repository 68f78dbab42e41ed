// SPDX-License-Identifier: Apache-2.0
// Detectors on a network in simulated time: 80 ms for a round trip, and TLS links that speak twice a
// second. Node i has the id i + 1. Sets of nodes are bits.
#ifndef WF_TESTS_GOSSIP_SWARM_H
#define WF_TESTS_GOSSIP_SWARM_H

#include "check.h"
#include "cluster/gossip/packet.h"

struct swarm_node {
    struct wf_detector *d; // NULL: dead
    uint32_t boot;
    uint32_t deaf[2]; // for each path, whom it does not hear
    int64_t wake, paused_until, clock_ahead;
    uint64_t bytes, packets; // sent and received with IP, UDP and DTLS; sent
    enum wf_health health[WF_MEMBERS_MAX];
    int64_t changed_at[WF_MEMBERS_MAX];
    unsigned downs[WF_MEMBERS_MAX];
};

struct swarm {
    unsigned n;
    int64_t now; // milliseconds
    unsigned loss_percent, jitter_ms;
    uint64_t random;
    uint32_t ever_down; // for anybody
    // Sees each packet, and may change it.
    void (*tap)(unsigned from, unsigned to, struct wf_gossip_packet *m);
    struct wf_gossip_member members[WF_MEMBERS_MAX];
    struct swarm_node node[WF_MEMBERS_MAX];
};
extern struct swarm swarm;

// Ends the last swarm, and runs a new one of voters until all are up. Node i is in region i % regions.
void swarm_begin(unsigned n, unsigned regions);
int swarm_end(void **state);
void swarm_run(int64_t ms);
void swarm_start(uint32_t set);
void swarm_kill(uint32_t set);
unsigned swarm_random(unsigned below);
wf_mono_ns swarm_clock(unsigned node);
// Gives a node a packet at once, and returns whether it was taken.
bool swarm_inject(unsigned from, unsigned to, const struct wf_gossip_packet *m);

// Asserts that all living nodes outside the set give that health to it, and find all others up.
void swarm_expect(uint32_t set, enum wf_health health);
const struct wf_gossip_seen *swarm_seen(unsigned by, unsigned node);

#endif
