// SPDX-License-Identifier: Apache-2.0
// The chat commands that say what is open.
#ifndef WF_STATE_CHAT_OVERVIEW_H
#define WF_STATE_CHAT_OVERVIEW_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_status(struct wf_typed *t);
void wf_verb_home(struct wf_typed *t);

// Add a line with the state to the reply.
void wf_typed_say_incident(struct wf_typed *t, const Wf__Incident *inc);
void wf_typed_say_alert(struct wf_typed *t, const Wf__Alert *m);

#endif
