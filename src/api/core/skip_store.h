// SPDX-License-Identifier: Apache-2.0
// This node's part in `watchfire cluster skip` (decision 0182): the orders that it has prepared and
// committed, in the file "skips". A change takes effect through a restart, so it never races with
// an entry that is being applied. Any thread.
#ifndef WF_API_SKIP_STORE_H
#define WF_API_SKIP_STORE_H

#include <pthread.h>
#include <stdatomic.h>

#include "base/result.h"
#include "proto/arena.h"
#include "cluster/replication/io/member.h"
#include "watchfire/internal/v1/skip_file.pb-c.h"

struct wf_skip_store {
    // The owner sets these before other threads start.
    bool parked;
    uint64_t crashed_index;       // 0: no entry has parked the node
    Wf__SkippedWork crashed_work; // key 0: nothing that can be skipped
    unsigned n_members;           // in the Raft log; 0: it was not read
    struct wf_member members[WF_MEMBERS_MAX];
    bool (*forget_crashes)(void); // durably, before a commit; false: failed

    atomic_bool restart; // the owner must restart the node

    // Private.
    pthread_mutex_t lock;
    struct wf_arena arena;
    const char *path;
    Wf__SkipFile file;
    struct wf_err unreadable;
};

// Reads the file in dir, for a state that has applied so much. After a failure the store is empty
// and refuses all steps, and the node must not apply entries. Close the store in either case.
int wf_skip_store_open(struct wf_skip_store *s, const char *dir, uint64_t applied,
                       struct wf_err *err);
void wf_skip_store_close(struct wf_skip_store *s);

// Return all orders, and the committed order for an entry or NULL. They stay valid until the close.
Wf__SkipFile wf_skip_store_orders(struct wf_skip_store *s);
const Wf__SkipOrder *wf_skip_store_find(struct wf_skip_store *s, uint64_t index);

// Takes a step durably. Repeating a step changes nothing.
int wf_skip_store_step(struct wf_skip_store *s, Wf__SkipStep step, const Wf__SkipOrder *order,
                       uint64_t applied, struct wf_err *err);

#endif
