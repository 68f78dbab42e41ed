// SPDX-License-Identifier: Apache-2.0
// The spool on disk: records with lengths and sums, one after the other, and zeros behind them. Room
// for the first ones is taken at the start, so a full disk takes them. A thread of its own writes
// and syncs, so a disk that hangs holds up no page. One owner's thread.
#ifndef WF_DAEMON_SPOOL_FILE_H
#define WF_DAEMON_SPOOL_FILE_H

#include "base/buf.h"

struct wf_spool_file;
typedef void wf_spool_record_fn(void *ctx, struct wf_bytes record);

// Calls each for the intact records in a file's bytes. Returns where the last one ends.
size_t wf_spool_file_read(struct wf_bytes file, wf_spool_record_fn *each, void *ctx);

// Reads the file, or makes it. A disk that fails is tried again with each record. synced is called on
// any thread. Returns NULL if out of memory or of threads.
struct wf_spool_file *wf_spool_file_open(const char *path, wf_spool_record_fn *each,
                                         void (*synced)(void *ctx), void *ctx);
// Writes what is left, unless the disk hangs.
void wf_spool_file_close(struct wf_spool_file *f);

// Returns the record's number, from 1 on.
uint64_t wf_spool_file_add(struct wf_spool_file *f, struct wf_bytes record);
void wf_spool_file_clear(struct wf_spool_file *f);
// Returns up to which number records are synced or cleared.
uint64_t wf_spool_file_synced(const struct wf_spool_file *f);

#endif
