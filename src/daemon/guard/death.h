// SPDX-License-Identifier: Apache-2.0
// Records why the process dies, in which work and where (daemon/guard/history.h).
#ifndef WF_DAEMON_GUARD_DEATH_H
#define WF_DAEMON_GUARD_DEATH_H

#include "base/work/crash_table.h"
#include "base/work/workers.h"

// Records fatal signals and failed allocations from now on.
void wf_death_watch(void);
// Ends the process because of that thread, with the thread's stack trace.
_Noreturn void wf_death_abort(const struct wf_worker *worker, enum wf_crash_cause cause);

#endif
