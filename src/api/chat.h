// SPDX-License-Identifier: Apache-2.0
// The route for the buttons of alerts in chat channels (decision 0068). Front thread.
#ifndef WF_API_CHAT_H
#define WF_API_CHAT_H

#include "api/visit.h"

void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts);

#endif
