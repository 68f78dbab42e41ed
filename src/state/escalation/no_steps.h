// SPDX-License-Identifier: Apache-2.0
// Tells the operators that an urgent alert of a live service has found no escalation step, since schema 9.
//
// A service has one such low-urgency alert. It ends when there is a step, or the service is no longer live.
// If somebody resolves it earlier, the service's next urgent alert opens another.
#ifndef WF_STATE_PAGING_ALERTS_NO_STEPS_H
#define WF_STATE_PAGING_ALERTS_NO_STEPS_H

#include "state/core/machine.h"

// Call for each event. Notes an urgent alert that pages nobody before its first step.
void wf_no_steps_event(struct wf_op *op, const Wf__Event *e);
void wf_no_steps_fall_due(struct wf_op *op, const char *service);

#endif
