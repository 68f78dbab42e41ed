// SPDX-License-Identifier: Apache-2.0
// How the similar alerts of a folded row differ from each other. For a reader's thread.
#ifndef WF_ALERT_DIFFERENCES_H
#define WF_ALERT_DIFFERENCES_H

#include "query/alerts/alert_fold.h"

// Compares all alerts that the row stands for, without unpacking them. The result is in the arena.
Wf__AlertDifferences *wf_alert_differences(struct wf_db *db, struct wf_arena *a,
                                           const struct wf_listed *row);

#endif
