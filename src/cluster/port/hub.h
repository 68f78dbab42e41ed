// SPDX-License-Identifier: Apache-2.0
// The consensus thread's end of all ports: it takes their asks, sends the answers of a turn
// together, and shows them the board. Consensus thread.
#ifndef WF_PORT_HUB_H
#define WF_PORT_HUB_H

#include "cluster/port/grapevine.h"
#include "cluster/port/port.h"

struct wf_hub {
    struct wf_board board;
    struct wf_grapevine *grapevine; // any thread may use it
    struct wf_mailbox *inbox;       // each the first of a list of asks
    LIST_HEAD(, wf_port) ports;
    unsigned room; // for ports that are not open yet
    // Takes an ask, and calls wf_hub_answer() now or later.
    void (*take)(void *ctx, struct wf_ask *ask);
    void *ctx;
};

// Prepares a hub for that many ports. wake(wake_ctx) is called on any thread when wf_hub_receive()
// has something to do. Returns WF_RESOURCE_EXHAUSTED if out of memory.
int wf_hub_init(struct wf_hub *h, unsigned ports, void (*wake)(void *ctx), void *wake_ctx);
// Requires that all ports are closed.
void wf_hub_destroy(struct wf_hub *h);

void wf_hub_receive(struct wf_hub *h);
// The ask has its answer, which goes back with the others of this turn.
void wf_hub_answer(struct wf_ask *ask);
void wf_hub_send(struct wf_hub *h);
// This node has applied everything up to that index. Wakes the ports with subscribers.
void wf_hub_applied(struct wf_hub *h, uint64_t index);
// Shows the count of changes to pages. If it is another one, wakes the ports that send pages.
void wf_hub_pages(struct wf_hub *h, uint64_t count);

#endif
