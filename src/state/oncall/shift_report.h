// SPDX-License-Identifier: Apache-2.0
// Fills the ShiftReport of a response by evaluating each affected schedule before and after the
// command. It only reads the state. Responses have no report before schema 3. From schema 10, any response
// with the field shift_report has every schedule whose shifts were rewritten (shift_journal.h).
#ifndef WF_STATE_SHIFT_REPORT_H
#define WF_STATE_SHIFT_REPORT_H

#include <sys/queue.h>

#include "state/oncall/coverage.h"

// A schedule or escalation policy that a command may change.
struct wf_watched {
    const char *name;
    const struct wf_coverage *before, *after; // of a schedule; NULL: over the work limit
    bool differs;                             // other people are on call at some time
    STAILQ_ENTRY(wf_watched) link;
};

// What a command has changed, for the search for conflicts.
struct wf_shift_changes {
    STAILQ_HEAD(, wf_watched) schedules, policies;
    struct wf_period period; // contains all differences of the schedules
};

// Call before the rule of a command, and before the rule of each part of a change set. Records the
// current shifts of the schedules that op->cmd can affect.
void wf_shift_report_prepare(struct wf_op *op);

// Call after a schedule is renamed, because an earlier part of a change set may have recorded it.
void wf_shift_report_rename(struct wf_op *op, const char *from, const char *to);

// Call once after the whole command, even if it was refused. Adds the report to the response, if
// there is a response, and frees what was recorded.
void wf_shift_report_finish(struct wf_op *op);

// Compares two evaluations of a schedule from op's time on, and widens *differing to the periods in
// which other people are on call. The result is in a, and has no schedule name.
Wf__ScheduleImpact *wf_shift_impact(const struct wf_op *op, struct wf_arena *a,
                                    const struct wf_coverage *before,
                                    const struct wf_coverage *after, struct wf_period *differing);

#endif
