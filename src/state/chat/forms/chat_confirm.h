// SPDX-License-Identifier: Apache-2.0
// Asks a chat user to confirm a post that this server would send without a quorum.
#ifndef WF_STATE_CHAT_CHAT_CONFIRM_H
#define WF_STATE_CHAT_CHAT_CONFIRM_H

#include "state/chat/commands/chat_typed.h"

// True if the user has confirmed t->cmd. Otherwise the reply lists the recipients, and says how to confirm.
bool wf_typed_confirms_post(struct wf_typed *t);

#endif
