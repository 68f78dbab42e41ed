// SPDX-License-Identifier: Apache-2.0
// Lets a page's personal link run the chat commands whose rows allow that (state/chat/commands/chat_verbs.h). The page
// decides what such a command is about, so a link reaches no other alert or incident.
#ifndef WF_STATE_CHAT_LINK_COMMANDS_H
#define WF_STATE_CHAT_LINK_COMMANDS_H

#include "state/core/machine.h"

// The rule of an AnswerCommand. Without an action, it is wf_answer_page().
void wf_link_obey(struct wf_op *op, const Wf__AnswerCommand *c);

#endif
