// SPDX-License-Identifier: Apache-2.0
// One page of a list, newest first: at most the requested number of rows, and no more bytes than a
// client can receive.
#ifndef WF_STATE_PAGE_H
#define WF_STATE_PAGE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

#include "base/result.h"
#include "proto/arena.h"

// Each row has a key, and a page has the rows with keys less than below. A query asks for one row
// more than the page has, to find out whether another page follows.
struct wf_page {
    uint32_t size; // maximum number of rows
    int64_t below; // INT64_MAX: the first page
    uint32_t n;    // number of rows in the page
    size_t bytes;  // total size of its rows
    int64_t last;  // key of the last row
    bool more;     // a row did not fit, so another page follows
};

// Begins a page with the requested size and token; 0 and "" are the defaults. Returns
// INVALID_ARGUMENT with reason OUT_OF_RANGE or BAD_PAGE_TOKEN if they are wrong.
int wf_page_begin(struct wf_page *p, uint32_t size, const char *token, struct wf_err *err);

// Adds a row. False if it does not fit, which ends the page. The first row always fits.
bool wf_page_take(struct wf_page *p, const ProtobufCMessage *row, int64_t key);

// Returns the next page's token, in the arena; "" after the last page.
char *wf_page_next(const struct wf_page *p, struct wf_arena *a);

#endif
