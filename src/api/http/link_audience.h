// SPDX-License-Identifier: Apache-2.0
// Decides whether a page's link is personal or shared. A link is its own credential, so everybody who reads the
// message can act as the paged person. A shared link therefore shows no sitrep, notes or runbook, and only
// answers the page. API worker thread.
#ifndef WF_API_HTTP_LINK_AUDIENCE_H
#define WF_API_HTTP_LINK_AUDIENCE_H

#include "api/core/context.h"

// True if the page with that number went to its person alone. False if it went to a channel, group or room, and
// when in doubt. It invalidates the messages of the worker's reader.
bool wf_link_is_personal(struct wf_api *api, struct wf_arena *a, uint64_t page);

#endif
