// SPDX-License-Identifier: Apache-2.0
// The peer networks of three nodes on one board (pair_link.h): fra-1, iad-1 and syd-1, numbers 1 to
// 3, at "fra:1" and so on.
#ifndef WF_TESTS_NETS_H
#define WF_TESTS_NETS_H

#include "pair_link.h"
#include "peer_memory.h"
#include "cluster/replication/transport/peer_net_link.h"

enum { NETS = 3, NETS_SEEN_MAX = 4096 };

struct node {
    struct peer_memory met; // first
    struct board_host host;
    struct wf_log_store store;
    struct wf_node_identity id;
    struct wf_peer_net *net;
    struct wf_peer_net_events events;
    struct wf_metrics *metrics;
    bool up[NETS + 8];
    uint64_t recovered_by; // the last one who has signed that
    struct {
        uint64_t from;
        enum wf_msg_kind kind;
        uint64_t number;
    } seen[NETS_SEEN_MAX];
    unsigned n_seen;
    bool stopped;
    void (*then)(struct node *n); // called after each message, if set
};

struct world {
    struct board *board;
    struct node nodes[NETS];
};

extern const char *const nets_names[NETS];
extern const char *const nets_addresses[NETS];

// A struct world, in which nobody runs yet.
int nets_setup(void **state);
int nets_teardown(void **state);

void nets_start(struct world *w, unsigned i);
void nets_stop(struct world *w, unsigned i); // nothing if it does not run
void nets_meet(struct world *w, unsigned i); // it is told of both others
void nets_start_all(struct world *w);        // and let them reach each other

int nets_send(struct world *w, unsigned from, uint64_t to, const struct wf_msg *m);
int nets_send_number(struct world *w, unsigned from, uint64_t to, uint64_t number);

#endif
