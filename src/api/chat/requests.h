// SPDX-License-Identifier: Apache-2.0
// What people do in Slack and Mattermost: commands, buttons, shortcuts and forms. The same code serves
// HTTP requests and Slack's Socket Mode. Front thread.
#ifndef WF_API_CHAT_REQUESTS_H
#define WF_API_CHAT_REQUESTS_H

#include "base/buf.h"

struct wf_api;
struct wf_request;

// The routes. A command's parts[0] is its provider.
void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts);
void wf_on_chat_command(void *api, struct wf_request *r, const char *const *parts);
void wf_on_chat_event(void *api, struct wf_request *r, const char *const *parts);

// response is a JSON object for the acknowledgement's payload, or empty. It is valid only during the call.
typedef void wf_slack_done(void *ctx, struct wf_bytes response);

// Handles the JSON payload of a "slash_commands", "interactive" or "events_api" envelope. It came over a connection
// that was opened with that provider's sealed secret, and is ignored if the secret has changed since.
// All arguments are copied. Answers to buttons are posted to their response_url.
//
// done is called exactly once, possibly before this function returns, and before the API worker closes.
void wf_slack_payload(struct wf_api *api, const char *provider, struct wf_bytes sealed,
                      struct wf_bytes payload, wf_slack_done *done, void *ctx);

#endif
