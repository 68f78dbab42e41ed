// SPDX-License-Identifier: Apache-2.0
// Linearizable reads: gives each read the index that this node must have applied before the read
// may look at the state, and answers the read once it has.
#ifndef WF_REPLICATION_READ_INDEX_H
#define WF_REPLICATION_READ_INDEX_H

#include "cluster/replication/transport/wire.h"

struct wf_node;

// Not a STAILQ: a queue is moved by value and is empty when it is zero.
struct read_queue {
    struct read *head, *tail;
    unsigned n;
};

// A read moves through the four queues.
struct reads {
    struct read_queue fresh; // it has no index yet
    struct read_queue asked; // a round, or a question to the leader, is in progress
    struct read_queue known; // it waits until its index is applied here
    struct read_queue done;  // it waits to be answered
    uint64_t round;          // number of the last round or question
    uint64_t sent_ms;        // when it was sent
};

// The last round that another node has confirmed, and its term. The table of peers has one for each
// node.
struct peer_round {
    uint64_t term, round;
};
struct peer_round *peer_round(const struct wf_node *n, uint64_t id); // NULL: not known

// Rounds and questions are numbered from `first` on.
void read_begin(struct wf_node *n, uint64_t first);
unsigned read_waiting(const struct wf_node *n); // how many reads wait
void read_turn(struct wf_node *n);
void read_tick(struct wf_node *n);
void read_deliver(struct wf_node *n);
void read_fail_all(struct wf_node *n, enum wf_reason reason);
void read_leader_changed(struct wf_node *n);
void read_confirm(struct wf_node *n, uint64_t from, const struct wf_msg_confirm *m);
void read_confirmed(struct wf_node *n, uint64_t from, const struct wf_msg_confirm *m);
void read_asked(struct wf_node *n, uint64_t from, const struct wf_msg_read_index *m);
void read_told(struct wf_node *n, uint64_t from, const struct wf_msg_result *m);

#endif
