// SPDX-License-Identifier: Apache-2.0
// LogService.Search on the thread pool. Each front runs one search at a time, with its own reader.
// The first search of every caller runs before the second of any caller. The search index is filled
// when no search waits. Reports have a second queue of this kind. Front thread.
#ifndef WF_API_SEARCH_H
#define WF_API_SEARCH_H

#include "api/core/api.h"

struct wf_searches;

struct wf_searches *wf_searches_new(struct wf_api *api); // NULL: out of memory
void wf_searches_free(struct wf_searches *s);

// The node stops. Waiting searches are still answered; filling the index is interrupted.
void wf_searches_interrupt_index(struct wf_searches *s);

#endif
