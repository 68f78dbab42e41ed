// SPDX-License-Identifier: Apache-2.0
// The short codes by which the reply to an SMS names its page.
#ifndef WF_STATE_PAGING_DELIVERY_REPLY_CODES_H
#define WF_STATE_PAGING_DELIVERY_REPLY_CODES_H

#include "state/core/machine.h"

// Gives a new page its contact method's lowest free code, and returns it; 0 if none is free. An alert keeps its code.
uint32_t wf_reply_code_take(struct wf_op *op, const Wf__Page *p);

#endif
