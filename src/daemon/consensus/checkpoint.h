// SPDX-License-Identifier: Apache-2.0
// Copies the WAL of the state back into the database file, on the thread pool, often and in small
// steps. The writer then never has to do this itself, and the WAL stays at a few megabytes.
// Consensus thread.
#ifndef WF_DAEMON_CHECKPOINT_H
#define WF_DAEMON_CHECKPOINT_H

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

#include "base/telemetry/log_limit.h"
#include "base/telemetry/metrics.h"
#include "state/state.h"

// The owner embeds it and keeps it until no checkpoint is running.
struct wf_checkpoint {
    uv_loop_t *loop;
    const char *dir; // of the state
    char wal[4096];
    bool running;
    uint64_t pages;   // written since the last checkpoint started
    uint64_t done_ms; // when the last checkpoint started
    uint64_t access;  // wf_state_access() then
    uv_work_t work;
    struct wf_seldom failures; // used by the pool thread during a checkpoint
    struct wf_checkpoint_metrics metric;
};

void wf_checkpoint_init(struct wf_checkpoint *c, uv_loop_t *loop, const char *dir,
                        struct wf_metrics *metrics);

// Start a checkpoint if it is worth it and none is running. Call this a few times per second.
void wf_checkpoint_look(struct wf_checkpoint *c, struct wf_state *state);

#endif
