// SPDX-License-Identifier: Apache-2.0
// Reads a schedule's stored shifts as a struct wf_coverage, and looks up who is on call in one. Results are in the
// arena, and have neither overrides nor never_on_call.
#ifndef WF_STATE_COVERAGE_H
#define WF_STATE_COVERAGE_H

#include "state/oncall/shifts.h"

struct wf_period {
    wf_unix_ms from, until;
};

// Reads the shifts in a period. It stops early, and lowers the result's `ends`, when the result's `work` exceeds
// max_work.
const struct wf_coverage *wf_coverage_read(struct wf_db *db, struct wf_arena *a,
                                           const char *schedule, struct wf_period period,
                                           size_t max_work);

// Returns the shifts in a period as they would be if `comes` replaced `goes`, or joined if goes is "".
const struct wf_coverage *wf_coverage_with(struct wf_arena *a, const struct wf_coverage *c,
                                           struct wf_period period, const char *goes,
                                           const char *comes);

// Returns who is on call at that time, and lowers *until to the next handoff.
wf_people wf_coverage_at(const struct wf_coverage *c, wf_unix_ms at, wf_unix_ms *until);

// Returns the user as a set, which is empty for a user whom c does not name.
wf_people wf_coverage_person(const struct wf_coverage *c, const char *user);

// Finds the first unbroken period within `within` in which one of these people is on call.
bool wf_coverage_next(const struct wf_coverage *c, wf_people who, struct wf_period within,
                      struct wf_period *out);

#endif
