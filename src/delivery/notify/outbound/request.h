// SPDX-License-Identifier: Apache-2.0
// Builds the request for a delivery to a webhook or a stakeholder. No I/O, any thread.
#ifndef WF_NOTIFY_OUTBOUND_REQUEST_H
#define WF_NOTIFY_OUTBOUND_REQUEST_H

#include "delivery/notify/provider.h"
#include "state/outbound/jobs.h"

// Both fill e, or give f an outcome if nothing can be sent. The letter has arena, key and now.
void wf_webhook_request(struct wf_letter l, const struct wf_outbound_job *job,
                        struct wf_dispatch *e, struct wf_fate *f);
// The letter also has the job's provider and its secret. route has the address and the service URL, as in a page's delivery.
void wf_stakeholder_request(struct wf_letter l, const struct wf_outbound_job *job,
                            const Wf__Delivery *route, struct wf_dispatch *e, struct wf_fate *f);

// Reads a webhook's response. REFUSED means that a retry cannot help.
void wf_webhook_response(const struct wf_dispatch_end *end, struct wf_fate *f);

#endif
