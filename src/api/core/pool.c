// SPDX-License-Identifier: Apache-2.0
#include "api/core/pool.h"

#include <stdlib.h>

#include "api/core/context.h"
#include "base/assert.h"
#include "base/budget.h"
#include "base/work/work.h"

// A busy loop collects results only every few milliseconds, so short jobs go to the pool together.
// Those that have not started after BATCH_MS return to the queue.
enum { BATCH_MAX = 64, BATCH_MS = 2 };
// Callers share a charge if their hashes collide. A charge is forgotten after CHARGE_MS at most.
enum { BUCKETS = 251, CHARGE_MS = 10000 };
static const wf_mono_ns MS = 1000000;

// A caller with jobs.
struct wf_pool_lane {
    TAILQ_ENTRY(wf_pool_lane) others;
    TAILQ_HEAD(, wf_pool_job) waiting;
    struct wf_pool *pool;
    uint64_t caller;
    size_t places; // of the waiting jobs
    unsigned jobs; // waiting or in the batch
};

struct wf_pool {
    struct wf_api *api;
    TAILQ_HEAD(, wf_pool_lane) lanes;
    struct wf_budget places;
    wf_mono_ns charged_until[BUCKETS];
    enum wf_pool_kind kind;
    unsigned batch_max;
    bool running;
    uv_work_t work;
    // These belong to the pool's thread while it runs.
    struct wf_pool_job *batch[BATCH_MAX];
    unsigned n, finished;
    struct wf_state_reader *reader; // the first job opens it, and initialises the arena
    struct wf_arena arena;
};

struct wf_pool *wf_pool_new(struct wf_api *api, enum wf_pool_kind kind)
{
    struct wf_pool *p = calloc(1, sizeof *p);
    if (!p)
        return NULL;
    p->api = api;
    p->kind = kind;
    p->work.data = p;
    p->places.max = wf_pool_is_slow(kind) ? WF_SEARCHES_MAX : WF_CALLS_WAITING;
    p->batch_max = kind == WF_POOL_LISTS ? BATCH_MAX : 1;
    TAILQ_INIT(&p->lanes);
    return p;
}

void wf_pool_free(struct wf_pool *p)
{
    if (!p)
        return;
    WF_ASSERT(!p->running && TAILQ_EMPTY(&p->lanes));
    if (p->reader)
        wf_arena_free(&p->arena);
    wf_state_reader_close(p->reader);
    free(p);
}

bool wf_pool_has_waiting(const struct wf_pool *p)
{
    return p->places.used > 0;
}

bool wf_pool_is_running(const struct wf_pool *p)
{
    return p->running;
}

// --- on the pool ---------------------------------------------------------------------------------

static int run_job(struct wf_pool *p, struct wf_pool_job *job)
{
    if (atomic_load(&job->stop))
        return wf_fail(&job->err, WF_CANCELLED, "the request was cancelled");
    bool slow = wf_pool_is_slow(p->kind);
    WF_WORKING_WITHIN(&job->work, slow ? WF_HANG_SLOW : WF_HANG_THREAD);
    if (!p->reader) {
        int rc = wf_state_reader_open(&p->reader, p->api->o.state, &job->err);
        if (rc != WF_OK)
            return rc;
        wf_arena_init_sure(&p->arena);
    }
    return job->run(job, p->reader, &p->arena);
}

static void run_batch(uv_work_t *work)
{
    struct wf_pool *p = work->data;
    wf_mono_ns began = uv_hrtime(), last = began;
    for (p->finished = 0; p->finished < p->n && last - began < BATCH_MS * MS; p->finished++) {
        struct wf_pool_job *job = p->batch[p->finished];
        job->rc = run_job(p, job);
        job->took = uv_hrtime() - last;
        last += job->took;
    }
}

// --- on the loop ---------------------------------------------------------------------------------

static void set_waiting(struct wf_pool_job *job, bool waiting)
{
    struct wf_pool_lane *lane = job->lane;
    job->waiting = waiting;
    wf_budget_move(&lane->pool->places, &lane->places, waiting ? 0 : job->places,
                   waiting ? job->places : 0);
}

static void leave_lane(struct wf_pool_job *job)
{
    struct wf_pool_lane *lane = job->lane;
    job->lane = NULL;
    if (--lane->jobs > 0)
        return;
    TAILQ_REMOVE(&lane->pool->lanes, lane, others);
    free(lane);
}

static wf_mono_ns *charge_of(struct wf_pool_lane *lane)
{
    return &lane->pool->charged_until[lane->caller % BUCKETS];
}

// Callers without a charge take turns.
static struct wf_pool_job *take_next(struct wf_pool *p, wf_mono_ns now)
{
    struct wf_pool_lane *lane, *best = NULL;
    TAILQ_FOREACH(lane, &p->lanes, others)
    {
        if (lane->places > 0 && (!best || MAX(*charge_of(lane), now) < *charge_of(best)))
            best = lane;
    }
    WF_ASSERT(best);
    struct wf_pool_job *job = TAILQ_FIRST(&best->waiting);
    TAILQ_REMOVE(&best->waiting, job, others);
    set_waiting(job, false);
    TAILQ_REMOVE(&p->lanes, best, others);
    TAILQ_INSERT_TAIL(&p->lanes, best, others);
    return job;
}

static void start_batch(struct wf_pool *p);

static void on_batch_done(uv_work_t *work, int status)
{
    struct wf_pool *p = work->data;
    wf_mono_ns now = uv_hrtime();
    (void)status; // the work is never cancelled
    while (p->n > p->finished) {
        struct wf_pool_job *job = p->batch[--p->n];
        TAILQ_INSERT_HEAD(&job->lane->waiting, job, others);
        set_waiting(job, true);
    }
    for (unsigned i = 0; i < p->n; i++) {
        struct wf_pool_job *job = p->batch[i];
        wf_mono_ns *until = charge_of(job->lane);
        *until = MIN(MAX(*until, now) + WF_POOL_SHARE * job->took, now + CHARGE_MS * MS);
        leave_lane(job);
        WF_WORKING_ON(&job->work);
        job->done(job);
    }
    if (p->reader)
        wf_arena_reset(&p->arena);
    p->running = false;
    p->api->jobs--;
    start_batch(p);
}

static void start_batch(struct wf_pool *p)
{
    if (p->running || !wf_pool_has_waiting(p))
        return;
    wf_mono_ns now = uv_hrtime();
    for (p->n = 0; p->n < p->batch_max && wf_pool_has_waiting(p); p->n++)
        p->batch[p->n] = take_next(p, now);
    p->running = true;
    p->api->jobs++;
    int rc = uv_queue_work(p->api->o.loop, &p->work, run_batch, on_batch_done);
    WF_ASSERT(rc == 0);
}

bool wf_pool_submit(struct wf_pool *p, struct wf_pool_job *job, uint64_t caller, size_t places)
{
    struct wf_pool_lane *lane = TAILQ_FIRST(&p->lanes);
    WF_ASSERT(places > 0 && !job->lane);
    while (lane && lane->caller != caller)
        lane = TAILQ_NEXT(lane, others);
    if (!wf_budget_room(&p->places, lane ? lane->places : 0, places))
        return false;
    if (!lane) {
        if (!(lane = malloc(sizeof *lane)))
            return false;
        *lane = (struct wf_pool_lane){.pool = p, .caller = caller};
        TAILQ_INIT(&lane->waiting);
        TAILQ_INSERT_TAIL(&p->lanes, lane, others);
    }
    lane->jobs++;
    job->lane = lane;
    job->places = places;
    job->work = wf_work_current();
    atomic_store(&job->stop, false);
    TAILQ_INSERT_TAIL(&lane->waiting, job, others);
    set_waiting(job, true);
    start_batch(p);
    return true;
}

bool wf_pool_cancel(struct wf_pool_job *job)
{
    atomic_store(&job->stop, true);
    if (!job->waiting)
        return false;
    TAILQ_REMOVE(&job->lane->waiting, job, others);
    set_waiting(job, false);
    leave_lane(job);
    return true;
}
