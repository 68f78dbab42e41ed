// SPDX-License-Identifier: Apache-2.0
// Checks SQLite's write-ahead log before SQLite opens it. SQLite takes the first frame with a wrong
// checksum as the end of the log and silently drops the rest. That is right for a write that a
// crash cut short, but wrong for a synced frame that was damaged later. This check tells the two
// apart: only a damaged frame has later valid transactions behind it, because a transaction begins
// only when the one before it is durable. (File format: sqlite.org/fileformat2.html, "The WAL
// file".)
#ifndef WF_REPLICATION_WAL_CHECK_H
#define WF_REPLICATION_WAL_CHECK_H

#include "base/result.h"

// Returns WF_OK if there is no such file or if it ends as a crash may leave it. Returns
// WF_DATA_LOSS if a synced part is damaged. The reason DISK_FAILED says that the file could not be read.
// Only reads. Any thread.
//
// unsynced_db is the database's path if its WAL is synced only for a checkpoint, else NULL. A power cut leaves
// holes in such a WAL. They are damage only if a checkpoint has passed them. Nobody may have that database open.
int wf_wal_check(const char *path, const char *unsynced_db, struct wf_err *err);

#endif
