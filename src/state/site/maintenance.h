// SPDX-License-Identifier: Apache-2.0
// Maintenance on the status site. It is announced when it is made or changed, and again when it
// begins and ends. A day after its end it is deleted; its story stays.
// Monthly maintenance has one story for each window, which begins a week ahead.
#ifndef WF_STATE_MAINTENANCE_H
#define WF_STATE_MAINTENANCE_H

#include "state/core/machine.h"

void wf_maintenance_fall_due(struct wf_op *op, const char *name);

#endif
