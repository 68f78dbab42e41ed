// SPDX-License-Identifier: Apache-2.0
// The chat commands that add and delete the user's time off, from schema 10 on.
#ifndef WF_STATE_CHAT_TIME_OFF_H
#define WF_STATE_CHAT_TIME_OFF_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_away(struct wf_typed *t);
void wf_verb_cancel_time_off(struct wf_typed *t);

#endif
