// SPDX-License-Identifier: Apache-2.0
// Slack's Home tab. It is shown by the chat command "home", so the state machine decides whose tab it is. For a visit's
// end(). Front thread.
#ifndef WF_API_CHAT_HOME_H
#define WF_API_CHAT_HOME_H

#include "api/core/visit.h"
#include "delivery/notify/provider.h"

// Publishes the user's tab to the member, with the notice at its top. If user is NULL, the tab has only the notice.
void wf_chat_home_publish(struct wf_visit *v, const struct wf_letter *l, const char *member,
                          const char *user, const char *notice);
// Runs "home" for the member in the loop's next turn. A failure is not reported: the member can open the tab again.
void wf_chat_home_refresh(struct wf_api *api, const char *provider, const char *member,
                          const char *notice);

#endif
