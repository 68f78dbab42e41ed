// SPDX-License-Identifier: Apache-2.0
// Passes the pages of a database to a callback, without writing a copy. Any thread.
#ifndef WF_VFS_PAGE_STREAM_H
#define WF_VFS_PAGE_STREAM_H

#include <sqlite3.h>
#include <stddef.h>
#include <stdint.h>

#include "base/result.h"

typedef int wf_page_fn(void *ctx, const uint8_t *page, size_t size, uint64_t offset,
                       struct wf_err *err);

// Calls each once per page, in order, except that the page at offset 0 comes last. Together the
// pages are a database with checksums that needs no WAL.
//
// from must have checksums and be in a read transaction. Returns the callback's error, or DATA_LOSS
// with reason STATE_DAMAGED if a page is damaged.
int wf_page_stream(sqlite3 *from, wf_page_fn *each, void *ctx, struct wf_err *err);

#endif
