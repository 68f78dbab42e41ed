// SPDX-License-Identifier: Apache-2.0
// Requests to Slack with which an API worker answers a person. They are not retried, because the
// person can ask again. Front thread.
#ifndef WF_API_CHAT_SLACK_CALLS_H
#define WF_API_CHAT_SLACK_CALLS_H

#include <jansson.h>

#include "api/core/context.h"
#include "delivery/notify/provider.h"

// Posts a JSON message to a payload's response_url. Does nothing unless the URL is Slack's, or on the
// server of the letter's provider.
void wf_slack_respond(struct wf_api *api, const struct wf_letter *l, const char *response_url,
                      const char *message);

// What a person is told if a modal does not open.
struct wf_slack_fallback {
    const char *response_url, *message; // a JSON message for that URL, which may be ""
    // Without the URL, the text goes to the top of the member's Home tab, or else into a direct message.
    const char *member, *text;
    bool from_home;
};

// Opens a modal, and frees the view, which may be NULL.
void wf_slack_open_view(struct wf_api *api, const struct wf_letter *l, const char *trigger,
                        json_t *view, const struct wf_slack_fallback *fallback);
// Replaces a member's Home tab, and frees the view, which may be NULL.
void wf_slack_publish_home(struct wf_api *api, const struct wf_letter *l, const char *member,
                           json_t *view);

#endif
