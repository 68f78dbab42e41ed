// SPDX-License-Identifier: Apache-2.0
// The route of calendar feeds. Whoever has the address reads the feed. Front thread.
#ifndef WF_API_CALENDAR_H
#define WF_API_CALENDAR_H

#include "api/core/visit.h"

// parts[0] is the secret part of the address.
void wf_on_calendar(void *api, struct wf_request *r, const char *const *parts);

#endif
