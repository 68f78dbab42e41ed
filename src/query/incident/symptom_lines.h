// SPDX-License-Identifier: Apache-2.0
// Sums up a cause's symptoms in one line of an incident's timeline.
#ifndef WF_STATE_PRACTICE_SYMPTOM_LINES_H
#define WF_STATE_PRACTICE_SYMPTOM_LINES_H

#include "state/core/machine.h"

// The line has the time at which the first symptom began to wait. It stands for many events, so its seq is 0.
Wf__TimelineLine *wf_symptom_line(struct wf_db *db, struct wf_arena *a, const Wf__Outage *o);

#endif
