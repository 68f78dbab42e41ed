// SPDX-License-Identifier: Apache-2.0
// Makes one byte stream from the two connections of a link (twin.h). The first connection brings
// every byte in order. The twin brings copies of some, each with its place in the stream. Every byte
// is passed on once and in order, from the connection that brings it first. Pure.
#ifndef WF_REPLICATION_MERGE_H
#define WF_REPLICATION_MERGE_H

#include "base/buf.h"

// The owner embeds it.
struct wf_merge {
    uint64_t passed; // bytes of the stream that were passed on
    uint64_t first;  // bytes that the first connection has brought; never more than passed
    // Copies that wait for bytes before them: u64 place, u32 length, the bytes. A copy that does not
    // fit WF_TWIN_HELD_MAX is dropped: the first connection brings its bytes, too.
    struct wf_buf held;
};

// Takes the next bytes of the stream, at least one. Returns 0 to continue. Must not call the merge.
typedef int wf_merge_next(void *arg, struct wf_bytes bytes);

void wf_merge_init(struct wf_merge *m);
void wf_merge_free(struct wf_merge *m);

// Both take what has arrived, and call next for all that is due by it. They return WF_OK, or the
// other value that next returned; the merge can then only be freed.
int wf_merge_first(struct wf_merge *m, struct wf_bytes bytes, wf_merge_next *next, void *arg);
// Requires at most WF_TWIN_COPY_MAX bytes.
int wf_merge_copy(struct wf_merge *m, uint64_t place, struct wf_bytes bytes, wf_merge_next *next,
                  void *arg);

#endif
