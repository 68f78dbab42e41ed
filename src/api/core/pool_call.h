// SPDX-License-Identifier: Apache-2.0
// An RPC whose response is computed and encoded on the pool (api/core/pool.h). API worker thread.
#ifndef WF_API_POOL_CALL_H
#define WF_API_POOL_CALL_H

#include "api/core/pool.h"
#include "api/core/read.h"

// The first member of a block from calloc(), which is freed with the call.
struct wf_pool_call {
    struct wf_pool_job job; // must be first; the owner sets run and done
    struct wf_api *api;
    struct wf_call *call;
    struct wf_read_info info;
    struct wf_buf response; // for wf_call_encode()
    uint64_t access;        // the board's access value before the caller was checked
};

// Queues the call, which has just been authorized. Takes c over. If c is NULL or the caller's share of
// the queue is full, refuses the call and returns false.
bool wf_pool_call_submit(struct wf_api *api, enum wf_pool_kind kind, struct wf_pool_call *c,
                         struct wf_call *call, const struct wf_principal *who,
                         const Wf__ReadInfo *info);

// For done(). Returns true if the job has succeeded and the caller may still have its result.
// Otherwise the call is over afterwards.
bool wf_pool_call_check(struct wf_pool_call *c);
// A done() that checks the call and sends its response, unless it is over. May free the job.
void wf_pool_call_done(struct wf_pool_job *job);

#endif
