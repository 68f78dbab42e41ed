// SPDX-License-Identifier: Apache-2.0
// Compares a node's test results with the record (state/members/paths.h), and proposes a change once
// it has lasted for a whole interval. A failure must also be seen three times in a row. The path to
// a member that is down is not judged, because that member has its own alert. Front thread.
#ifndef WF_API_PATH_WATCH_H
#define WF_API_PATH_WATCH_H

#include <glib.h>

#include "api/core/context.h"
#include "api/services/reports.h"

struct wf_path_watch {
    GHashTable *streaks; // by path; NULL before the first look
};

// Takes the results of a round that began at now_ms, by the loop's clock, and sets their
// worked_before. Returns true if a path is stopped or about to be, and so should be tested sooner.
bool wf_path_watch_look(struct wf_path_watch *w, struct wf_api *api, struct wf_arena *a,
                        const struct wf_node_ask *node, Wf__MemberReport *own, uint64_t now_ms);
void wf_path_watch_free(struct wf_path_watch *w);

#endif
