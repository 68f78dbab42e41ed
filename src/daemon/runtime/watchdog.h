// SPDX-License-Identifier: Apache-2.0
// A thread that notices when an event loop no longer turns. It logs and counts this, and stops
// feeding systemd's watchdog.
#ifndef WF_DAEMON_WATCHDOG_H
#define WF_DAEMON_WATCHDOG_H

#include "base/telemetry/metrics.h"
#include "daemon/runtime/thread.h"

struct wf_watchdog;

// A loop is stuck after stuck_ms without a beat. Returns NULL if out of memory or threads.
struct wf_watchdog *wf_watchdog_start(struct wf_thread *const *threads, unsigned n,
                                      unsigned stuck_ms, struct wf_metrics *metrics);
void wf_watchdog_stop(struct wf_watchdog *w);

#endif
