// SPDX-License-Identifier: Apache-2.0
// What the planning of an edit must know about the stored shifts. The reader's messages stay valid.
#ifndef WF_QUERY_COVERED_TURN_H
#define WF_QUERY_COVERED_TURN_H

#include "base/clock.h"
#include "state/state.h"

// True if somebody else is on call now in the user's turn, by an override or a kept shift, and the user has no shift
// until the turn ends. Always false before schema 10, where no edit waits for the next handoff.
bool wf_state_turn_is_covered(struct wf_state_reader *r, const char *schedule, const char *user,
                              wf_unix_ms now, wf_unix_ms ends);

#endif
