// SPDX-License-Identifier: Apache-2.0
// The chat command that asks a colleague to swap shifts, from schema 10 on.
#ifndef WF_STATE_CHAT_SWAP_H
#define WF_STATE_CHAT_SWAP_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_swap(struct wf_typed *t);

#endif
