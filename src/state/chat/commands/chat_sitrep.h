// SPDX-License-Identifier: Apache-2.0
// The chat commands for sitreps, and for the commander's prompts.
#ifndef WF_STATE_CHAT_SITREP_H
#define WF_STATE_CHAT_SITREP_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_sitrep(struct wf_typed *t);
void wf_verb_loop(struct wf_typed *t);
void wf_verb_answer(struct wf_typed *t);
void wf_verb_later(struct wf_typed *t);

// Adds the sitrep to the reply.
void wf_typed_say_sitrep(struct wf_typed *t, const Wf__Incident *inc, const Wf__Sitrep *s);

#endif
