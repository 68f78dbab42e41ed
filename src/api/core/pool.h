// SPDX-License-Identifier: Apache-2.0
// Queues for work that is too slow for an API worker's loop, on which alerts arrive. Each queue uses
// one thread of libuv's pool at a time, and has its own reader of the state. Callers are charged for
// the time that their jobs take, and the caller with the smallest recent charge goes next.
// All functions are for the API worker's thread.
#ifndef WF_API_POOL_H
#define WF_API_POOL_H

#include <stdatomic.h>
#include <sys/queue.h>

#include "api/core/api.h"
#include "base/arena.h"

// Separate queues keep one kind of slow work from delaying another.
enum wf_pool_kind {
    WF_POOL_BODIES,   // large or compressed alert bodies
    WF_POOL_LISTS,    // reads of up to a page of rows
    WF_POOL_SCANS,    // reads that may examine every alert
    WF_POOL_SEARCHES, // the event log's search and its index
    WF_POOL_REPORTS,  // reports and plans
    WF_POOL_FILES,    // files that a parser process reads
    WF_POOL_PREVIEWS, // dry runs, for which a person waits before each change
    WF_POOL_KINDS
};

// True for the queues whose jobs can take seconds, so that only a few may wait.
static inline bool wf_pool_is_slow(enum wf_pool_kind kind)
{
    return kind == WF_POOL_SEARCHES || kind == WF_POOL_REPORTS || kind == WF_POOL_FILES ||
           kind == WF_POOL_PREVIEWS;
}

// The owner embeds a job, sets run and done, and keeps it until done() or wf_pool_cancel().
struct wf_pool_job {
    // Runs on the pool. Its result goes into rc, and an error into err.
    int (*run)(struct wf_pool_job *job, struct wf_state_reader *reader, struct wf_arena *arena);
    // Runs on the loop, also if run() was skipped because of stop or an error. Except in
    // WF_POOL_LISTS, the arena and the reader's last response are still valid. May submit jobs.
    void (*done)(struct wf_pool_job *job);
    atomic_bool stop; // the result is no longer needed; run() may check it
    int rc;
    struct wf_err err;

    // For pool.c only.
    struct wf_pool_lane *lane;
    TAILQ_ENTRY(wf_pool_job) others;
    struct wf_work work; // of whoever submitted it
    size_t places;
    wf_mono_ns took;
    bool waiting;
};

struct wf_pool;

struct wf_pool *wf_pool_new(struct wf_api *api, enum wf_pool_kind kind); // NULL: out of memory
// Requires that the queue is idle.
void wf_pool_free(struct wf_pool *p);

// Adds a job that takes so many places while it waits. Returns false if memory runs out, or if the
// caller would have more places than are left for others.
bool wf_pool_submit(struct wf_pool *p, struct wf_pool_job *job, uint64_t caller, size_t places);
// Removes a waiting job and returns true: done() is then not called. Otherwise sets stop.
bool wf_pool_cancel(struct wf_pool_job *job);

bool wf_pool_has_waiting(const struct wf_pool *p);
bool wf_pool_is_running(const struct wf_pool *p);

#endif
