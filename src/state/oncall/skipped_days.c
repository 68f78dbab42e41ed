// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/skipped_days.h"

#include "domain/pager/time/plan.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "state/oncall/coverage.h"

struct wf_timeline wf_skipped_days(struct wf_db *db, struct wf_arena *a, const char *schedule)
{
    const Wf__SchedulePlan *plan = wf_shifts_plan_of(db, a, schedule);
    struct wf_timeline t = {.n = plan ? plan->n_skipped : 0};

    t.steps = wf_arena_calloc(a, t.n + 1, sizeof *t.steps);
    for (size_t i = 0; i < t.n; i++)
        t.steps[i] = (struct wf_step){(wf_unix_ms)plan->skipped[i] * WF_MINUTE_MS, i % 2 == 0};
    return t;
}

// Appends the parts of a shift without anybody to the n shifts in *out. Returns the new number.
static size_t add_parts(struct wf_arena *a, const Wf__Shift *empty, const struct wf_coverage *skips,
                        const struct wf_shifts_asked *q, Wf__Shift ***out, size_t n)
{
    wf_unix_ms end = wf_timestamp_ms(empty->ends_at);

    for (wf_unix_ms at = wf_timestamp_ms(empty->starts_at), until = end;
         at < end && at < q->until && n < q->max; at = until, until = end) {
        bool skipped = wf_coverage_at(skips, at, &until) != 0;
        if (until <= q->from || (skipped && q->which == WF_SHIFTS_GAPS))
            continue;
        Wf__Shift *part = WF_NEW(a, Wf__Shift, wf__shift__init);
        part->starts_at = wf_arena_time(a, at);
        part->ends_at = wf_arena_time(a, until);
        part->skipped = skipped;
        *out = wf_arena_grow(a, *out, n++, part);
    }
    return n;
}

size_t wf_shifts_and_skips(struct wf_db *db, struct wf_arena *a, const char *schedule,
                           const struct wf_shifts_asked *q, Wf__Shift ***out)
{
    struct wf_coverage skips = {.ends = INT64_MAX};
    struct wf_shifts_asked rest = *q;
    size_t found = wf_shifts_find(db, a, schedule, q, out), first_empty = 0, n = 0;
    Wf__Shift **list = *out;

    while (first_empty < found && list[first_empty]->n_users > 0)
        first_empty++;
    if (first_empty < found)
        skips.shifts = wf_skipped_days(db, a, schedule);
    if (skips.shifts.n == 0)
        return found;
    for (*out = NULL;; found = wf_shifts_find(db, a, schedule, &rest, &list)) {
        for (size_t i = 0; i < found && n < q->max; i++) {
            if (list[i]->n_users > 0)
                *out = wf_arena_grow(a, *out, n++, list[i]);
            else
                n = add_parts(a, list[i], &skips, q, out, n);
            rest.from = wf_timestamp_ms(list[i]->ends_at);
        }
        if (found < q->max || n == q->max || rest.from >= rest.until)
            return n;
    }
}
