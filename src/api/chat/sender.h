// SPDX-License-Identifier: Apache-2.0
// Asks Slack about the sender of a command or a button press whom Watchfire does not know. API worker thread.
#ifndef WF_API_CHAT_SENDER_H
#define WF_API_CHAT_SENDER_H

#include "api/core/visit.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

// Sets *sender, in the visit's arena, if Slack has described the member. False while the visit waits for Slack.
bool wf_slack_identify(struct wf_visit *v, const char *provider, const char *member,
                       Wf__ChatMember **sender);

#endif
