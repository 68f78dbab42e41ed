// SPDX-License-Identifier: Apache-2.0
// Goes through the periods in which two versions of a schedule have different people on call.
#ifndef WF_STATE_SHIFT_SWEEP_H
#define WF_STATE_SHIFT_SWEEP_H

#include "state/oncall/shifts.h"

// The schedule before or after a change. Each side numbers its users differently.
struct wf_sweep_side {
    const struct wf_coverage *c;
    wf_people there[WF_PEOPLE_MAX]; // the same user on the other side
    wf_people who;                  // on call in the period
    wf_people only;                 // those of them who are not on call on the other side
};

struct wf_shift_sweep {
    struct wf_sweep_side sides[2]; // before, after
    wf_unix_ms at, until;          // the period
    wf_unix_ms end;                // from then on, one side's shifts are unknown
};

void wf_shift_sweep_begin(struct wf_shift_sweep *s, const struct wf_coverage *before,
                          const struct wf_coverage *after, wf_unix_ms from);
// Moves to the next such period. False if there is none.
bool wf_shift_sweep_next(struct wf_shift_sweep *s);

// Lists the names of those people of c. The array is in a.
size_t wf_coverage_names(struct wf_arena *a, const struct wf_coverage *c, wf_people who,
                         const char ***out);

#endif
