// SPDX-License-Identifier: Apache-2.0
// Validates a change set by applying it to a scratch copy of the state (decision 0071). This can take
// seconds, so call it on a pool thread.
#ifndef WF_STATE_CHANGE_PLAN_H
#define WF_STATE_CHANGE_PLAN_H

#include "state/state.h"
#include "watchfire/internal/v1/command.pb-c.h"

// Exactly one is set, in the reader's arena.
struct wf_change_plan {
    Wf__PlanChangesResponse *response;
    Wf__Result *refusal;
};

// command is a packed ApplyChanges command. Returns an error only if the validation could not run.
int wf_state_plan_changes(struct wf_state_reader *r, struct wf_bytes command, wf_unix_ms now,
                          const struct wf_state_limit *limit, struct wf_change_plan *out,
                          struct wf_err *err);

// Opens such a copy at that time, for wf_apply_command(). planning must last until wf_state_close().
struct wf_change_order;
int wf_state_scratch_copy(struct wf_state **out, struct wf_state_reader *r,
                          struct wf_change_order *planning, wf_unix_ms now, struct wf_err *err);

#endif
