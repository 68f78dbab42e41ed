// SPDX-License-Identifier: Apache-2.0
// Vitals: a kind of thing (state/core/things.h). The state keeps the newest pushed number of each, and no
// event of it. What a number means is worked out when somebody asks (decision 0090).
#ifndef WF_STATE_VITAL_H
#define WF_STATE_VITAL_H

#include "base/limits.h"
#include "pager/gauge.h"
#include "state/state.h"

struct wf_op;

void wf_vital_push(struct wf_op *op, const Wf__PushVitalRequest *r);
// The cluster's time was set back by ms: numbers keep their age.
void wf_vitals_set_back(struct wf_op *op, int64_t ms);

// Reads all vitals, by name, into an arena that does not fail. The reader's messages stay.
int wf_state_vitals(struct wf_state_reader *r, struct wf_arena *a,
                    struct wf_gauge out[WF_VITALS_MAX], size_t *n, struct wf_err *err);

#endif
