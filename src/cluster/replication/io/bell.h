// SPDX-License-Identifier: Apache-2.0
// Wakes a loop from other threads, with an eventfd. uv_async_t does the same, but its loop spins
// until the sender has left uv_async_send(). A woken thread mostly takes the sender's core, so that
// happened once for each write.
#ifndef WF_REPLICATION_BELL_H
#define WF_REPLICATION_BELL_H

#include <stdatomic.h>
#include <uv.h>

#include "base/result.h"

// The owner embeds it.
struct wf_bell {
    uv_poll_t poll;
    int fd;
    atomic_bool rung; // and not heard yet
    void (*heard)(void *ctx), (*stopped)(void *ctx);
    void *ctx;
};

// heard(ctx) runs on the loop after a ring, once for all rings since the last time. It sees what
// their threads wrote before.
int wf_bell_open(struct wf_bell *b, uv_loop_t *loop, void (*heard)(void *ctx), void *ctx,
                 struct wf_err *err);
// Any thread, until wf_bell_close().
void wf_bell_ring(struct wf_bell *b);
// On the loop. Nothing is heard any more. stopped(ctx) runs when the loop has let go; it may be NULL.
void wf_bell_stop(struct wf_bell *b, void (*stopped)(void *ctx));
// Call when it has stopped and nobody rings any more.
void wf_bell_close(struct wf_bell *b);

#endif
