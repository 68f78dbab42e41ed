// SPDX-License-Identifier: Apache-2.0
// A bounded queue from many threads to one. Threads exchange messages this way instead of sharing
// locks. A callback wakes the receiver, normally with a bell.
//
// The owner creates the queue before the threads start and frees it after they end. Items are
// pointers; a sent item belongs to the receiver.
#ifndef WF_BASE_MAILBOX_H
#define WF_BASE_MAILBOX_H

#include <stdbool.h>
#include <stddef.h>

struct wf_mailbox;

// Creates a queue of at most capacity items. Calls wake(ctx) when an item enters an empty queue (on
// the sender's thread) and when items remain after a receive. NULL if out of memory.
struct wf_mailbox *wf_mailbox_new(size_t capacity, void (*wake)(void *ctx), void *ctx);

// Frees the queue. The owner empties it first, so that no item leaks.
void wf_mailbox_free(struct wf_mailbox *m);

// Sends an item. Returns WF_OK, or WF_RESOURCE_EXHAUSTED if the queue is full: then the item
// still belongs to the caller.
int wf_mailbox_send(struct wf_mailbox *m, void *item);

// Moves up to max items into out, in the order sent, and returns their number. Receiver's thread
// only.
size_t wf_mailbox_receive(struct wf_mailbox *m, void **out, size_t max);

// Returns the number of queued items, for metrics.
size_t wf_mailbox_depth(struct wf_mailbox *m);

#endif
