// SPDX-License-Identifier: Apache-2.0
// The chat commands for cover, takeovers and handoffs, from schema 9 on.
#ifndef WF_STATE_CHAT_SHIFTS_H
#define WF_STATE_CHAT_SHIFTS_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_cover(struct wf_typed *t);
void wf_verb_accept_cover(struct wf_typed *t);
void wf_verb_decline_cover(struct wf_typed *t);
void wf_verb_takeover(struct wf_typed *t);
void wf_verb_cancel(struct wf_typed *t);
void wf_verb_handoff(struct wf_typed *t);

#endif
