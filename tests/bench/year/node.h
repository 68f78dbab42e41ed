// SPDX-License-Identifier: Apache-2.0
// One node's data directory, written by the node's own code, but with a simulated clock and without
// threads or peers. Any failure ends the program.
#ifndef WF_BENCH_YEAR_NODE_H
#define WF_BENCH_YEAR_NODE_H

#include "backups.h"
#include "cluster/replication/log/log_db.h"
#include "state/state.h"

enum { HOUR_MS = 3600 * 1000 };

struct node {
    struct wf_state *state;
    struct wf_state_reader *reader;
    wf_unix_ms now;

    bool has_log; // otherwise only the state is written
    struct wf_log_db log;
    uint64_t entries, bytes; // appended since the last snapshot
    uint64_t snapshot_size, snapshots;

    unsigned hours; // of the whole run
    struct backups backups;
};

extern struct wf_err bench_err;
// Exits with the message in bench_err unless rc is WF_OK.
void must(int rc);
void make_directory(const char *path);

// Creates the node in the current directory. It will run for that many hours.
void node_open(struct node *n, wf_unix_ms now, unsigned hours);
void node_apply(struct node *n, const struct wf_bytes *commands, unsigned count,
                struct wf_bytes *results);
// Call after each hour, counted from 1.
void node_end_hour(struct node *n, unsigned hour);
// Writes the snapshots and the search index.
void node_finish(struct node *n);
void node_close(struct node *n);

#endif
