// SPDX-License-Identifier: Apache-2.0
// The way from a thread with a loop to the consensus thread, and through it to the cluster: propose
// a command, ask for a read index, learn that entries were applied. All asks of a turn of the loop
// go together, and so do their answers.
//
// Belongs to the thread that uses it. The consensus thread has the other end (cluster/port/hub.h).
#ifndef WF_PORT_PORT_H
#define WF_PORT_PORT_H

#include "base/mailbox.h"
#include "cluster/port/ask.h"
#include "cluster/port/board.h"

struct wf_hub;

STAILQ_HEAD(wf_asks, wf_ask);

// Somebody who is told when entries were applied. The owner embeds it.
struct wf_subscriber {
    void (*moved)(void *ctx); // may unsubscribe itself
    void *ctx;
    LIST_ENTRY(wf_subscriber) others;
};

struct wf_port {
    struct wf_board *board; // the node's present condition
    struct wf_hub *hub;
    struct wf_mailbox *answers; // each the first of a list
    void (*wake)(void *ctx);
    void *ctx;
    atomic_bool watched; // there are subscribers
    bool sends_pages;    // is woken when board->pages changes; set before the threads run
    // Used by the owner's thread.
    struct wf_asks asks;
    unsigned under_way;
    LIST_HEAD(, wf_subscriber) subscribers;
    // Used by the consensus thread.
    struct wf_asks done;
    LIST_ENTRY(wf_port) others;
};

// Opens a port. Requires that the hub has room, and that the consensus thread does not run yet.
// wake(ctx) is called on that thread when wf_port_receive() has something to do. Returns
// WF_RESOURCE_EXHAUSTED if out of memory.
int wf_port_open(struct wf_port *p, struct wf_hub *hub, void (*wake)(void *ctx), void *ctx);
// Requires that no ask is left, and that the consensus thread has ended or never ran.
void wf_port_close(struct wf_port *p);

// Sends an ask. ask->done is called later, never from here. If WF_PROPOSALS_MAX are under way, or
// ask is NULL (out of memory), the ask is freed and the result is WF_RESOURCE_EXHAUSTED.
//
// Until the cluster has migrated, a command loses its new fields (proto/downgrade.h). A new command,
// or one with a new enum value, is freed and fails with WF_FAILED_PRECONDITION.
int wf_port_ask(struct wf_port *p, struct wf_ask *ask);

// From now on s->moved is called after entries were applied, once for all of a turn, and sometimes
// without a reason. Look at the state after subscribing, not before.
void wf_port_subscribe(struct wf_port *p, struct wf_subscriber *s);
void wf_port_unsubscribe(struct wf_port *p, struct wf_subscriber *s);

// For the thread's loop: call at both ends of a turn, and when woken.
void wf_port_send(struct wf_port *p);
void wf_port_receive(struct wf_port *p);

#endif
