// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/io/env_uv.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/assert.h"
#include "base/memory.h"

// The libuv timer behind a struct wf_timer, from its first use until it is stopped.
struct wf_env_uv_timer {
    uv_timer_t timer;
    struct wf_timer *owner; // NULL: stopped and about to be freed
    bool asked;             // in the list of timers that fire soon
    uint64_t turn;          // the turn in which soon() was called
    STAILQ_ENTRY(wf_env_uv_timer) next;
};

static wf_mono_ns env_mono_ns(void *ctx)
{
    (void)ctx;
    return wf_clock_mono_ns();
}

static wf_unix_ms env_unix_ms(void *ctx)
{
    (void)ctx;
    return wf_clock_unix_ms();
}

static uint64_t env_random(void *ctx, uint64_t min, uint64_t max)
{
    (void)ctx;
    WF_ASSERT(min <= max);
    uint64_t range = max - min + 1, v;
    // Reject values above the last whole multiple of range: they would make some results more
    // likely.
    uint64_t end = range ? UINT64_MAX - UINT64_MAX % range : UINT64_MAX;
    do {
        ssize_t n;
        do
            n = getrandom(&v, sizeof v, 0);
        while (n < 0 && errno == EINTR);
        WF_ASSERT(n == sizeof v);
    } while (range && v >= end);
    return range ? min + v % range : v;
}

// --- timers --------------------------------------------------------------------------------------

static void on_timer(uv_timer_t *timer)
{
    struct wf_env_uv_timer *t = timer->data;
    t->owner->fire(t->owner->arg);
}

static void free_timer(uv_handle_t *handle)
{
    free(handle->data);
}

static struct wf_env_uv_timer *timer_of(struct wf_env_uv *e, struct wf_timer *owner)
{
    struct wf_env_uv_timer *t = owner->impl;
    if (t)
        return t;
    // Without a timer a node cannot even stop in order.
    t = wf_need(calloc(1, sizeof *t), "a timer");
    int rc = uv_timer_init(e->loop, &t->timer);
    WF_ASSERT(rc == 0);
    t->timer.data = t;
    t->owner = owner;
    owner->impl = t;
    return t;
}

static void env_timer_start(void *ctx, struct wf_timer *owner, uint64_t first_ms,
                            uint64_t repeat_ms)
{
    struct wf_env_uv *e = ctx;
    struct wf_env_uv_timer *t = timer_of(e, owner);
    uv_update_time(e->loop); // after a long turn the timer would otherwise fire early
    int rc = uv_timer_start(&t->timer, on_timer, first_ms, repeat_ms);
    WF_ASSERT(rc == 0);
}

static void env_timer_stop(void *ctx, struct wf_timer *owner)
{
    struct wf_env_uv *e = ctx;
    struct wf_env_uv_timer *t = owner->impl;
    if (!t)
        return;
    if (t->asked)
        STAILQ_REMOVE(&e->soon, t, wf_env_uv_timer, next);
    owner->impl = NULL;
    t->owner = NULL;
    uv_close((uv_handle_t *)&t->timer, free_timer);
}

// --- soon ----------------------------------------------------------------------------------------

static void on_idle(uv_idle_t *idle)
{
    (void)idle; // an active idle handle is all that is needed
}

// Fires the timers that were requested before this turn. Requests made meanwhile wait for the next
// turn.
static void on_check(uv_check_t *check)
{
    struct wf_env_uv *e = check->data;
    e->turn++;
    while (!STAILQ_EMPTY(&e->soon) && STAILQ_FIRST(&e->soon)->turn != e->turn) {
        struct wf_env_uv_timer *t = STAILQ_FIRST(&e->soon);
        STAILQ_REMOVE_HEAD(&e->soon, next);
        t->asked = false;
        t->owner->fire(t->owner->arg);
    }
    if (STAILQ_EMPTY(&e->soon)) {
        uv_check_stop(&e->check);
        uv_idle_stop(&e->idle);
    }
}

static void env_soon(void *ctx, struct wf_timer *owner)
{
    struct wf_env_uv *e = ctx;
    struct wf_env_uv_timer *t = timer_of(e, owner);
    if (t->asked)
        return;
    t->asked = true;
    t->turn = e->turn;
    STAILQ_INSERT_TAIL(&e->soon, t, next);
    int rc = uv_check_start(&e->check, on_check) | uv_idle_start(&e->idle, on_idle);
    WF_ASSERT(rc == 0);
}

// --- work ----------------------------------------------------------------------------------------

static void on_work(uv_work_t *req)
{
    struct wf_env_work *w = req->data;
    w->run(w->arg);
}

static void on_work_done(uv_work_t *req, int status)
{
    struct wf_env_work *w = req->data;
    WF_ASSERT(status == 0); // work is never cancelled
    w->impl = NULL;
    free(req);
    w->done(w->arg);
}

static void env_work(void *ctx, struct wf_env_work *w)
{
    struct wf_env_uv *e = ctx;
    WF_ASSERT(!w->impl);
    uv_work_t *req = wf_need(calloc(1, sizeof *req), "work on the pool");
    req->data = w;
    w->impl = req;
    int rc = uv_queue_work(e->loop, req, on_work, on_work_done);
    WF_ASSERT(rc == 0);
}

// --- life ----------------------------------------------------------------------------------------

int wf_env_uv_init(struct wf_env_uv *e, uv_loop_t *loop, struct wf_err *err)
{
    memset(e, 0, sizeof *e);
    e->loop = loop;
    STAILQ_INIT(&e->soon);
    e->env = (struct wf_env){
        .ctx = e,
        .mono_ns = env_mono_ns,
        .unix_ms = env_unix_ms,
        .random = env_random,
        .timer_start = env_timer_start,
        .timer_stop = env_timer_stop,
        .soon = env_soon,
        .work = env_work,
        .files = &wf_files_posix,
    };
    int rc = uv_check_init(loop, &e->check) | uv_idle_init(loop, &e->idle);
    if (rc != 0)
        return wf_fail(err, WF_INTERNAL, "cannot set up the loop: %s", uv_strerror(rc));
    e->check.data = e;
    return WF_OK;
}

void wf_env_uv_close(struct wf_env_uv *e)
{
    WF_ASSERT(STAILQ_EMPTY(&e->soon));
    uv_close((uv_handle_t *)&e->check, NULL);
    uv_close((uv_handle_t *)&e->idle, NULL);
}
