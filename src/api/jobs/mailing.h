// SPDX-License-Identifier: Apache-2.0
// The leader looks every five minutes for reports that are due, writes them one by one on the pool, and
// proposes them (state/reports/report_mail.h). Front thread.
#ifndef WF_API_MAILING_H
#define WF_API_MAILING_H

#include "api/core/api.h"

// Call once a second.
void wf_mailing_tick(struct wf_api *api);
// The node stops: a report that is being written is given up.
void wf_mailing_end(struct wf_api *api);

#endif
