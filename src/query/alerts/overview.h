// SPDX-License-Identifier: Apache-2.0
// The overview: the present situation on one page, for somebody who has just opened a client.
#ifndef WF_STATE_OVERVIEW_H
#define WF_STATE_OVERVIEW_H

#include "state/core/machine.h"

// Fills in the open incidents with their latest news, the last resolved ones, and the role that may
// command, in the arena. The caller of this function fills in the rest.
void wf_overview_fill(struct wf_db *db, struct wf_arena *a, Wf__GetOverviewResponse *o);

#endif
