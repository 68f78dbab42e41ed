// SPDX-License-Identifier: Apache-2.0
// Stores what a job has received from a provider, such as a button press: in the cluster's log, or else
// in this node's spool. api/core/visit.h does the same for HTTP requests. API worker thread.
#ifndef WF_API_JOBS_COMMIT_H
#define WF_API_JOBS_COMMIT_H

#include "api/core/spooling.h"
#include "proto/arena.h"

struct wf_commit {
    int command_case; // of Command.request
    const void *request;
    Wf__Signer *signer; // may be NULL
    uint64_t sender;    // whose share of the disk reserve it uses
    // Called once, possibly before wf_commit_or_spool() returns. result is NULL if the command was
    // not stored. The arena does not fail, and lasts for the call.
    void (*done)(void *ctx, const Wf__Result *result, struct wf_arena *arena);
    void *ctx; // done() gets a copy
    size_t ctx_size;
};

// The worker does not close before done() has been called.
void wf_commit_or_spool(struct wf_api *api, const struct wf_commit *commit);

// True if such a command goes to the spool without trying the cluster.
bool wf_spools_at_once(const struct wf_api *api, int command_case, const void *request);

// Words the result of an AnswerCommand or ButtonCommand, also a refusal. NULL if it has no text.
const char *wf_answer_text(struct wf_arena *arena, const Wf__Result *result);

#endif
