// SPDX-License-Identifier: Apache-2.0
// BulkUpdateAlerts runs the rule of the matching single request for each alert.
#ifndef WF_STATE_BULK_H
#define WF_STATE_BULK_H

#include "state/core/machine.h"

void wf_alerts_bulk_update(struct wf_op *op, const Wf__BulkUpdateAlertsRequest *r);

#endif
