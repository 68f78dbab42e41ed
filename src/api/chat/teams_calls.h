// SPDX-License-Identifier: Apache-2.0
// Sends the reply to a person's request in Microsoft Teams as a direct message. API worker thread.
#ifndef WF_API_CHAT_TEAMS_CALLS_H
#define WF_API_CHAT_TEAMS_CALLS_H

#include <jansson.h>

#include "api/core/context.h"
#include "inbound/replies/chat_input.h"

// Each activity is tried only if the one before it has failed. Any may be NULL.
struct wf_teams_reply {
    json_t *message;  // for the direct chat
    json_t *fallback; // likewise
    json_t *notice;   // for the conversation of the request, which others may read
};

// Takes over the activities. A message that meets a rate limit or a passing failure is sent again, a few times.
void wf_teams_send_reply(struct wf_api *api, const char *provider, const struct wf_chat_input *to,
                         struct wf_teams_reply reply);

#endif
