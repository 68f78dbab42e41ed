// SPDX-License-Identifier: Apache-2.0
// Zeroes the unused bytes of SQLite pages. Even with secure_delete, SQLite leaves copies of rows
// between a page's cells when it moves rows to another page. Any thread.
#ifndef WF_VFS_SLACK_H
#define WF_VFS_SLACK_H

#include <sqlite3.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

// A b-tree page is recognised by its first byte. Other pages begin with a page number, which could
// be mistaken for it from twice this many pages on.
enum { WF_SLACK_PAGES_MAX = 1 << 24 };

// Zeroes the unallocated space and the free blocks of a b-tree page, and leaves other pages alone.
// usable is the page size without the checksum. The database must not use auto_vacuum.
void wf_slack_zero_page(uint8_t *page, size_t usable);

// Does that to a whole database file, and zeroes its free pages. conn must use wf_sums_vfs() and be
// in a read transaction that began with an empty WAL: checkpoints then leave the file alone, while
// other connections go on reading and writing. Returns SQLITE_INTERRUPT once *stop is set.
int wf_slack_zero_file(sqlite3 *conn, const atomic_bool *stop);

#endif
