// SPDX-License-Identifier: Apache-2.0
// Returns memory to the system when much of it is no longer needed. The allocator itself keeps all
// memory below the newest block, which is most of it. One loop thread; the work runs on the thread
// pool.
#ifndef WF_DAEMON_HEAP_TRIM_H
#define WF_DAEMON_HEAP_TRIM_H

#include <stdbool.h>
#include <stddef.h>
#include <uv.h>

struct wf_heap_trim {
    uv_loop_t *loop;
    uv_work_t work;
    bool running;
    size_t peak, last; // bytes held: the most since the last trim, and at the last look
};

void wf_heap_trim_init(struct wf_heap_trim *t, uv_loop_t *loop);

// Call once a second. held is the number of bytes that connections and calls hold now. peak is the
// highest number since the last call.
void wf_heap_trim_look(struct wf_heap_trim *t, size_t held, size_t peak);

// Begins a trim, unless one is running.
void wf_heap_trim_now(struct wf_heap_trim *t);

// Returns true if most of the memory is free again and usage is no longer falling. Pure, except for
// the values that it stores in *t.
bool wf_heap_trim_due(struct wf_heap_trim *t, size_t held, size_t peak);

#endif
