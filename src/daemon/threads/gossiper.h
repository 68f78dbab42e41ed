// SPDX-License-Identifier: Apache-2.0
// The gossip thread: the UDP socket, the associations (net/tls/mesh.h), the failure detector
// (cluster/gossip/detector.h), and the notes of other threads (cluster/port/grapevine.h). It touches no disk. The main
// thread opens and frees it.
#ifndef WF_DAEMON_GOSSIPER_H
#define WF_DAEMON_GOSSIPER_H

#include "daemon/runtime/liaison.h"
#include "cluster/port/grapevine.h"

struct wf_gossiper;

struct wf_gossiper_options {
    uint64_t id;
    uint32_t boot;
    int socket; // bound, and the gossiper's from now on; -1: only the links carry gossip
    struct wf_tls *tls;
    // These must outlive it.
    struct wf_liaison *liaison;
    struct wf_grapevine *grapevine;
    struct wf_metrics *metrics;
};

// After a failure the process must end.
int wf_gossiper_open(struct wf_gossiper **out, const struct wf_gossiper_options *o,
                     struct wf_err *err);
struct wf_thread *wf_gossiper_thread(struct wf_gossiper *g);
// Sets the node's shortages (base/node_condition.h). Like the next function, it may be called from any
// thread, and does nothing for NULL.
void wf_gossiper_set_shortages(struct wf_gossiper *g, unsigned conditions);
// Tells the members why the node exits, and waits up to 100 ms until that is sent.
void wf_gossiper_announce_exit(struct wf_gossiper *g, enum wf_node_condition reason);
// Call after the thread has ended.
void wf_gossiper_free(struct wf_gossiper *g);

#endif
