// SPDX-License-Identifier: Apache-2.0
// Keeps the promise "Next update by" of an incident's status posts. Requires schema 4.
//
// - The promise is that of the newest post that is not withdrawn. An edit keeps it.
// - Its owner is the holder of Communications, or the commander if the holder cannot be paged.
// - The owner is reminded shortly before the time, and paged when it passes. A new owner gets both again.
// - The page ends with the promise. A resolved incident pages nobody, but still reminds.
#ifndef WF_STATE_PROMISE_H
#define WF_STATE_PROMISE_H

#include "state/core/machine.h"

// Has the next tick look at the incident's promise, if it has or had one.
void wf_promise_look(struct wf_op *op, const Wf__Incident *inc);
void wf_promise_fall_due(struct wf_op *op, const char *incident);

// Starts the timers of open incidents after the migration. Promises that have passed by then page nobody.
void wf_promises_migrated(struct wf_op *op);

// Sets the summary's fields about the promise.
void wf_promise_summarize(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                          Wf__CustomerSummary *s);

#endif
