// SPDX-License-Identifier: Apache-2.0
// The packets of the failure detector (docs/internals/gossip.md). Pure.
//
// A packet names members by their place in the order of ids. Places mean something only to a node
// with the same `roll`.
#ifndef WF_GOSSIP_PACKET_H
#define WF_GOSSIP_PACKET_H

#include "cluster/gossip/detector.h"

enum wf_gossip_type {
    WF_PACKET_BEAT = 1, // in turn to each member
    WF_PACKET_PING,     // wants a PONG
    WF_PACKET_PONG,
    WF_PACKET_MISS, // the sender misses a member: see for yourself
    WF_PACKET_NEWS, // the sender's sights or flags have changed
};

enum { WF_PACKET_STALLED = 1, WF_PACKET_ALONE = 2, WF_PACKET_FENCED = 4 }; // flags
enum { WF_PACKET_CONDITIONS_SHIFT = 3 }; // the other flags are those of base/node_condition.h

struct wf_gossip_packet {
    uint8_t type, flags;
    uint32_t boot, seq;
    uint32_t roll;   // a sum of the members' ids
    uint64_t sights; // two bits for each place
    uint32_t stamp;  // the sender's monotonic microseconds
    uint32_t echo;   // the receiver's last stamp, plus the time for which it was held; 0: none
    // MISS
    uint8_t subject;
    uint16_t missing_ms;
    // BEAT
    uint8_t count; // of beats to this receiver
    wf_unix_ms wall;
    uint64_t index; // 0: no digest
    uint32_t digest;
    uint8_t n;
    struct wf_gossip_edge edges[WF_MEMBERS_MAX]; // without sights
};

// Returns the length.
size_t wf_gossip_packet_write(const struct wf_gossip_packet *p,
                              uint8_t out[WF_DETECTOR_PACKET_MAX]);
// False if the bytes do not begin with a packet. Later versions may add bytes at its end.
bool wf_gossip_packet_read(struct wf_gossip_packet *p, struct wf_bytes bytes);

#endif
