// SPDX-License-Identifier: Apache-2.0
#include "state/forecast/unreachable_shifts.h"

#include "base/limits/schedules.h"
#include "state/oncall/user_shifts.h"
#include "state/policies/risks.h"

// Returns WF_PROBLEM_CODES if the person has no problem of their own.
static enum wf_problem_code problem_of(struct wf_outlook *o, const char *user)
{
    const struct wf_reachability *r = wf_reach_of(&o->forecaster, user, WF__URGENCY__HIGH);

    if (wf_can_be_paged(r) || (r->obstacle == WF_OBSTACLE_FAILING && !r->only_recipient))
        return WF_PROBLEM_CODES;
    return wf_reach_problem(r);
}

size_t wf_unreachable_shifts(struct wf_outlook *o, struct wf_arena *a, const char *schedule,
                             const struct wf_unreachable_shift ***out)
{
    struct wf_db *db = o->forecaster.db;
    const struct wf_coverage *coverage = wf_coverage_read(db, a, schedule, o->period, SIZE_MAX);
    size_t n = 0;

    *out = NULL;
    o->work += coverage->n_names;
    for (unsigned i = 0; i < coverage->n_names; i++) {
        const char *user = coverage->names[i];
        const struct wf_shifts_asked q = {o->period.from, o->period.until, WF_SHIFTS_SHOWN_MAX,
                                          WF_SHIFTS_WITH, user};
        enum wf_problem_code problem = problem_of(o, user);
        Wf__Shift **shifts;
        if (problem == WF_PROBLEM_CODES ||
            wf_user_shifts(db, a, schedule, &q, &shifts, &(bool){false}) == 0)
            continue;
        struct wf_unreachable_shift *found = wf_arena_alloc(a, sizeof *found);
        *found = (struct wf_unreachable_shift){user, shifts[0], problem};
        *out = wf_arena_grow(a, *out, n++, found);
    }
    return n == 0 || wf_schedule_only_tests(db, schedule) || wf_schedule_is_trial(o, schedule) ? 0
                                                                                               : n;
}
