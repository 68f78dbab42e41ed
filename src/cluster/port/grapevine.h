// SPDX-License-Identifier: Apache-2.0
// Gossip as the other threads of a node use it: small notes to the same thread of other members, and
// a roster of who can be reached. It needs no leader and no quorum. The hub has the node's one
// (cluster/port/hub.h). Any thread.
//
// A note goes straight from its origin to its receiver, so the origin is the one whose certificate
// was shown. It travels as a datagram, and over the TLS link where datagrams may not get through. It
// may be lost, overtaken, or arrive twice: say what is so, number it, and say it again later.
#ifndef WF_PORT_GRAPEVINE_H
#define WF_PORT_GRAPEVINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"

struct wf_grapevine;

// Each topic has one listener. The numbers are on the wire.
enum wf_topic { WF_TOPIC_PROBES, WF_TOPIC_PROVIDERS, WF_TOPIC_GASP, WF_TOPICS };

struct wf_rumor {
    enum wf_topic topic;
    uint64_t member; // the origin's id; on the way out the receiver's, 0 for all
    uint64_t boot;   // grows with each start of the origin
    char name[WF_NODE_NAME_MAX + 1],
        region[WF_NODE_NAME_MAX + 1]; // the origin's, by our membership
    bool urgent;
    size_t len;
    uint8_t data[WF_RUMOR_MAX]; // a thief may have the origin's key: parse it with care
};

// The members, this node among them, in the order of their ids. n is 0 just after the start.
struct wf_roster {
    unsigned n;
    struct wf_roster_member {
        uint64_t id;
        char name[WF_NODE_NAME_MAX + 1], region[WF_NODE_NAME_MAX + 1];
        char address[WF_ADDRESS_MAX + 1];
        bool self, voter;
        bool reachable; // this node, or one that it hears: silent for about WF_REACHABLE_MS at most
    } members[WF_MEMBERS_MAX];
};

// Returns NULL if out of memory.
struct wf_grapevine *wf_grapevine_new(void);
void wf_grapevine_free(struct wf_grapevine *g);

// From now on notes of that topic are kept, and wake(ctx) is called on another thread when one has
// come. wake must not call the grapevine. Call it again with NULL before what ctx points to closes.
void wf_grapevine_listen(struct wf_grapevine *g, enum wf_topic topic, void (*wake)(void *ctx),
                         void *ctx);
// Sends a copy of at most WF_RUMOR_MAX bytes to that member, or to all others if `to` is 0. An urgent
// note always goes both ways. Returns false, and drops it, if WF_RUMORS_OUT_MAX of the topic wait.
bool wf_grapevine_say(struct wf_grapevine *g, enum wf_topic topic, uint64_t to, bool urgent,
                      const void *data, size_t len);
// Takes a note that has come; false: none. Call it until then. Origins take turns, and each has
// WF_RUMORS_IN_MAX places in each topic.
bool wf_grapevine_hear(struct wf_grapevine *g, enum wf_topic topic, struct wf_rumor *out);
void wf_grapevine_roster(struct wf_grapevine *g, struct wf_roster *out);

// --- for the carrier: the gossip thread, the simulator, a test -----------------------------------

// As wf_grapevine_listen(), for notes that are to be sent.
void wf_grapevine_carry(struct wf_grapevine *g, void (*wake)(void *ctx), void *ctx);
// Takes a note that is to be sent; false: none. Topics take turns.
bool wf_grapevine_collect(struct wf_grapevine *g, struct wf_rumor *out);
// Hands over a note that has come; its name and region are taken from the roster. Returns false if
// it was dropped: the origin is not on the roster or has no place left, or nobody listens.
bool wf_grapevine_deliver(struct wf_grapevine *g, const struct wf_rumor *rumor);
void wf_grapevine_set_roster(struct wf_grapevine *g, const struct wf_roster *roster);

#endif
