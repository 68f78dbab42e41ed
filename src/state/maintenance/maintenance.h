// SPDX-License-Identifier: Apache-2.0
// The resource Maintenance: its checks, and its announcement on the status page (state/status_page/announcement.h).
// state/maintenance/maintenance_*.h have its windows, and what they do to alerts. It is deleted a day after its last
// window, or 30 days after it if it is announced. Its entries on the page stay.
#ifndef WF_STATE_MAINTENANCE_H
#define WF_STATE_MAINTENANCE_H

#include "state/core/machine.h"

// The timer WF_DUE_WORKS.
void wf_maintenance_fall_due(struct wf_op *op, const char *name);

#endif
