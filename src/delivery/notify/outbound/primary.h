// SPDX-License-Identifier: Apache-2.0
// Requests to a primary pager: PagerDuty's Events API v2 and Opsgenie's Alert API. No I/O, any thread.
#ifndef WF_NOTIFY_OUTBOUND_PRIMARY_H
#define WF_NOTIFY_OUTBOUND_PRIMARY_H

#include "delivery/notify/provider.h"
#include "state/backup_pager/link.h"

// Fills e, or gives f an outcome if nothing can be sent. The letter has arena and key. job may be NULL.
void wf_primary_request(struct wf_letter l, const struct wf_primary_job *job, struct wf_dispatch *e,
                        struct wf_fate *f);
// REFUSED means that a retry cannot help.
void wf_primary_response(const struct wf_dispatch_end *end, struct wf_fate *f);

#endif
