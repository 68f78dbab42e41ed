// SPDX-License-Identifier: Apache-2.0
// All threads of a running node that have an event loop. They start together, a watchdog looks after
// them, and they end in an order in which nobody waits for one that has gone. Main thread.
#ifndef WF_DAEMON_CREW_H
#define WF_DAEMON_CREW_H

#include "base/telemetry/metrics.h"
#include "daemon/runtime/thread.h"

enum { WF_CREW_MAX = 80 };

struct wf_watchdog;

// The owner embeds it, and lists the threads: first the one on which all others rely.
struct wf_crew {
    struct wf_thread *threads[WF_CREW_MAX];
    unsigned n;
    struct wf_watchdog *watchdog;
};

// Starts all threads, and the watchdog. On failure some may run. word is woken when
// wf_crew_leave() can go on.
int wf_crew_start(struct wf_crew *c, uv_async_t *word, struct wf_metrics *metrics,
                  struct wf_err *err);
void wf_crew_set_tls(struct wf_crew *c, struct wf_tls *tls);
// Goes on with the end. Returns true when nothing is under way any more. Call it to begin, and
// whenever word was woken.
bool wf_crew_leave(struct wf_crew *c);
// Waits until all threads have ended. Requires that wf_crew_leave() has returned true.
// Returns false if a dispensable one is stuck: nothing that it uses may be freed.
bool wf_crew_join(struct wf_crew *c);

#endif
