// SPDX-License-Identifier: Apache-2.0
// Renaming a schedule. Nobody's shifts change, and open alerts keep their place in the escalation policies that name it.
#ifndef WF_STATE_PAGING_RULES_SCHEDULE_RENAME_H
#define WF_STATE_PAGING_RULES_SCHEDULE_RENAME_H

#include "state/core/machine.h"

void wf_schedule_rename(struct wf_op *op, const Wf__RenameScheduleRequest *r);

#endif
