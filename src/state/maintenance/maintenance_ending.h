// SPDX-License-Identifier: Apache-2.0
// Tells the owner of a maintenance, once for each end, that its window ends soon while it still suppresses alerts.
// The notice wakes nobody, and its link extends the window.
#ifndef WF_STATE_MAINTENANCE_ENDING_H
#define WF_STATE_MAINTENANCE_ENDING_H

#include "state/core/machine.h"

// Call when a window begins, and when a running window gets another end.
void wf_maintenance_ending_watch(struct wf_op *op, const char *name, wf_unix_ms ends);
// The timer WF_DUE_MAINTENANCE_ENDING.
void wf_maintenance_ending_fall_due(struct wf_op *op, const char *name);

// Fills in the request that extends the window of the notice p, unless its end has changed since. Returns what to say
// once that is carried out, or NULL after refusing.
const char *wf_maintenance_ending_request(struct wf_op *op, const Wf__Page *p, uint32_t minutes,
                                          Wf__AdjustMaintenanceRequest *r);

#endif
