// SPDX-License-Identifier: Apache-2.0
// What passes between the consensus thread and the gossip thread: members and what their TLS links
// show one way, the detector's view the other, and packets for the links both ways. Neither thread
// waits for the other's loop.
#ifndef WF_DAEMON_LIAISON_H
#define WF_DAEMON_LIAISON_H

#include "base/ratelimit.h"
#include "daemon/runtime/thread.h"
#include "cluster/gossip/view.h"
#include "cluster/replication/log/met.h"
#include "cluster/replication/node/node.h"

// Who takes part in gossip. It changes seldom, and is compared as bytes.
struct wf_circle {
    struct wf_node_identity self;
    unsigned n;
    struct wf_member members[WF_MEMBERS_MAX]; // by id
    struct wf_met met[WF_MEMBERS_MAX];        // id 0: never
};

struct wf_tidings {
    struct wf_circle circle;
    wf_mono_ns linked[WF_MEMBERS_MAX]; // when each was last heard on its link; 0: never
    uint64_t applied, mark;            // see wf_node_mark()
    uint8_t digest[WF_HASH_SIZE], mark_digest[WF_HASH_SIZE];
    bool fenced;
};

// A packet from or for the link of a member.
struct wf_link_packet {
    uint64_t member;
    size_t len;
    uint8_t data[];
};

// The consensus thread's owner embeds it.
struct wf_liaison {
    // Set before the threads run. The gossip thread's mail is of link packets, which it frees.
    struct wf_thread *consensus, *gossip;
    struct wf_gossip_metrics metric;
    struct wf_mailbox *outgoing;
    atomic_bool changed; // a verdict, since the last look
    _Atomic struct wf_minority minority;
    _Atomic wf_mono_ns shown_at;

    pthread_mutex_t lock; // guards these two
    struct wf_tidings tidings;
    struct wf_gossip_view shown;

    // The consensus thread's.
    struct wf_gossip_view view; // as of the last look; empty while the gossip thread is stuck
    struct wf_ratelimit packets[WF_MEMBERS_MAX];
};

void wf_liaison_init(struct wf_liaison *l, struct wf_thread *consensus, struct wf_metrics *metrics);
void wf_liaison_destroy(struct wf_liaison *l);

// Any thread; never blocks. The size is 0 while the gossip thread is stuck or not running.
struct wf_minority wf_liaison_minority(const struct wf_liaison *l);

// --- consensus thread ----------------------------------------------------------------------------

// Renews tidings and view, and starts the pre-vote if the leader is down. s was taken just now.
void wf_liaison_look(struct wf_liaison *l, struct wf_node *node, const struct wf_node_status *s,
                     struct wf_log_store *store);
void wf_liaison_heard(struct wf_liaison *l, uint64_t from, struct wf_bytes packet);
// Puts the waiting packets on the links. With node NULL it drops them.
void wf_liaison_forward(struct wf_liaison *l, struct wf_node *node);

// --- gossip thread -------------------------------------------------------------------------------

void wf_liaison_tidings(struct wf_liaison *l, struct wf_tidings *out);
void wf_liaison_show(struct wf_liaison *l, const struct wf_gossip_view *view, bool changed);
void wf_liaison_send(struct wf_liaison *l, uint64_t to, struct wf_bytes packet);

#endif
