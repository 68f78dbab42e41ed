// SPDX-License-Identifier: Apache-2.0
// Maintenance on the status site. It is announced when it is made or changed, and again when it
// begins and ends. A day after its end it is deleted; its story stays.
// Monthly maintenance has one story for each window, which begins a week ahead.
#ifndef WF_STATE_MAINTENANCE_H
#define WF_STATE_MAINTENANCE_H

#include "state/core/machine.h"

// Returns the least role for op's command, whose method needs `role`. Before schema 9, all maintenance was announced.
int wf_maintenance_role(const struct wf_op *op, int role);

void wf_maintenance_adjust(struct wf_op *op, const Wf__AdjustMaintenanceRequest *r);
void wf_maintenance_fall_due(struct wf_op *op, const char *name);

#endif
