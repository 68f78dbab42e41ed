// SPDX-License-Identifier: Apache-2.0
// The file of a Raft snapshot. It is a copy of the state's database, or, for a large state, that copy in
// Zstandard frames. The first frame is then a skippable one that has the copy's size (u64). Calls block.
#ifndef WF_DAEMON_SNAPSHOT_FILE_H
#define WF_DAEMON_SNAPSHOT_FILE_H

#include "cluster/replication/io/fsm.h"
#include "state/state.h"

// True if the snapshot of a state of that schema version and size is compressed.
bool wf_snapshot_compresses(int schema, uint64_t size);

// Writes and syncs the snapshot of a pinned state, reads it back, and fills in info. The caller removes
// the file after a failure.
int wf_snapshot_write(struct wf_state_image *pin, int schema, const char *path,
                      struct wf_image_info *info, struct wf_err *err);
// The same, compressed at any size.
int wf_snapshot_write_compressed(struct wf_state_image *pin, const char *path,
                                 struct wf_image_info *info, struct wf_err *err);

// Returns the size after decompression, or 0 if the file is not compressed or cannot be read.
uint64_t wf_snapshot_unpacked_size(const char *path);

// Like wf_state_take(), for both forms. A compressed file needs room beside it for its content.
int wf_snapshot_take(struct wf_state *state, const char *path, const struct wf_image_info *info,
                     struct wf_err *err);

#endif
