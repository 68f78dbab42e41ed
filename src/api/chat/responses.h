// SPDX-License-Identifier: Apache-2.0
// Answers the person behind a chat request: in the response, in a form, or through Slack's
// response_url. For a visit's end(), once the request is known to come from the provider. Front thread.
#ifndef WF_API_CHAT_RESPONSES_H
#define WF_API_CHAT_RESPONSES_H

#include "api/core/visit.h"
#include "delivery/notify/provider.h"
#include "inbound/replies/chat_input.h"

// Answers a command. Writes the response into the API worker's scratch buffer, which stays empty if
// the answer takes another way.
// Returns false if the response is postponed (documents/markdown/wait.h).
bool wf_chat_respond(struct wf_visit *v, const char *provider, Wf__Channel chat,
                     const struct wf_err *err);
// Posts the scratch buffer to the response_url of a Block Kit button. False for any other request.
bool wf_chat_respond_to_press(struct wf_visit *v, const char *provider);

// Fills a letter with the provider, its secret and the cluster's URLs, in the visit's arena. False if
// the provider is gone, or its secret cannot be decrypted. After true, call wf_chat_letter_wipe().
bool wf_chat_letter(struct wf_visit *v, const char *provider, struct wf_letter *l);
void wf_chat_letter_wipe(struct wf_letter *l);

#endif
