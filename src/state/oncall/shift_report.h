// SPDX-License-Identifier: Apache-2.0
// Fills the ShiftReport of a response by evaluating each affected schedule before and after the
// command. It only reads the state. Responses have no report before schema 3.
#ifndef WF_STATE_SHIFT_REPORT_H
#define WF_STATE_SHIFT_REPORT_H

#include "state/core/machine.h"

// Call before the rule of a command, and before the rule of each part of a change set. Records the
// current shifts of the schedules that op->cmd can affect.
void wf_shift_report_prepare(struct wf_op *op);

// Call once after the whole command, even if it was refused. Adds the report to the response, if
// there is a response, and frees what was recorded.
void wf_shift_report_finish(struct wf_op *op);

#endif
