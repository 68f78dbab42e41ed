// SPDX-License-Identifier: Apache-2.0
// Chat commands of the rest of the company. A visitor is a member of the chat who is no user. Schema 9.
//
// - In a channel that is a stakeholder, a visitor can ask for what the channel receives, and learns nothing else.
// - A full member of a chat that confirms its members, and any user, can report a problem to the provider's report_service.
#ifndef WF_STATE_CHAT_VISITORS_H
#define WF_STATE_CHAT_VISITORS_H

#include "state/chat/commands/chat_typed.h"

// Answers or refuses a visitor's command.
void wf_chat_serve_visitor(struct wf_typed *t, const Wf__Provider *p);

#endif
