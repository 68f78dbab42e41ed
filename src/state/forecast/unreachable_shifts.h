// SPDX-License-Identifier: Apache-2.0
// Finds the people who have a shift soon, and whom an urgent alert would not page.
#ifndef WF_STATE_PAGING_FORECAST_UNREACHABLE_SHIFTS_H
#define WF_STATE_PAGING_FORECAST_UNREACHABLE_SHIFTS_H

#include "domain/wording/problems.h"
#include "state/forecast/outlook.h"

struct wf_unreachable_shift {
    const char *user;
    const Wf__Shift *shift; // the user's first in the period
    enum wf_problem_code problem;
};

// Lists each such person of a schedule once, for the outlook's period, in the arena. A provider that fails for
// everybody does not count, because self-monitoring reports it. Nor does a schedule that pages nobody yet: one that
// is used only in shadow mode, or for tests of providers.
size_t wf_unreachable_shifts(struct wf_outlook *o, struct wf_arena *a, const char *schedule,
                             const struct wf_unreachable_shift ***out);

#endif
