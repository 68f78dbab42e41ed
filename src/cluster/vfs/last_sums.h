// SPDX-License-Identifier: Apache-2.0
// The checksum with which each page of a database was last written, in the file DATABASE-sums. A page
// whose write the disk has lost fits its own checksum, but not this one (decision 0016).
//
// Only a database with a write-ahead log has the file. A crash can leave a page and its entry apart. But
// then the log still has that page, since both files are synced before the log begins anew.
//
// One for each connection. Results are SQLite's.
#ifndef WF_VFS_LAST_SUMS_H
#define WF_VFS_LAST_SUMS_H

#include <sqlite3.h>
#include <stdint.h>

enum { WF_PAGE_SUM = 8 };

struct wf_last_sums;

// flags are those of the write-ahead log, so that the file gets the database's owner and mode.
int wf_last_sums_open(struct wf_last_sums **out, sqlite3_vfs *vfs, const char *database, int flags);

// The others do nothing for NULL. Pages count from 0.
void wf_last_sums_close(struct wf_last_sums *s);
// The sum may wait for those of its neighbours. Flush before a check, a sync or the close, and before another
// connection may put. A flush that fails drops what has waited.
int wf_last_sums_put(struct wf_last_sums *s, sqlite3_int64 page, const uint8_t sum[WF_PAGE_SUM]);
int wf_last_sums_flush(struct wf_last_sums *s);
// Returns SQLITE_IOERR_DATA if the page was last written with another checksum. A page without an entry passes.
int wf_last_sums_check(struct wf_last_sums *s, sqlite3_int64 page, const uint8_t sum[WF_PAGE_SUM]);
int wf_last_sums_sync(struct wf_last_sums *s, int flags);

#endif
