// SPDX-License-Identifier: Apache-2.0
// Runs a function that may block on a temporary thread. A task belongs to the thread that starts it.
#ifndef WF_BASE_TASK_H
#define WF_BASE_TASK_H

#include <pthread.h>
#include <stdatomic.h>

#include "base/work/work.h"

// The owner embeds it, with zeros, and may start it again after it has ended.
struct wf_task {
    pthread_t thread;
    bool joinable;
    atomic_bool running;
    struct wf_work_scope scope;
    void (*run)(void *ctx);
    void *ctx;
};

// Calls run(ctx) on a new thread, whose crashes and hangs are blamed on work. Returns 0, or an errno
// value: the task has then ended without running.
int wf_task_start(struct wf_task *t, const struct wf_work *work, enum wf_hang_limit limit,
                  void (*run)(void *ctx), void *ctx);
// Returns false while the task runs. After true, the owner may use what run() has written.
bool wf_task_ended(struct wf_task *t);
// Waits until the task has ended.
void wf_task_join(struct wf_task *t);

// Starts a thread that nobody waits for, so it cannot delay an exit. It names its own work, if any.
// Returns 0 or an errno value.
int wf_task_detach(void *(*run)(void *ctx), void *ctx);

#endif
