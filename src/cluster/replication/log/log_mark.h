// SPDX-License-Identifier: Apache-2.0
// The mark beside the log: a small file that says up to where the log was durable, and the last
// term and vote. The log cannot tell whether damage cut off its end, because SQLite ends its
// write-ahead log at the first frame with a wrong checksum. The mark can tell.
//
// The mark is written after the log's own fsync and is not synced itself, so it never claims too
// much. It is exact after a crash of the process, and may be older after a power cut. One thread at
// a time.
#ifndef WF_REPLICATION_LOG_MARK_H
#define WF_REPLICATION_LOG_MARK_H

#include <stdbool.h>
#include <stdint.h>

#include "base/hash.h"
#include "base/result.h"

struct wf_mark {
    // How often the end of the log was dropped; a mark of an older generation says nothing.
    uint64_t generation;
    uint64_t index;             // the last durable record; 0: none
    uint8_t hash[WF_HASH_SIZE]; // the hash of that record
    uint64_t term, vote;
};

struct wf_mark_file {
    int fd;
};

// Opens or creates the file. Returns WF_OK or fills err.
int wf_mark_open(struct wf_mark_file *f, const char *path, struct wf_err *err);
void wf_mark_close(struct wf_mark_file *f);

// Reads the mark. *found is false if the file is new or its checksum is wrong.
int wf_mark_read(const struct wf_mark_file *f, struct wf_mark *out, bool *found,
                 struct wf_err *err);
int wf_mark_write(const struct wf_mark_file *f, const struct wf_mark *mark, struct wf_err *err);

#endif
