// SPDX-License-Identifier: Apache-2.0
// Counts the waiting alerts of a list by the cause or place that they wait for. For a reader's thread.
#ifndef WF_WAITING_GROUPS_H
#define WF_WAITING_GROUPS_H

#include "query/alerts/alert_fold.h"

// Sets answer->waiting_groups, in the arena. Call it after wf_listed_fold().
void wf_waiting_groups_fill(struct wf_db *db, struct wf_arena *a, const GArray *matches,
                            Wf__ListAlertsResponse *answer);

#endif
