// SPDX-License-Identifier: Apache-2.0
// The requests that wait for the thread of degraded mode. Acknowledgements and single alerts pass other senders'
// batches, and each sender's requests stay in order. One thread.
#ifndef WF_DAEMON_SPOOL_QUEUE_H
#define WF_DAEMON_SPOOL_QUEUE_H

#include "cluster/port/port.h"
#include "proto/arena.h"

enum { WF_SPOOL_QUEUE_CLASSES = 509 }; // senders in one class count as one sender

struct wf_spool_queue {
    struct wf_asks express, bulk;
    unsigned in_bulk[WF_SPOOL_QUEUE_CLASSES];
    unsigned passed; // express requests since the last batch
    struct wf_arena arena;
};

void wf_spool_queue_init(struct wf_spool_queue *q);
// Requires that it is empty.
void wf_spool_queue_free(struct wf_spool_queue *q);
// The queue uses the ask's index until it returns the ask.
void wf_spool_queue_add(struct wf_spool_queue *q, struct wf_ask *ask);
// Removes the next request. Returns NULL if there is none.
struct wf_ask *wf_spool_queue_next(struct wf_spool_queue *q);
bool wf_spool_queue_is_empty(const struct wf_spool_queue *q);

#endif
