// SPDX-License-Identifier: Apache-2.0
// Cover that is passed on is a chain of overrides: "emre instead of david", then "clara instead of emre". The second
// link applies only through the first. So the first has an effect as long as the second has, and cancelling it cancels
// both. Since schema 10.
#ifndef WF_STATE_COVER_CHAINS_H
#define WF_STATE_COVER_CHAINS_H

#include "state/oncall/shifts.h"

// Adds the time that each override passes on to its effect, and lists who gets it, in the arena.
void wf_cover_chains_trace(const struct wf_op *op, struct wf_arena *a, struct wf_coverage *c);

// Call after an override was cancelled and the shifts were refreshed. before: the schedule's overrides as they were.
// Deletes and lists the links that have no shift left to replace.
size_t wf_cover_chain_cancel(struct wf_op *op, const Wf__Override *cancelled,
                             Wf__Override *const *before, size_t n, Wf__Override ***out);

#endif
