// SPDX-License-Identifier: Apache-2.0
// Keeps a ping's link from counting as a ping when a chat previews it, or a person opens it. Front thread.
#ifndef WF_API_HTTP_PING_GUARD_H
#define WF_API_HTTP_PING_GUARD_H

#include "api/core/context.h"

// Answers such a request and returns true. A browser gets a form that sends the ping. Returns false for all other
// requests of the intake routes.
bool wf_ping_guard_answers(struct wf_api *api, struct wf_request *r);

#endif
