// SPDX-License-Identifier: Apache-2.0
// The interface that sends messages to the other nodes and receives theirs. peer_net_link.c is the
// real network, over struct wf_link. The simulator's network delays, loses, duplicates and reorders
// messages.
//
// Consensus thread only. Delivery is best effort: messages may be lost, and a reconnect guarantees
// nothing. But every message that arrives is whole and comes from a node of this cluster and
// incarnation. A message from the id of a peer (set_peers) comes from that peer: its certificate
// has the peer's name, and its disk id has not changed. A message from any other id comes from a
// stranger, who has the certificate of some node and may have invented the id.
//
// An append that is slow to arrive may come several times without its entries before it comes whole.
//
// An implementation refuses links by the rules in hello.h, and logs one line that says what to do.
#ifndef WF_REPLICATION_PEER_NET_H
#define WF_REPLICATION_PEER_NET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "base/result.h"
#include "base/telemetry/tcp_stats.h"
#include "cluster/replication/transport/wire.h"

struct wf_link;
struct wf_node_key;

struct wf_peer {
    uint64_t id;
    char name[WF_NODE_NAME_MAX + 1];
    char address[WF_ADDRESS_MAX + 1];
    char former[WF_ADDRESS_MAX + 1]; // where the peer was added, if it has moved since; else ""
};

// Events for the node. None is called inside one of the functions below.
struct wf_peer_net_events {
    void *ctx;
    // A message has arrived. The message and its bytes are valid during the call.
    void (*on_message)(void *ctx, uint64_t from, const struct wf_msg *msg);
    // Our link to a peer came up (both HELLOs exchanged) or went down.
    void (*on_peer)(void *ctx, uint64_t id, bool up);
    // A signed HELLO has arrived: its signer `by` has recovered quorum and belongs to another
    // incarnation than this node. left_behind: this node has itself recovered quorum without the
    // signer.
    void (*on_recovered)(void *ctx, const struct wf_msg_hello *by, bool left_behind);
    // A node with a certificate of ours was refused, since its cluster has another id or beginning. May be NULL.
    void (*on_foreign)(void *ctx, const char *name);
};

struct wf_peer_net {
    void *ctx;

    // Starts the network. events must stay valid until stop has completed.
    int (*start)(void *ctx, const struct wf_peer_net_events *events, struct wf_err *err);

    // Sets the peers to connect to (copied; without this node). Closes the links to all others.
    void (*set_peers)(void *ctx, const struct wf_peer *peers, unsigned n);

    // Sends a message, which is copied or encoded before return. While our link to the receiver is
    // not up, STATUS, MEMBERS and REMOVED go back on the link that the receiver has opened. The
    // same holds for strangers. Returns WF_UNAVAILABLE if there is no link, and
    // WF_RESOURCE_EXHAUSTED if the peer's queue is full (WF_PEER_QUEUE_MAX, half of that for the
    // bulk lane). In both cases the message is dropped. After a STATUS was dropped from a link, so is
    // all else until the next one: the peer judges our messages by it (sources.c).
    int (*send)(void *ctx, uint64_t to, const struct wf_msg *msg);

    // Returns the certificate with which the present message came. Call this only inside on_message.
    const struct wf_node_key *(*speaker)(void *ctx);

    // Writes what waits to the links now, not at the end of the loop's turn. May be NULL.
    void (*push)(void *ctx);

    // Returns the bytes that wait for a peer in that lane and are not yet given to the kernel.
    size_t (*queued)(void *ctx, uint64_t to, enum wf_lane lane);

    bool (*connected)(void *ctx, uint64_t to);

    // Writes what the kernel knows about our link to the peer. silent_ms covers all connections with
    // the peer, in both directions. Returns false if the link is not up. May be NULL; needs push.
    bool (*line)(void *ctx, uint64_t to, struct wf_tcp_stats *out);

    // True if the peer answers at its address, but keeps hanging up without telling its status.
    // May be NULL.
    bool (*spurns)(void *ctx, uint64_t to);

    // Returns the address that the peer gives for itself, if our link leads there; else NULL. Valid
    // until the next call. The function may be NULL: peers then never move.
    const char *(*address)(void *ctx, uint64_t to);

    // Accepts an incoming link. peer is the node name in its certificate.
    void (*accept)(void *ctx, struct wf_link *link, const char *peer);

    // Closes every link, then calls done. No event follows.
    void (*stop)(void *ctx, void (*done)(void *arg), void *arg);
};

#endif
