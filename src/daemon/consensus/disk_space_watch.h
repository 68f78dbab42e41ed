// SPDX-License-Identifier: Apache-2.0
// Watches the free disk space of a running node. Reads it every WF_DISK_LOOK_MS on the thread pool,
// because a disk that hangs blocks the reading thread. Logs when space becomes low and when there
// is enough again. While the disk hangs, the last result stays valid. Consensus thread.
#ifndef WF_DAEMON_DISK_SPACE_WATCH_H
#define WF_DAEMON_DISK_SPACE_WATCH_H

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

#include "base/result.h"
#include "base/telemetry/metrics.h"
#include "daemon/runtime/disk_forecast.h"

// The owner embeds it and keeps it until the loop has nothing left to do.
struct wf_disk_space_watch {
    uv_loop_t *loop;
    const char *dir;
    bool low, failed;
    bool running, looked;
    uint64_t looked_ms; // when the last look started
    uv_work_t work;
    uint64_t bytes; // the free space it found
    int rc;
    struct wf_err err;
    struct wf_disk_metrics metric;
    // The pool's, during a look.
    bool forecasts;
    const _Atomic uint64_t *backups_need;
    struct wf_disk_forecast forecast;
};

void wf_disk_space_watch_init(struct wf_disk_space_watch *w, uv_loop_t *loop, const char *dir,
                              struct wf_metrics *metrics);

// Call before the first look. Has the watch keep a history in the directory, and tell the doctor when the disk is
// filling up. backups_need is the free space that backups need, 0 until that is known; NULL: the node makes none.
void wf_disk_space_watch_forecast(struct wf_disk_space_watch *w,
                                  const _Atomic uint64_t *backups_need);

// Call often. Starts a look when it is time. Returns true if the last look found too little space.
bool wf_disk_space_watch_look(struct wf_disk_space_watch *w);

// Handle the result of a look: store it, log changes and update the metrics.
// wf_disk_space_watch_look() causes this call. Public for tests.
void wf_disk_space_watch_seen(struct wf_disk_space_watch *w, int rc, uint64_t bytes,
                              const struct wf_err *err);

#endif
