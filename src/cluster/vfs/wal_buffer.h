// SPDX-License-Identifier: Apache-2.0
// Collects the frames of a write-ahead log. SQLite writes each frame's header and page apart; this
// writes them all at once, when the page of the commit frame comes. So nothing committed is ever
// held, and a failed write fails its commit.
//
// It also collects the neighbouring pages that a checkpoint writes to a database (decision 0132).
//
// One for each open file, on the thread of its connection. Results are SQLite's.
#ifndef WF_VFS_WAL_BUFFER_H
#define WF_VFS_WAL_BUFFER_H

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

// Writes to a file of SQLite's own VFS. A quota that is used up is a full disk.
int wf_vfs_write(sqlite3_file *f, const void *from, int n, sqlite3_int64 at);

// Zero, with file set, is empty.
struct wf_wal_buffer {
    sqlite3_file *file;
    uint8_t *held; // n bytes, which belong at offset at
    int n;
    sqlite3_int64 at;
    int page;              // size of a page; 0 until one was written
    bool wants_page;       // the last bytes held are the header of a frame that does not commit
    sqlite3_int64 read_at; // offset of the last read, if nothing was written since
};

int wf_wal_buffer_write(struct wf_wal_buffer *f, const void *from, int n, sqlite3_int64 at);
// Holds a whole page of a database back. Its failure shows at a later call, at the latest in the flush.
int wf_wal_buffer_write_page(struct wf_wal_buffer *f, const void *from, int n, sqlite3_int64 at);
int wf_wal_buffer_read(struct wf_wal_buffer *f, void *to, int n, sqlite3_int64 at);
// Writes what is held. Call it before the file is synced, cut or measured.
int wf_wal_buffer_flush(struct wf_wal_buffer *f);
// Drops what is held. Call it when the transaction has ended: another connection may write there.
void wf_wal_buffer_forget(struct wf_wal_buffer *f);
void wf_wal_buffer_free(struct wf_wal_buffer *f);

#endif
