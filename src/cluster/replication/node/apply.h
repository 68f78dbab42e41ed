// SPDX-License-Identifier: Apache-2.0
// Passes libraft's committed entries to the state machine, and remembers the state's digests, so
// that nodes can compare their states.
#ifndef WF_REPLICATION_APPLY_H
#define WF_REPLICATION_APPLY_H

#include "cluster/replication/raft/raft_access.h"
#include "cluster/replication/transport/wire.h"

struct wf_node;

// The digest of the state after an entry.
struct mark {
    uint64_t index;
    uint8_t digest[WF_HASH_SIZE];
};
enum { MARKS = 64, RECENT = 1024 };

struct applied {
    uint64_t alive_ms, alive_index; // see wf_node_keep_alive()
    struct raft_fsm fsm;            // what libraft calls
    struct mark marks[MARKS];       // one for every WF_DIGEST_EVERY entries
    struct mark recent[RECENT];     // one for each of the last entries
};

void apply_init(struct wf_node *n);
// Returns false if this node could not apply one of the entries, whoever sent it.
bool apply_could(struct wf_node *n, const struct wf_msg_append *a);
const struct mark *apply_mark(const struct wf_node *n, uint64_t index); // NULL: not kept

#endif
