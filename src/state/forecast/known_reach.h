// SPDX-License-Identifier: Apache-2.0
// Remembers results of wf_reach_of() between requests. The pages of the doctor, of the risks and of the accounts name the
// same people again and again, and each person costs several reads from the largest tables.
//
// A result is valid for one state, which its log index and digest identify. Only read-only connections within a transaction
// take part, so the state machine and dry runs never see a result. Any thread.
#ifndef WF_STATE_PAGING_FORECAST_KNOWN_REACH_H
#define WF_STATE_PAGING_FORECAST_KNOWN_REACH_H

#include "state/forecast/reach.h"

// Returns a copy, in the arena, of the user's result for urgent alerts in the state that db reads. NULL if none is known.
struct wf_reachability *wf_known_reach_find(struct wf_db *db, struct wf_arena *a, const char *user);
// Remembers such a result, unless it describes a failure, and forgets those of any other state.
void wf_known_reach_add(struct wf_db *db, const struct wf_reachability *r);

#endif
