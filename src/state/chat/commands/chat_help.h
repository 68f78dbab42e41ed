// SPDX-License-Identifier: Apache-2.0
// Answers `help`, and a chat command that does not exist.
#ifndef WF_STATE_CHAT_HELP_H
#define WF_STATE_CHAT_HELP_H

#include "state/chat/commands/chat_typed.h"

void wf_chat_help(struct wf_typed *t);
// Where commands are messages to a bot, says how to address it.
void wf_chat_say_how_to_type(struct wf_typed *t);

#endif
