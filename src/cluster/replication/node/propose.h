// SPDX-License-Identifier: Apache-2.0
// Proposals: commands on their way into the log. propose.c takes them in, packs them into entries
// and answers them; forward.c brings those of a follower to the leader.
#ifndef WF_REPLICATION_PROPOSE_H
#define WF_REPLICATION_PROPOSE_H

#include <sys/queue.h>

#include "cluster/replication/node/node.h"
#include "cluster/replication/transport/wire.h"

struct proposal {
    struct proposal *next;
    wf_propose_cb cb; // the local caller's; NULL if a peer forwarded the proposal
    void *ctx;
    uint64_t peer, seq; // the peer that forwarded the proposal, and its number there; 0: none
    uint64_t deadline_ms;
    uint64_t to; // forwarded: id of the leader that has it, under our number seq
    bool own;    // from the cluster itself, not from a client
    // the outcome
    enum wf_code code; // WF_OK: committed and applied
    enum wf_reason reason;
    uint64_t index;
    uint8_t *result;
    size_t result_len;
    // the command
    size_t len;
    uint8_t data[];
};

// Not a STAILQ: a queue is empty when it is zero, and one is put in front of another.
struct proposal_queue {
    struct proposal *head, *tail;
    unsigned n;
};

enum { FORWARD_BUCKETS = 1024 };

struct proposals {
    struct proposal_queue waiting, finished;
    LIST_HEAD(, entry) entries; // in flight
    unsigned n_entries;
    wf_unix_ms stamped; // the time last given to an entry, in stamped_term
    uint64_t stamped_term;
    // The commit index at the last tick, and when it last moved or nothing waited for it.
    uint64_t commit, committed_ms;
    bool due_pending; // our tick command is waiting or in flight
    struct proposal *forwarded[FORWARD_BUCKETS];
    unsigned n_forwarded;
    // Identifies this process to the leader; the number of its last forward.
    uint64_t origin, seq;
};

// The forwards that this node has received from another node. The table of peers has one for each
// node.
struct peer_forwards {
    uint64_t origin, past; // of the peer's current process, and of the process before
    uint64_t top, seen;    // highest number, and a bit for each of the last 64 received
};
struct peer_forwards *peer_forwards(const struct wf_node *n, uint64_t id); // NULL: not known

// propose.c
//
// Proposals and forwards are numbered from `first` on, a number that no earlier process of this
// node has used. origin identifies this process to the leader.
void propose_begin(struct wf_node *n, uint64_t first, uint64_t origin);
unsigned propose_waiting(const struct wf_node *n); // how many wait, here or at the leader
void propose_flush(struct wf_node *n);
// True if the log has entries that wait, and none was committed for WF_COMMIT_STALL_MS.
bool propose_stalled(const struct wf_node *n);
void propose_expire(struct wf_node *n);
void propose_due(struct wf_node *n); // proposes the state machine's tick command when one is due
void propose_nothing(struct wf_node *n); // see node_nudge()
void propose_deliver(struct wf_node *n);
// Fails all waiting proposals; none of them was written.
void propose_fail_waiting(struct wf_node *n, enum wf_reason reason);
void propose_check(const struct wf_node *n); // asserts what is true between turns

// forward.c
void forward_receive(struct wf_node *n, uint64_t from, const struct wf_msg_forward *m);
void forward_result(struct wf_node *n, uint64_t from, const struct wf_msg_result *m);
void forward_lost(struct wf_node *n, uint64_t leader); // leader 0: any
void forward_expire(struct wf_node *n);
// Gives the leader so much more time for its answers.
void forward_wait_longer(struct wf_node *n, uint64_t ms);

// --- between propose.c and forward.c -----------------------------------------------------------

struct proposal *proposal_new(struct wf_bytes command);
void proposal_push(struct proposal_queue *q, struct proposal *p);
struct proposal *proposal_pop(struct proposal_queue *q);
void proposal_finish(struct wf_node *n, struct proposal *p, enum wf_code code,
                     enum wf_reason reason);
// Finishes a proposal that was committed and applied at index. result is copied.
void proposal_finish_with(struct wf_node *n, struct proposal *p, uint64_t index,
                          struct wf_bytes result);
void propose_accept(struct wf_node *n, struct proposal *p); // queues the proposal or refuses it
void forward_send(struct wf_node *n, struct proposal *p, uint64_t leader);
void forward_answer(struct wf_node *n, const struct proposal *p);
// True if this forward has not been seen before and does not come from an earlier process of the
// peer. Records the forward as seen. Pure.
bool forward_fresh(struct peer_forwards *p, uint64_t origin, uint64_t seq);

#endif
