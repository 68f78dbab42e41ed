// SPDX-License-Identifier: Apache-2.0
// WatchEvents: sends new events to all watches of a front thread. New events are read once from the
// table and sent to every subscriber that is up to date. Slower subscribers are served from the
// table at their own speed. Only what fits in a subscriber's flow control window is queued, and a
// subscriber that reads nothing is told where to resume.
#ifndef WF_API_WATCH_H
#define WF_API_WATCH_H

#include "api/core/api.h"

struct wf_watches;

struct wf_watches *wf_watches_new(void); // NULL: out of memory
void wf_watches_free(struct wf_watches *w);

// Call in each turn of the loop. Serves watches that catch up. False if some still wait.
bool wf_watches_go_on(struct wf_api *api);
// Call every second. Sends signs of life and ends watches whose clients read nothing.
void wf_watches_tick(struct wf_api *api);
// Ends all watches with UNAVAILABLE, because the node stops.
void wf_watches_end(struct wf_api *api);

#endif
