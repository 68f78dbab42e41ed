// SPDX-License-Identifier: Apache-2.0
// The real env: a libuv loop with its timers and thread pool, and the kernel's clocks and
// randomness.
#ifndef WF_REPLICATION_ENV_UV_H
#define WF_REPLICATION_ENV_UV_H

#include <sys/queue.h>
#include <uv.h>

#include "cluster/replication/io/env.h"

struct wf_env_uv_timer;

// The owner embeds it and keeps it until it is closed.
struct wf_env_uv {
    struct wf_env env; // pass &env to the node
    uv_loop_t *loop;
    uv_check_t check; // runs the timers given to soon(), after the poll phase
    uv_idle_t idle;   // keeps the poll from waiting while such timers exist
    STAILQ_HEAD(, wf_env_uv_timer) soon;
    uint64_t turn;
};

// Sets e up on the loop. Returns WF_OK or fills err.
int wf_env_uv_init(struct wf_env_uv *e, uv_loop_t *loop, struct wf_err *err);

// Closes what init opened. All timers must be stopped and all work done. e is closed after the
// loop's next turn.
void wf_env_uv_close(struct wf_env_uv *e);

#endif
