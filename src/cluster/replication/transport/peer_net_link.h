// SPDX-License-Identifier: Apache-2.0
// The real peer network, over byte links (link.h), which the daemon implements with TLS.
//
// Each direction has its own link. We dial each peer to send, and read on the links that peers have
// dialled. Both sides first send HELLO on each link. Messages wait in three lanes (wf_msg_lane).
// They leave once in each turn, urgent ones first, as many as the link takes. On a slow or lossy
// line, short writes also go over a second connection (twin.h).
#ifndef WF_REPLICATION_PEER_NET_LINK_H
#define WF_REPLICATION_PEER_NET_LINK_H

#include "base/telemetry/metrics.h"
#include "cluster/replication/io/env.h"
#include "cluster/replication/io/link.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/transport/peer_net.h"

// Options of the network. A member is dialled in turn at its address in the membership, at the
// address in its own HELLO, and at the address where it was added. The node that answers must show
// the member's certificate, so a wrong address does no harm.
struct wf_peer_net_options {
    struct wf_env *env;
    const struct wf_dialer *dialer;
    struct wf_log_store *store; // gives our identity and checks the disk ids of peers
    struct wf_metrics *metrics; // may be NULL
    const char *address;        // "host:port" at which peers can dial this node; copied
    // Other addresses to try if members have moved. They must outlive the net.
    const char *const *endpoints;
    unsigned n_endpoints;
};

// Makes the network. Everything in opts must outlive it. Returns WF_OK or WF_RESOURCE_EXHAUSTED.
int wf_peer_net_link_new(struct wf_peer_net **out, const struct wf_peer_net_options *opts,
                         struct wf_err *err);

// Frees the network after stop has completed, or if it was never started.
void wf_peer_net_link_free(struct wf_peer_net *net);

#endif
