// SPDX-License-Identifier: Apache-2.0
// The brief of an incident: one page for somebody who joins it.
#ifndef WF_STATE_BRIEF_H
#define WF_STATE_BRIEF_H

#include "state/core/machine.h"

// Fills in the open tasks, the vendors' tickets, the links and the newest lines of the timeline, in
// the arena. The caller of this function fills in the rest.
void wf_brief_fill(struct wf_state_reader *r, uint64_t incident, Wf__GetBriefResponse *b);

#endif
