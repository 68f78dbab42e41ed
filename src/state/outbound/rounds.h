// SPDX-License-Identifier: Apache-2.0
// Sends the deliveries of state/outbound/queue.h as pages of the outbox, from schema 5. Each page is one
// round (state/outbox/bulk.h).
//
// - A recipient has one page at a time, also if its delivery was cancelled meanwhile.
// - A lane has up to WF_OUTBOUND_REQUESTS pages. Retries get half of them.
// - A chat provider's lane starts its pages at the pace of a chat channel.
#ifndef WF_STATE_OUTBOUND_ROUNDS_H
#define WF_STATE_OUTBOUND_ROUNDS_H

#include "state/core/machine.h"

// The handler of WF_DUE_OUTBOUND. id is a lane, or "" for state/outbound/fan_out.h.
void wf_outbound_fall_due(struct wf_op *op, const char *id);
// Records the result of a round. arrived: the attempt that succeeded, or NULL.
void wf_outbound_over(struct wf_op *op, const Wf__Page *p, const Wf__Attempt *arrived);
// Ends the pauses of all lanes, except those that a receiver has asked for.
void wf_outbound_resume(struct wf_op *op);
// Takes over the deliveries that are queued at the migration to schema 5.
void wf_outbound_migrated(struct wf_op *op);

#endif
