// SPDX-License-Identifier: Apache-2.0
// Closes the spool while a quorum recovery on another server takes it over. A closed spool refuses alerts,
// alert actions and posts, so that their senders retry or use another server. Paging continues. The spool
// opens again by itself, because the recovery may be abandoned.
#ifndef WF_GASP_CLOSING_H
#define WF_GASP_CLOSING_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/result.h"

struct wf_gasp;

// Part of struct wf_gasp. Starts as zeros.
struct wf_gasp_closing {
    _Atomic uint64_t until; // in monotonic nanoseconds
    atomic_bool unwritten;  // the spool file may lack an accepted request
    bool admitted;          // a request was admitted since the last wf_gasp_note_written()
    uint64_t needed;        // the file has all accepted requests once it has this record
};

// Any thread. Closes the spool for ms from now. Returns true if the spool file has every request that was
// accepted, and otherwise must be called again.
bool wf_gasp_close(struct wf_gasp *g, unsigned ms);
// Any thread.
bool wf_gasp_is_closed(const struct wf_gasp *g);

// For the owner, before it gives a request's packed Command to wf_gasp_take(). Fails if the spool is closed.
int wf_gasp_admit(struct wf_gasp *g, struct wf_bytes command, struct wf_err *err);
// For the owner, in each turn: the numbers of the last record that it has queued, and has synced.
void wf_gasp_note_written(struct wf_gasp *g, uint64_t queued, uint64_t synced);

#endif
