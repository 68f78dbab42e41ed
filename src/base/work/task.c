// SPDX-License-Identifier: Apache-2.0
#include "base/work/task.h"

#include "base/assert.h"

static void *run_task(void *task)
{
    struct wf_task *t = task;
    WF_WORKING_WITHIN(&t->scope.work, t->scope.limit);
    t->run(t->ctx);
    t->running = false;
    return NULL;
}

int wf_task_start(struct wf_task *t, const struct wf_work *work, enum wf_hang_limit limit,
                  void (*run)(void *ctx), void *ctx)
{
    WF_ASSERT(!t->joinable);
    *t = (struct wf_task){.running = true, .scope = {*work, limit}, .run = run, .ctx = ctx};
    int rc = pthread_create(&t->thread, NULL, run_task, t);
    t->joinable = rc == 0;
    if (rc != 0)
        t->running = false;
    return rc;
}

bool wf_task_ended(struct wf_task *t)
{
    if (t->running)
        return false;
    wf_task_join(t);
    return true;
}

void wf_task_join(struct wf_task *t)
{
    if (t->joinable)
        pthread_join(t->thread, NULL);
    t->joinable = false;
}

int wf_task_detach(void *(*run)(void *ctx), void *ctx)
{
    pthread_t thread;
    int rc = pthread_create(&thread, NULL, run, ctx);
    if (rc == 0)
        pthread_detach(thread);
    return rc;
}
