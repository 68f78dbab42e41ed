// SPDX-License-Identifier: Apache-2.0
// Compares whom another pager paged for its past alerts with the forecast for the same alerts. Each
// person's first page counts, until the alert was acknowledged or resolved. Any thread that has a reader.
#ifndef WF_STATE_REPORTS_REPLAY_H
#define WF_STATE_REPORTS_REPLAY_H

#include "base/arena.h"
#include "state/state.h"
#include "watchfire/v1/migration.pb-c.h"

// The parsed body of an alert, or NULL. A history does not say whether the sender has named the responders.
struct wf_replay_signal {
    const Wf__Signal *by_name, *by_id;
};

// Takes a signal for each alert, and valid matchers in the rules. out gets a result for each alert, in
// the arena.
int wf_state_replay(struct wf_state_reader *reader, const Wf__ReplayAlertsRequest *q,
                    const struct wf_replay_signal *signals, struct wf_arena *a,
                    Wf__ReplayedAlert **out, struct wf_err *err);

#endif
