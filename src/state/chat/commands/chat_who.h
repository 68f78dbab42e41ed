// SPDX-License-Identifier: Apache-2.0
// The chat command that says who is on call, and who has which role.
#ifndef WF_STATE_CHAT_WHO_H
#define WF_STATE_CHAT_WHO_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_who(struct wf_typed *t);

#endif
