// SPDX-License-Identifier: Apache-2.0
// Carries out dispatches, and never blocks its loop. HTTP runs on the loop. Each mail and each program
// has a thread of its own (decision 0055). The loop's thread.
#ifndef WF_NOTIFY_COURIER_H
#define WF_NOTIFY_COURIER_H

#include <uv.h>

#include "delivery/notify/dispatch.h"

struct wf_courier;
struct wf_trip;

// ca names a file of more CAs, or is NULL; it must outlive the courier. NULL: out of memory.
struct wf_courier *wf_courier_new(uv_loop_t *loop, const char *ca);
// Ends all trips without a call of done, and waits for their threads. The loop frees the rest.
void wf_courier_close(struct wf_courier *c);

// Starts a dispatch that may take ms, which is not 0. done is called once, later; then the trip is
// gone. Returns NULL if out of memory or of threads.
typedef void wf_trip_fn(void *ctx, const struct wf_dispatch_end *end);
struct wf_trip *wf_courier_send(struct wf_courier *c, const struct wf_dispatch *e, unsigned ms,
                                wf_trip_fn *done, void *ctx);
// Keeps the message back if it has not left yet. done is still called.
void wf_trip_call_off(struct wf_trip *t);

#endif
