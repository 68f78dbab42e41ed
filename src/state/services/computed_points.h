// SPDX-License-Identifier: Apache-2.0
// The points of the production checklist that Watchfire checks itself, from schema 4 on: "alerts",
// "docs" and "board". Another stage's checklist may use these names for something else.
#ifndef WF_STATE_COMPUTED_POINTS_H
#define WF_STATE_COMPUTED_POINTS_H

#include "state/core/machine.h"

// If p is such a point of the checklist, replaces its evidence by what Watchfire finds, or else says
// what is missing. From schema 5, typed evidence waives a point that is not met.
// The texts are in the arena.
void wf_point_compute(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                      const Wf__Checklist *c, Wf__ReadinessPoint *p);

#endif
