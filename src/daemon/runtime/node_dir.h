// SPDX-License-Identifier: Apache-2.0
// The data directory of a node: log.db (the raft log), state/ (built from the log) and images/. One
// process at a time uses the directory. Main thread.
#ifndef WF_DAEMON_NODE_DIR_H
#define WF_DAEMON_NODE_DIR_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/result.h"
#include "cluster/replication/io/data_dir.h"

enum { WF_DIR_PATH_MAX = 4096 };

// Files whose names must stay valid while the node runs.
enum { WF_NODE_FILE_LOCK, WF_NODE_FILE_LOG, WF_NODE_FILE_STATE, WF_NODE_FILES };

struct wf_node_dir {
    char path[WF_DIR_PATH_MAX - 64];
    char state[WF_DIR_PATH_MAX];
    char images[WF_DIR_PATH_MAX];
    struct wf_data_dir dir; // locked
    bool has_log;
    struct {
        dev_t dev;
        ino_t ino;
    } files[WF_NODE_FILES]; // when wf_node_dir_look() first saw them; ino 0: not yet
};

// Create what is missing, check that no other user has access, and lock the directory. Reasons:
// PERMISSIONS, IN_USE, DISK_FULL.
int wf_node_dir_open(struct wf_node_dir *d, const char *path, struct wf_err *err);
void wf_node_dir_close(struct wf_node_dir *d);

// Check that the files are still in place. An open file can be written after its name is gone, but
// the data is lost when the process ends. Returns DISK_FAILED in that case. Call this from time to
// time after the log and the state are open.
int wf_node_dir_look(struct wf_node_dir *d, struct wf_err *err);

// Open the state, or make an empty one. Returns DATA_LOSS if it is damaged, or its WAL (decision 0016).
struct wf_state;
int wf_node_dir_open_state(const struct wf_node_dir *d, struct wf_state **out, struct wf_err *err);

// Remove the state. The log or an image replaces it.
int wf_node_dir_drop_state(const struct wf_node_dir *d, struct wf_err *err);

#endif
