// SPDX-License-Identifier: Apache-2.0
// Removes redacted text from this node's files, and reports to the cluster when it is gone
// (docs/internals/storage.md). Every step can be repeated, so after a failure or a restart the
// compaction starts over. Consensus thread; the slow steps run on the pool and the log thread.
#ifndef WF_DAEMON_COMPACTOR_H
#define WF_DAEMON_COMPACTOR_H

#include <limits.h>
#include <uv.h>

#include "cluster/port/board.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/node/node.h"
#include "query/storage/compaction.h"

enum wf_compactor_step {
    WF_COMPACTOR_IDLE,
    WF_COMPACTOR_STATE,
    WF_COMPACTOR_SNAPSHOT,
    WF_COMPACTOR_LOG,
    WF_COMPACTOR_OLD_FILES,
};

// The owner embeds it, sets the first group of fields, and keeps it until the loop has ended.
struct wf_compactor {
    uv_loop_t *loop;
    struct wf_state *state;
    const char *state_dir;
    struct wf_log_store *store;
    const struct wf_board *board;
    void (*fatal)(void *ctx, const struct wf_err *why); // the log has failed
    void *ctx;

    char marker[PATH_MAX]; // the file that stores `finished`
    uint64_t finished;     // the latest redaction that has left the files, as a log index
    uint64_t target;       // the redaction being compacted
    uint64_t drop_through; // the last log entry that may hold its text
    enum wf_compactor_step step;
    bool busy, reporting;
    bool replaced; // a snapshot was loaded since this compaction began
    bool vacuumed;
    unsigned failures; // in a row
    uint64_t resume_ms, report_ms;
    atomic_bool stop;
    uv_work_t work;
    struct wf_state_compaction *job;
    struct wf_err err; // of the work on the pool
};

void wf_compactor_start(struct wf_compactor *c);
// Call a few times per second until wf_compactor_stop().
void wf_compactor_poll(struct wf_compactor *c, struct wf_node *node,
                       const struct wf_node_status *status);
// Call when a snapshot has replaced the state: it may be older than the redaction.
void wf_compactor_state_replaced(void *compactor);
void wf_compactor_stop(struct wf_compactor *c);

#endif
