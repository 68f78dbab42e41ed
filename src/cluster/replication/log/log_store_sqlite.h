// SPDX-License-Identifier: Apache-2.0
// The real log store: log.db in the data directory, written by its own log thread.
//
// The log thread writes all waiting operations in one transaction with one fsync. Callbacks run on
// the loop in the order of the requests. Between transactions the log thread also checkpoints and
// removes dropped records, a little at a time, so that no append waits long.
//
// If a durable log cannot be read (damaged, misplaced or missing records), load returns
// WF_DATA_LOSS with reason UNREADABLE_LOG, and the node does not start (docs/internals/libraft.md). The files
// stay as they are: the disk may read them the next time, and they may be the only copy.
#ifndef WF_REPLICATION_LOG_STORE_SQLITE_H
#define WF_REPLICATION_LOG_STORE_SQLITE_H

#include <uv.h>

#include "base/clock.h"
#include "base/telemetry/metrics.h"
#include "cluster/replication/log/log_store.h"

// Makes a store in dir, which must exist and belong to us (data_dir.h). Sets identity->disk_id to
// random bytes. told is the membership that a joining node received; NULL for a founder. The store
// is either complete and durable on return, or not there. Returns WF_ALREADY_EXISTS if dir has one.
int wf_log_store_sqlite_create(const char *dir, struct wf_node_identity *identity,
                               const struct wf_membership *told, struct wf_err *err);

// Opens the store in dir. loop and metrics (may be NULL) must outlive it. Returns WF_NOT_FOUND if
// dir has none, WF_FAILED_PRECONDITION with reason NEWER_FORMAT for a newer format, and
// WF_DATA_LOSS if the damage hides whose store it is.
int wf_log_store_sqlite_open(struct wf_log_store **out, const char *dir, uv_loop_t *loop,
                             struct wf_metrics *metrics, struct wf_err *err);

// Returns how long the log thread has been busy with its present transaction or checkpoint; 0 if
// idle. A long time means that the disk hangs. Any thread, until the store is freed.
wf_mono_ns wf_log_store_sqlite_busy_ns(const struct wf_log_store *store);

// Frees the store after close has called done, or without close if load was never called. Does
// nothing for NULL.
void wf_log_store_sqlite_free(struct wf_log_store *store);
// Frees a store that was only opened and read, and writes nothing: the disk may be full, or hang.
void wf_log_store_sqlite_leave(struct wf_log_store *store);

// committed returns the entry that was noted last before the store was opened; index 0: none.
// set_committed notes another, after load and in order with the other operations.
struct wf_entry_id wf_log_store_sqlite_committed(const struct wf_log_store *store);
void wf_log_store_sqlite_set_committed(struct wf_log_store *store, struct wf_entry_id entry,
                                       wf_store_cb cb, void *arg);

// Looks up the disk and the last IP address of a peer, in memory. False if it was never met.
struct wf_met;
bool wf_log_store_sqlite_met(struct wf_log_store *store, uint64_t peer, struct wf_met *out);
// Lists the disk ids of at most `most` peers. Returns how many.
unsigned wf_log_store_sqlite_disks(struct wf_log_store *store, uint8_t out[][WF_UUID_SIZE],
                                   unsigned most);

// Removes what is left of dropped records from the files; see wf_log_db_vacuum() for *done. One
// request at a time. Later operations may complete first, and closing the store may cancel cb.
void wf_log_store_sqlite_vacuum(struct wf_log_store *store, bool *done, wf_store_cb cb, void *arg);

#endif
