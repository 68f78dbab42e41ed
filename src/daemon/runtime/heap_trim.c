// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/heap_trim.h"

#include <malloc.h>

#include "base/assert.h"

enum { MUCH = 16 * 1024 * 1024 }; // less is not worth the work

void wf_heap_trim_init(struct wf_heap_trim *t, uv_loop_t *loop)
{
    *t = (struct wf_heap_trim){.loop = loop};
}

bool wf_heap_trim_due(struct wf_heap_trim *t, size_t held, size_t peak)
{
    bool quiet = held >= t->last - t->last / 8;
    t->last = held;
    if (peak > t->peak)
        t->peak = peak;
    if (!quiet || t->peak < MUCH || held > t->peak / 2)
        return false;
    t->peak = held;
    return true;
}

static void run(uv_work_t *work)
{
    (void)work;
    (void)malloc_trim(0);
}

static void done(uv_work_t *work, int status)
{
    struct wf_heap_trim *t = work->data;
    WF_ASSERT(status == 0 && t->running);
    t->running = false;
}

void wf_heap_trim_look(struct wf_heap_trim *t, size_t held, size_t peak)
{
    if (!t->running && wf_heap_trim_due(t, held, peak))
        wf_heap_trim_now(t);
}

void wf_heap_trim_now(struct wf_heap_trim *t)
{
    WF_ASSERT(t->loop);
    if (t->running)
        return;
    t->running = true;
    t->work.data = t;
    int rc = uv_queue_work(t->loop, &t->work, run, done);
    WF_ASSERT(rc == 0);
}
