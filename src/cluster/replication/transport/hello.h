// SPDX-License-Identifier: Apache-2.0
// The rules that decide whether to believe a peer's HELLO, and so who may talk raft with this node.
// No network code here. Pure, except for wf_log_store.check_peer.
#ifndef WF_REPLICATION_HELLO_H
#define WF_REPLICATION_HELLO_H

#include "cluster/replication/io/link.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/transport/peer_net.h"
#include "cluster/replication/transport/wire.h"

// A plain HELLO never ends a node, because a removed machine can send one, too. A node that has
// recovered quorum signs its HELLO. The members of its cluster show the signed HELLO to the nodes
// that were left behind (WF_MSG_SIGNED_HELLO). wf_node_recovered() decides whether it counts.

// The input of the rules.
struct wf_hello_rules {
    const struct wf_node_identity *self;
    const char *certificate;     // the node name in the link's certificate
    const struct wf_peer *peers; // the members that this node knows, without itself
    unsigned n_peers;
    uint64_t dialled; // the id that we wanted to reach; 0 for an incoming link
    struct wf_log_store *store;
    const struct wf_dialer *dialer; // verifies signed messages; NULL: no signed message is accepted
};

// Makes our own HELLO for node to_id. 0: for nodes that were left behind, whatever their ids.
void wf_hello_make(struct wf_msg *out, const struct wf_node_identity *self, const char *address,
                   uint64_t to_id);

// True if the sender is one of rules->peers: the id and the certificate's name both match.
bool wf_hello_is_member(const struct wf_hello_rules *rules, const struct wf_msg_hello *hello);

// Returns WF_OK, or fills err with the reason why the link is refused and what to do. err->reason
// is one of WIRE_VERSION, OTHER_CLUSTER, OTHER_ORIGIN, WRONG_ID, WRONG_NAME, NOT_FOR_US,
// DISK_CHANGED, OLD_INCARNATION, NEWER_INCARNATION. A node that is not a member may also pass: call
// wf_hello_is_member() to find out. The disk id of such a node is not stored.
int wf_hello_check(const struct wf_hello_rules *rules, const struct wf_msg_hello *hello,
                   struct wf_err *err);

// Fills err with a log message: the node is accepted but not a member, so its messages have no
// effect. Returns err.
const struct wf_err *wf_hello_stranger(struct wf_err *err, const char *name, const char *address);

// Decodes the first message of a link and checks it like wf_hello_check(). If the message is a
// HELLO, *member says whether the sender is a member. A signed HELLO never returns WF_OK. *out then
// holds that HELLO if the reason is LEFT_BEHIND (its signer recovered quorum without this node) or
// RECOVERED_EARLIER (its signer recovered quorum before this cluster did).
int wf_hello_read(const struct wf_hello_rules *rules, struct wf_bytes message, struct wf_msg *out,
                  bool *member, struct wf_err *err);
bool wf_hello_is_recovery(const struct wf_err *err); // LEFT_BEHIND or RECOVERED_EARLIER

// Sends a signed HELLO as the first message of the link.
void wf_hello_show(struct wf_link *link, struct wf_bytes letter);

#endif
