// SPDX-License-Identifier: Apache-2.0
// The route behind the link in a stakeholder's update. Whoever has the link reads one incident's state
// and sitreps, until the link expires or is ended (state/outbound/update_link.h). Front thread.
#ifndef WF_API_HTTP_UPDATES_H
#define WF_API_HTTP_UPDATES_H

#include "api/core/visit.h"

// parts[0] is the token.
void wf_on_updates(void *api, struct wf_request *r, const char *const *parts);

#endif
