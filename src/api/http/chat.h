// SPDX-License-Identifier: Apache-2.0
// The routes for chats: the buttons of alerts (decision 0068), and commands (decision 0114). Front
// thread.
#ifndef WF_API_CHAT_H
#define WF_API_CHAT_H

#include "api/core/visit.h"

void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts);
void wf_on_chat_command(void *api, struct wf_request *r, const char *const *parts);

#endif
