// SPDX-License-Identifier: Apache-2.0
// Answers the person behind a chat request: words the answer, and has the chat's service (service.h) show it.
// For a visit's end(). Front thread.
#ifndef WF_API_CHAT_RESPONSES_H
#define WF_API_CHAT_RESPONSES_H

#include "api/core/visit.h"
#include "delivery/notify/provider.h"

// Answers a command that is known to come from the provider. Writes the response into the API worker's scratch buffer,
// which stays empty if the answer takes another way.
// Returns false if the response is postponed (documents/markdown/wait.h).
bool wf_chat_respond(struct wf_visit *v, const char *provider, Wf__Channel chat,
                     const struct wf_err *err);
// Likewise for the button of an alert. provider is NULL if the request was not admitted. True if the person gets the
// text even if it is a refusal.
bool wf_chat_respond_to_press(struct wf_visit *v, const char *provider, Wf__Channel chat,
                              const char *text);

// Fills a letter with the provider, its secret and the cluster's URLs, in an arena that does not fail. False if
// the provider is gone, or its secret cannot be decrypted. After true, call wf_chat_letter_wipe().
bool wf_chat_letter(struct wf_api *api, struct wf_arena *a, const char *provider,
                    struct wf_letter *l);
void wf_chat_letter_wipe(struct wf_letter *l);

#endif
