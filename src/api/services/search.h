// SPDX-License-Identifier: Apache-2.0
// Searches of the event log, reports and plans, which run on the pool (api/core/pool.h). The indexer
// fills the search index while no search waits. Front thread.
#ifndef WF_API_SEARCH_H
#define WF_API_SEARCH_H

#include "api/core/api.h"

struct wf_indexer;

struct wf_indexer *wf_indexer_new(struct wf_api *api); // NULL: out of memory; free with free()

// Makes the indexer give up the pool, for a search or because the node stops.
void wf_indexer_interrupt(struct wf_indexer *x);

#endif
