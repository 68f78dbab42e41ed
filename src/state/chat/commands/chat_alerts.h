// SPDX-License-Identifier: Apache-2.0
// The chat commands that page people, and acknowledge an alert.
#ifndef WF_STATE_CHAT_ALERTS_H
#define WF_STATE_CHAT_ALERTS_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_page(struct wf_typed *t);
void wf_verb_ack(struct wf_typed *t);
void wf_verb_commander(struct wf_typed *t);

// Returns the ID of the only alert that pages the user now, or NULL after refusing.
const char *wf_typed_only_alert(struct wf_typed *t);

#endif
