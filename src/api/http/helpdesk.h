// SPDX-License-Identifier: Apache-2.0
// POST /hooks/tickets: a helpdesk reports a support ticket. API worker thread.
#ifndef WF_API_HTTP_HELPDESK_H
#define WF_API_HTTP_HELPDESK_H

#include "api/core/context.h"

// parts[0] is the integration key; without it, the authorization has it.
void wf_on_helpdesk(void *api, struct wf_request *r, const char *const *parts);

#endif
