// SPDX-License-Identifier: Apache-2.0
// Spreads out the retries through each provider. domain/pager/delivery/way.h has the rule.
#ifndef WF_STATE_RETRY_SLOTS_H
#define WF_STATE_RETRY_SLOTS_H

#include "state/core/machine.h"

// Reserves and returns the time of the page's next attempt. pause_ms is from wf_way_provider().
wf_unix_ms wf_retry_slot(struct wf_op *op, const Wf__Page *p, const char *provider,
                         int64_t pause_ms);

#endif
