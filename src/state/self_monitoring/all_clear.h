// SPDX-License-Identifier: Apache-2.0
// Sends one quiet message to each person who was paged with "Watchfire needs you" (distress.h), when the trouble is over.
// From schema 9.
//
// - A lost quorum or a stall is over when the cluster has merged the page, and still runs its timers some seconds later.
// - A crash on a log entry is over when the server that reported it is back, or has been removed.
#ifndef WF_STATE_PAGING_DELIVERY_ALL_CLEAR_H
#define WF_STATE_PAGING_DELIVERY_ALL_CLEAR_H

#include "state/core/machine.h"

// Call when the cluster makes or merges such a page. crashed: the server that a log entry has crashed, or "".
void wf_all_clear_expect(struct wf_op *op, const Wf__Page *p, wf_unix_ms made, const char *crashed);

// The handler of WF_DUE_ALL_CLEAR.
void wf_all_clear_fall_due(struct wf_op *op, const char *user);

#endif
