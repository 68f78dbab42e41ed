// SPDX-License-Identifier: Apache-2.0
// Removes archived events from the search index.
#ifndef WF_STATE_SEARCH_PRUNE_H
#define WF_STATE_SEARCH_PRUNE_H

#include "state/core/db/db.h"
#include "state/state.h"

// Works until the limit is over, and returns true if nothing is left. Progress is kept in the index's
// table `pruned`, which must be dropped with the index. Failures are kept in the connections.
bool wf_search_prune(struct wf_db *index, struct wf_db *state, const struct wf_state_limit *limit);

#endif
