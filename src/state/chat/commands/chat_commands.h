// SPDX-License-Identifier: Apache-2.0
// Commands that people type in a chat (docs/guides/chat.md, decision 0114). The rules:
//
// - A command counts for whoever has the account as a verified contact at this index. From there on
//   it is that user's request, with their rights and under their name.
// - Each request of the chat counts once, also one that was refused. Only a form can be submitted again
//   after a refusal. Buttons and forms are commands, too.
// - It is about the incident that it names, else about the one for which the channel was created, else
//   about the open one that has the channel, else about the only open one that is no drill.
// - Without a quorum, a command runs on the copy of degraded mode. It is spooled if it pages or responds
//   to an alert. Any other change is refused with NO_QUORUM.
#ifndef WF_STATE_CHAT_COMMANDS_H
#define WF_STATE_CHAT_COMMANDS_H

#include "state/core/machine.h"

// The last line of the reply to `status`. query/chat/chat_status.h puts the alerts in its place.
#define WF_CHAT_OPEN_ALERTS "For the open alerts, see the console."

// Answers with an AnswerResult, whose text has lines and no markup.
void wf_chat_obey(struct wf_op *op, const Wf__ChatCommand *c);

#endif
