// SPDX-License-Identifier: Apache-2.0
// The request for a queued delivery, and the meaning of its response. No I/O; the sender's thread.
#ifndef WF_NOTIFY_OUTBOUND_EXCHANGE_H
#define WF_NOTIFY_OUTBOUND_EXCHANGE_H

#include "base/work/work.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/sender.h"
#include "state/outbound/jobs.h"

// What a crash is blamed on: while a job is read, and from then on.
extern const struct wf_work wf_outbound_reading;
struct wf_work wf_outbound_work(const struct wf_outbound_job *job);

// Fills e, or gives f an outcome if nothing can be sent. e may point into secret, which the caller
// wipes afterwards. Call it between wf_markdown_begin() and wf_markdown_end().
void wf_outbound_request(const struct wf_sender_options *o, struct wf_arena *a,
                         struct wf_outbound_job *job, char secret[WF_SECRET_MAX + 1],
                         struct wf_dispatch *e, struct wf_fate *f);
// kind is the subscription's. The driver is used only for a stakeholder.
void wf_outbound_response(int64_t kind, const struct wf_carrier *driver,
                          const struct wf_dispatch_end *end, struct wf_fate *f);

#endif
