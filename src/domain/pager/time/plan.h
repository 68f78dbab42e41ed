// SPDX-License-Identifier: Apache-2.0
// A layer's turns as they travel and are kept: how long each is, and who has it. Hand-overs are at
// whole minutes. Pure functions, any thread.
#ifndef WF_PAGER_PLAN_H
#define WF_PAGER_PLAN_H

#include "domain/pager/time/timeline.h"
#include "watchfire/internal/v1/command.pb-c.h"

enum { WF_MINUTE_MS = 60000 };

// Write the turns between two times (whole minutes). Each step of *t has at most one person. Both
// arrays have room for t->n + 1 numbers. Returns how many there are.
size_t wf_plan_write(const struct wf_timeline *t, wf_unix_ms from, wf_unix_ms until,
                     uint32_t *minutes, uint32_t *users);

// Append turns that begin at that time to *t, which is not longer. User i is person[i]; NULL: i.
void wf_plan_read(const Wf__PlannedLayer *layer, wf_unix_ms from, const uint8_t *person,
                  struct wf_timeline *t);

// True if the plan has what those layers need: users that there are, and as many minutes as there
// are between its ends. Else it must not be read.
bool wf_plan_fits(const Wf__SchedulePlan *plan, size_t n_layers, Wf__Layer *const *layers);

// The most handoffs in the plan of a schedule with that many layers.
size_t wf_plan_handoffs_max(size_t n_layers);

#endif
